import { unique, type ObjectPlan, type Values } from "@isthmus/core";
import { certificate, tlsSecret } from "./routes.ts";
import type { Context } from "./schema.ts";

/** All instances have one controller name: without the selector, a public one would serve private Gateways, too. */
export const gatewayProvider = ({ instance, args }: Context): Values =>
  args.gateway === undefined
    ? {}
    : { kubernetesGateway: { enabled: true, labelSelector: `app.kubernetes.io/instance=${instance}` } };

/** The Gateway is an object of ours, so that policies can tell which routes are public. */
export const gatewayValues = ({ instance, args }: Context): Values =>
  args.gateway === undefined ? {} : { gatewayClass: { name: instance }, gateway: { enabled: false } };

/** A Gateway named after the instance, with an HTTPS listener for each host, and their certificate. */
export function gatewayObjects(context: Context): ObjectPlan[] {
  const { instance, namespace, args, from } = context;
  if (args.gateway === undefined) return [];
  const named = { name: `${instance}-gateway`, namespace };
  const hosts = unique(args.gateway.hosts);
  const listeners = hosts.map((hostname) => ({
    name: hostname.replace("*", "wildcard"),
    hostname,
    // That of Traefik's entry point, not of its Service.
    port: 8443,
    protocol: "HTTPS",
    tls: { certificateRefs: [{ name: tlsSecret(named) }] },
    allowedRoutes: { namespaces: { from: "All" } },
  }));
  const manifest = {
    apiVersion: "gateway.networking.k8s.io/v1",
    kind: "Gateway",
    metadata: { name: instance, namespace },
    spec: { gatewayClassName: instance, listeners },
  };
  return [
    { id: "gateway-certificate", from, manifest: certificate(context, named, hosts) },
    { id: "gateway", from, manifest },
  ];
}
