import { parseImage, type ChartPin } from "@isthmus/core";
import { charts, images } from "../pins.ts";
import type { VaultArgs } from "./schema.ts";

/** What tells the two products apart. Servers and API are the same, and both images have the command `vault`. */
interface Product {
  readonly chart: ChartPin;
  readonly image: string;
  /** The chart's name for a server's container, and its label. */
  readonly name: VaultArgs["product"];
  /** The variable in which a server finds the name of its pod. */
  readonly podName: string;
  /** Whether audit devices stand in the server's configuration. OpenBao refuses them by its API, and Vault knows no other way. */
  readonly auditInConfiguration: boolean;
  /** Values of its chart that the other one lacks, or has another default for. */
  readonly values: { readonly server: object; readonly data: object; readonly audit: object; readonly ui: object };
}

const imageOf = (image: string) => {
  const { name, tag } = parseImage(image);
  return { name, tag, registry: name.slice(0, name.indexOf("/")), path: name.slice(name.indexOf("/") + 1) };
};
const [vaultImage, openbaoImage] = [imageOf(images.vault), imageOf(images.openbao)];

export const products: Readonly<Record<VaultArgs["product"], Product>> = {
  vault: {
    chart: charts.vault,
    image: images.vault,
    name: "vault",
    podName: "VAULT_K8S_POD_NAME",
    auditInConfiguration: false,
    values: {
      server: { image: { repository: vaultImage.name, tag: vaultImage.tag }, includeConfigAnnotation: true },
      data: {},
      audit: {},
      ui: { activeVaultPodOnly: true },
    },
  },
  // https://github.com/openbao/openbao-helm/blob/openbao-0.29.2/charts/openbao/values.yaml
  openbao: {
    chart: charts.openbao,
    image: images.openbao,
    name: "openbao",
    podName: "BAO_K8S_POD_NAME",
    auditInConfiguration: true,
    values: {
      server: {
        image: { registry: openbaoImage.registry, repository: openbaoImage.path, tag: openbaoImage.tag },
        configAnnotation: true,
        // One by one, each would wait until somebody has opened the one before.
        podManagementPolicy: "Parallel",
      },
      data: { mountPath: "/vault/data" },
      audit: { mountPath: "/vault/audit" },
      ui: { activeOpenbaoPodOnly: true },
    },
  },
};
