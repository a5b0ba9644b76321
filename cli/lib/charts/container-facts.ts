/** What is known of one container of a pod. */
export interface ContainerFacts {
  readonly name: string;
  /** It ends before the others start. One that restarts always runs beside them and does not count as one. */
  readonly init: boolean;
  readonly image: string;
  readonly requests: Readonly<Record<string, string>>;
  readonly limits: Readonly<Record<string, string>>;
  readonly ports: readonly {
    readonly name?: string | undefined;
    readonly port: number;
    /** Default: TCP. */
    readonly protocol?: string | undefined;
    readonly hostPort?: number | undefined;
  }[];
}
