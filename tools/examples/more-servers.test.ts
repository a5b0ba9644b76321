import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseDocument } from "yaml";
import { exampleFolder } from "../../cli/lib/examples.ts";
import { previewDocument } from "../../cli/lib/preview/document.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { inFolder, readFiles, type ExampleFiles } from "./files.ts";

const folder = exampleFolder("proxmox-cloud-init");

async function siteOf(files: ExampleFiles) {
  const { sites } = await previewDocument(inFolder(files, fleetOrRefuse), []);
  return sites["home"] ?? assert.fail("no site");
}

function withServersOfPage(files: ExampleFiles): ExampleFiles {
  const [, block = ""] = /```yaml\n(.*?)```/s.exec(readFileSync(join(folder, "README.md"), "utf8")) ?? [];
  const site = parseDocument(files.get("Pulumi.home.yaml") ?? "");
  for (const [name, node] of Object.entries((parse(block) as { nodes: object }).nodes))
    site.setIn(["config", "isthmus:site", "nodes", name], node);
  return new Map([...files, ["Pulumi.home.yaml", site.toString()]]);
}

describe("the example with one server", function () {
  this.timeout(120_000);

  it("gets two more as its page says: it keeps its policies and its VMs, and survives the loss of a host", async () => {
    const files = readFiles(folder);
    const [before, after] = [await siteOf(files), await siteOf(withServersOfPage(files))];
    assert.deepEqual(
      after.policy.failures.filter(({ enforcement }) => enforcement === "mandatory"),
      [],
    );
    const vms = (site: typeof before) =>
      site.resources.filter(({ type }) => type.endsWith("VmLegacy")).map(({ urn, inputs }) => ({ urn, inputs }));
    assert.deepEqual([vms(before).length, vms(after).length], [3, 5]);
    assert.deepEqual(
      vms(after).filter(({ urn }) => vms(before).some((one) => one.urn === urn)),
      vms(before),
    );
    const goesDown = ({ availability }: typeof before) =>
      availability.some(
        (one) => one.service.endsWith("kubernetes") && one.failure.kind === "host" && one.after === "down",
      );
    assert.deepEqual([before, after].map(goesDown), [true, false]);
  });
});
