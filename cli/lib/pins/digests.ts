import type { StatedDigest } from "@isthmus/core";
import { imageDigests } from "@isthmus/helm";
import { pinnedReleases } from "@isthmus/k3s";
import { pinnedRelease as tailscale } from "@isthmus/overlay";

/** Those that stand in files which can say nothing more: stack files, manifests and workflows. */
const elsewhere: readonly StatedDigest[] = [
  {
    digest:
      "f46f0671a6e5bdec5291ab8972bae2f10e5408c2f64a74078f11efc2f06a436a9d0313ed50e0472542eeabf780e9f7c792ac0a314c6c20507fcd9fd81b468c3d",
    of: "debian-13-genericcloud-amd64-20261001-2618.qcow2, the cloud image of the default stacks",
    source: "https://cloud.debian.org/images/cloud/trixie/20261001-2618/SHA512SUMS",
    compared: {
      on: "2026-11-28",
      how: "with ten public files that pin the same for this build, two of which say that it is from this list and as downloaded",
    },
  },
  {
    digest: "04e8f2461a16a44e78a370284471f29616cdd9baf1893df25807b71f985b6c94",
    of: "ubuntu-24.04-server-cloudimg-amd64.img of 2026-10-17, the cloud image of an example",
    source: "https://cloud-images.ubuntu.com/releases/noble/release-20261017/SHA256SUMS",
    compared: {
      on: "2026-12-22",
      how: "with nine public files that pin the same for this build, one of which says that it was downloaded and matched this list",
    },
  },
  {
    digest: "3d3c42e5aac5ba805825da76410c181273ba90b1",
    of: "actions/checkout v7.0.1",
    source: "https://github.com/actions/checkout/releases/tag/v7.0.1",
    compared: {
      on: "2026-11-28",
      how: "with public files that pin the same for this tag, two of which looked it up (git ls-remote on 2026-09-05, GitHub's API on 2026-10-03)",
    },
  },
  {
    digest: "820762786026740c76f36085b0efc47a31fe5020",
    of: "actions/setup-node v7.0.0",
    source: "https://github.com/actions/setup-node/releases/tag/v7.0.0",
    compared: { on: "2026-11-28", how: "with public files that pin the same for this tag" },
  },
  {
    digest: "043fb46d1a93c77aae656e7c1c64a875d1fc6a0a",
    of: "actions/upload-artifact v7.0.1",
    source: "https://github.com/actions/upload-artifact/releases/tag/v7.0.1",
    compared: { on: "2026-12-24", how: "with ten public files that pin the same for this tag" },
  },
  {
    digest: "3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c",
    of: "actions/download-artifact v8.0.1",
    source: "https://github.com/actions/download-artifact/releases/tag/v8.0.1",
    compared: { on: "2026-12-24", how: "with this tag in a copy of the repository" },
  },
];

const ofReleases = Object.values(pinnedReleases).flatMap(({ installer, amd64, arm64 }) => [
  installer,
  ...[amd64, arm64].flatMap((files) => (files === undefined ? [] : [files.binary])),
]);

/** Every checksum and digest that this project states, with its source. A test finds those that are not here. */
export const digests: readonly StatedDigest[] = [
  ...ofReleases,
  tailscale.amd64,
  tailscale.arm64,
  ...Object.values(imageDigests),
  ...elsewhere,
];
