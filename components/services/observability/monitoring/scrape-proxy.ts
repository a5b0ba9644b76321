import { fullName, nginxProxy, plainServer, scrapeProxyLabels, type ObjectPlan } from "@isthmus/core";
import { images } from "../pins.ts";
import type { MonitoringContext } from "./schema.ts";

// Why there is one: docs/decisions/0048-narrow-proxies.md.

type Context = Pick<MonitoringContext, "instance" | "namespace" | "site" | "from">;

const nameOf = ({ instance }: Context): string => `${instance}-scrape-proxy`;

/** Paths by port. The proxy listens on the same ports as its targets. */
export const proxiedPorts = ({ site }: Pick<Context, "site">): ReadonlyMap<number, string> =>
  new Map(site.scrapes.filter(({ throughProxy }) => throughProxy).map(({ port, path }) => [port, path]));

export const proxyLabels = ({ instance }: Pick<Context, "instance">) => ({
  ...scrapeProxyLabels,
  "app.kubernetes.io/instance": instance,
});

export const proxyUrl = (context: Context, port: number): string =>
  `http://${fullName({ service: nameOf(context), namespace: context.namespace })}:${port}`;

/** The client chooses only the address: method, port and path are fixed, and its query, headers and body are dropped. */
const server = ([port, path]: readonly [number, string]): string => `server {
  listen ${port};
  location = ${path} {
    limit_except GET { deny all; }
    proxy_pass_request_headers off;
    proxy_pass_request_body off;
    proxy_set_header Content-Length "";
    proxy_pass http://$host:${port}${path};
  }
  location / { return 403; }
}`;

/** An HTTP proxy between Prometheus and ports that serve more than metrics. Nothing where the site has no such port. */
export function scrapeProxyObjects(context: Context): ObjectPlan[] {
  const paths = proxiedPorts(context);
  if (paths.size === 0) return [];
  const [name, labels, ports] = [nameOf(context), proxyLabels(context), [...paths.keys()]];
  const proxy = nginxProxy({ image: images.nginx, ports, servers: [...paths].map(server).join("\n") });
  const manifest = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name, namespace: context.namespace },
    spec: { selector: labels, ports: ports.map((port) => ({ name: `http-${port}`, port })) },
  };
  return [
    ...plainServer(context, { workload: "scrape-proxy", name, labels, user: 101, ...proxy }),
    { id: "scrape-proxy-address", after: ["object/scrape-proxy"], from: context.from, manifest },
  ];
}
