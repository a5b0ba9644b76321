/** Runs scripts on test hosts as the program's resources do, without the engine. */
import assert from "node:assert/strict";
import process from "node:process";

import type { NodeDisk } from "@isthmus/core";
import { hostScripts, planHost, prepareParameters, prepareSettings } from "@isthmus/hosts";
import type { RunResult } from "@isthmus/remote/client";
import { renderCommand, renderInput, type Parameters, type Script } from "@isthmus/remote/script";
import type { z } from "zod";
import type { SiteTime } from "../../../components/hosts/time.ts";
import { runAsTold } from "../../../components/remote/run.ts";
import { createLab, requireHosts, type Host, type Lab } from "../lab/hosts.ts";
import type { SharedFile } from "../lab/lab.ts";
import { Disks } from "./systems.ts";

export const architecture = process.arch === "arm64" ? "arm64" : "amd64";

export interface Asked extends z.input<typeof prepareSettings> {
  readonly data?: readonly Pick<NodeDisk, "mountPath" | "uuid" | "formatIfBlank">[];
  readonly time?: SiteTime;
  /** In place of what the plan says. */
  readonly parameters?: Parameters;
}

/** A lab and disks for the tests of the enclosing `describe`. */
export function useLab(
  names: readonly string[],
  files: () => readonly SharedFile[] = () => [],
): { readonly host: (name: string) => Host; readonly disks: Disks } {
  const disks = new Disks();
  let lab: Lab | undefined;
  before(async function () {
    requireHosts(this);
    lab = await createLab(names, files());
  });
  after(async () => {
    await lab?.destroy();
    await disks.remove();
  });
  return { host: (name) => lab?.host(name) ?? assert.fail("there is no lab"), disks };
}

export function runScript(host: Host, script: Script, parameters: Parameters): Promise<RunResult> {
  return runWithSecrets(host, { script, parameters }, {});
}

export function runWithSecrets(
  { name, connection }: Host,
  what: { readonly script: Script; readonly parameters: Parameters },
  secrets: Readonly<Record<string, string>>,
): Promise<RunResult> {
  const call = { ...what, host: name, secretNames: Object.keys(secrets), user: "root" };
  return runAsTold({
    stdin: `${JSON.stringify([{ name, ...connection }])}\n${renderInput(call, secrets)}`,
    environment: { ISTHMUS_COMMAND: renderCommand(call), ISTHMUS_RECONNECTS: "1" },
  });
}

/** Prepares a host for Longhorn, whatever comes of it. */
export function prepare(host: Host, { data = [], time, parameters, ...settings }: Asked = {}): Promise<RunResult> {
  const disks = data.map((disk): NodeDisk => ({ ...disk, size: "32Mi", from: "test#" }));
  const node = { name: host.name, architecture, cpu: "1", memory: "1Gi", disks } as const;
  const needs = { programs: ["iscsiadm"], direct: { except: [], nodes: [] }, ...(time && { time }) };
  const plan = planHost(node, prepareSettings.parse(settings), needs);
  return runScript(host, hostScripts.prepare, { ...prepareParameters(plan), ...parameters });
}

/** Returns the report of a preparation that has to succeed. */
export async function prepared(host: Host, asked?: Asked): Promise<string> {
  const { status, stdout, stderr } = await prepare(host, asked);
  assert.equal(status, 0, stderr);
  return stdout.replace(/^finished: .*\n/m, "");
}

/** Returns the causes of one that has to fail. */
export async function refused(host: Host, asked?: Asked): Promise<string> {
  const { status, stdout, stderr } = await prepare(host, asked);
  assert.equal(status, 1, stdout + stderr);
  return [...stderr.matchAll(/\] because: (.*)/g)].map(([, cause]) => cause).join("\n");
}

/** The ways to log in that the running sshd offers to OpenSSH's client. */
export async function loginMethods(host: Host): Promise<string | undefined> {
  const { stderr } = await host.run(
    "ssh -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null nobody@127.0.0.1",
  );
  return /Permission denied \((.*)\)/.exec(stderr)?.[1];
}
