import {
  claimsOf,
  mayRunOn,
  storesOf,
  toMebibytes,
  toMillicores,
  totalMembers,
  type Node,
  type Workload,
} from "@isthmus/core";
import type { SitePlan } from "../../../plan/plans.ts";
import { survivesOf } from "../../../plan/rules/promises.ts";
import type { ServicePlan } from "../../../plan/service-plans.ts";
import { readable } from "../../../program/readable.ts";
import { resolve } from "../../../program/resolve.ts";
import type {
  PreviewedAddress,
  PreviewedNode,
  PreviewedNodePort,
  PreviewedObject,
  PreviewedOverlay,
  PreviewedPromise,
  PreviewedRoute,
  PreviewedService,
  PreviewedWorkload,
} from "./document-planned.ts";
import { machineFiles, type MachineFile } from "./machine-files.ts";

/** What will be at a site, from its machines to its names: everything that its plan has. Secrets are masked. */
export interface PlannedSite {
  readonly kubernetes: { readonly version: string; readonly api: string };
  readonly nodes: readonly PreviewedNode[];
  /** Absent: machines join by hand, or there is none. */
  readonly overlay?: PreviewedOverlay;
  readonly services: readonly PreviewedService[];
  readonly objects: readonly PreviewedObject[];
  readonly routes: readonly PreviewedRoute[];
  readonly addresses: readonly PreviewedAddress[];
  readonly nodePorts: readonly PreviewedNodePort[];
  readonly promises: readonly PreviewedPromise[];
}

export function plannedSite(plan: SitePlan): PlannedSite {
  const { topology } = plan.facts;
  const files = machineFiles(plan);
  return {
    kubernetes: { version: plan.facts.kubernetes.version, api: plan.cluster.apiAddress },
    nodes: topology.nodes.map((node) => previewedNode(node, plan, files)),
    ...overlayOf(plan),
    services: plan.services.map((service) => previewedService(service, topology.nodes)),
    objects: plan.services.flatMap(({ instance, objects }) =>
      objects.map(({ manifest }) => ({
        service: instance,
        manifest: resolve(manifest, readable) as PreviewedObject["manifest"],
      })),
    ),
    routes: plan.services.flatMap((service) => routesOf(service, plan)),
    addresses: plan.services.flatMap(addressesOf),
    nodePorts: plan.services.flatMap(({ instance, claims }) =>
      claimsOf("nodePort", claims).map(({ ask: { network, port, hostName } }) => ({
        service: instance,
        network,
        port,
        hostName,
      })),
    ),
    promises: Object.entries(plan.site.promises).flatMap(([service, losses]) =>
      survivesOf(losses).map(({ loss, within }) => ({ service, loss, ...(within === undefined ? {} : { within }) })),
    ),
  };
}

function overlayOf({ overlay }: SitePlan): Pick<PlannedSite, "overlay"> {
  if (overlay?.join === undefined) return {};
  const joins = overlay.join.nodes.map(({ node }) => node);
  return { overlay: { joins, ...(overlay.controller === undefined ? {} : { controller: overlay.controller.node }) } };
}

function previewedNode(node: Node, plan: SitePlan, files: readonly MachineFile[]): PreviewedNode {
  const { name, role, architecture, host, address, network, alsoIn = [], overlayAddress, labels } = node;
  return {
    name,
    role,
    architecture,
    host,
    cpu: toMillicores(node.cpu),
    memory: toMebibytes(node.memory),
    address,
    ...(network === undefined ? {} : { network }),
    alsoIn: alsoIn.map((one) => ({
      network: one.network,
      ...(one.address === undefined ? {} : { address: one.address }),
    })),
    ...(overlayAddress === undefined ? {} : { overlayAddress }),
    labels,
    taints: [...node.taints],
    ...vmOf(name, plan),
    files: files.filter((file) => file.node === name).map(({ path, content }) => ({ path, content })),
  };
}

function vmOf(name: string, { machines: { virtual } }: SitePlan): Pick<PreviewedNode, "vm"> {
  const vm = virtual?.vms.find((one) => one.name === name);
  if (virtual === undefined || vm === undefined) return {};
  const { vmId: id, host, bridge, vlan, address, alsoIn = [], disks } = vm;
  const image = virtual.images.find((one) => one.host === host)?.url ?? "";
  const sizes = disks.map(({ datastore, sizeGibibytes }) => ({ datastore, size: sizeGibibytes * 1024 }));
  const { backup, snapshotBeforeUpdate } = virtual;
  const neverRestored = virtual.neverRestored[name];
  const copies = {
    ...(backup && { backup: { storage: backup.storage, schedule: backup.schedule, keep: backup.pruneBackups } }),
    ...(snapshotBeforeUpdate ? { snapshotBeforeUpdate } : {}),
    ...(neverRestored === undefined ? {} : { neverRestored }),
  };
  return { vm: { id, image, cards: [{ bridge, vlan, address }, ...alsoIn], disks: sizes, ...copies } };
}

function previewedService(plan: ServicePlan, nodes: readonly Node[]): PreviewedService {
  const { instance, service, namespace, providers, footprint } = plan;
  const workloads = footprint.workloads.map((workload) => previewedWorkload(workload, nodes));
  return { name: instance, service, namespace, uses: providers, workloads };
}

function previewedWorkload(workload: Workload, nodes: readonly Node[]): PreviewedWorkload {
  const { name, controller, requests, limits } = workload;
  const members = totalMembers(workload);
  return {
    name,
    controller,
    ...(members === undefined ? {} : { members }),
    nodes: nodes.filter((node) => mayRunOn(workload, node)).map((node) => node.name),
    requests: { cpu: toMillicores(requests.cpu), memory: toMebibytes(requests.memory) },
    limits: { memory: toMebibytes(limits.memory) },
    stores: storesOf(workload).map(({ what, size, volumes = 1, storageClass, backup }) => ({
      what,
      size: toMebibytes(size),
      volumes,
      ...(storageClass === undefined ? {} : { storageClass }),
      backup,
    })),
  };
}

function routesOf({ instance, claims, providers }: ServicePlan, { services }: SitePlan): PreviewedRoute[] {
  return (["public", "private"] as const).flatMap((exposure) => {
    const capability = `ingress/${exposure}` as const;
    const ingress = services.find((one) => one.instance === providers[capability]);
    return claimsOf(capability, claims).map(({ ask: { host, aliases = [], hasLogin } }) => ({
      host,
      aliases: [...aliases],
      exposure,
      service: instance,
      ingress: ingress?.instance ?? "",
      addresses: [...(ingress?.offers[capability]?.addresses ?? [])],
      hasLogin,
    }));
  });
}

function addressesOf({ instance, claims }: ServicePlan): PreviewedAddress[] {
  return claimsOf("loadBalancer", claims).flatMap(({ ask: { address, pool, hostName } }) =>
    address === undefined
      ? []
      : [
          {
            service: instance,
            address,
            ...(pool === undefined ? {} : { pool }),
            ...(hostName === undefined ? {} : { hostName }),
          },
        ],
  );
}
