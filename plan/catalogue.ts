import {
  app,
  beszel,
  filebrowser,
  homeAssistant,
  immich,
  laravel,
  nginxProxyManager,
  nvidiaDevicePlugin,
  own,
  pihole,
} from "@isthmus/apps";
import type { Service } from "@isthmus/core";
import { cloudnativePg, mariadb, minio, offsite, valkey } from "@isthmus/data";
import { argoCd } from "@isthmus/delivery";
import { external } from "@isthmus/external";
import { authentik } from "@isthmus/identity";
import {
  certManager,
  coredns,
  externalDns,
  flannel,
  gatewayApi,
  k3sTraefik,
  kubeProxy,
  linkerd,
  metallb,
  serviceLb,
  traefik,
} from "@isthmus/networking";
import { alloy, loki, monitoring, probes, proxmoxExporter, smartctlExporter, tempo, upsExporter } from "@isthmus/observability";
import { harbor } from "@isthmus/registry";
import { externalSecrets, sealedSecrets, secretsStoreCsi, vault } from "@isthmus/secrets";
import { localDisk, localPath, longhorn, nfs } from "@isthmus/storage";

/** Every service that a stack file may name, those that k3s brings first. */
export const catalogue: readonly Service[] = [
  flannel,
  kubeProxy,
  coredns,
  serviceLb,
  localPath,
  metallb,
  externalDns,
  certManager,
  gatewayApi,
  traefik,
  k3sTraefik,
  linkerd,
  longhorn,
  nfs,
  localDisk,
  offsite,
  cloudnativePg,
  mariadb,
  valkey,
  minio,
  vault,
  externalSecrets,
  sealedSecrets,
  secretsStoreCsi,
  authentik,
  monitoring,
  probes,
  loki,
  alloy,
  tempo,
  proxmoxExporter,
  smartctlExporter,
  upsExporter,
  reloader,
  harbor,
  nvidiaDevicePlugin,
  argoCd,
  homeAssistant,
  immich,
  pihole,
  filebrowser,
  nginxProxyManager,
  beszel,
  laravel,
  app,
  external,
  own,
];
