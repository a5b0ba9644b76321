import { getAt } from "@isthmus/core";
import { clustersOf, type VmsPlan } from "@isthmus/proxmox";
import { ProxmoxApi, type Connected } from "@isthmus/proxmox/client";
import { secretsInFile } from "../cluster/deployed.ts";
import { MissingError } from "../exit.ts";
import { pulumi } from "../pulumi/cli.ts";
import type { StackAt } from "../pulumi/stacks.ts";

/** Reads the tokens from the site's secrets; nothing is sent yet. Throws a `MissingError` if one cannot be read. */
export async function connect(at: StackAt, plan: VmsPlan): Promise<readonly Connected[]> {
  const inFile = await secretsInFile(at);
  return Promise.all(
    clustersOf(plan).map(async (cluster) => {
      const { secret } = cluster.api.token;
      return { plan, cluster, api: new ProxmoxApi(cluster.api, inFile[secret] ?? (await secretOfStack(at, secret))) };
    }),
  );
}

async function secretOfStack({ config, site }: StackAt, name: string): Promise<string> {
  const values: unknown = JSON.parse(await pulumi(config, ["config", "--json", "--show-secrets", "--stack", site]));
  const value = getAt(values, `isthmus:secrets.objectValue.${name}`);
  if (typeof value === "string") return value;
  throw new MissingError(
    `The secret ${name} is not set: pulumi config set --stack ${site} --secret --path isthmus:secrets.${name}`,
  );
}
