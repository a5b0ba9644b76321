/** What the machines of a site register, as an engine that only listens is told. For tests. */
import assert from "node:assert/strict";
import {
  runtime,
  secret,
  type CustomResourceOptions,
  type Resource,
  type ResourceTransformationArgs,
} from "@pulumi/pulumi";
import { Machines } from "./machines.ts";
import { planVms } from "./plan.ts";
import type { SiteVms } from "./plan-types.ts";

/** What the engine would be told of a resource. */
interface Registered {
  readonly type: string;
  readonly name: string;
  readonly inputs: Readonly<Record<string, unknown>>;
  readonly provider: string | undefined;
}

/** What the constructor said of it, beside its inputs. */
interface Options {
  readonly parent: string | undefined;
  readonly after: readonly string[];
  readonly options: CustomResourceOptions;
}

const keyPair = { privateKeyOpenssh: "PRIVATE canary\n", publicKeyOpenssh: "ssh-ed25519 AAAAhost\n" };

/** Outputs of the types that may be registered, as their providers give them; any other type is an error. */
const outputsOf: Readonly<Record<string, (inputs: Record<string, unknown>) => Record<string, unknown>>> = {
  "pulumi:pulumi:Stack": (inputs) => inputs,
  "isthmus:proxmox:Machines": (inputs) => inputs,
  "isthmus:proxmox:Hypervisors": (inputs) => inputs,
  "isthmus:proxmox:Machine": (inputs) => inputs,
  "pulumi:providers:proxmoxve": (inputs) => inputs,
  "proxmoxve:download/file:File": (inputs) => inputs,
  "proxmoxve:index/fileLegacy:FileLegacy": (inputs) => inputs,
  "tls:index/privateKey:PrivateKey": (inputs) => ({ ...inputs, ...keyPair }),
  "proxmoxve:index/vmLegacy:VmLegacy": (inputs) => ({
    ...inputs,
    networkDevices: (inputs["networkDevices"] as Record<string, unknown>[]).map((device) => ({
      macAddress: "BC:24:11:AA:AA:AA",
      ...device,
    })),
  }),
};

export async function registered(site: SiteVms) {
  const seen = new Map<string, Registered>();
  const options = new Map<string, Options>();
  const record = ({ resource, name, opts }: ResourceTransformationArgs): undefined => {
    const { parent, dependsOn = [] } = opts as CustomResourceOptions;
    options.set(name, {
      parent: parent === undefined ? undefined : nameOf(parent),
      after: (dependsOn as Resource[]).map(nameOf),
      options: opts,
    });
    names.set(resource, name);
  };
  const names = new Map<Resource, string>();
  const nameOf = (resource: Resource): string => names.get(resource) ?? "?";
  await runtime.setMocks({
    newResource: ({ type, name, inputs, provider }) => {
      const outputs = outputsOf[type];
      if (outputs === undefined) throw new Error(`unexpected resource ${type}`);
      seen.set(name, { type, name, inputs: inputs as Record<string, unknown>, provider });
      const id = type.includes("vmLegacy") ? String((inputs as { vmId: number }).vmId) : `${name}-id`;
      return { id, state: outputs(inputs as Record<string, unknown>) };
    },
    call: ({ token }) => {
      throw new Error(`unexpected call of ${token}`);
    },
  });
  const connections: Record<string, unknown> = {};
  await runtime.runInPulumiStack(() => {
    const secretValue = (name: string) => secret(`value of ${name}`);
    const { machines } = new Machines("machines", { plan: planVms(site), secretValue }, { transformations: [record] });
    for (const machine of Object.values(machines)) {
      const { name, address, port, user } = machine;
      machine.machineId.apply((machineId) =>
        machine.hostKey.apply((hostKey) => {
          connections[name] = { address, port, user, hostKey, machineId };
        }),
      );
    }
    return Promise.resolve({});
  });
  await runtime.disconnect();
  const find = (name: string): Registered & Options => {
    const [resource, how] = [seen.get(name), options.get(name)];
    assert.ok(resource && how, `${name} is not registered; these are: ${[...seen.keys()].join(", ")}`);
    return { ...resource, ...how };
  };
  return { find, seen: [...seen.values()].filter(({ type }) => type !== "pulumi:pulumi:Stack"), connections };
}
