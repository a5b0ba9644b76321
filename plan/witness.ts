import type { SourcePath } from "@isthmus/core";
import { planWitness, type WitnessPlan } from "@isthmus/hosts";
import { fleetFile } from "../config/files.ts";
import type { Model, SiteModel } from "../config/load.ts";

export const witnessKey: SourcePath = `${fleetFile}#/witness`;

/** It is a site's Alertmanager that calls the witness. */
export const isWatched = ({ services }: SiteModel): boolean =>
  services.some(({ service }) => service.traits?.callsWitnessFrom !== undefined);

/** The fleet's witness, if this site manages it. */
export function witnessOf(site: SiteModel, { fleet: { witness }, sites }: Model): WitnessPlan | undefined {
  if (witness?.managedBy !== site.name) return undefined;
  const watched = sites.filter(isWatched).map(({ name, nodes }) => ({
    name,
    addresses: nodes.flatMap(({ overlayAddress }) => overlayAddress ?? []),
  }));
  return planWitness(witness, { sites: watched, user: site.ssh.user, from: witnessKey });
}
