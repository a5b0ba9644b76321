/** A source for apt like that of ZeroTier's makers: signed, with a package that has the stand-in for their daemon. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { zerotierVersion } from "@isthmus/overlay";
import type { SharedFile } from "../lab/hosts.ts";
import { realZerotier } from "./real-zerotier.ts";

const unit = `[Unit]
Description=ZeroTier One
[Service]
ExecStart=/usr/sbin/zerotier-one
Restart=always
KillMode=process
[Install]
WantedBy=multi-user.target
`;

export interface ZerotierSource {
  readonly files: readonly SharedFile[];
  /** Where hosts find it. */
  readonly url: string;
  /** What it is signed with. */
  readonly key: string;
}

const at = "/srv/zerotier";

export function packZerotier(folder: string): ZerotierSource {
  const run = (program: string, ...args: string[]): string =>
    execFileSync(program, args, { cwd: folder, encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] });
  const write = (path: string, text: string): void => {
    mkdirSync(join(folder, path, ".."), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const codeName = /^VERSION_CODENAME=(.+)$/m.exec(readFileSync("/etc/os-release", "utf8"))?.[1] ?? "";
  const architecture = run("dpkg", "--print-architecture").trim();
  const control = `Package: zerotier-one\nVersion: ${zerotierVersion}\nArchitecture: ${architecture}\nMaintainer: nobody\nDescription: a stand-in\n`;
  write("package/DEBIAN/control", control);
  write("package/etc/systemd/system/zerotier-one.service", unit);
  mkdirSync(join(folder, "package/usr/sbin"), { recursive: true });
  copyFileSync(
    realZerotier ?? join(import.meta.dirname, "zerotier-one.py"),
    join(folder, "package/usr/sbin/zerotier-one"),
  );
  chmodSync(join(folder, "package/usr/sbin/zerotier-one"), 0o755);
  run("dpkg-deb", "--root-owner-group", "-Znone", "-b", "package", "one.deb");
  const digest = (text: Buffer | string): string => createHash("sha256").update(text).digest("hex");
  const deb = readFileSync(join(folder, "one.deb"));
  const list = `${control}Filename: one.deb\nSize: ${deb.length}\nSHA256: ${digest(deb)}\n`;
  const listed = `main/binary-${architecture}/Packages`;
  write("Packages", list);
  const date = new Date().toUTCString();
  const release = `Codename: ${codeName}\nComponents: main\nArchitectures: ${architecture}\nDate: ${date}\nSHA256:\n ${digest(list)} ${list.length} ${listed}\n`;
  write("Release", release);
  mkdirSync(join(folder, "keys"), { mode: 0o700 });
  const gpg = ["--homedir", "keys", "--batch", "--passphrase", ""];
  run("gpg", ...gpg, "--quick-generate-key", "maker", "ed25519", "sign");
  run("gpg", ...gpg, "--clearsign", "-o", "InRelease", "Release");
  const key = run("gpg", ...gpg, "--armor", "--export");
  run("gpgconf", "--homedir", "keys", "--kill", "all");
  const to = (path: string): string => `${at}/${codeName}/${path}`;
  return {
    files: [
      { from: join(folder, "one.deb"), to: to("one.deb") },
      { from: join(folder, "InRelease"), to: to(`dists/${codeName}/InRelease`) },
      { from: join(folder, "Packages"), to: to(`dists/${codeName}/${listed}`) },
    ],
    url: `file:${at}`,
    key,
  };
}
