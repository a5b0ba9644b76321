import { below, keyText, type Finding } from "@isthmus/core";
import { images } from "../pins.ts";
import { defineRule } from "../rules.ts";
import { clusterOfClaims } from "./databases.ts";
import type { CnpgContext } from "./schema.ts";

const extensionMissingRule = defineRule({
  id: "extension-missing",
  severity: "high",
  summary: "A database that needs VectorChord is in a cluster whose image has it.",
  fix: "Set `image` of the cluster to one with VectorChord.",
  docs: "docs/guide/apps.md#immich",
});

const claimWithIt = (context: CnpgContext) =>
  context.claimed("postgres").find(({ ask }) => ask.extensions.includes("vchord"));

/** It must be loaded when the server starts: https://docs.immich.app/administration/postgres-standalone */
export const preloadedIn = (context: CnpgContext, cluster: string) =>
  cluster === clusterOfClaims(context) && claimWithIt(context) ? { shared_preload_libraries: ["vchord.so"] } : {};

/** A claim never swaps the image by itself: another image may sort text differently, which breaks the indexes of other databases. */
export function checkVectorChord(context: CnpgContext): Finding[] {
  const [cluster, claim] = [clusterOfClaims(context), claimWithIt(context)];
  if (cluster === undefined || claim === undefined) return [];
  const image = context.args.clusters[cluster]?.image ?? images.postgresql;
  if (!image.startsWith("ghcr.io/cloudnative-pg/postgresql:")) return [];
  const at = below(context.from, "clusters", cluster);
  const problem = `${claim.by.instance} needs the extension "vchord", which CloudNativePG's own images do not have`;
  const fix = `set ${keyText(below(at, "image"))} to \`${images.vectorChord}\``;
  return [{ rule: extensionMissingRule.id, at, problem, fix }];
}
