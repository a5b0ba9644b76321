import { below, isUnknown } from "@isthmus/core";
import { clusterType, recordAt, type PolicyResource } from "../../resource.ts";
import { defineRule, fail, notApplicable, unknown, type Outcome } from "../../rule.ts";
import { sourceOf, type StackView } from "../../stack-view.ts";
import { commandsOf } from "../../subjects/inputs.ts";

const byInstaller = /\bget\.k3s\.io\b|\bk3s\s+server\b/;
/** An agent keeps no Secrets: https://docs.k3s.io/reference/env-variables */
const ofAgents = /\bK3S_URL=|\bk3s\s+agent\b|-\s+agent\b/;
/** As an argument or in a file, unless it is set to false; `--secrets-encryption-provider` alone turns nothing on. */
const flag = /\bsecrets-encryption(?![\w-]|[\\"']*[=:][\s\\"']*false)/;

export const secretsEncryptedInEtcd = defineRule({
  id: "secrets-encrypted-in-etcd",
  summary: "Secrets are encrypted before k3s keeps them, and so snapshots of etcd hold none as plain text.",
  severity: "high",
  enforcement: "advisory",
  fix: "Remove `kubernetes.secretsEncryption: false`, or install servers with `--secrets-encryption`; a cluster that runs without it is changed by `k3s secrets-encrypt`.",
  docs: "https://docs.k3s.io/security/secrets-encryption",
  scope: "stack",
  applies: ({ type }) => type === clusterType || type.startsWith("command:"),
  check: (resource, { stack }) =>
    resource.type === clusterType ? ofCluster(resource, stack) : ofCommand(resource, stack),
});

function ofCluster(cluster: PolicyResource, stack: StackView): readonly Outcome[] {
  const { secretsEncryption } = recordAt(cluster.props, "settings");
  if ([cluster.props["settings"], secretsEncryption].some(isUnknown)) return [unknown("settings.secretsEncryption")];
  if (secretsEncryption === true) return [];
  const site = sourceOf(cluster, stack);
  const problem = `${cluster.name}: Secrets stand in etcd, in its snapshots and their copies as plain text`;
  const from = site && below(site, "kubernetes", "secretsEncryption");
  return [fail(problem, "Run `k3s secrets-encrypt` if it runs already, then set `secretsEncryption: true`.", { from })];
}

/** The flag may stand in a configuration file that another resource writes. */
function ofCommand(resource: PolicyResource, stack: StackView): readonly Outcome[] {
  const texts = commandsOf(resource).map(([, text]) => text);
  if (texts.some(isUnknown)) return [unknown("what it runs")];
  const installs = texts.some((text) => typeof text === "string" && byInstaller.test(text) && !ofAgents.test(text));
  if (!installs) return [notApplicable("it installs no server of k3s")];
  if (stack.once(mentionsFlag)) return [];
  return [
    fail(
      `${resource.name} installs k3s so that Secrets stand in etcd and its snapshots as plain text`,
      "Add `--secrets-encryption` to the server's arguments.",
    ),
  ];
}

const mentionsFlag = (stack: StackView): boolean =>
  [...stack.all()].some(({ type, props }) => !type.startsWith("kubernetes:") && flag.test(JSON.stringify(props)));
