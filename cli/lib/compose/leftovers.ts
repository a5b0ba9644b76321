import type { Source } from "./move.ts";
import { containerShape, type Mount } from "./project.ts";

/** The cluster does these by itself. */
const needless = ["restart", "logging", "pull_policy"];

export const named = (keys: readonly string[]): string => keys.map((key) => `\`${key}\``).join(", ");

/** Everything of a container that no proposal carries over, whatever it becomes. `copied`: the mounts that are. */
export function leftovers({ container, project }: Source, copied: readonly Mount[]): string[] {
  const { networks, network_mode: mode = "host", volumes, devices } = container;
  const keys = [
    ...Object.keys(container).filter((key) => !(key in containerShape.shape) && !needless.includes(key)),
    ...(Object.entries(networks).some(([name, settings]) => name !== "default" || settings) ? ["networks"] : []),
    ...(["host", "bridge"].includes(mode) ? [] : ["network_mode"]),
  ];
  const others = Object.values(project.services).flatMap((other) => (other === container ? [] : other.volumes));
  return [
    ...(keys.length === 0 ? [] : [`Not carried over: ${named(keys)}.`]),
    ...volumes
      .filter((mount) => mount.type !== "tmpfs" && !copied.includes(mount))
      .map(({ target }) => `The mount at \`${target}\` is not carried over.`),
    ...copied
      .filter(({ source }) => others.some((other) => other.source === source))
      .map(({ target }) => `\`${target}\` is shared with another container, but this one gets a copy of its own.`),
    ...copied.filter((mount) => mount.read_only).map(({ target }) => `\`${target}\` becomes writable.`),
    ...devices.slice(1).map(({ source }) => `The device \`${source}\` is not carried over: an app has one.`),
  ];
}

/** Whether a mount is a folder of data: no single file, no part of the host's system, and no share that only Docker mounts. */
export function holdsData({ project }: Source, { type, source }: Mount): boolean {
  if (source === undefined) return false;
  if (type === "volume") return project.volumes[source]?.driver_opts === undefined;
  const isSystem = /^\/((dev|proc|sys|run|var\/run|lib|usr|etc\/(localtime|timezone))(\/|$)|$)/.test(source);
  const isFile = /(\.(sock|ya?ml|json|toml|conf|cnf|ini|env|pem|crt|key|sh|sql|db|xml|txt)|file)$/.test(source);
  return type === "bind" && !isSystem && !isFile;
}
