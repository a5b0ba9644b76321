import assert from "node:assert/strict";
import { alertsFire, hasPromtool, type Expected, type Series } from "../../../../tests/kits/alerts/promtool.ts";
import { alertRules, summaryRules } from "./alert-rules.ts";

const snapshots = { pauseMinutes: 360, oldestMinutes: 780, stored: true };
const usual = { sites: ["site-b"], etcd: true, snapshots, retentionMinutes: 21_600, services: [] };

const firing = (series: Series, expected: readonly Expected[]): void => {
  alertsFire({ rules: alertRules(usual), recorded: summaryRules }, series, expected);
};

describe("alert rules", () => {
  it("have a summary and a description each, and names that are not taken twice", () => {
    const rules = alertRules(usual);
    for (const { annotations } of rules) assert.ok(annotations.summary !== "" && annotations.description !== "");
    assert.equal(new Set(rules.map(({ alert }) => alert)).size, rules.length);
  });

  describe("in the real evaluator", function () {
    before(hasPromtool);

    it("tell of another site after 5 minutes, and not of a short gap", () => {
      firing({ 'up{job="site-site-b"}': "1 0x20" }, [
        { alert: "SiteConnectivityLost", at: "5m", labels: [] },
        { alert: "SiteConnectivityLost", at: "7m", labels: [{ job: "site-site-b" }] },
      ]);
    });

    it("tell of this site's nodes and not of what was fetched", () => {
      const own = 'up{job="node-exporter",instance="a"}';
      const fetched = 'up{job="node-exporter",instance="b",site="site-b"}';
      firing({ [own]: "0x10", [fetched]: "0x10" }, [
        { alert: "NodeDown", at: "3m", labels: [{ job: "node-exporter", instance: "a" }] },
      ]);
    });

    it("tell of memory below 20 % and of disks below 15 %, not above", () => {
      firing(
        {
          'node_memory_MemAvailable_bytes{instance="a"}': "19x10",
          'node_memory_MemTotal_bytes{instance="a"}': "100x10",
          'node_memory_MemAvailable_bytes{instance="b"}': "21x10",
          'node_memory_MemTotal_bytes{instance="b"}': "100x10",
          'node_filesystem_avail_bytes{instance="a",mountpoint="/",fstype="ext4"}': "14x10",
          'node_filesystem_size_bytes{instance="a",mountpoint="/",fstype="ext4"}': "100x10",
          'node_filesystem_avail_bytes{instance="a",mountpoint="/run",fstype="tmpfs"}': "1x10",
          'node_filesystem_size_bytes{instance="a",mountpoint="/run",fstype="tmpfs"}': "100x10",
        },
        [
          { alert: "NodeMemoryLow", at: "6m", labels: [{ instance: "a" }] },
          { alert: "NodeDiskLow", at: "6m", labels: [{ instance: "a", mountpoint: "/", fstype: "ext4" }] },
        ],
      );
    });

    it("tell of a disk that will be full within a week, and not of one that is stable, slow or mostly free", () => {
      const disk = (instance: string, free: string) => ({
        [`node_filesystem_avail_bytes{instance="${instance}"}`]: free,
        [`node_filesystem_size_bytes{instance="${instance}"}`]: "100000x500",
      });
      firing(
        {
          ...disk("fills", "39000-5x500"),
          ...disk("stable", "20000x500"),
          ...disk("slow", "39000-1x500"),
          ...disk("free", "90000-20x500"),
        },
        [
          { alert: "NodeDiskFillsUp", at: "5h", labels: [] },
          { alert: "NodeDiskFillsUp", at: "7h", labels: [{ instance: "fills" }] },
        ],
      );
    });

    it("tell of a node that is nearly full because its pods use more than they request", () => {
      const node = (name: string, { used, requested }: Record<"used" | "requested", number>) => {
        const pod = (which: string) => `namespace="shop",pod="${which}-${name}"`;
        const requests = (which: string) =>
          `kube_pod_container_resource_requests{${pod(which)},container="web",node="${name}",resource="memory"}`;
        return {
          [`kube_node_status_allocatable{node="${name}",resource="memory"}`]: "100x20",
          [`kube_pod_info{${pod("web")},node="${name}"}`]: "1x20",
          [`container_memory_working_set_bytes{${pod("web")},container="web"}`]: `${used}x20`,
          // The pod's own cgroup repeats its containers, and a finished job keeps its requests.
          [`container_memory_working_set_bytes{${pod("web")}}`]: `${used}x20`,
          [`kube_pod_status_phase{${pod("web")},phase="Running"}`]: "1x20",
          [requests("web")]: `${requested}x20`,
          [`kube_pod_status_phase{${pod("job")},phase="Running"}`]: "0x20",
          [requests("job")]: "50x20",
        };
      };
      const series = {
        ...node("over", { used: 95, requested: 60 }),
        ...node("planned", { used: 95, requested: 98 }),
        ...node("roomy", { used: 70, requested: 10 }),
      };
      firing(series, [
        { alert: "NodeOverBudget", at: "14m", labels: [] },
        { alert: "NodeOverBudget", at: "16m", labels: [{ node: "over" }] },
      ]);
    });

    it("tell of an etcd without a leader", () => {
      const leads = (instance: string) => `etcd_server_has_leader{instance="${instance}:2381"}`;
      firing({ [leads("10.0.20.11")]: "0x10", [leads("10.0.20.12")]: "1x10" }, [
        { alert: "EtcdWithoutLeader", at: "2m", labels: [{ instance: "10.0.20.11:2381" }] },
      ]);
    });

    describe("of etcd's snapshots", () => {
      const labels = (instance: string, job = "apiserver") => `instance="${instance}:6443",job="${job}"`;
      const count = (what: string, instance: string, status: string) =>
        `k3s_etcd_snapshot_save_${what}_duration_seconds_count{${labels(instance)},status="${status}"}`;
      /** One that has run for 20 hours when measurements begin, an hour of them in a step of `firing`. */
      const server = (instance: string, started = -72_000, job = "apiserver") => ({
        [`process_start_time_seconds{${labels(instance, job)}}`]: `${String(started)}x1800`,
        [`k3s_etcd_snapshot_reconcile_local_duration_seconds_count{${labels(instance, job)},status="success"}`]:
          "1x1800",
      });
      const fires = (alert: string, instances: readonly string[]): Omit<Expected, "at"> => ({
        alert,
        labels: instances.map((instance) => ({ instance: `${instance}:6443`, job: "apiserver" })),
      });

      it("tell where none was taken or brought away for two pauses and an hour, and not where one was", () => {
        const series = {
          ...server("a"),
          ...server("b"),
          ...server("never"),
          // Six hours apart; b's stop after the second.
          [count("local", "a", "success")]: "1x359 2x359 3x359 4x359",
          [count("s3", "a", "success")]: "1x359 2x359 3x359 4x359",
          [count("local", "b", "success")]: "1x359 2x1440",
          [count("s3", "b", "success")]: "1x359 2x1440",
        };
        firing(series, [
          { ...fires("EtcdSnapshotsStopped", ["never"]), at: "18h" },
          { ...fires("EtcdSnapshotsStopped", ["b", "never"]), at: "20h" },
          { ...fires("EtcdSnapshotsNotStored", ["b", "never"]), at: "20h" },
        ]);
      });

      it("leave time to a k3s that was started, know none of one that does not count them, and count nothing twice", () => {
        const old = { [`process_start_time_seconds{${labels("old")}}`]: "-720000x1800" };
        firing({ ...server("young", 0), ...server("twice", -72_000, "kubelet"), ...old }, [
          { ...fires("EtcdSnapshotsStopped", []), at: "13h" },
          { ...fires("EtcdSnapshotsStopped", ["young"]), at: "13h30m" },
        ]);
      });

      it("takes the first one after a start for one", () => {
        const first = {
          [count("local", "a", "success")]: "_x1000 1x400",
          [count("s3", "a", "success")]: "_x1000 1x400",
        };
        firing({ ...server("a"), ...first }, [
          { ...fires("EtcdSnapshotsStopped", ["a"]), at: "16h" },
          { ...fires("EtcdSnapshotsStopped", []), at: "17h" },
          { ...fires("EtcdSnapshotsNotStored", []), at: "17h" },
        ]);
      });

      it("tell at once of an upload that failed, the first one too, until one is made good", () => {
        const failed = { [count("s3", "a", "error")]: "_x599 1x1000", [count("s3", "a", "success")]: "1x699 2x800" };
        const fired = {
          alert: "EtcdSnapshotUploadFailed",
          labels: [{ instance: "a:6443", job: "apiserver", status: "error" }],
        };
        firing({ ...server("a"), ...failed }, [
          { ...fires("EtcdSnapshotUploadFailed", []), at: "9h" },
          { ...fired, at: "11h" },
          { ...fires("EtcdSnapshotUploadFailed", []), at: "11h50m" },
        ]);
      });

      it("are as many as there is to be told: of no store where none is, of none where measurements do not last", () => {
        const names = (changes: object) =>
          alertRules({ ...usual, ...changes }).flatMap(({ alert }) =>
            alert.startsWith("EtcdSnapshot") ? [alert] : [],
          );
        assert.deepEqual(names({}), ["EtcdSnapshotsStopped", "EtcdSnapshotsNotStored", "EtcdSnapshotUploadFailed"]);
        assert.deepEqual(names({ snapshots: { ...snapshots, stored: false } }), ["EtcdSnapshotsStopped"]);
        assert.deepEqual(names({ snapshots: { ...snapshots, oldestMinutes: 90_000 } }), []);
        assert.deepEqual(names({ snapshots: { pauseMinutes: Infinity, oldestMinutes: Infinity, stored: true } }), []);
      });
    });
  });
});
