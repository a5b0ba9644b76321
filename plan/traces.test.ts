import assert from "node:assert/strict";
import { join } from "node:path";
import { getAt } from "@isthmus/core";
import { fleetOrRefuse } from "./stack-files.ts";

describe("traces", () => {
  const { sites } = fleetOrRefuse(join(import.meta.dirname, "../config/fixtures/valid/replica-and-telemetry"));
  const service = (name: string) =>
    sites.flatMap(({ services }) => services).find(({ instance }) => instance === name)!;

  it("go from applications through Alloy to Tempo, which admits no application", () => {
    assert.match(JSON.stringify(service("shop").objects), /OTEL_EXPORTER_OTLP_ENDPOINT":"http:..alloy\.alloy\./);
    assert.match(JSON.stringify(service("alloy").releases), /tempo\.tempo\.[\w.]+:4318/);
    const admitted = JSON.stringify(service("tempo").objects).matchAll(/metadata\.name":"(\w+)/g);
    assert.deepEqual(
      [...admitted].map(([, name]) => name),
      ["alloy", "monitoring"],
    );
  });

  it("are linked from log lines in the usual formats", () => {
    const pattern = getAt(
      service("monitoring").releases,
      "1.values.grafana.additionalDataSources.0.jsonData.derivedFields.0.matcherRegex",
    );
    const id = "0123456789abcdef".repeat(2);
    for (const line of [`traceID=${id}`, `{"trace_id": "${id}"}`, `{"TraceId":"${id}"}`])
      assert.equal(new RegExp(String(pattern)).exec(line)?.[1], id);
  });
});
