import { getAt, type Manifest } from "@isthmus/core";
import { momentOf } from "../../program/moment.ts";
import { readable } from "../../program/readable.ts";
import { resolve } from "../../program/resolve.ts";
import { renderService } from "../kits/proofs/chart-values.ts";
import { contextOf, siteFacts, usualOffers } from "../kits/proofs/site-facts.ts";
import { cloudnativePg } from "@isthmus/data";

/** What the deployment would know. */
interface Known {
  readonly endpoint: string;
  /** The archive of the cluster at the other site that this one follows. */
  readonly followed?: string;
}

const peers = [{ name: "site-b", domain: "site-b.home.arpa", nodes: [], backups: usualOffers.backupStore }];

/** A database cluster as it is rendered when it is made at `time`, and the store that it archives to. */
export function madeAt(time: Date, cluster: object, { endpoint, followed = "" }: Known) {
  const options = { args: { clusters: { main: cluster } }, site: siteFacts({ peers }) };
  const { objects } = renderService(cloudnativePg, contextOf(cloudnativePg, options));
  const values = {
    ...readable,
    peer: (_: string, output: string) => (output.startsWith("databases.") ? followed : endpoint),
    dated: (text: string) => `${text}-${momentOf(time)}`,
    made: (_: unknown, at: string): unknown => getAt(found("Cluster"), at),
  };
  const found = (kind: string): Manifest => {
    const object = objects.find(({ manifest }) => manifest.kind === kind);
    return resolve(object?.manifest, values) as Manifest;
  };
  return { cluster: found("Cluster"), store: found("ObjectStore"), test: found("CronJob") };
}

export const archiveOf = (cluster: Manifest): string => String(getAt(cluster, "spec.plugins.0.parameters.serverName"));

/** What the cluster begins with, or follows. */
export const sourceOf = (cluster: Manifest): string =>
  String(getAt(cluster, "spec.externalClusters.0.plugin.parameters.serverName"));

/** As the operator writes it: https://github.com/cloudnative-pg/machinery/blob/main/pkg/postgres/time/time.go (ConvertToPostgresFormat) */
export const targetTimeOf = (cluster: Manifest): string =>
  String(getAt(cluster, "spec.bootstrap.recovery.recoveryTarget.targetTime")).replace("T", " ").replace(/Z$/, "+00:00");

/**
 * How the plugin calls Barman's programs for an archive:
 * https://github.com/cloudnative-pg/barman-cloud/blob/main/pkg/archiver/command.go (BarmanCloudWalArchiveOptions)
 */
export function barmanOptions(store: Manifest, { endpoint, archive }: { endpoint: string; archive: string }) {
  const configuration = getAt(store, "spec.configuration") as {
    readonly destinationPath: string;
    readonly wal: { readonly compression: string };
    readonly data: { readonly compression: string };
  };
  const place = ["--endpoint-url", endpoint, "--cloud-provider", "aws-s3", configuration.destinationPath, archive];
  return {
    place,
    archivingLog: [`--${configuration.wal.compression}`, ...place],
    copying: [`--${configuration.data.compression}`, ...place],
  };
}
