/** Pods that are measured without a claim: monitoring needs their service, so that cannot wait for monitoring. */
export interface Scrape {
  /** Labels of the pods. */
  readonly pods: Readonly<Record<string, string>>;
  readonly port: number;
  readonly path: string;
  /** A name in their certificate, which the site's CA has signed. Absent: plain HTTP. */
  readonly serverName?: string;
}
