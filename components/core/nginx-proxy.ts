import type { PlainServer } from "./plain-server.ts";

interface NginxProxy {
  /** Any image with `nginx` on its path. */
  readonly image: string;
  readonly ports: readonly number[];
  /** What stands in its `http` block. */
  readonly servers: string;
}

const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];

/** The parts of a plain server that is an nginx in front of another program. It streams, so large answers need no disk. */
export function nginxProxy({
  image,
  ports,
  servers,
}: NginxProxy): Pick<PlainServer, "container" | "config" | "scratch"> {
  const text = `daemon off;
pid /tmp/nginx.pid;
error_log stderr;
events {}
http {
access_log off;
server_tokens off;
proxy_buffering off;
proxy_http_version 1.1;
${temporary.map((kind) => `${kind}_temp_path /tmp/${kind};`).join("\n")}
${servers}
}
`;
  return {
    config: { "nginx.conf": text },
    scratch: { path: "/tmp", size: "16Mi" },
    container: {
      image,
      command: ["nginx", "-e", "stderr", "-c", "/config/nginx.conf"],
      ports: ports.map((containerPort) => ({ containerPort })),
      readinessProbe: { tcpSocket: { port: ports[0] } },
    },
  };
}
