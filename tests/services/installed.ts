import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { runs } from "./programs.ts";

/** The script that gets each program, below the folder `tests`. */
const scripts = {
  minio: "services/install.sh",
  mc: "services/install.sh",
  vault: "services/install.sh",
  sops: "services/install.sh",
  chronyd: "services/install.sh",
  "age-keygen": "services/install.sh",
  kubeseal: "services/install.sh",
  "valkey-server": "services/install.sh",
  "docker-compose": "services/install.sh",
  coredns: "services/install.sh",
  restic: "services/install.sh",
  traefik: "services/install.sh",
  tailscaled: "services/install.sh",
  "pull-image": "services/install.sh",
  cyclonus: "control-plane/install.sh",
  "kube-router": "control-plane/install.sh",
  "helm-controller": "control-plane/install.sh",
  "tigera-operator": "control-plane/install.sh",
} as const;

export type Installed = keyof typeof scripts;

/** Where its script puts a program: a folder laid out like /usr. */
export function installedFolder(program: Installed): string {
  const script = join(import.meta.dirname, "..", scripts[program]);
  const lines = execFileSync("bash", [script, "where"], { encoding: "utf8" }).trim().split("\n");
  const found = lines.map((line) => line.split(" ")).find(([name]) => name === program)?.[1];
  if (found === undefined) throw new Error(`${script} knows no ${program}`);
  return found;
}

/** What `requireAll` asks for where it is not there. */
export function installMissing(program: Installed): readonly string[] {
  return runs(join(installedFolder(program), "bin", program)) ? [] : [`${program}: bash tests/${scripts[program]}`];
}
