import { getAt, unique } from "@isthmus/core";
import { nameOf, resourcesOf, type Checkpoint, type StateResource } from "../pulumi/checkpoint.ts";

/** Outputs that collect what former clusters had: their backups cannot be found or opened without them. */
export const lastingOutputs = {
  unsealKeys: "the keys that open Vault's snapshots",
  databaseArchives: "the names of PostgreSQL's archives",
} as const;

const generatedTypes = "$isthmus:program:GeneratedSecrets";
const isGenerated = ({ urn }: StateResource): boolean => urn.includes(generatedTypes);
export const isStack = ({ type }: StateResource): boolean => type === "pulumi:pulumi:Stack";

/** URNs of the generated keys, passwords and times, with the parents and providers that they need. */
export function lastingUrns(state: Checkpoint): readonly string[] {
  const byUrn = new Map(resourcesOf(state).map((one) => [one.urn, one]));
  const withOwners = (urn: string): string[] => {
    const { parent, provider } = byUrn.get(urn) ?? { parent: undefined, provider: undefined };
    // A provider is referred to as URN::ID.
    const owners = [parent, typeof provider === "string" ? provider.slice(0, provider.lastIndexOf("::")) : undefined];
    return [urn, ...owners.flatMap((one) => (typeof one === "string" && byUrn.has(one) ? withOwners(one) : []))];
  };
  return unique(resourcesOf(state).flatMap((one) => (isGenerated(one) || isStack(one) ? withOwners(one.urn) : [])));
}

/** What the program generated, by kind: a kind that is not known here is listed, too. */
function generatedIn(state: Checkpoint): readonly string[] {
  const all = resourcesOf(state).filter((one) => isGenerated(one) && one.type !== generatedTypes.slice(1));
  const sealing = all
    .filter(({ inputs }) => [getAt(inputs, "allowedUses")].flat().includes("key_encipherment"))
    .map(nameOf);
  const kindOf = (one: StateResource): string => {
    if (sealing.includes(nameOf(one))) return "the keys that open your SealedSecrets";
    if (one.type === "pulumi:index:Stash") return "the record that backups exist, which stops a start without data";
    return one.type.startsWith("tls:")
      ? "keys, and certificate authorities that devices trust"
      : "passwords, and keys that applications encrypt their data with";
  };
  return unique(all.map(kindOf)).map((kind) => {
    const names = all.filter((one) => kindOf(one) === kind).map((one) => nameOf(one).replace(/^.*?-generated-/, ""));
    return `${kind}: ${unique(names).join(", ")}`;
  });
}

/** What exists in the state alone and is needed for data that outlives the site: what of it goes, and what stays. */
export function describeStateOnly(state: Checkpoint, { keeps }: { readonly keeps: boolean }): string {
  const outputs = resourcesOf(state).find(isStack)?.outputs ?? {};
  const lasting = [
    ...generatedIn(state),
    ...Object.entries(lastingOutputs)
      .filter(([name]) => Object.keys(outputs[name] ?? {}).length > 0)
      .map(([name, what]) => `${what}: the output ${name}`),
  ];
  const tokens = resourcesOf(state).some((one) => /-server-token(-\d+)?$/.test(nameOf(one)))
    ? ["the tokens that open etcd's snapshots; a new cluster that uses the same folder also deletes those in time"]
    : [];
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [`\n${title}`, ...lines.map((line) => `  ${line}`)];
  return [
    ...list("Only in the state, and DELETED from it (a copy of the state is saved first):", [
      ...(keeps ? [] : lasting),
      ...tokens,
    ]),
    ...list("Kept in the state for the next cluster:", keeps ? lasting : []),
  ].join("\n");
}
