import assert from "node:assert/strict";
import { unknownMark } from "@isthmus/core";
import type { Props } from "../resource.ts";
import { isLiteralSecret, isPublicName, wordsOf } from "./secret-keys.ts";

const isSecret = (path: string, value: unknown, holder?: Props): boolean =>
  isLiteralSecret({ keys: path.split(" "), value, secret: false, holder });
const those = (all: readonly string[], are: (one: string) => boolean) => all.filter(are);

describe("a key", () => {
  it("has words, however it is written", () => {
    assert.deepEqual(wordsOf("__s3APIKey..of-DB_HOST"), ["s3", "api", "key", "of", "db", "host"]);
  });

  it("says that its value is a secret", () => {
    const keys = [
      ...["passwd", "db_pwd", "credentials", "simPin", "PGPASSWORD", "gpgpassphrase", "myapikey", "secretkey"],
      ...["privatekey", "accountkey", "NGROK_AUTHTOKEN", "passwords anna", "userPassphrases [0]", "token [0]"],
      ...["private", "encryption", "signing", "master", "shared", "root", "account"].map((word) => `${word}_s3_key`),
      ...["shared", "jwt", "cookie", "session", "app", "webhook", "hmac", "oauth"].map((word) => `${word}Secret`),
    ];
    assert.deepEqual(
      those(keys, (key) => !isSecret(key, "hunter2")),
      [],
    );
  });

  it("says that its value is something else", () => {
    const keys = [
      ...["existing", "ref", "reference", "name", "pull"].flatMap((word) => [`${word}Token`, `${word}Keys password`]),
      ...["", "[0]", "key", "passwordKey", "passwordless", "rootUser", "passwordsOf anna", "example.org/client-secret"],
    ];
    assert.deepEqual(
      those(keys, (key) => isSecret(key, "hunter2")),
      [],
    );
  });

  it("says that anybody may know its value", () => {
    const keys = [
      "clientId",
      "uid",
      "diskUuid",
      "checksum",
      "digest",
      "fingerprint",
      "revision",
      "commit",
      "publicKey",
    ];
    assert.deepEqual(those([...keys, "identity"], isPublicName), keys);
  });
});

describe("a value under the key of a secret", () => {
  it("is one, unless it stands for something elsewhere", () => {
    const elsewhere = ["$A", "${A}", "$(A)", "{{ a }}", "<your password>", "%DB_PASSWORD%", "/run/secret", " ", "TRUE"];
    const places = ["file:/a", "vault:a#b", "op://a", "ref+sops://a", "false"];
    const alike = ["a$b", "$!", "<a>b", "%A%b", "%a%", "/one", "a/run/b", "/run/b!", "a-vault:b", "untrue", "trueish"];
    assert.deepEqual(
      those([...elsewhere, ...places, ...alike], (value) => isSecret("password", value)),
      alike,
    );
  });

  it("is one as a number, and none as a switch or while it is unknown", () => {
    assert.deepEqual(
      [1234, true, unknownMark].map((value) => isSecret("pin", value)),
      [true, false, false],
    );
  });

  it("is the name of a Secret where it could be one", () => {
    const others = ["Hunter2", "hunter2!", "-login", "login-"];
    assert.deepEqual(
      those(["a", "web-tls.v2", ...others], (value) => isSecret("tlsSecret", value)),
      others,
    );
  });

  it("is the name of an entry in a Secret where it is that of a file, or a Secret is named beside it", () => {
    const files = ["tls.key", "tls.pem", "key.json", "key.yml", "key.yaml"];
    assert.deepEqual(
      those([...files, "tls.keys", "Tls.key"], (value) => isSecret("privateKey", value)),
      ["tls.keys", "Tls.key"],
    );
    assert.equal(isSecret("password", "tls.key"), true);
    const naming = [{ secretName: "" }, { existingSecret: "s3", port: 1 }, { tlsSecret: "s3" }];
    const silent = [{ existingSecret: "" }, { existingSecret: 1 }, { bucket: "s3" }];
    assert.deepEqual(
      [...naming, ...silent].filter((holder) => isSecret("secretKey", "entry", holder)),
      silent,
    );
  });
});
