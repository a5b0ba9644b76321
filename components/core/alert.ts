/** A section of a guide, by its path in the repository. */
export type Runbook = `docs/guide/${string}.md#${string}`;

/** A rule of Prometheus that alerts. */
export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly labels: { readonly severity: "info" | "warning" | "critical" };
  readonly annotations: { readonly summary: string; readonly description: string; readonly runbook_url: Runbook };
}

type Rule = Pick<Alert, "alert" | "expr" | "for"> & Alert["labels"] & { readonly summary: string };

/** Alerts that point at one section of a guide, such as `hardware.md#ups`. */
export const alertsWithRunbook = (section: `${string}.md#${string}`, rules: readonly Rule[]): readonly Alert[] =>
  rules.map(({ severity, summary, ...rule }) => ({
    ...rule,
    labels: { severity },
    annotations: { summary, description: `What to do: docs/guide/${section}`, runbook_url: `docs/guide/${section}` },
  }));
