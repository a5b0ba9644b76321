import { hostsOfRoute, opaqueSecret, plainServer, secret, type ObjectPlan, type Values } from "@isthmus/core";
import { images } from "../pins.ts";
import { routesOf } from "./routes.ts";
import { guardsUnclaimed, type Context } from "./schema.ts";

/** Metrics and readiness. */
export const connectorPort = 2000;

export const connectorLabels = ({ instance }: Context) => ({
  "app.kubernetes.io/name": "cloudflared",
  "app.kubernetes.io/instance": instance,
});

/** The tunnel leads to this Traefik only, and verifies its certificates: https://github.com/cloudflare/cloudflared/blob/2026.8.2/config/configuration.go */
function rules(context: Context): Values[] {
  const service = `https://${context.instance}:443`;
  return [
    ...routesOf(context)
      .flatMap(hostsOfRoute)
      .map((hostname) => ({ hostname, service, originRequest: { originServerName: hostname } })),
    guardsUnclaimed(context.args)
      ? { service, originRequest: { matchSNItoHost: true } }
      : { service: "http_status:404" },
  ];
}

export function tunnelObjects(context: Context): ObjectPlan[] {
  const { tunnel } = context.args;
  if (tunnel === undefined) return [];
  const name = `${context.instance}-cloudflared`;
  return [
    opaqueSecret(context, { id: "tunnel-credentials", name, data: { credentials: secret(tunnel.credentials) } }),
    ...plainServer(context, {
      workload: "tunnel",
      name,
      labels: connectorLabels(context),
      annotations: { "prometheus.io/scrape": "true", "prometheus.io/port": String(connectorPort) },
      user: 65_532,
      after: ["object/tunnel-credentials"],
      config: { "config.yaml": JSON.stringify({ tunnel: tunnel.id, ingress: rules(context) }, undefined, 2) },
      container: {
        image: images.cloudflared,
        args: ["tunnel", "--config", "/config/config.yaml", "--metrics", `0.0.0.0:${connectorPort}`, "run"],
        env: [{ name: "TUNNEL_CRED_CONTENTS", valueFrom: { secretKeyRef: { name, key: "credentials" } } }],
        ports: [{ name: "metrics", containerPort: connectorPort }],
        readinessProbe: { httpGet: { path: "/ready", port: "metrics" } },
      },
    }),
  ];
}

export const tunnelSteps = ({ args: { tunnel } }: Context): string[] =>
  tunnel === undefined
    ? []
    : [`Point each name that ExternalDNS does not write at the tunnel: cloudflared tunnel route dns ${tunnel.id} NAME`];
