import { containerRule } from "../../pod-rules.ts";
import { asGiven, refuseSecrets } from "../../subjects/secrets.ts";

export const noSecretInEnvironment = containerRule({
  id: "no-secret-in-environment",
  summary: "No environment variable of a container has a secret for its value, only a reference to one.",
  severity: "critical",
  enforcement: "mandatory",
  fix: "State the secret in `services.NAME.secrets`, and write `valueFrom: {secretKeyRef: {name, key}}` in place of `value`: whoever may look at pods reads the values of their variables.",
  docs: "https://kubernetes.io/docs/tasks/inject-data-application/distribute-credentials-secure/",
  reads: [],
  check: ({ what, at, pod }) =>
    refuseSecrets({
      what,
      root: "env",
      value: asGiven(pod.resource, `${at}.env`),
      fix: "Write `valueFrom` with a `secretKeyRef` in place of `value`.",
    }),
});
