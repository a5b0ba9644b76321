import type { OverlaySettings } from "./schema.ts";

/** What the rest of Isthmus needs to know of a provider that runs on the machines. */
interface OverlayProvider {
  /** As its makers write it. */
  readonly title: string;
  /** The UDP port at which members reach one another without a relay. It is open to anybody: members are known by their keys. */
  readonly port: number;
  /** `key`: machines join with the secret `overlayKey`. `controller`: a controller lets them in by their ids. */
  readonly admitsBy: "key" | "controller";
  /** Whether ARP reaches members. */
  readonly layer2: boolean;
  /** Why a load balancer cannot announce an address there; messages quote it. */
  readonly whyNoPools: string;
}

/** All but `routed`, for which nothing runs on machines. */
export type JoinedProvider = Exclude<OverlaySettings["provider"], "routed">;

/** By their names in `overlay.provider`. */
export const overlayProviders: Readonly<Record<JoinedProvider, OverlayProvider>> = {
  zerotier: {
    title: "ZeroTier",
    // https://docs.zerotier.com/faq#what-ports-does-zerotier-use
    port: 9993,
    admitsBy: "controller",
    layer2: true,
    whyNoPools:
      "ZeroTier asks only members that have an address on an interface, and a load balancer puts none of these on any",
  },
  tailscale: {
    title: "Tailscale",
    // https://tailscale.com/kb/1082/firewall-ports
    port: 41641,
    admitsBy: "key",
    layer2: false,
    whyNoPools: "Tailscale carries no ARP",
  },
};

/** Absent where the fleet has no overlay, or routers join its sites. */
export const providerOf = (overlay: Pick<OverlaySettings, "provider"> | undefined): OverlayProvider | undefined =>
  overlay === undefined || overlay.provider === "routed" ? undefined : overlayProviders[overlay.provider];
