import { UserError } from "@isthmus/core";
import type { FleetPlan } from "../../../plan/plans.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import { declaredSite, deployedCluster } from "../../lib/cluster/deployed.ts";
import { agrees, exitCode, say, type ExitCode } from "../../lib/command-line.ts";
import { backUpController, moveController, type ControllerHost } from "../../lib/controller/move.ts";
import { checkMove, checkWaysIn, controllerOf, type Place } from "../../lib/controller/places.ts";

export async function backUp({ config, file }: { readonly config: string; readonly file: string }): Promise<ExitCode> {
  const fleet = fleetOrRefuse(config);
  const from = await reach(config, fleet, controllerOf(fleet));
  if (!(await backUpController(from, file)))
    throw new UserError(`The controller has left ${from.node}: name its new node in overlay.controller.`);
  say(`Backed up to ${file}. Keep it as you keep keys: whoever has it is the controller.`);
  return exitCode.fine;
}

interface Options extends Place {
  readonly config: string;
  readonly backup: string;
  readonly lost: boolean;
  readonly confirm: string | undefined;
}

export async function move({ config, site, node, backup, lost, confirm }: Options): Promise<ExitCode> {
  const fleet = fleetOrRefuse(config);
  const present = controllerOf(fleet);
  checkMove(fleet, { site, node }, lost);
  const to = await reach(config, fleet, { site, node });
  const from = lost ? undefined : await reach(config, fleet, present);
  checkWaysIn(fleet, from === undefined ? [to] : [from, to]);
  say(`${present.node} and ${node} are off the overlay until the sites have been brought up again.`);
  if (!(await agrees(site, confirm, `Type ${site} to move the controller there:`))) return exitCode.finding;
  await moveController({ from, to, file: backup, say });
  const others = fleet.model.sites.map(({ name }) => name).filter((name) => name !== site);
  say(`Now set overlay.controller in Pulumi.yaml to { site: ${site}, node: ${node} }, and run:`);
  for (const one of others.length === 0 ? [site] : [site, ...others, site]) say(`  pulumi up -s ${one}`);
  return exitCode.fine;
}

async function reach(config: string, fleet: FleetPlan, { site, node }: Place): Promise<ControllerHost> {
  const { access } = await deployedCluster({ config, site }, declaredSite({ config, site }, fleet));
  return { site, node, access };
}
