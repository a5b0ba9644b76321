import assert from "node:assert/strict";
import { join } from "node:path";
import type { ReleaseFacts } from "../../cli/lib/charts/facts.ts";
import { readKept } from "../../cli/lib/charts/kept.ts";
import { policiesAt } from "../../cli/lib/charts/let-in.ts";
import { runningPods } from "../../cli/lib/charts/running-pods.ts";
import { renderedSite, type RenderedSite } from "../../cli/lib/charts/site.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { verdicts, type Connection, type Side } from "../kits/control-plane/evaluator.ts";
import { installMissing } from "../services/installed.ts";
import { requireAll } from "../services/programs.ts";
import { fleet, root } from "./default-stacks.ts";
import { defaultSites, ownApplications, type Allowed } from "./who-reaches-whom.ts";

interface Case {
  readonly name: string;
  readonly site: RenderedSite;
  readonly expected: Readonly<Record<string, Allowed>>;
}

const cases: readonly Case[] = [
  ...fleet.sites.map((plan) => ({
    name: plan.facts.name,
    site: renderedSite(plan, readKept(root, plan.facts.name)),
    expected: defaultSites,
  })),
  { name: "own-applications", site: withOwnApplications(), expected: ownApplications },
];

/** Its charts make what they make for the first default site, where the private ingress has another name. */
function withOwnApplications(): RenderedSite {
  const [plan] = fleetOrRefuse(join(root, "config/fixtures/valid/own-applications")).sites;
  assert.ok(plan !== undefined);
  const kept = readKept(root, "site-a");
  const renamed = JSON.stringify(kept.releases.get("traefik-private")).replaceAll("traefik-private", "traefik");
  return renderedSite(plan, {
    ...kept,
    releases: new Map([...kept.releases, ["traefik", JSON.parse(renamed) as ReleaseFacts]]),
  });
}

/** Pods that a program makes while it runs, and ports of such pods: https://longhorn.io/docs/1.12.1/references/networking */
const shareManager = {
  namespace: "longhorn",
  name: "share-manager",
  labels: { "longhorn.io/component": "share-manager" },
};
const portsAtRunTime: Readonly<Record<string, readonly number[]>> = {
  "longhorn/instance-manager": [3260, 8500, 10000],
  "longhorn/csi-plugin": [9808],
  "longhorn/share-manager": [2049, 9600],
  "whoami/whoami": [8080],
};
const portOfNobody = 65_000;

interface Peer extends Side {
  /** `namespace/pods`, or who it is. */
  readonly name: string;
}

/** Who is at a site: each kind of pods once, and who else may call. */
function peersOf(site: RenderedSite): {
  readonly pods: readonly (Peer & { ports: readonly number[] })[];
  readonly others: readonly Peer[];
} {
  const pods = runningPods(site).filter(({ hostAccess = [] }) => !hostAccess.includes("hostNetwork"));
  const { podCidr } = site.plan.facts.kubernetes;
  const inPods = (rest: string): string => `${podCidr.split(".").slice(0, 2).join(".")}.${rest}`;
  return {
    pods: [...pods, { ...shareManager, containers: [] }].map(({ namespace, name, labels, containers }, index) => {
      const known = containers.flatMap(({ ports }) => ports.map(({ port }) => port));
      const ports = [...new Set([...known, ...(portsAtRunTime[`${namespace}/${name}`] ?? []), portOfNobody])];
      return { name: `${namespace}/${name}`, address: inPods(`3.${index + 2}`), pod: { namespace, labels }, ports };
    }),
    others: [
      { name: "photos/photos", address: inPods("4.9"), pod: { namespace: "photos", labels: { app: "photos" } } },
      { name: "nodes", address: inPods("9.0") },
      { name: "a client", address: "192.168.1.20" },
    ],
  };
}

describe("pods of a site are reached by who is in the table, and by nobody else", function () {
  this.timeout(120_000);

  before(function () {
    requireAll(this, installMissing("cyclonus"));
  });

  for (const { name, site, expected } of cases) {
    it(name, async () => {
      const { pods, others } = peersOf(site);
      const asked = pods.flatMap((to) =>
        to.ports.flatMap((port) => [...pods, ...others].map((from) => ({ from, to, port }) satisfies Connection)),
      );
      const said = await verdicts(policiesAt(site), asked);
      const wrong = asked.flatMap(({ from, to, port }, index) => {
        const allowed = expected[`${to.name} ${port}`] ?? [];
        const own = from.pod !== undefined && from.pod.namespace === to.pod?.namespace;
        const who = from.pod?.namespace ?? from.name;
        const may = own || allowed.includes("everybody") || allowed.includes(who) || allowed.includes(from.name);
        return may === said[index] ? [] : [`${from.name} ${may ? "does not reach" : "reaches"} ${to.name} ${port}`];
      });
      assert.deepEqual(wrong, []);
      const [reached, names] = [asked.map(({ to, port }) => `${to.name} ${port}`), Object.keys(expected)];
      assert.deepEqual(
        names.filter((one) => !reached.includes(one)),
        [],
        "the table speaks of pods that are not there",
      );
    });
  }
});
