import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { until } from "../kits/lab/command.ts";
import type { Authority } from "./certificates.ts";
import { installedFolder } from "./installed.ts";
import { give, start, workFolder } from "./process.ts";

export const account = { accessKey: "site-a", secretKey: "the-key-of-the-store" };

interface Options {
  readonly address: string;
  readonly bucket: string;
  readonly authority: Authority;
}

/** A MinIO with one bucket at port 9000 of a lab's address. Returns the variables by which rclone knows it as `store:`. */
export async function startBucketServer(
  { address, bucket, authority }: Options,
  later: (undo: () => unknown) => void,
): Promise<Readonly<Record<string, string>>> {
  const folder = workFolder("bucket");
  later(() => {
    folder.remove();
  });
  const at = (part: string): string => join(folder.path, part);
  const certificate = authority.issueFor([], [address]);
  for (const part of [`data/${bucket}`, "certificates"]) mkdirSync(at(part), { recursive: true });
  writeFileSync(at("certificates/public.crt"), certificate["tls.crt"]);
  writeFileSync(at("certificates/private.key"), certificate["tls.key"]);
  for (const part of ["data", `data/${bucket}`, "certificates", "certificates/public.crt", "certificates/private.key"])
    give(at(part));
  // Nobody may look into the home of whoever installed it.
  copyFileSync(join(installedFolder("minio"), "bin/minio"), at("minio"));
  const root = [`MINIO_ROOT_USER=${account.accessKey}`, `MINIO_ROOT_PASSWORD=${account.secretKey}`];
  const server = ["server", at("data"), "--address", `${address}:9000`, "--certs-dir", at("certificates")];
  const minio = start("env", [...root, at("minio"), ...server], folder.path);
  later(() => minio.stop());
  await until("the store answers", () => minio.said().includes("API: "), { timeoutMs: 60_000 }).catch(
    (error: unknown) => {
      throw new Error(`${String(error)}\n${minio.said()}`);
    },
  );
  return {
    RCLONE_CONFIG_STORE_TYPE: "s3",
    RCLONE_CONFIG_STORE_PROVIDER: "Other",
    RCLONE_CONFIG_STORE_ENDPOINT: `https://${address}:9000`,
    RCLONE_CONFIG_STORE_ACCESS_KEY_ID: account.accessKey,
    RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY: account.secretKey,
    RCLONE_NO_CHECK_CERTIFICATE: "true",
  };
}
