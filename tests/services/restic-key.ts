import { createCipheriv, randomBytes, scryptSync } from "node:crypto";

const littleEndian = (bytes: Uint8Array): bigint => BigInt(`0x${Buffer.from(bytes).reverse().toString("hex")}`);

/** RFC 8439, section 2.5. Node.js only offers it together with ChaCha20. */
function poly1305(message: Buffer, r: Buffer, s: Buffer): Buffer {
  const clamped = littleEndian(r) & 0x0ffffffc0ffffffc0ffffffc0fffffffn;
  let sum = 0n;
  for (let at = 0; at < message.length; at += 16)
    sum = ((sum + littleEndian(Buffer.from([...message.subarray(at, at + 16), 1]))) * clamped) % (2n ** 130n - 5n);
  return Buffer.from(
    BigInt.asUintN(128, sum + littleEndian(s))
      .toString(16)
      .padStart(32, "0"),
    "hex",
  ).reverse();
}

/**
 * A key file that opens at once. restic tunes its own to cost half a second per command, and the tests run hundreds.
 * https://restic.readthedocs.io/en/v0.18.1/100_references.html#keys-encryption-and-mac
 */
export function cheapKey(masterKey: string, password: string): string {
  const [salt, nonce, cost] = [randomBytes(64), randomBytes(16), { N: 16, r: 1, p: 1 }];
  const keys = scryptSync(password, salt, 64, cost);
  const sealed = createCipheriv("aes-256-ctr", keys.subarray(0, 32), nonce).update(masterKey);
  const mac = poly1305(
    sealed,
    keys.subarray(48),
    createCipheriv("aes-128-ecb", keys.subarray(32, 48), null).update(nonce),
  );
  const data = Buffer.concat([nonce, sealed, mac]).toString("base64");
  return JSON.stringify({ kdf: "scrypt", ...cost, salt: salt.toString("base64"), data });
}
