import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parseDocument } from "yaml";
import { inFolder } from "../../tools/examples/files.ts";
import { planStackFiles } from "../stack-files.ts";

/** What is found in the default stacks once site B has the addresses of site A, and these values. */
function found(values: Readonly<Record<string, unknown>>): readonly string[] {
  const files = new Map(["Pulumi.yaml", "Pulumi.site-a.yaml"].map((name) => [name, readFileSync(name, "utf8")]));
  const siteB = parseDocument(readFileSync("Pulumi.site-b.yaml", "utf8").replaceAll(/\b10\.1\./g, "10.0."));
  for (const [key, value] of Object.entries(values)) siteB.setIn(["config", "isthmus:site", ...key.split(".")], value);
  const planned = inFolder(files.set("Pulumi.site-b.yaml", siteB.toString()), planStackFiles);
  return "fleet" in planned ? [] : planned.findings.map(({ rule, at }) => `${rule} ${at.replace(/.*#/, "")}`);
}

describe("two whole sites with the same addresses", () => {
  const endpoint = { "proxmox.api.endpoint": "https://10.0.10.11:8006" };

  it("are in order", () => {
    assert.deepEqual(found(endpoint), []);
  });

  it("send no token to an address that nobody verifies", () => {
    const unverified = { "proxmox.api.acceptAnyCertificate": { because: "one cable leads from this computer to it" } };
    assert.deepEqual(found({ ...endpoint, ...unverified }), ["range-not-routed /proxmox/api/endpoint"]);
  });

  it("have no store at the other one by such an address", () => {
    const store = { endpoint: "https://10.0.10.50", standsAt: "site-a" };
    const nas = {
      service: "external",
      provides: "objectStore",
      ...store,
      buckets: { spare: { accessKey: "nasKey", secretKey: "nasSecret" } },
    };
    assert.deepEqual(found({ "services.nas": nas }), ["range-not-routed /services/nas/endpoint"]);
  });
});
