/** What the policies add to a preview, and whether that is little enough. Pure. */
import { table } from "../../../cli/lib/terminal/layout.ts";

/** Milliseconds of processor time for a fleet of one size, the least of all rounds. */
export interface Times {
  readonly nodes: number;
  /** `npx isthmus preview` of all sites, with every rule disabled and with all of them. */
  readonly inProcess: { readonly without: number; readonly ours: number };
  /** `pulumi preview` of the first site with all its processes: without a pack, with one that does nothing, with ours. */
  readonly engine?: { readonly without: number; readonly empty: number; readonly ours: number } | undefined;
}

/** The most that our rules may add to a preview. */
export const target = 0.2;

export interface Cost extends Times {
  /** Shares of the preview without policies. `anyPack` is what the engine and its SDK take for a pack that does nothing. */
  readonly adds: { readonly inProcess: number; readonly anyPack?: number; readonly ourPack?: number };
  readonly met: boolean;
}

export function costOf(times: Times): Cost {
  const { inProcess, engine } = times;
  const adds = {
    inProcess: (inProcess.ours - inProcess.without) / inProcess.without,
    ...(engine && {
      anyPack: (engine.empty - engine.without) / engine.without,
      ourPack: (engine.ours - engine.empty) / engine.without,
    }),
  };
  return { ...times, adds, met: Math.max(adds.inProcess, adds.ourPack ?? 0) <= target };
}

/** The costs as a table for people. */
export function costText(costs: readonly Cost[]): string {
  const ms = (value?: number): string => (value === undefined ? "-" : `${Math.round(value)} ms`);
  const percent = (share?: number): string => (share === undefined ? "-" : `${Math.round(share * 100)} %`);
  const rows = costs.map(({ nodes, inProcess, engine, adds, met }) => [
    String(nodes),
    ms(inProcess.without),
    percent(adds.inProcess),
    ms(engine?.without),
    percent(adds.anyPack),
    percent(adds.ourPack),
    met ? "met" : "missed",
  ]);
  const head = ["nodes", "isthmus preview", "rules add", "pulumi preview", "any pack adds", "ours adds more", "target"];
  return [
    `Processor time, the best round. Our rules should add at most ${percent(target)}.`,
    ...table([head, ...rows], { columns: Infinity }),
  ].join("\n");
}
