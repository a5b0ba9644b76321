import { grantCommands, neededGrants, type Grant } from "../privileges.ts";
import semver from "semver";
import { z } from "zod";
import { ProxmoxRefusal } from "../client/api.ts";
import type { Connected } from "../client/connected.ts";
import type { DoctorFinding } from "./finding.ts";
import { bridgesOn } from "./hardware.ts";

/** The first question, which any valid token may ask. */
export async function checkVersion({ api, cluster }: Connected): Promise<DoctorFinding[]> {
  const { endpoint: what, token } = cluster.api;
  try {
    const { version } = await api.get("/version", z.object({ version: z.string() }));
    const [least, user] = cluster.ha === undefined ? ["8.4", "Isthmus"] : ["9", "`proxmox.highAvailability`"];
    if (semver.satisfies(semver.coerce(version) ?? "", `>=${least}`)) return [];
    return [{ what, problem: `it runs Proxmox VE ${version}`, fix: `upgrade it: ${user} needs ${least} or newer` }];
  } catch (error) {
    if (!(error instanceof ProxmoxRefusal) || error.status !== 401) throw error;
    const fix = `correct \`${cluster.key}.token.id\` or the secret ${token.secret}`;
    return [{ what, problem: `the token ${token.id} is unknown, has expired, or has another value`, fix }];
  }
}

export async function checkPrivileges(proxmox: Connected): Promise<DoctorFinding[]> {
  const { api, plan, cluster } = proxmox;
  const { endpoint: what, token } = cluster.api;
  const bridges = await bridgesOn(api, cluster.vms[0]?.proxmoxNode ?? "");
  const vnets = bridges.filter(({ type }) => type === "vnet").map(({ iface }) => iface);
  const grants = neededGrants(plan, cluster, vnets);
  const judged = await Promise.all(grants.map(async (grant) => ({ grant, lacks: await lacking(proxmox, grant) })));
  if (judged.every(({ grant, lacks }) => lacks.length === grant.privileges.length)) {
    const fix = `grant its user the roles of docs/guide/proxmox.md, and let it use them: pveum user token modify ${token.id.replace("!", " ")} --privsep 0`;
    return [{ what, problem: `the token ${token.id} has none of the privileges that it needs`, fix }];
  }
  return judged
    .filter(({ lacks }) => lacks.length > 0)
    .map(({ grant, lacks }) => ({
      what,
      problem: `the token lacks ${lacks.join(", ")} on ${grant.path}, needed for ${grant.purpose}`,
      fix: grantCommands(grant, token.id).join("\n    "),
    }));
}

/** A privilege is held if it is listed. Its value says whether it propagates, as it must from /vms to a new VM. */
async function lacking({ api }: Connected, { path, privileges }: Grant): Promise<string[]> {
  const shape = z.record(z.string(), z.record(z.string(), z.coerce.number()));
  const held = (await api.get("/access/permissions", shape, { path }))[path] ?? {};
  return privileges.filter((one) => held[one] === undefined || (path === "/vms" && held[one] === 0));
}
