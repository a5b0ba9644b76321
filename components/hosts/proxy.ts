import { unique } from "@isthmus/core";
import type { Parameters } from "@isthmus/remote/script";

/** An HTTP proxy, and what is reached without it. */
export interface ProxyPlan {
  readonly url: string;
  /** Domains, addresses and networks. */
  readonly except: readonly string[];
  /** The nodes, for curl: older versions of it cannot match networks. A new node changes nothing that k3s reads. */
  readonly nodes: readonly string[];
}

/** The proxy in the syntax of each program that uses it. For k3s: https://docs.k3s.io/advanced#configuring-an-http-proxy */
export function proxyParameters(proxy: ProxyPlan | undefined): Parameters {
  if (proxy === undefined) return { PROXY_VARIABLES: [], PROXY_APT: "", PROXY_CURL: "" };
  const { url, nodes } = proxy;
  const except = unique(["localhost", "127.0.0.1", ...proxy.except]);
  const variables = Object.entries({ http_proxy: url, https_proxy: url, no_proxy: except.join(",") });
  const hosts = except.filter((one) => !one.includes("/"));
  const apt = ["http", "https"].flatMap((scheme) => [
    `Acquire::${scheme}::Proxy "${url}";`,
    ...hosts.map((host) => `Acquire::${scheme}::Proxy::${host} "DIRECT";`),
  ]);
  return {
    PROXY_VARIABLES: variables.flatMap(([name, value]) => [`${name}=${value}`, `${name.toUpperCase()}=${value}`]),
    PROXY_APT: apt.join("\n"),
    PROXY_CURL: `proxy = "${url}"\nnoproxy = "${[...except, ...nodes].join(",")}"`,
  };
}
