import type { Reference } from "./reference.ts";

/** Pods that are measured without a claim: monitoring needs their service, so that cannot wait for monitoring. */
export interface Scrape {
  /** Labels of the pods. */
  readonly pods: Readonly<Record<string, string>>;
  readonly port: number;
  readonly path: string;
  /** Of the query. Default: none. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** A name in their certificate. Absent: plain HTTP. */
  readonly serverName?: string;
  /** The certificate that theirs is checked against. Default: the site's CA. */
  readonly ca?: Reference;
  /** They want the token of an account that may get `/metrics` at the API server. Only with `serverName`. */
  readonly asksForToken?: true;
  /** The port serves more than metrics, without a login. Only {@link scrapeProxyLabels} is to be admitted there. Plain HTTP only. */
  readonly throughProxy?: true;
}

/** Of the pod that passes requests for metrics on, and no others. */
export const scrapeProxyLabels = { "app.kubernetes.io/name": "scrape-proxy" } as const;
