import { createHash } from "node:crypto";
import type { Generated, GeneratedPart } from "@isthmus/core";
import * as pulumi from "@pulumi/pulumi";
import { unknown } from "@pulumi/pulumi/output.js";
import { Stash } from "@pulumi/pulumi/stash.js";
import { RandomPassword } from "@pulumi/random/randomPassword.js";
import { PrivateKey } from "@pulumi/tls/privateKey.js";
import { SelfSignedCert } from "@pulumi/tls/selfSignedCert.js";

/** Of a CA ten years; in the last one an update makes a new certificate with the same key, so that what it signed stays good. */
const validityHours = 87_600;
const earlyRenewalHours = 8_760;

/**
 * Nobody trusts somebody by it: it only brings a public key to those who encrypt, and their program refuses one that is over. It is never made anew, as
 * the newest certificate is the one that is offered.
 */
const sealingHours = 10 * validityHours;

type Parts = Readonly<Partial<Record<GeneratedPart, pulumi.Output<string>>>>;

const ofAuthority = {
  isCaCertificate: true,
  allowedUses: ["cert_signing", "crl_signing"],
  validityPeriodHours: validityHours,
  earlyRenewalHours,
};

/** Others know a client by this very certificate, which signs nothing: it is theirs to forget, and is never over by itself. */
const ofClientKey = {
  algorithm: { algorithm: "ECDSA", ecdsaCurve: "P256" },
  allowedUses: ["digital_signature", "client_auth"],
  validityPeriodHours: sealingHours,
};

/** The same of a server, whose clients are given this very certificate. */
const ofServerKey = (name: string) => ({
  ...ofClientKey,
  allowedUses: ["digital_signature", "server_auth"],
  dnsNames: [name],
});

/** As https://github.com/bitnami-labs/sealed-secrets/blob/v0.36.6/pkg/crypto/keys.go makes them: only RSA is known there. */
const ofSealingKey = {
  algorithm: { algorithm: "RSA", rsaBits: 4096 },
  allowedUses: ["key_encipherment"],
  validityPeriodHours: sealingHours,
};

/** What the program generates once and keeps in its state: passwords and the site's own CA. */
export class GeneratedSecrets extends pulumi.ComponentResource {
  readonly #parts: ReadonlyMap<string, Parts>;

  constructor(name: string, wanted: readonly Generated[], opts?: pulumi.ComponentResourceOptions) {
    super("isthmus:program:GeneratedSecrets", name, {}, opts);
    this.#parts = new Map(wanted.map((one) => [one.name, this.#make(`${name}-${one.name}`, one)]));
    this.registerOutputs({});
  }

  /** A part of what was generated under `name`. */
  get(name: string, part: GeneratedPart): pulumi.Output<string> {
    const found = this.#parts.get(name)?.[part];
    if (found === undefined) throw new Error(`nothing generates ${name} with a ${part}`);
    return found;
  }

  #make(name: string, wanted: Generated): Parts {
    if (wanted.kind === "password") {
      const password = new RandomPassword(name, { length: wanted.length, special: false }, { parent: this });
      const fingerprint = password.result.apply((text) => createHash("sha256").update(text).digest("hex").slice(0, 12));
      return {
        password: pulumi.secret(password.result),
        fingerprint: pulumi.unsecret(fingerprint),
        // Made once, with the password: each hash of it would be another one.
        bcrypt: pulumi.secret(password.bcryptHash),
      };
    }
    if (wanted.kind === "time") {
      const input = pulumi.runtime.isDryRun() ? pulumi.output(unknown) : `${new Date().toISOString().slice(0, 19)}Z`;
      const kept = new Stash(name, { input }, { parent: this, ignoreChanges: ["input"] });
      return { time: kept.output as pulumi.Output<string> };
    }
    if (wanted.kind === "sshKey") {
      const pair = new PrivateKey(name, { algorithm: "ED25519" }, { parent: this });
      return { privateKey: pulumi.secret(pair.privateKeyOpenssh), publicKey: pair.publicKeyOpenssh };
    }
    const { algorithm, ...certified } =
      wanted.kind === "certificateAuthority"
        ? { ...ofAuthority, algorithm: { algorithm: "ECDSA", ecdsaCurve: wanted.curve ?? "P384" } }
        : { sealingKey: ofSealingKey, clientKey: ofClientKey, serverKey: ofServerKey(wanted.commonName) }[wanted.kind];
    const key = new PrivateKey(name, algorithm, { parent: this });
    const subject = { commonName: wanted.commonName };
    const certificate = new SelfSignedCert(
      name,
      { privateKeyPem: key.privateKeyPem, subject, ...certified },
      { parent: this },
    );
    return {
      certificate: certificate.certPem,
      privateKey: pulumi.secret(key.privateKeyPem),
      publicKey: key.publicKeyPem,
    };
  }
}
