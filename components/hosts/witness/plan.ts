import { toSeconds, type SourcePath } from "@isthmus/core";
import { planMachine, type KnownMachine } from "../plan.ts";
import type { WitnessSettings } from "./schema.ts";

/** The only port that it opens, on its overlay address. */
export const witnessPort = 9099;

/** A site that calls the witness, from one of these addresses. */
interface WatchedSite {
  readonly name: string;
  readonly addresses: readonly string[];
}

export interface WitnessPlan extends Pick<
  WitnessSettings,
  "overlay" | "alerts" | "reboot" | "hardenSsh" | "generation"
> {
  readonly machine: KnownMachine;
  readonly sites: readonly WatchedSite[];
  readonly silentSeconds: number;
}

interface Surroundings {
  readonly sites: readonly WatchedSite[];
  /** Who logs in unless the machine says. */
  readonly user: string;
  readonly from: SourcePath;
}

export function planWitness(settings: WitnessSettings, { sites, user, from }: Surroundings): WitnessPlan {
  const { overlay, machine, alerts, reboot, hardenSsh, generation, silentFor } = settings;
  const reached = { ...machine, address: machine.address ?? overlay, user: machine.user ?? user };
  return {
    ...{ overlay, alerts, reboot, hardenSsh, generation, sites },
    machine: planMachine({ name: "witness", machine: reached, from }),
    silentSeconds: toSeconds(silentFor),
  };
}

/** Where a site says that it is alive. It is no secret: the overlay vouches for the caller's address. */
export const heartbeatUrl = ({ overlay }: Pick<WitnessSettings, "overlay">, site: string): string =>
  `http://${overlay}:${witnessPort}/${site}`;
