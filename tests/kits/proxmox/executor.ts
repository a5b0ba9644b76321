/** With ISTHMUS_SIM_SNAPSHOTS, commands that ask Proxmox really run. Scripts for hosts are answered by the table. */
import process from "node:process";

import { execa } from "execa";
import { loadExecutor, type Executor } from "../providers/executor.ts";

const table = loadExecutor(undefined, process.env["ISTHMUS_SIM_ANSWERS"]);

export const executor: Executor = {
  ...table,
  run: async (run) => {
    if (!run.command.includes("snapshot-main") || process.env["ISTHMUS_SIM_SNAPSHOTS"] === undefined)
      return table.run(run);
    const { stdout, stderr, exitCode } = await execa("/bin/sh", ["-c", run.command], {
      input: run.stdin,
      reject: false,
    });
    return { stdout, stderr, exitCode: exitCode ?? 255 };
  },
};
