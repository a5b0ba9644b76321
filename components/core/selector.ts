/** One expression of a selector, of labels of pods or of nodes. */
export interface LabelExpression {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly (string | number)[] | undefined;
}

export interface LabelSelector {
  readonly matchLabels?: Readonly<Record<string, string>> | undefined;
  readonly matchExpressions?: readonly LabelExpression[] | undefined;
}

/** Whether labels satisfy all that a selector says; an empty one takes all. https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/ */
export const matchesAll = (
  labels: Readonly<Record<string, string>>,
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
): boolean =>
  Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
  matchExpressions.every((one) => matches(labels, one));

/**
 * Whether labels satisfy an expression; `Gt` and `Lt` compare whole numbers, and are for nodes alone.
 * https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#operators
 */
export function matches(
  labels: Readonly<Record<string, string>>,
  { key, operator, values = [] }: LabelExpression,
): boolean {
  const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
  const among = value !== undefined && values.map(String).includes(value);
  switch (operator) {
    case "In":
      return among;
    case "NotIn":
      return !among;
    case "Exists":
      return value !== undefined;
    case "DoesNotExist":
      return value === undefined;
    case "Gt":
      return Number(value) > Number(values[0]);
    case "Lt":
      return Number(value) < Number(values[0]);
    default:
      return false;
  }
}
