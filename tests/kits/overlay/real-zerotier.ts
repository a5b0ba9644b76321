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

export const guest = { address: "10.147.17.40", ports: [8000] };

/** Starts {@link guest} behind `to`, and listens there for broadcasts. The function that it returns says which of them `from` reaches. */
export async function watchLayer2(from: Host, to: Host): Promise<() => Promise<string>> {
  const socket = "from socket import *; s = socket(AF_INET, SOCK_DGRAM)";
  await to.ok(`set -e; exec </dev/null >/dev/null
    ip netns add guest
    ip link add guest link "$(ls /sys/class/net | grep ^zt)" netns guest type macvlan
    ip -n guest addr add ${guest.address}/24 dev guest; ip -n guest link set guest up
    setsid -f ip netns exec guest python3 -m http.server 8000 2>&1
    setsid -f python3 -c '${socket}; s.bind(("", 9)); print(s.recv(99).decode())' >/tmp/heard 2>&1`);
  return async () => {
    await from.ok(
      `python3 -c '${socket}; s.setsockopt(SOL_SOCKET, SO_BROADCAST, 1); s.sendto(b"broadcast", ("10.147.17.255", 9))'`,
    );
    const { code } = await from.run(`curl -s --max-time 3 http://${guest.address}:8000/`);
    return `${code === 0 ? "guest" : ""} ${await to.ok("cat /tmp/heard")}`.trim();
  };
}
