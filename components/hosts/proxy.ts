import { unique } from "@isthmus/core";
import type { Parameters } from "@isthmus/remote/script";
import type { PrepareSettings } from "./settings.ts";

/** An HTTP proxy, and what is reached without it. */
export interface ProxyPlan {
  readonly url: string;
  /** Domains, addresses and networks. */
  readonly except: readonly string[];
  /** The nodes, for curl: older versions of it cannot match networks. A new node changes nothing that k3s reads. */
  readonly nodes: readonly string[];
}

/** The proxy of `prepare.httpProxy`. `direct`: what belongs to the fleet, and is reached without it. */
export const planProxy = (
  { httpProxy }: Pick<PrepareSettings, "httpProxy">,
  direct: Omit<ProxyPlan, "url">,
): { proxy?: ProxyPlan } =>
  httpProxy === undefined
    ? {}
    : { proxy: { ...direct, url: httpProxy.url, except: [...direct.except, ...httpProxy.except] } };

const exceptions = ({ except }: ProxyPlan): readonly string[] => unique(["localhost", "127.0.0.1", ...except]);

/** The proxy for apt, in the file that `parts/proxy.sh` keeps. */
export function aptProxyFile(proxy: ProxyPlan): { readonly path: string; readonly content: string } {
  const hosts = exceptions(proxy).filter((one) => !one.includes("/"));
  const lines = ["http", "https"].flatMap((scheme) => [
    `Acquire::${scheme}::Proxy "${proxy.url}";`,
    ...hosts.map((host) => `Acquire::${scheme}::Proxy::${host} "DIRECT";`),
  ]);
  return { path: "/etc/apt/apt.conf.d/99isthmus-proxy", content: lines.join("\n") };
}

/** The proxy in the syntax of each program that uses it. For k3s: https://docs.k3s.io/advanced#configuring-an-http-proxy */
export function proxyParameters(proxy: ProxyPlan | undefined): Parameters {
  if (proxy === undefined) return { PROXY_VARIABLES: [], PROXY_APT: "", PROXY_CURL: "" };
  const { url, nodes } = proxy;
  const except = exceptions(proxy);
  const variables = Object.entries({ http_proxy: url, https_proxy: url, no_proxy: except.join(",") });
  return {
    PROXY_VARIABLES: variables.flatMap(([name, value]) => [`${name}=${value}`, `${name.toUpperCase()}=${value}`]),
    PROXY_APT: aptProxyFile(proxy).content,
    PROXY_CURL: `proxy = "${url}"\nnoproxy = "${[...except, ...nodes].join(",")}"`,
  };
}
