import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { mapAt, textAt } from "../../cli/lib/charts/kubernetes.ts";
import { until } from "../kits/lab/command.ts";
import { chartData } from "../kits/proofs/chart-data.ts";
import { freePort, start } from "./process.ts";

export const exporter = "prometheus-postgres-exporter";

/**
 * What Prometheus' exporter measures of a server's replication, by name, with the query of CloudNativePG's chart. The operator's own exporter
 * reads the same format, and puts `cnpg_` before the names (docs/src/monitoring.md of its repository).
 * @param server a connection string
 * @param folder one that the exporter may read
 */
export async function replicationMetrics(server: string, folder: string): Promise<ReadonlyMap<string, string>> {
  const queries: unknown = parse(
    textAt(chartData("cloudnative-pg")?.defaults, "monitoringQueriesConfigMap", "queries") ?? "",
  );
  const file = join(folder, "queries.yaml");
  writeFileSync(file, stringify({ cnpg_pg_replication: { ...mapAt(queries, "pg_replication"), master: true } }));
  const address = `127.0.0.1:${await freePort()}`;
  const options = [`--web.listen-address=${address}`, `--extend.query-path=${file}`, "--disable-default-metrics"];
  const running = start("env", [`DATA_SOURCE_NAME=${server}`, exporter, ...options], folder);
  try {
    let scrape = "";
    await until("the exporter answers", async () => {
      if (running.ended()) throw new Error(running.said());
      scrape = await fetch(`http://${address}/metrics`).then(
        (answer) => answer.text(),
        () => "",
      );
      return scrape !== "";
    });
    return new Map([...scrape.matchAll(/^(cnpg_\w+)\S* (\S+)$/gm)].map(([, name = "", value = ""]) => [name, value]));
  } finally {
    await running.stop();
  }
}
