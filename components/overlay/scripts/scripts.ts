import { loadScript, type Script } from "@isthmus/remote/script";

const file = (name: string): URL => new URL(`./${name}.sh`, import.meta.url);

const zerotier = (name: string): Script =>
  loadScript(file("common"), file("zerotier-key"), file("zerotier-daemon"), file(name));

/** By provider: what makes a machine a member. */
export const joinScripts = {
  tailscale: loadScript(file("common"), file("tailscale")),
  zerotier: zerotier("zerotier"),
} as const satisfies Readonly<Record<string, Script>>;

/** Tells by which id ZeroTier's controllers know a machine. */
export const identityScript = zerotier("zerotier-identity");

/** Has the controller on a machine carry the fleet's network. */
export const controllerScript = zerotier("zerotier-controller");

/** The steps by which a controller is backed up and moved. */
export const moveScript = zerotier("zerotier-move");
