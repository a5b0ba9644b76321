import { fullName, joined, nginxProxy, opaqueSecret, plainServer, type ObjectPlan } from "@isthmus/core";
import { images } from "../pins.ts";
import { claimed, secretsOf } from "./names.ts";
import { loginOf, passwordOf, replicator } from "./robots.ts";
import type { Context } from "./schema.ts";
import { labelsOf } from "./workloads.ts";

/**
 * Asks for the replica's password on every request, and lets it only read. Harbor's client answers a Basic challenge and then fetches no
 * token: src/pkg/registry/auth/authorizer.go in goharbor/harbor, v2.15.1. See docs/decisions/0048-narrow-proxies.md.
 */
function servers({ instance, namespace }: Context): string {
  const harbor = fullName({ service: instance, namespace });
  return `# With a variable in its name, nginx reads the certificate for each connection, and so a renewed one too.
map $ssl_protocol $certificate { default /secrets/tls/tls; }
server {
  listen 8443 ssl;
  ssl_certificate $certificate.crt;
  ssl_certificate_key $certificate.key;
  ssl_protocols TLSv1.2 TLSv1.3;
  location ~ ^/(v2|api)/ {
    auth_basic replica;
    auth_basic_user_file /secrets/login/htpasswd;
    if ($request_method !~ ^(GET|HEAD)$) { return 405; }
    proxy_pass https://${harbor};
    proxy_set_header Host $http_host;
    proxy_read_timeout 15m;
    proxy_ssl_verify on;
    proxy_ssl_name ${harbor};
    proxy_ssl_trusted_certificate /secrets/tls/ca.crt;
  }
  location / { return 404; }
}`;
}

/** What stands behind the replication port, which no ingress guards. */
export function gateObjects(context: Context): ObjectPlan[] {
  const name = claimed(context).replication;
  const htpasswd = joined(`${loginOf(replicator)}:{PLAIN}`, passwordOf(context, replicator), "\n");
  return [
    opaqueSecret(context, { id: "gate-login", name, data: { htpasswd } }),
    ...plainServer(context, {
      workload: "gate",
      name,
      labels: labelsOf(context, "gate"),
      user: 10_000,
      secrets: { login: name, tls: secretsOf(context).replicationTls },
      // nginx looks Harbor's name up when it starts.
      after: [`release/${context.instance}`, "object/gate-login"],
      ...nginxProxy({ image: images.nginx, ports: [8443], servers: servers(context) }),
    }),
  ];
}
