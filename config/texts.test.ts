import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

type Schema = { readonly [key: string]: unknown };

/** Why any text is right there, or what looks at it, as JSON Schema cannot say. */
const anyText: Readonly<Record<string, string>> = {
  "fleet.name": "Pulumi's own",
  "fleet.description": "Pulumi's own",
  "fleet.config.isthmus:fleet.value.state.standsAt": "a place in words",
  "fleet.config.isthmus:fleet.value.state.copyAt": "a place in words",
  "fleet.config.isthmus:fleet.value.state.passphraseAt[]": "a place in words",
  "fleet.config.isthmus:fleet.value.overlay.controller.autoAssign": "one address or two: components/core/shapes.ts",
  "fleet.config.isthmus:fleet.value.overlay.controller.node": "the name of a node: config/rules/overlay-controller.ts",
  "fleet.config.isthmus:fleet.value.overlay.controller.bridged[].node":
    "the name of a node: config/rules/overlay-controller.ts",
  "fleet.config.isthmus:fleet.value.witness.machine.hostKey": "a public key: components/core/host-key.ts",
  "site.config.isthmus:site.prepare.serveTime[]": "the name of a node: config/rules/preparation.ts",
  "site.secretsprovider": "Pulumi's own",
  "site.encryptedkey": "Pulumi's own",
  "site.encryptionsalt": "Pulumi's own",
  "site.config.isthmus:secrets.*.secure": "encrypted by Pulumi",
  "site.config.isthmus:site.hosts.*.hostKey": "a public key: components/core/host-key.ts",
  "site.config.isthmus:site.hosts.*.api.acceptAnyCertificate.because": "a reason in words",
  "site.config.isthmus:site.proxmox.api.acceptAnyCertificate.because": "a reason in words",
  "site.config.isthmus:site.proxmox.backup.standsAt": "a site, or a place in words",
  "site.config.isthmus:site.nodes.*.labels.*": "a label's value: components/core/labels.ts",
  "site.config.isthmus:site.nodes.*.taints[].value": "a taint's value: components/core/labels.ts",
  "site.config.isthmus:site.nodes.*.machine.hostKey": "a public key: components/core/host-key.ts",
  "site.config.isthmus:site.kubernetes.snapshots.schedule": "a schedule: components/core/schedule.ts",
  "site.config.isthmus:site.ssh.jumpHost.hostKey": "a public key: components/core/host-key.ts",
  "site.config.isthmus:site.kubernetes.registries.rewrites.*.<name>": "a regular expression, tried by its schema",
  "site.config.isthmus:site.kubernetes.registries.rewrites.*.*": "what takes the place of a match",
  "site.config.isthmus:site.kubernetes.registries.logins.*.username": "each registry has its own rules for names",
  "site.config.isthmus:site.pools.*": "one address or two: components/core/shapes.ts",
  "site.config.isthmus:site.exceptions[].rule": "the id of a policy: policy/exceptions.ts",
  "site.config.isthmus:site.exceptions[].resource": "a resource as a violation names it: policy/exceptions.ts",
  "site.config.isthmus:site.exceptions[].part": "a part of it as the violation names it: policy/exceptions.ts",
  "site.config.isthmus:site.exceptions[].reason": "a reason in words: policy/reason.ts",
  "#external.backedUpBy": "a program or a person, in words",
  "#external.clients.*.id": "each provider of logins has its own rules for ids",
  "#external.oneKey.because": "a reason in words",
  "#external.standsAt": "a site, or a place in words",
  "#external.login.user": "each registry has its own rules for names",
  "#external.user": "each mail server has its own rules for names",
  "#own.backup.by": "a program in words",
  "#own.backup.except.*": "a reason in words",
  "#own.backup.none": "a reason in words",
  "#own.backup.to": "a place in words",
  "#own.claims.*.metrics.alerts[].description": "words for people",
  "#own.claims.*.metrics.alerts[].summary": "words for people",
  "#own.claims.*.metrics.alerts[].expr": "PromQL: the operator's webhook reads it",
  "#own.claims.*.metrics.dashboards.*.<name>": "what Grafana exports",
  "#own.claims.*.metrics.targets[].asks[].labels.*": "a label's value in Prometheus: any text",
  "#own.claims.*.metrics.targets[].asks[].parameters.*": "as the exporter defines it",
  "#own.claims.*.metrics.targets[].asks[].parameters.<name>": "as the exporter defines it",
  "#own.claims.*.metrics.targets[].pods.*": "a label's value: components/core/labels.ts",
  "#own.claims.*.mountedSecrets.files.*": "a store of secrets takes any text for a key",
  "#own.claims.*.syncedSecrets.keys.*": "a store of secrets takes any text for a key",
  "#own.claims.*.volumes.nodes.*": "a label's value: components/core/labels.ts",
  ...Object.fromEntries(
    ["app", "beszel", "filebrowser", "home-assistant", "immich", "laravel", "nginx-proxy-manager"].flatMap((app) =>
      ["by", "none", "to", "except.*"].map((key) => [`#${app}.backup.${key}`, "as for own"]),
    ),
  ),
  "#app.args[]": "as the image defines it",
  "#app.command[]": "as the image defines it",
  "#app.health[]": "as the image defines it",
  "#app.environment.*": "as the image defines it",
  "#laravel.environment.*": "as the image defines it",
  "#app.device.nodes.*": "a label's value: components/core/labels.ts",
  "#home-assistant.device.nodes.*": "a label's value: components/core/labels.ts",
  "#instance.service": "the name of a service: config/load.ts",
  "#instance.placement.required.*": "a label's value: components/core/labels.ts",
  "#instance.placement.preferred.*": "a label's value: components/core/labels.ts",
  "#instance.placement.tolerations[].value": "a taint's value: components/core/labels.ts",
  "#instance.values.*.<name>": "a value of a chart: held to the chart by its schema when it is rendered",
  "#local-disk.backedUpBy": "a program or a person, in words",
  "#longhorn.tolerations[].value": "a taint's value: components/core/labels.ts",
  "#offsite.place": "a place in words",
  "#nfs.backedUpBy": "a program or a person, in words",
  "#authentik.users.*.name": "what a person is called",
  "#cloudnative-pg.clusters.*.backup.none": "a reason in words",
  "#mariadb.backup.none": "a reason in words",
};

/** Places in the stack files where a schema takes any text. */
function unshaped(schema: unknown, path: string): readonly string[] {
  if (typeof schema !== "object" || schema === null) return [];
  const { type, enum: words, const: word, pattern, format, ...rest } = schema as Schema;
  const own = type === "string" && [words, word, pattern, format].every((one) => one === undefined) ? [path] : [];
  const named = (key: string, join: (name: string) => string): readonly string[] =>
    Object.entries(rest[key] ?? {}).flatMap(([name, below]) => unshaped(below, join(name)));
  return [
    ...own,
    ...named("properties", (name) => `${path}.${name}`),
    ...named("definitions", (name) => `#${name}`),
    ...unshaped(rest["propertyNames"], `${path}.<name>`),
    ...unshaped(rest["additionalProperties"], `${path}.*`),
    ...unshaped(rest["items"], `${path}[]`),
    ...["anyOf", "oneOf", "allOf"].flatMap((key) => named(key, () => path)),
  ];
}

describe("texts in stack files", () => {
  it("have a shape, or a reason why any text is right", () => {
    const found = ["fleet", "site"].flatMap((name) =>
      unshaped(JSON.parse(readFileSync(`schemas/${name}.json`, "utf8")), name),
    );
    assert.deepEqual([...new Set(found)].sort(), Object.keys(anyText).sort());
  });

  it("are found in every place that a schema has", () => {
    const text = { type: "string" };
    assert.deepEqual(
      unshaped(
        {
          properties: { a: text, b: { items: { anyOf: [text, { type: "string", pattern: "x" }] } } },
          additionalProperties: text,
          propertyNames: text,
          definitions: { d: { properties: { e: text } } },
        },
        "f",
      ),
      ["f.a", "f.b[]", "#d.e", "f.<name>", "f.*"],
    );
  });
});
