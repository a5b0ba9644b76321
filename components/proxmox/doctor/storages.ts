import { z } from "zod";
import { guestOf, settingsOf, type Guest } from "../client/vm.ts";
import type { DoctorFinding } from "./finding.ts";
import { flag, nodesOf, type Host } from "./host.ts";

const storageShape = z.object({
  storage: z.string(),
  content: z.string(),
  active: flag,
  shared: flag,
  avail: z.coerce.number().default(0),
});

/** Something that a host puts on a storage. */
interface Use {
  readonly storage: string;
  readonly content: "images" | "snippets" | "import" | "backup";
  /** What is not allocated yet. */
  readonly gibibytes: number;
  /** The VM that needs it on several hosts. */
  readonly sharedFor?: string | undefined;
}

type Located = Use & { readonly host: string; readonly found: z.output<typeof storageShape> | undefined };

/** Kept free for the image, whether it is there or not: a new one may be larger. */
const imageGibibytes = 1;

export async function checkStorages(hosts: readonly Host[], guests: readonly Guest[]): Promise<DoctorFinding[]> {
  const located = await Promise.all(
    hosts.map(async (host) => {
      const storages = await host.api.get(`/nodes/${host.node}/storage`, z.array(storageShape));
      const uses = [...filesOn(host), ...(await vmsOn(host, guests))];
      return uses.map((use) => ({
        ...use,
        host: host.name,
        found: storages.find(({ storage }) => storage === use.storage),
      }));
    }),
  );
  const uses = located.flat();
  return uses.flatMap((use) => unfit(use) ?? full(use, uses) ?? []);
}

const filesOn = ({ plan: { images, backup }, name }: Host): Use[] => [
  ...images
    .filter(({ host }) => host === name)
    .map(({ datastore }): Use => ({ storage: datastore, content: "import", gibibytes: imageGibibytes })),
  ...(backup === undefined ? [] : [{ storage: backup.storage, content: "backup", gibibytes: 0 } as const]),
];

async function vmsOn({ api, cluster, node, vms }: Host, guests: readonly Guest[]): Promise<Use[]> {
  const uses = vms.map(async (vm): Promise<Use[]> => {
    const guest = guestOf(guests, vm);
    const settings = guest === undefined ? [] : await settingsOf(api, guest);
    const sharedFor = nodesOf(cluster, vm).length > 1 ? vm.name : undefined;
    const disks = vm.disks.map(({ interface: bus, datastore, sizeGibibytes }): Use => {
      const growth = sizeGibibytes - (diskIn(settings, bus)?.gibibytes ?? 0);
      return {
        storage: datastore,
        content: "images",
        gibibytes: vm.proxmoxNode === node ? Math.max(0, growth) : 0,
        sharedFor,
      };
    });
    return [...disks, { storage: vm.snippetDatastore, content: "snippets", gibibytes: 0, sharedFor }];
  });
  return (await Promise.all(uses)).flat();
}

/** Reads a setting such as `scsi0: local-lvm:vm-100-disk-0,size=40G`. */
export function diskIn(
  settings: Awaited<ReturnType<typeof settingsOf>>,
  bus: string,
): Pick<Use, "storage" | "gibibytes"> | undefined {
  const [, storage, size, unit = ""] =
    /^([^:]+):.*\bsize=([\d.]+)([KMGT]?)/.exec(settings.find(({ key }) => key === bus)?.value ?? "") ?? [];
  return storage === undefined
    ? undefined
    : { storage, gibibytes: Number(size) * 1024 ** (["", "K", "M", "G", "T"].indexOf(unit) - 3) };
}

function keyOf({ content, host }: Located): string {
  if (content === "backup") return "`proxmox.backup.storage`";
  return `\`hosts.${host}.datastores.${{ images: "disks", snippets: "snippets", import: "images" }[content]}\``;
}

function unfit(use: Located): DoctorFinding | undefined {
  const { host: what, storage, content, found, sharedFor } = use;
  if (found === undefined)
    return {
      what,
      problem: `there is no storage "${storage}"`,
      fix: `add it to this host, or name another in ${keyOf(use)}`,
    };
  if (!found.active)
    return {
      what,
      problem: `storage ${storage} is not active`,
      fix: `see \`pvesm status\` there, or name another in ${keyOf(use)}`,
    };
  if (!found.content.split(",").includes(content)) {
    const fix = `name another in ${keyOf(use)}, or as root: pvesm set ${storage} --content ${found.content},${content}`;
    return { what: `storage ${storage}`, problem: `it does not take the content type ${content}`, fix };
  }
  if (sharedFor === undefined || found.shared) return undefined;
  const key = content === "images" ? `nodes.${sharedFor}.vm.datastore` : "proxmox.datastores.snippets";
  return {
    what: sharedFor,
    problem: `it cannot fail over: storage ${storage} is not shared`,
    fix: `name a shared storage in \`${key}\``,
  };
}

/** Thin disks count with their full size: a storage that runs full stops all its VMs. */
function full(use: Located, all: readonly Located[]): DoctorFinding | undefined {
  const { storage, host, found } = use;
  if (found === undefined) return undefined;
  const needed = all
    .filter((one) => one.storage === storage && (found.shared || one.host === host))
    .reduce((sum, { gibibytes }) => sum + gibibytes, 0);
  const free = found.avail / 1024 ** 3;
  if (free > needed) return undefined;
  return {
    what: found.shared ? "all hosts" : host,
    problem: `storage ${storage} ${needed === 0 ? "is full" : `has ${Math.floor(free)} GiB free, and ${Math.ceil(needed)} GiB are needed`}`,
    fix: `make room, or name another in ${keyOf(use)}`,
  };
}
