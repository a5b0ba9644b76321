import assert from "node:assert/strict";
import { join } from "node:path";
import { listAt, mapAt, textAt, type Json } from "../../cli/lib/charts/kubernetes.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import type { PodLab } from "../kits/pods/lab.ts";
import { commandOf, type Pod, type Ran } from "../kits/pods/pod.ts";
import type { Held } from "../kits/pods/volumes.ts";
import { objectOf, project } from "./default-stacks.ts";

interface Options {
  /** The example that has the CronJob, and its name. */
  readonly example: string;
  readonly name: string;
  readonly usr: string;
  /** Variables in place of those that are rendered: where the store is. */
  readonly env: Readonly<Record<string, string>>;
  /** Secrets, where they are not to be empty. */
  readonly held?: Held;
}

/** The pod of a restore test as an example renders it. Scripts for Alpine's images run in BusyBox. */
export class RestoreTestPod {
  private constructor(
    readonly pod: Pod,
    private readonly steps: readonly Json[],
  ) {}

  static async create(lab: PodLab, { example, name, usr, env, held }: Options): Promise<RestoreTestPod> {
    const site = fleetOrRefuse(join(project, "examples", example)).sites[0] ?? assert.fail();
    const spec = mapAt(objectOf(site, "CronJob", name), "spec", "jobTemplate", "spec", "template", "spec");
    const steps = [...listAt(spec, "initContainers"), ...listAt(spec, "containers")];
    const all = (key: string) => steps.flatMap((step) => listAt(step, key));
    const rendered = all("env").filter((one) => !(String(one["name"]) in env));
    const waiting = {
      name: "job",
      command: ["sleep", "infinity"],
      env: [...rendered, ...Object.entries(env).map(([name, value]) => ({ name, value }))],
      volumeMounts: all("volumeMounts"),
    };
    const secrets = listAt(spec, "volumes").flatMap((volume) => textAt(volume, "secret", "secretName") ?? []);
    const empty = Object.fromEntries(secrets.map((secret) => [`Secret/${secret}`, { "ca.crt": "" }]));
    const pod = await lab.pod({
      name,
      namespace: "test",
      spec: { ...spec, containers: [waiting] },
      usr,
      held: { ...empty, ...held },
    });
    // Pods start with the names that the lab has written.
    lab.resolve(pod.address, [name]);
    await pod.start();
    return new RestoreTestPod(pod, steps);
  }

  /** One run in empty scratch space, up to the first step that fails. `variables`: NAME=VALUE each. */
  async run(...variables: readonly string[]): Promise<Ran> {
    let ran = await this.pod.exec(["find", "/work", "-mindepth", "1", "-delete"]);
    for (const step of this.steps) {
      if (ran.code !== 0) break;
      const [program = "", ...words] = commandOf(step);
      ran = await this.pod.exec([
        "env",
        ...variables,
        ...(program === "/bin/sh" ? ["busybox", "sh"] : [program]),
        ...words,
      ]);
    }
    return ran;
  }

  async passes(said: RegExp): Promise<void> {
    const { code, out } = await this.run();
    assert.equal(code, 0, out);
    assert.match(out, said);
  }

  async fails(said: RegExp, ...variables: readonly string[]): Promise<void> {
    const { code, out } = await this.run(...variables);
    assert.notEqual(code, 0, out);
    assert.match(out, said);
  }

  /** A script beside the test, with its access to the store. */
  async sh(script: string): Promise<string> {
    const { code, out } = await this.pod.exec(["sh", "-euc", script]);
    assert.equal(code, 0, out);
    return out;
  }
}
