/** A real zerotier-one in the place of the stand-in, where `ZEROTIER_BIN` names one that has a controller. */
import type { Host, SharedFile } from "../lab/hosts.ts";

export const realZerotier = process.env["ZEROTIER_BIN"];

/** The program is its own tool for identities, by that name. */
export const rootFiles: readonly SharedFile[] =
  realZerotier === undefined
    ? []
    : ["zerotier-one", "zerotier-idtool"].map((name) => ({ from: realZerotier, to: `/srv/root/${name}` }));

/** Members find one another by way of a root. These know the one on `root` alone, so nothing is sent out of the lab. */
export async function startRoot(root: Host, members: readonly Host[]): Promise<void> {
  const home = "mkdir -p /var/lib/zerotier-one && cd /var/lib/zerotier-one";
  const settings = JSON.stringify({ settings: { portMappingEnabled: false } });
  const planet = await root.ok(`set -e; ${home}
    chmod +x /srv/root/*
    /srv/root/zerotier-idtool generate identity.secret identity.public >&2
    /srv/root/zerotier-idtool initmoon identity.public |
      jq '.worldType = "planet" | .roots[0].stableEndpoints = ["${root.address}/9993"]' >world.json
    /srv/root/zerotier-idtool genmoon world.json >&2
    base64 -w0 *.moon`);
  for (const host of [root, ...members])
    await host.ok(`${home} && echo ${planet} | base64 -d >planet && echo '${settings}' >local.conf`);
  await root.ok("setsid -f /srv/root/zerotier-one </dev/null >/dev/null 2>&1");
}
