import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { markSecret } from "@isthmus/core";
import { messages } from "../fixtures/answers.ts";
import { listAt } from "../resource.ts";
import { refuseSecrets } from "./secrets.ts";

const found = (value: unknown) => messages(refuseSecrets({ what: "it", root: "values", value, fix: "" }));
const plain = (at: string) => [`it: ${at} holds a secret as plain text`];

describe("secrets in nested data", () => {
  it("are none in anything that the charts of the default stacks render @slow", () => {
    const charts = join(import.meta.dirname, "../../facts/charts");
    const files = readdirSync(charts, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".json"));
    const objects = files.flatMap((file) => listAt(JSON.parse(readFileSync(join(charts, file), "utf8")), "rendered"));
    assert.ok(objects.length > 100);
    // Of these, only how long each text is.
    const told = objects.filter((object) => !/"kind":"(Secret|ConfigMap)"/.test(JSON.stringify(object)));
    assert.deepEqual(told.flatMap(found), []);
  });

  it("are what stands under a name that says so", () => {
    for (const key of [
      "password",
      "DB_PASSWORD",
      "passphrase",
      "authToken",
      "secret_access_key",
      "api-key",
      "clientSecret",
      "htpasswd",
    ]) {
      assert.deepEqual(found({ auth: { [key]: "correct-horse" } }), plain(`values.auth.${key}`));
      assert.deepEqual(found({ env: [{ name: key, value: "correct-horse" }] }), plain("values.env[0].value"));
      assert.deepEqual(found([`--${key}=correct-horse`]), plain("values[0]"));
      assert.deepEqual(found(`[auth]\nuser = anna\n${key} = correct-horse\n`), plain("values"));
    }
  });

  it("are no names of Secrets, no places, and nothing that is filled in later", () => {
    for (const value of [
      { existingSecret: "login", existingSecretKey: "password", passwordSecretRef: { name: "login", key: "password" } },
      {
        secretName: "login",
        tlsSecret: "web-tls",
        imagePullSecrets: ["registry"],
        s3: { secretName: "s3", secretKey: "key" },
      },
      {
        password: "",
        token: "${TOKEN}",
        apiKey: "$(API_KEY)",
        adminPassword: "{{ .Values.x }}",
        passphrase: "/run/secrets/x",
      },
      { automountServiceAccountToken: true, tokenTtl: "1h", maxTokens: 3, publicKey: "abc" },
      { tls: { certSecret: "web-tls", publicCrt: "tls.crt", privateKey: "tls.key" } },
      ["--password-file=/run/secrets/x", "--token=$(TOKEN)", "-u", "admin:$PASSWORD"],
      'password=$(cat /run/secrets/x)\ncurl --user "anna:$password" https://example.org\n',
      { file: "login:\n  password: !Env PASSWORD\n  secret: !File /run/secrets/x\n" },
    ]) {
      assert.deepEqual(found(value), [], JSON.stringify(value));
    }
  });

  it("are what carries the mark of one, whatever it is called", () => {
    assert.deepEqual(found({ door: markSecret("x") }), ["it: values.door holds a secret of the stack"]);
  });

  it("are found at any depth, and told to nobody", () => {
    const keys = fc.array(fc.stringMatching(/^[a-z]{1,8}$/), { minLength: 1, maxLength: 6 });
    const canary = fc.stringMatching(/^canary[A-Z][a-z0-9]{6}[A-Z]$/);
    fc.assert(
      fc.property(keys, canary, (path, secret) => {
        const said = found(path.reduceRight<unknown>((inner, key) => ({ [key]: [inner] }), { password: secret }));
        assert.ok(said.length > 0 && !said.join().includes(secret));
      }),
    );
  });
});
