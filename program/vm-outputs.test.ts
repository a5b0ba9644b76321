import assert from "node:assert/strict";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { fleetOrRefuse } from "../plan/stack-files.ts";
import { firstStarts } from "./first-starts.ts";
import { vmOutputs } from "./vm-outputs.ts";

describe("what a run remembers of its VMs", () => {
  it("is not given to the engine before the last of them exists", async () => {
    const [plan] = fleetOrRefuse(join(import.meta.dirname, "..")).sites;
    const names = plan?.machines.virtual?.vms.map(({ name }) => name);
    assert.ok(plan && names);
    let build: (id: string) => void = () => undefined;
    const last = new Promise<string>((resolve) => (build = resolve));
    const machines = Object.fromEntries(
      names.map((name) => [name, { machineId: name === names.at(-1) ? last : name }]),
    );
    const { vms, firstStarts: started } = vmOutputs(plan, { machines, started: firstStarts(plan, { outputs: {} }) });
    const given: string[][] = [];
    for (const output of [vms, started]) output.apply((all: object) => given.push(Object.keys(all)));
    await setImmediate();
    assert.deepEqual(given, []);
    build("built");
    await setImmediate();
    assert.deepEqual(given, [names, names]);
  });
});
