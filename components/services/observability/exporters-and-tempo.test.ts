import type { Service } from "@isthmus/core";
import { alertsFire, hasPromtool, type Series } from "../../../tests/kits/alerts/promtool.ts";
import { itFits } from "../../../tests/kits/proofs/service-proof.ts";
import { contextOf } from "../../../tests/kits/proofs/site-facts.ts";
import { proxmoxExporter, smartctlExporter, tempo, upsExporter } from "./index.ts";

/** All is well for twenty minutes; after that every alert fires once, with these labels. */
function describeAlerts(
  service: Service,
  args: object,
  { series, fires }: { series: Series; fires: Record<string, Record<string, string>> },
): void {
  describe(service.name, () => {
    itFits(service, { usual: () => contextOf(service, { args }) });

    it("is silent until something breaks", function () {
      hasPromtool.call(this);
      const rules = service.alerts!(contextOf(service, { args }));
      alertsFire(
        { rules },
        series,
        rules.flatMap(({ alert }) => [
          { alert, at: "20m", labels: [] },
          { alert, at: "45m", labels: [fires[alert]!] },
        ]),
      );
    });
  });
}

const [falls, rises] = ["1x20 0x30", "0x20 1x30"];

describeAlerts(
  proxmoxExporter,
  { hosts: ["10.0.10.2"], token: "pveToken" },
  {
    series: {
      'up{proxmox="b"}': falls,
      'pve_up{id="node/b",proxmox="a"}': falls,
      'pve_up{id="node/b",proxmox="c"}': falls,
      'pve_up{id="qemu/100"}': falls,
      'pve_onboot_status{id="qemu/100"}': "1x50",
      'pve_up{id="qemu/9000"}': "0x50",
      'pve_disk_usage_bytes{id="storage/a/vms"}': "80x20 95x30",
      'pve_disk_size_bytes{id="storage/a/vms"}': "100x50",
    },
    fires: {
      ProxmoxNotAnswering: { proxmox: "b" },
      ProxmoxHostDown: { id: "node/b" },
      ProxmoxGuestStopped: { id: "qemu/100" },
      ProxmoxStorageFull: { id: "storage/a/vms" },
    },
  },
);

describeAlerts(
  upsExporter,
  { server: "nas.home.arpa" },
  {
    series: {
      'network_ups_tools_ups_status{ups="a",flag="OB"}': rises,
      'network_ups_tools_ups_status{ups="b",flag="LB"}': rises,
      'network_ups_tools_ups_status{ups="c",flag="RB"}': rises,
      'network_ups_tools_ups_status{ups="d",flag="OL"}': "1x20",
      'up{ups="d"}': "1x50",
    },
    fires: {
      UpsOnBattery: { ups: "a" },
      UpsBatteryLow: { ups: "b" },
      UpsBatteryWorn: { ups: "c" },
      UpsNotAnswering: { ups: "d" },
    },
  },
);

describeAlerts(
  smartctlExporter,
  {},
  {
    series: {
      'smartctl_device_smart_status{device="sda"}': falls,
      'smartctl_device_attribute{device="sdb",attribute_name="Current_Pending_Sector",attribute_value_type="raw"}':
        rises,
      'smartctl_device_attribute{device="sdb",attribute_name="Current_Pending_Sector",attribute_value_type="value"}':
        "100x50",
      'smartctl_device_percentage_used{device="nvme0"}': "90x20 91x30",
    },
    fires: {
      DiskFailing: { device: "sda" },
      DiskUnreadableSectors: { device: "sdb" },
      DiskWornOut: { device: "nvme0" },
    },
  },
);

describeAlerts(
  tempo,
  {},
  {
    series: {
      'tempo_discarded_spans_total{reason="rate_limited"}': "3x20 3+1x30",
      tempo_ingester_failed_flushes_total: "3x20 3+1x30",
    },
    fires: { SpansDiscarded: { reason: "rate_limited" }, TracesNotStored: {} },
  },
);
