import { containerRule } from "../../pod-rules.ts";
import { asGiven, refuseSecrets } from "../../subjects/secrets.ts";

export const noSecretInArguments = containerRule({
  id: "no-secret-in-arguments",
  summary: "No container is started with a secret among its arguments.",
  severity: "critical",
  enforcement: "mandatory",
  fix: "State the secret in `services.NAME.secrets`, and give the program the Secret as a file or a variable; write `$(VARIABLE)` in `args` where it takes nothing else. Arguments stand in the pod's description, and in the node's list of processes.",
  docs: "https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/",
  reads: [],
  check: ({ what, at, pod }) =>
    ["command", "args"].flatMap((root) =>
      refuseSecrets({
        what,
        root,
        value: asGiven(pod.resource, `${at}.${root}`),
        fix: "Write `$(VARIABLE)` there, and take the variable from a Secret.",
      }),
    ),
});
