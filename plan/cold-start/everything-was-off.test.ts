import assert from "node:assert/strict";
import { join } from "node:path";
import { toSeconds } from "@isthmus/core";
import { factsOf } from "../../cli/lib/charts/facts.ts";
import { listAt, mapAt, textAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { isOf } from "../../cli/lib/charts/laws/pods-stated.ts";
import { objectsOfPlan } from "../../cli/lib/charts/own-objects.ts";
import type { PodFacts } from "../../cli/lib/charts/pods.ts";
import { chartPodsOf } from "../../tests/kits/control-plane/chart-pods.ts";
import { madeByLonghorn } from "../../tests/kits/control-plane/longhorn.ts";
import type { FleetPlan, SitePlan } from "../plans.ts";
import type { ServicePlan } from "../service-plans.ts";
import { planStackFiles } from "../stack-files.ts";

/*
 * Everything is off, and comes back: a clock ticks, and kubelets try every pod that does not run. What a pod waits for is read off the pods
 * that charts, operators and manifests make, and off what drivers of volumes do, never off what services state of themselves: of that only
 * the time is taken that a program needs to start.
 */

const root = join(import.meta.dirname, "../..");

/** Services without which a kubelet has no volume for a pod, by the beginning of its StorageClass or the name of its driver. */
const drivers: Readonly<Record<string, readonly string[]>> = {
  // The plugin on the node asks Longhorn's manager, and that its instance managers: https://longhorn.io/docs/1.12.1/concepts/
  longhorn: ["longhorn"],
  // The driver asks its provider each time that a pod starts: https://secrets-store-csi-driver.sigs.k8s.io/concepts
  "secrets-store.csi.k8s.io": ["secrets-store-csi"],
};

const driversOf = (names: readonly string[]): readonly string[] =>
  Object.entries(drivers).flatMap(([begin, services]) =>
    names.some((name) => name.startsWith(begin)) ? services : [],
  );

/** Services without which another one runs, and nobody has anything of it: who leads to its names and addresses, and where its provider asks. */
function reachedBy({ instance, claims, providers }: ServicePlan): readonly string[] {
  const ways = ["loadBalancer", "ingress/public", "ingress/private"] as const;
  const claimed = ways.filter((way) => claims.some(({ capability }) => capability === way));
  return [...claimed.flatMap((way) => providers[way] ?? []), ...(instance === "secrets-store-csi" ? ["vault"] : [])];
}

interface Pod {
  readonly of: string;
  readonly waitsFor: readonly string[];
  readonly seconds: number;
}

async function podsOf(plan: SitePlan): Promise<readonly Pod[]> {
  // No facts are kept of charts that the default stacks do not have: this one's driver waits for nobody.
  const unknown = plan.services.filter(({ service }) => service === "secrets-store-csi");
  const services = plan.services.filter((service) => !unknown.includes(service));
  const objects = [...plan.services.flatMap(objectsOfPlan), ...madeByLonghorn(plan)];
  const charts = (await chartPodsOf({ ...plan, services }, root)).flatMap(({ pods }) => pods);
  const own = plan.services.flatMap((service) => factsOf(objectsOfPlan(service), service.namespace).pods);
  const pods = [...charts, ...own, ...factsOf(madeByLonghorn(plan), "longhorn").pods].filter(stays);
  return [
    ...unknown.map(({ instance }) => ({ of: instance, waitsFor: [], seconds: 120 })),
    ...pods.map((one): Pod => {
      const service = plan.services.find(({ namespace }) => namespace === one.namespace);
      const specs = objects
        .filter(({ kind, metadata }) => kind === one.controller && metadata.name === one.name)
        .map((object) => mapAt(object, "spec", "template", "spec"));
      const inline = specs
        .flatMap((spec) => listAt(spec, "volumes"))
        .flatMap((volume) => textAt(volume, "csi", "driver") ?? []);
      return {
        of: service?.instance ?? "",
        waitsFor: [...driversOf([...classesOf(one), ...inline]), ...specs.flatMap(registriesAsked)],
        seconds: secondsOf(one, service),
      };
    }),
  ];
}

/** Kubelets ask for such an image before each start: https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy */
const registriesAsked = (spec: Json): readonly string[] =>
  listAt(spec, "containers")
    .filter((one) => one["imagePullPolicy"] === "Always" && textAt(one, "image")?.startsWith("registry.home.") === true)
    .map(() => "registry");

const stays = ({ hook, controller }: PodFacts): boolean => hook === undefined && !/Job$/.test(controller);

/** Claims that are made beside their pods are of the class that is the default one of these sites. */
const classesOf = ({ claims, references }: PodFacts): readonly string[] => [
  ...claims.map(({ storageClass }) => storageClass ?? "longhorn"),
  ...references.filter(({ kind }) => kind === "PersistentVolumeClaim").map(() => "longhorn"),
];

/** Pods that a manager makes while it runs are told apart by their labels alone. */
function secondsOf(pods: PodFacts, service: ServicePlan | undefined): number {
  const workloads = service?.footprint.workloads ?? [];
  const stated =
    workloads.find((one) => isOf(pods, one)) ??
    workloads.find((one) => isOf({ ...pods, controller: one.controller }, one));
  assert.ok(stated?.restarts.by === "itself", `${pods.namespace}/${pods.name} is not stated`);
  return toSeconds(stated.restarts.within);
}

interface Seen {
  /** Seconds from the return of the power until others had what they ask of it. */
  readonly back: number;
  /** Services that kept one of its pods from starting. */
  readonly waitedFor: ReadonlySet<string>;
}

/** Kubernetes itself takes two minutes; then kubelets try every ten seconds. */
function comeBack(services: readonly ServicePlan[], pods: readonly Pod[]): ReadonlyMap<string, Seen> {
  const runsFrom = new Map<Pod, number>();
  const back = new Map<string, number>();
  const waited = new Map(services.map(({ instance }) => [instance, new Set<string>()]));
  const running = services.filter(({ instance }) => pods.some(({ of }) => of === instance));
  for (let now = 120; back.size < running.length; now += 10) {
    assert.ok(
      now < 7200,
      `never back: ${running.flatMap(({ instance }) => (back.has(instance) ? [] : instance)).join(", ")}`,
    );
    // Who is back may lead to others that are then.
    for (let before = -1; before !== back.size;) {
      before = back.size;
      for (const service of running.filter(({ instance }) => !back.has(instance))) {
        const runs = pods.every((pod) => pod.of !== service.instance || (runsFrom.get(pod) ?? now + 1) <= now);
        if (runs && reachedBy(service).every((name) => back.has(name))) back.set(service.instance, now);
      }
    }
    for (const pod of pods.filter((one) => !runsFrom.has(one))) {
      const missing = pod.waitsFor.filter((name) => !back.has(name));
      for (const name of missing) waited.get(pod.of)?.add(name);
      if (missing.length === 0) runsFrom.set(pod, now + pod.seconds);
    }
  }
  return new Map([...back].map(([name, at]) => [name, { back: at, waitedFor: waited.get(name) ?? new Set() }]));
}

const lineOf = (name: string, { back, waitedFor }: Seen): string =>
  `${back} s: ${name}${waitedFor.size === 0 ? "" : ` after ${[...waitedFor].sort().join(", ")}`}`;

/** What preview says of the same: in which time, and after whom. */
function answered({ assessments }: FleetPlan, site: string, name: string): string {
  const found = assessments.find(({ failure, service }) => failure.kind === "power" && service === `${site}/${name}`);
  assert.ok(found?.returns.by === "itself", `${name}: ${found?.why ?? "nothing is said"}`);
  const after = /^it starts by itself after (.*)$/.exec(found.why)?.[1]?.split(", ") ?? [];
  const others = after.map((id) => id.slice(site.length + 1)).filter((one) => one !== "kubernetes");
  return lineOf(name, { back: (found.returns.fullWithin ?? found.returns.within).seconds, waitedFor: new Set(others) });
}

/** What is seen at each site, in that order; it is what preview says. */
async function seenAt(folder: string): Promise<readonly (readonly string[])[]> {
  const planned = planStackFiles(join(root, folder));
  assert.ok("fleet" in planned);
  const { fleet } = planned;
  return Promise.all(
    fleet.sites.map(async (plan) => {
      const seen = [...comeBack(plan.services, await podsOf(plan))];
      const lines = seen.map(([name, each]) => lineOf(name, each));
      assert.deepEqual(
        lines,
        seen.map(([name]) => answered(fleet, plan.facts.name, name)),
      );
      return lines;
    }),
  );
}

describe("when everything was off", function () {
  it("the default stacks come back in the order and the time that preview says", async () => {
    const [first, second] = await seenAt(".");
    assert.deepEqual(first, [
      "240 s: metallb",
      "240 s: cert-manager",
      "240 s: traefik-public",
      "240 s: traefik-private",
      "240 s: probes",
      "420 s: longhorn",
      "480 s: vault after longhorn",
      "600 s: minio after longhorn",
      "720 s: cloudnative-pg after longhorn",
      "720 s: monitoring after longhorn",
    ]);
    assert.deepEqual(second, first);
  });

  it("so does a site whose registry, name server, logins and secrets are its own", async () => {
    const [seen] = await seenAt("config/fixtures/valid/everything-on-the-cluster");
    assert.deepEqual(seen, [
      "240 s: metallb",
      "240 s: cert-manager",
      "240 s: traefik",
      "240 s: adguard",
      "240 s: authentik",
      "420 s: longhorn",
      "480 s: vault after longhorn",
      "480 s: secrets-store-csi",
      "540 s: registry after longhorn",
      "600 s: minio after longhorn",
      "660 s: photos after registry, secrets-store-csi",
      "720 s: monitoring after longhorn",
    ]);
  });
});
