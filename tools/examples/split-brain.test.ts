import { alertsOf } from "../../components/services/data/cloudnative-pg/alerts.ts";
import type { CnpgArgs } from "../../components/services/data/cloudnative-pg/schema.ts";
import { summaryRules } from "../../components/services/observability/monitoring/alert-rules.ts";
import { exampleFolder } from "../../cli/lib/examples.ts";
import { fleetOrRefuse } from "../../plan/stack-files.ts";
import { alertsFire, hasPromtool } from "../../tests/kits/alerts/promtool.ts";

describe("the split-brain alert of the two homes, in the real evaluator", () => {
  before(hasPromtool);

  it("fires while the copy and its source are both written, and not while one is", () => {
    const [, siteB] = fleetOrRefuse(exampleFolder("multi-site-ha")).model.sites;
    const { namespace, args } = siteB!.services.find(({ instance }) => instance === "cloudnative-pg")!;
    const inRecovery = (pod: string): string =>
      `cnpg_pg_replication_in_recovery{namespace="${namespace}",pod="${pod}"}`;
    // Site A is away from minute 10 to 30, and the copy is promoted in minute 20. Site B's own `main` is always written.
    const series = {
      'site:postgres_written:count{site="site-a",cluster="main"}': "1x9 stale _x19 1x10",
      [inRecovery("copy-of-site-a-1")]: "1x19 0x20",
      [inRecovery("main-1")]: "0x40",
    };
    const alert = "DatabaseWrittenTwice";
    alertsFire({ rules: alertsOf({ namespace, args: args as CnpgArgs }), recorded: summaryRules }, series, [
      { alert, at: "9m", labels: [] },
      { alert, at: "29m", labels: [] },
      { alert, at: "33m", labels: [{}] },
    ]);
  });
});
