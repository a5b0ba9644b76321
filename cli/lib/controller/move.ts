import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { UserError } from "@isthmus/core";
import type { ClusterAccess } from "@isthmus/k3s";
import { moveSteps } from "@isthmus/overlay/move";
import { mustRunScript } from "../cluster/run-script.ts";
import { MissingError } from "../exit.ts";

/** A node that is the overlay's controller, or will be. */
export interface ControllerHost {
  readonly site: string;
  readonly node: string;
  readonly access: ClusterAccess;
}

export interface Move {
  /** Undefined: it is gone for good, and `file` is all that is left. */
  readonly from: ControllerHost | undefined;
  readonly to: ControllerHost;
  readonly file: string;
  readonly say: (text: string) => void;
}

/** Replaces `file` by a backup that only its owner can read. False, and the file stays, if the controller has left that node. */
export async function backUpController({ node, access }: ControllerHost, file: string): Promise<boolean> {
  const { stdout } = await mustRunScript(access, moveSteps.backUp(node));
  if (stdout === "") return false;
  const next = `${file}.new`;
  rmSync(next, { force: true });
  writeFileSync(next, Buffer.from(stdout, "base64"), { mode: 0o600, flag: "wx", flush: true });
  renameSync(next, file);
  return true;
}

/** Moves the controller by way of a backup. After an interruption the same call goes on. */
export async function moveController({ from, to, file, say }: Move): Promise<void> {
  if (from !== undefined && (await backUpController(from, file))) say(`Backed up to ${file}.`);
  if (!existsSync(file))
    throw new MissingError(`${file} is not there: name the controller's last backup with --backup.`);
  const access = { ...to.access, secrets: { BACKUP: readFileSync(file, "base64") } };
  const { stdout: id, said } = await mustRunScript(access, moveSteps.check(to.node));
  if (!/^[0-9a-f]{10}$/.test(id)) throw new UserError(`${to.node} has no ZeroTier yet:\n${said.trimEnd()}`);
  if (from !== undefined) {
    say(`Stopping the controller on ${from.node}.`);
    await mustRunScript(from.access, moveSteps.giveUp(from.node, id, to));
  }
  say(`Starting the controller on ${to.node}.`);
  await mustRunScript(access, moveSteps.takeOver(to.node));
}
