import * as fc from "fast-check";
import { stringify } from "yaml";
import { manifestOf, anyApplication } from "./random-application.ts";

/** The stack files of a fleet, by their paths in its folder. */
export type StackFiles = ReadonlyMap<string, string>;

/** One site with machines, a platform and applications that a seed chooses: the same seed, the same fleet. */
export function randomFleet(seed: number): StackFiles {
  const [chosen] = fc.sample(fc.noBias(anySite), { seed, numRuns: 1 });
  if (chosen === undefined) throw new Error("nothing was chosen");
  return new Map([
    ["Pulumi.yaml", stringify(fleet)],
    ["Pulumi.home.yaml", stringify({ config: { "isthmus:site": siteOf(chosen) } })],
    ...chosen.applications.map((one, place): [string, string] => [
      `apps/app-${place}.yaml`,
      manifestOf(`app-${place}`, one),
    ]),
  ]);
}

const oneOf = fc.constantFrom;

const anyMachine = fc.record({
  cores: oneOf(2, 4, 4, 8, 16),
  memory: oneOf("4Gi", "8Gi", "8Gi", "16Gi", "32Gi"),
  architecture: oneOf("amd64", "amd64", "arm64"),
  /** Which hypervisor it stands on, where machines are virtual. */
  host: fc.nat(2),
  disk: oneOf("ssd", "hdd", undefined),
  taint: oneOf(
    ...Array<undefined>(5).fill(undefined),
    "dedicated=db:NoSchedule",
    "noisy:NoExecute",
    "spare:PreferNoSchedule",
  ),
});

const anySite = fc.record({
  virtual: fc.boolean(),
  servers: oneOf(1, 3),
  workloadsOnServers: fc.boolean(),
  machines: fc.array(anyMachine, { minLength: 3, maxLength: 9 }),
  /** How much of it there is. */
  platform: fc.nat(4),
  replicas: fc.integer({ min: 1, max: 3 }),
  applications: fc.array(anyApplication, { minLength: 1, maxLength: 5 }),
});

type Choice<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;
type Site = Choice<typeof anySite>;

const fleet = {
  name: "isthmus",
  runtime: "nodejs",
  config: {
    "isthmus:fleet": {
      value: {
        domain: "home.arpa",
        sites: ["home"],
        state: {
          backend: "s3://state?region=eu-central-003&endpoint=s3.eu-central-003.backblazeb2.com",
          standsAt: "Backblaze B2",
          versioned: true,
          passphraseAt: ["password manager", "paper in the safe"],
        },
      },
    },
  },
};

const key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFOVJtx5noboPwuxEGJsK+2DplvDXJqhiSzu7I5SxM3z";
const checksum = "f95350e3997165974d1d1406f01aabaf869aed7ca790cc2d83a92a82f26a06c5";

function siteOf(site: Site): object {
  const { virtual, workloadsOnServers, machines, servers } = site;
  return {
    networks: { lan: { cidr: "10.0.20.0/24", gateway: "10.0.20.1", dns: ["10.0.20.1"] } },
    ssh: { privateKey: "sshKey" },
    ...(virtual ? hypervisors : {}),
    nodes: Object.fromEntries(machines.map((_, place) => [`node-${place}`, nodeOf(site, place)])),
    kubernetes: {
      version: "v1.34.3+k3s1",
      checksums: {
        installer: "40b487f0d8ef4f5d1bf422e7bb6228cc7789c40ecc66c5ab067d396bbee9816e",
        amd64: { binary: checksum },
        arm64: { binary: checksum },
      },
      api: { kind: "kube-vip", address: "10.0.20.5" },
      disable: ["servicelb", "traefik", ...(site.platform >= 2 && openNodes(site) > 0 ? ["local-storage"] : [])],
      clusterCidr: "10.42.0.0/16",
      serviceCidr: "10.43.0.0/16",
    },
    // Without agents nothing else has room.
    workloadsOnServers: workloadsOnServers || machines.length === servers,
    pools: { private: "10.0.20.200-10.0.20.219" },
    services: servicesOf(site),
  };
}

function nodeOf({ virtual, servers, machines }: Site, place: number): object {
  const machine = machines[place];
  if (machine === undefined) throw new Error(`there is no machine ${place}`);
  const { architecture, cores, memory, disk, taint, host } = machine;
  const isServer = place < servers;
  return {
    role: isServer ? "server" : "agent",
    address: `10.0.20.${11 + place}`,
    ...(disk === undefined ? {} : { labels: { disk } }),
    ...(taint === undefined || isServer ? {} : { taints: [taint] }),
    ...(virtual
      ? { vm: { host: `pve-${host}`, id: 100 + place, cores, memory, disk: "400Gi" } }
      : { machine: { architecture, cores, memory, disk: "400Gi", hostKey: key } }),
  };
}

const hypervisors = {
  hosts: Object.fromEntries(
    [0, 1, 2].map((place) => [`pve-${place}`, { address: `10.0.20.${101 + place}`, cores: 200, memory: "400Gi" }]),
  ),
  proxmox: {
    api: { endpoint: "https://pve.home.home.arpa:8006", token: { id: "isthmus@pve!isthmus", secret: "proxmoxToken" } },
    ssh: { user: "isthmus", privateKey: "proxmoxSshKey" },
    image: {
      url: "https://cloud.debian.org/images/cloud/trixie/20261001-2618/debian-13-genericcloud-amd64-20261001-2618.qcow2",
      checksum: `sha256:${checksum}`,
    },
    admin: { authorizedKeys: [key] },
  },
};

/** Nodes that keep no pod away. */
const openNodes = ({ machines, servers, workloadsOnServers }: Site): number =>
  machines.filter(({ taint }, place) =>
    place < servers ? workloadsOnServers || machines.length === servers : !/:No/.test(taint ?? ""),
  ).length;

function servicesOf(site: Site): object {
  const { replicas, applications } = site;
  // Longhorn and Vault refuse by themselves what has too few nodes, and then make nothing that a scheduler could be asked about.
  const copies = Math.min(replicas, openNodes(site));
  const platform = copies === 0 ? Math.min(site.platform, 1) : site.platform;
  const name = (of: string): string => `${of}.home.home.arpa`;
  const levels = [
    { metallb: {} },
    {
      "cert-manager": {},
      traefik: {
        exposure: "private",
        pool: "private",
        address: "10.0.20.200",
        authentication: { users: "users" },
        replicas,
      },
    },
    { longhorn: { replicas: copies } },
    { "cloudnative-pg": { clusters: { main: { instances: replicas, backup: { none: "a test" } } } } },
    {
      monitoring: { grafana: { hostName: name("grafana") }, replicas: Math.min(2, replicas) },
      vault: {
        reach: { pool: "private", address: "10.0.20.201" },
        hostName: name("vault"),
        voters: replicas > 1 && openNodes(site) >= 3 ? 3 : 1,
      },
    },
  ];
  return Object.assign(
    {},
    ...levels.slice(0, platform + 1),
    ...applications.map(({ placement }, place) => ({
      [`app-${place}`]: {
        service: "own",
        manifests: `apps/app-${place}.yaml`,
        ...(placement === undefined ? {} : { placement }),
      },
    })),
  ) as object;
}
