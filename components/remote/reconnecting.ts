import { setTimeout as sleep } from "node:timers/promises";
import { runOnAnyHost, type Patience } from "./any-host.ts";
import { ConnectionLostError, type KnownHost, type Run, type RunResult } from "./ssh.ts";

/** The exit status by which a script asks to be run again over a new connection, as after starting a reboot. */
const reconnect = 76;
/** The status of a script that a signal ended, as in a shutdown. */
const killed = 255;
const maxInterruptions = 5;
/** Ten minutes for a reboot. While it shuts down or starts, a host may also refuse logins. */
const duringReboot = { within: 600_000, lasting: 180_000, pause: 3_000 };
const maxConnections = 300;

/**
 * Runs an idempotent command until it ends by itself: again whenever it asks for that, or is cut off. Returns the output of all attempts.
 * @throws {UnreachableError} if the host cannot be reached, or does not come back.
 * @throws {ConnectionLostError} if the connection keeps breaking.
 */
export async function runReconnecting(host: KnownHost, run: Run, patience: Partial<Patience>): Promise<RunResult> {
  let [stdout, interruptions] = ["", 0];
  for (let connection = 1; ; connection++) {
    try {
      const result = await runOnAnyHost([host], run, connection === 1 ? patience : duringReboot);
      stdout += result.stdout;
      const again = result.status === reconnect || (result.status === killed && ++interruptions < maxInterruptions);
      if (!again || connection >= maxConnections) return { ...result, stdout };
    } catch (error) {
      if (!(error instanceof ConnectionLostError) || ++interruptions >= maxInterruptions) throw error;
    }
    await sleep(1_000);
  }
}
