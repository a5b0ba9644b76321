import type { Parameters } from "@isthmus/remote/script";
import type { JoiningNode } from "./joining-node.ts";
import type { JoinedProvider } from "./providers.ts";
import type { OverlaySettings, TailscaleSettings } from "./schema.ts";
import { tailscaleParameters } from "./tailscale/parameters.ts";
import { zerotierParameters } from "./zerotier/parameters.ts";

/** The secret that lets machines in: a tailnet's auth key, or the secret of an OAuth client. */
export const overlayKey = "overlayKey";

/** What one machine is told. */
interface Joining {
  readonly node: string;
  /** The address that the stack file states; absent: it is learned. */
  readonly address?: string;
  readonly parameters: Parameters;
}

/** How a site's machines become members of an overlay. */
export interface JoinPlan {
  readonly provider: JoinedProvider;
  /** The site that tells the others the network. Absent: the stack file does, or there is none to tell. */
  readonly networkOf?: string;
  readonly nodes: readonly Joining[];
}

/**
 * Machines join a tailnet by themselves where the stack has a key, or anything is stated that only they can do: then the key is asked for. They
 * join ZeroTier where its controller or network is stated. Absent: they join by hand.
 */
export function planJoin(
  overlay: OverlaySettings,
  nodes: readonly JoiningNode[],
  hasKey: boolean,
): JoinPlan | undefined {
  const joining = nodes.filter(({ staysOffOverlay }) => staysOffOverlay !== true);
  const told = (parametersOf: (node: JoiningNode) => Parameters, some = joining): readonly Joining[] =>
    some.map((node) => ({
      node: node.name,
      ...(node.overlayAddress === undefined ? {} : { address: node.overlayAddress }),
      parameters: parametersOf(node),
    }));
  switch (overlay.provider) {
    case "tailscale":
      if (!hasKey && !asksForMore(overlay) && nodes.every(({ routes }) => routes.length === 0)) return undefined;
      return { provider: overlay.provider, nodes: told((node) => tailscaleParameters(node, overlay)) };
    case "zerotier": {
      const { provider, controller, network } = overlay;
      if (controller === undefined && network === undefined) return undefined;
      // The fleet's own controller gives out the stated addresses, and no others.
      const some = controller === undefined ? joining : joining.filter((node) => node.overlayAddress !== undefined);
      const nodesTold = told((node) => zerotierParameters(node, overlay), some);
      return { provider, nodes: nodesTold, ...(controller === undefined ? {} : { networkOf: controller.site }) };
    }
    case "routed":
      return undefined;
  }
}

const asksForMore = ({ controlServer, tags, magicDns, release, source }: TailscaleSettings): boolean =>
  [controlServer, tags, magicDns, release, source].some((stated) => stated !== undefined);
