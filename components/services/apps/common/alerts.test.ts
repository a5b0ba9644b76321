import { alertsFire, hasPromtool } from "../../../../tests/kits/alerts/promtool.ts";
import { appAlerts } from "./alerts.ts";

describe("alerts of an app", () => {
  before(hasPromtool);
  const namespace = "shop";
  const rules = appAlerts({ instance: "shop", namespace });

  it("fire when it has no ready pod, but not when it is stopped, degraded or somebody else's", () => {
    const deployment = (name: string, ready: number, wanted: number) => ({
      [`kube_deployment_status_replicas_available{namespace="shop",deployment="${name}"}`]: `${ready}x10`,
      [`kube_deployment_spec_replicas{namespace="shop",deployment="${name}"}`]: `${wanted}x10`,
    });
    const quiet = { ...deployment("shop", 1, 3), ...deployment("shop-scheduler", 0, 0), ...deployment("other", 0, 1) };
    alertsFire({ rules }, { ...quiet, ...deployment("shop-queue", 0, 1) }, [
      { alert: "AppDown", at: "4m", labels: [] },
      { alert: "AppDown", at: "6m", labels: [{ namespace, deployment: "shop-queue" }] },
    ]);
  });

  it("fire for half an hour after it ran out of memory", () => {
    const pod = (name: string, reason: string) => ({
      [`kube_pod_container_status_restarts_total{namespace="shop",pod="${name}"}`]: "0x5 1x60",
      [`kube_pod_container_status_last_terminated_reason{namespace="shop",pod="${name}",reason="${reason}"}`]: "1x65",
    });
    alertsFire({ rules }, { ...pod("shop-a", "OOMKilled"), ...pod("shop-b", "Error") }, [
      { alert: "AppOutOfMemory", at: "10m", labels: [{ namespace, pod: "shop-a" }] },
      { alert: "AppOutOfMemory", at: "45m", labels: [] },
    ]);
  });
});
