import { readdirSync, readFileSync } from "node:fs";

/**
 * Milliseconds of processor time that all processes use which `work` starts (Linux). They are looked at while they run: the
 * engine kills its plugins and does not wait for all of them, so the kernel's sum for children may lack those.
 */
export async function processorTime(work: () => Promise<unknown>): Promise<number> {
  const used = new Map<string, number>();
  const before = new Set(descendants(String(process.pid)));
  const watch = setInterval(() => {
    for (const pid of descendants(String(process.pid)).filter((one) => !before.has(one)))
      used.set(pid, whileThere(() => timeOf(pid)) ?? used.get(pid) ?? 0);
  }, 40);
  await work().finally(() => {
    clearInterval(watch);
  });
  return [...used.values()].reduce((sum, ms) => sum + ms, 0);
}

function descendants(pid: string): readonly string[] {
  const threads = whileThere(() => readdirSync(`/proc/${pid}/task`)) ?? [];
  return threads
    .flatMap((id) => whileThere(() => readFileSync(`/proc/${pid}/task/${id}/children`, "utf8").match(/\d+/g)) ?? [])
    .flatMap((child) => [child, ...descendants(child)]);
}

/** `utime` and `stime` of proc_pid_stat(5), in ticks of 10 ms. */
function timeOf(pid: string): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** A process may end at any moment. */
function whileThere<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
