import type { Alert } from "@isthmus/core";

type Rule = Pick<Alert, "alert" | "expr" | "for"> & Alert["labels"] & { readonly summary: string };

/** Alerts that point at one section of a guide, such as `hardware.md#ups`. */
export const alertsWithRunbook = (section: string, rules: readonly Rule[]): readonly Alert[] =>
  rules.map(({ severity, summary, ...rule }) => ({
    ...rule,
    labels: { severity },
    annotations: { summary, description: `What to do: docs/guide/${section}` },
  }));
