import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { getAt } from "@isthmus/core";
import { repository } from "../fleets/two-sites.ts";
import type { Thing } from "../providers/store.ts";
import { revealAll, textAt } from "../providers/values.ts";
import { Fleet, must, type Run } from "./harness.ts";

interface Manifest {
  readonly kind: string;
  readonly name: string;
  /** Absent: it stands in none. */
  readonly namespace?: string;
}

/** A copy of stack files with one site, apart from the program as `isthmus init` writes them, and the simulated cluster that they become. */
export class Homelab {
  readonly fleet = Fleet.create({ program: repository });
  readonly folder: string;
  readonly #site: string;

  /** `source`: a folder of the repository. */
  constructor(source: string, site: string) {
    this.#site = site;
    this.folder = join(this.fleet.program, "../homelab");
    cpSync(join(repository, source), this.folder, { recursive: true });
    const file = join(this.folder, "Pulumi.yaml");
    const main = relative(this.folder, this.fleet.program);
    const runtime = `main: ${main}\nruntime: { name: nodejs, options: { typescript: false } }`;
    writeFileSync(file, readFileSync(file, "utf8").replace("runtime: nodejs", runtime));
  }

  /** Makes the stack; the value of each secret is `canary-NAME`. */
  async init(secrets: readonly string[], site = this.#site): Promise<void> {
    must(await this.pulumi("stack", "init", site, "--secrets-provider", "passphrase"));
    for (const name of secrets) {
      const path = `isthmus:secrets.${name}`;
      must(await this.pulumi("config", "set", "--stack", site, "--path", "--secret", path, `canary-${name}`));
    }
  }

  pulumi(...words: readonly string[]): Promise<Run> {
    return this.fleet.pulumi(["-C", this.folder, ...words]);
  }

  up(...more: readonly string[]): Promise<Run> {
    const words = ["-C", this.folder, "up", "--stack", this.#site, "--yes", "--skip-preview", ...more];
    return this.fleet.pulumi(words, { events: true });
  }

  /** An object in the cluster as it was declared, secrets in plain text. */
  objectOf({ kind, name, namespace }: Manifest): unknown {
    const says = ({ state }: Thing, path: string) => textAt(state, `inputs.${path}`);
    const found = this.fleet.store
      .list("kubernetes")
      .find(
        (one) =>
          says(one, "kind") === kind &&
          says(one, "metadata.namespace") === namespace &&
          says(one, "metadata.name") === name,
      );
    assert.ok(found !== undefined, `there is no ${kind} ${namespace}/${name}`);
    return getAt(revealAll(found.state), "inputs");
  }

  /** The values of a Helm release in the cluster. */
  valuesOf(release: string): unknown {
    const found = this.fleet.store
      .list("kubernetes")
      .map(({ state }) => getAt(revealAll(state), "inputs"))
      .find((inputs) => getAt(inputs, "name") === release && getAt(inputs, "chart") !== undefined);
    assert.ok(found !== undefined, `there is no release ${release}`);
    return getAt(found, "values");
  }

  /** The entries of a Secret in the cluster, as a pod reads them. */
  entriesOf(namespace: string, name: string): Readonly<Record<string, string>> {
    const data = getAt(this.objectOf({ kind: "Secret", name, namespace }), "data") ?? {};
    return Object.fromEntries(
      Object.entries(data as Readonly<Record<string, string>>).map(([key, value]) => [
        key,
        Buffer.from(value, "base64").toString("utf8"),
      ]),
    );
  }
}
