import { spawn } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { renderCommand, renderInput, type Parameters, type Script } from "@isthmus/remote/script";
import { until } from "../kits/lab/command.ts";
import type { Pod } from "../kits/pods/pod.ts";

/** What a script came to. */
export interface Told {
  /** Null: it was killed. */
  readonly code: number | null;
  readonly printed: string;
  readonly said: string;
}

/** Where a script is killed: before a call of kubectl has any effect, or after it, before anybody hears of it. */
export interface Strike {
  readonly at: "before" | "after";
  /** Words of the call. */
  readonly call: string;
}

/**
 * kubectl asks a real API server; `exec`, which needs a kubelet, enters pods of the lab. The files `before` and `after` hold
 * the words of a {@link Strike}.
 */
const k3s = (folder: string): string => `#!/bin/bash
shift
call="$*"
strike() { if [ -e ${folder}/$1 ] && [[ "$call" == *"$(cat ${folder}/$1)"* ]]; then rm ${folder}/$1; kill -9 "$(cat ${folder}/script)"; exit 1; fi; }
strike before
if [[ " $call " == *" exec "* ]]; then
  while [ "$1" != exec ]; do shift; done
  shift
  [ "$1" != -i ] || shift
  pod=$1
  while [ "$1" != -- ]; do shift; done
  shift
  mapfile -t entrance <${folder}/pods/$pod
  "\${entrance[@]}" "$@"
else
  ${folder}/kubectl "$@"
fi
status=$?
strike after
exit $status
`;

/** A k3s server as scripts of ours find it, with a real API server behind it. */
export class K3sServer {
  private readonly folder: string;

  constructor(folder: string, { kubeconfig, kubectl }: { readonly kubeconfig: string; readonly kubectl: string }) {
    this.folder = folder;
    for (const part of ["pods", "programs", "etc/rancher/k3s"]) mkdirSync(join(folder, part), { recursive: true });
    const program = { mode: 0o755 };
    writeFileSync(join(folder, "kubectl"), `#!/bin/sh\nexec ${kubectl} "$@"\n`, program);
    writeFileSync(join(folder, "programs/k3s"), k3s(folder), program);
    const own = `${folder}/etc/rancher/k3s/k3s.yaml`;
    writeFileSync(join(folder, "programs/kubectl"), `#!/bin/sh\nexec k3s kubectl --kubeconfig ${own} "$@"\n`, program);
    // The API server's answer to the question whether it is ready.
    writeFileSync(join(folder, "programs/curl"), "#!/bin/sh\nprintf ok\n", program);
    copyFileSync(kubeconfig, join(folder, "etc/rancher/k3s/k3s.yaml"));
  }

  /** A pod that runs, or that was started anew. */
  reaches(pod: Pod): void {
    writeFileSync(join(this.folder, "pods", pod.spec.name), `${pod.entrance().join("\n")}\n`);
  }

  /** A pod that does not run. */
  forget(pod: Pod): void {
    rmSync(join(this.folder, "pods", pod.spec.name), { force: true });
  }

  /** Runs a script as the program does over SSH. */
  async run(script: Script, parameters: Parameters, killed?: Strike): Promise<Told> {
    const call = { script, host: "server-1", parameters, secretNames: [], user: "root" };
    return await this.runCommand(renderCommand(call), renderInput({ script }, {}), killed);
  }

  /** Runs a shell command as a person does whose kubectl reaches the cluster. */
  async runCommand(command: string, input: string, killed?: Strike): Promise<Told> {
    if (killed !== undefined) writeFileSync(join(this.folder, killed.at), killed.call);
    const told = await this.here(command, input);
    if (killed !== undefined)
      await until(
        `it was killed ${killed.at} ${killed.call}:\n${told.said}`,
        () => !existsSync(join(this.folder, killed.at)),
        { timeoutMs: 1_000 },
      );
    return told;
  }

  /** Its programs and its files lie over those of this machine, for this command alone. */
  private async here(command: string, input: string): Promise<Told> {
    const mounts = `mount --bind ${this.folder}/programs /usr/local/sbin && mount -t overlay overlay -o ro,lowerdir=${this.folder}/etc:/etc /etc`;
    const child = spawn(
      "unshare",
      [
        "--mount",
        "sh",
        "-c",
        `${mounts} && echo $$ >${this.folder}/script && PATH=/usr/local/sbin:$PATH && ${command}`,
      ],
      { stdio: ["pipe", "pipe", "pipe"], detached: true },
    );
    let [printed, said] = ["", ""];
    child.stdout.on("data", (part: Buffer) => (printed += part.toString()));
    child.stderr.on("data", (part: Buffer) => (said += part.toString()));
    child.stdin.on("error", () => undefined);
    child.stdin.end(input);
    const code = await new Promise<number | null>((resolve) => child.once("exit", resolve));
    return { code, printed, said };
  }
}
