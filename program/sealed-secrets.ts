import { createPrivateKey, privateDecrypt, type KeyObject } from "node:crypto";
import { getAt, splitSourcePath, type Manifest, type ObjectPlan } from "@isthmus/core";
import * as pulumi from "@pulumi/pulumi";
import type { SitePlan } from "../plan/plans.ts";
import type { Values } from "./resolve.ts";

/**
 * Warns of SealedSecrets that no key of the site opens. It cannot refuse them: the keys are made by the first `up`, and only then can
 * anything be sealed. Only the private key tells, so a preview without the state cannot know.
 */
export function warnOfForeignSeals({ facts, services }: SitePlan, { generated }: Pick<Values, "generated">): void {
  const sealed = services.flatMap(({ objects }) => objects).filter(({ manifest }) => manifest.kind === "SealedSecret");
  const keys = services.flatMap(({ generates }) => generates).filter(({ kind }) => kind === "sealingKey");
  if (sealed.length === 0 || keys.length === 0) return;
  pulumi.all(keys.map(({ name }) => generated(name, "privateKey"))).apply((pems) => {
    // Without an engine, a note stands in the place of each key.
    if (!pems.every((pem) => pem.startsWith("-----BEGIN "))) return;
    for (const warning of foreignSeals(sealed, { site: facts.name, pems })) void pulumi.log.warn(warning);
  });
}

/** One message for each SealedSecret with entries that none of the private keys opens. */
export function foreignSeals(
  sealed: readonly Pick<ObjectPlan, "manifest" | "from">[],
  { site, pems }: { readonly site: string; readonly pems: readonly string[] },
): readonly string[] {
  const keys = pems.map((pem) => createPrivateKey(pem));
  return sealed.flatMap(({ manifest, from }) => {
    const closed = Object.entries(getAt(manifest, "spec.encryptedData") ?? {})
      .filter(([, value]) => !keys.some((key) => opens(key, String(value), labelOf(manifest))))
      .map(([entry]) => entry);
    if (closed.length === 0) return [];
    const { namespace = "", name } = manifest.metadata;
    return [
      `${splitSourcePath(from).file}: no key of ${site} opens ${closed.join(", ")} of the SealedSecret ${namespace}/${name}, so its Secret is neither made nor updated. ` +
        "It was sealed for another cluster, namespace or name, or with a key that was removed. " +
        `Seal it again with kubeseal --cert, and the certificate from: pulumi stack output -s ${site} sealingCertificate`,
    ];
  });
}

/** https://github.com/bitnami-labs/sealed-secrets/blob/03a5bd5/pkg/apis/sealedsecrets/v1alpha1/sealedsecret_expansion.go (labelFor) */
function labelOf({ metadata: { namespace = "", name, annotations } }: Manifest): string {
  const is = (scope: string): boolean => annotations?.[`sealedsecrets.bitnami.com/${scope}`] === "true";
  if (is("cluster-wide")) return "";
  return is("namespace-wide") ? namespace : `${namespace}/${name}`;
}

/**
 * A value is a length of two bytes, a session key under RSA-OAEP, and the data, which is never decrypted here:
 * https://github.com/bitnami-labs/sealed-secrets/blob/01b8b0f/pkg/crypto/crypto.go
 */
function opens(key: KeyObject, value: string, label: string): boolean {
  const bytes = Buffer.from(value, "base64");
  try {
    const sessionKey = bytes.subarray(2, 2 + bytes.readUInt16BE());
    privateDecrypt({ key, oaepHash: "sha256", oaepLabel: Buffer.from(label) }, sessionKey);
    return true;
  } catch {
    return false;
  }
}
