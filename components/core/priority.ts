/** What a person may choose from. */
export const priorities = ["critical", "high", "normal", "low"] as const;

/**
 * Which pods a node that runs short evicts last, and which get free room first. `system`: k3s or the service's chart gives them a class of
 * its own, above all of ours.
 */
export type Priority = (typeof priorities)[number] | "system";

/** A PriorityClass of Isthmus. */
export interface PriorityClass {
  readonly name: string;
  /** The API server refuses to change it: another value needs another name. */
  readonly value: number;
  readonly description: string;
}

/** Pods without a class have 0; Longhorn's have 1,000,000,000, and those of Kubernetes itself twice that. */
const classes: Readonly<Partial<Record<Priority, PriorityClass>>> = {
  critical: { name: "isthmus-critical", value: 1_000_000, description: "What applications need to answer at all." },
  high: { name: "isthmus-high", value: 10_000, description: "What applications can do without for a while." },
  low: { name: "isthmus-low", value: -10_000, description: "What nobody misses." },
};

/** The class that Isthmus gives to pods of a priority; `undefined` where it gives none. */
export const priorityClassOf = (priority: Priority | undefined): PriorityClass | undefined =>
  classes[priority ?? "normal"];
