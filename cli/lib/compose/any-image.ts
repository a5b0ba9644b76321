import { hasRandomPart, hasUserInfo, isOneImage, parseImage, secretShape } from "@isthmus/core";
import { holdsData, leftovers } from "./leftovers.ts";
import { deviceOf, repositoryOf, toName, toSecretName, type Move, type Source } from "./move.ts";
import type { Container } from "./project.ts";

const secretWords = /pass|pwd|(^|_)pw\b|secret|token|key|salt|credential|auth|dsn|webhook/i;

/** In doubt it is one: that costs a command, while the opposite mistake puts a password into Git. */
const mayBeSecret = (name: string, value: string): boolean =>
  value !== "" &&
  (secretWords.test(name) ||
    (/[=:]/.test(value) && secretWords.test(value)) ||
    hasUserInfo(value) ||
    hasRandomPart(value) ||
    secretShape(value) !== undefined);

const variablesOf = ({ environment }: Container) =>
  Object.entries(environment).flatMap(([name, value]) =>
    value === null ? [] : { name, value, isSecret: mayBeSecret(name, value) },
  );

/** A container as `service: app`. All of a project share a namespace, where they find each other by name as before. */
export function asApp(source: Source): Move {
  const { name, container, project } = source;
  const [instance, namespace] = [toName(name), toName(project.name)];
  const mounts = container.volumes.filter((mount) => holdsData(source, mount));
  const copies = mounts.map((mount) => [toName(`${instance}${mount.target}`), mount] as const);
  const variables = variablesOf(container).map((one) => ({ ...one, secret: toSecretName(name, one.name) }));
  const [network, commands] = [networkOf(source), commandsOf(source)];
  const settings = {
    service: "app",
    namespace,
    ...runtimeOf(container),
    ...commands.settings,
    ...network.settings,
    device: deviceOf(source),
    environment: Object.fromEntries(
      variables.map((one) => [one.name, one.isSecret ? { secret: one.secret } : one.value]),
    ),
    volumes: Object.fromEntries(copies.map(([volume, { target }]) => [volume, { path: target, size: "5Gi" }])),
  };
  const secrets = variables.filter(({ isSecret }) => isSecret);
  return {
    instance,
    namespace,
    containers: [name],
    settings,
    secrets: Object.fromEntries(secrets.map((one) => [one.secret, `the value of ${one.name} in ${name}`])),
    copies: Object.fromEntries(copies),
    notes: [...differences(source), ...commands.notes, ...network.notes, ...leftovers(source, mounts)],
  };
}

const userOf = ({ user = "" }: Container): number | "root" => Number(user.split(":")[0]) || "root";

function runtimeOf(container: Container) {
  const { image, read_only: readOnly, mem_limit: limit = 2 ** 29, tmpfs, volumes } = container;
  const user = userOf(container);
  const inMemory = volumes.filter(({ type }) => type === "tmpfs").map(({ target }) => target);
  return {
    image,
    user,
    writable: user === "root" || readOnly === true ? undefined : true,
    // Its limit is twice this.
    memory: `${Math.ceil(limit / 2 ** 21)}Mi`,
    scratch: [...tmpfs.map((path) => path.split(":")[0]), ...inMemory],
  };
}

function differences({ name, container }: Source): string[] {
  const [user, group = user] = (container.user ?? "").split(":");
  const digest = `docker image inspect -f '{{index .RepoDigests 0}}' ${container.image ?? ""}`;
  return [
    !isOneImage(parseImage(container.image ?? "")) && `Its tag can move. Set \`image\` to the output of \`${digest}\`.`,
    userOf(container) === "root" &&
      "It starts as root, with a writable image. If the image has a user, set `user` to its id.",
    group !== user && "Its group id becomes that of its user.",
    container.mem_limit === undefined && "It now has a memory limit, twice `memory`: compare with `docker stats`.",
    toName(name) !== name && `Other containers must now call it \`${toName(name)}\`.`,
  ].filter((note) => note !== false);
}

function commandsOf({ container, project }: Source) {
  const { entrypoint, command, healthcheck } = container;
  const [kind, ...test] = healthcheck?.disable === true ? [] : (healthcheck?.test ?? []);
  const all = Object.entries({
    command: entrypoint ?? [],
    args: command ?? [],
    health: kind === "CMD-SHELL" ? ["sh", "-c", ...test] : test,
  });
  const secrets = Object.values(project.services)
    .flatMap(variablesOf)
    .filter(({ isSecret }) => isSecret);
  const unsafe = all.filter(([, words]) =>
    words.some((word) => mayBeSecret(word, word) || secrets.some(({ value }) => word.includes(value))),
  );
  return {
    settings: Object.fromEntries(all.filter((one) => !unsafe.includes(one))),
    notes: unsafe.map(
      ([key]) => `\`${key}\` is left out, as it may hold a secret: write it by hand before you start it.`,
    ),
  };
}

/** Compose files rarely state the ports of these. */
const usualPorts: Readonly<Record<string, string>> = {
  "library/postgres": "5432",
  "library/mariadb": "3306",
  "library/mysql": "3306",
  "library/redis": "6379",
  "valkey/valkey": "6379",
};

function networkOf({ container, takeAddress }: Source) {
  const stated = [...container.expose, usualPorts[repositoryOf(container)] ?? []].flat().map((port) => {
    const [target, protocol = "tcp"] = port.split("/");
    return { target: Number(target), protocol };
  });
  const keyOf = ({ protocol, target }: (typeof stated)[number]): string => `${protocol}-${target}`;
  const all = [...container.ports, ...stated];
  const open = container.ports.filter(({ host_ip: at = "0.0.0.0" }) => ["0.0.0.0", "::"].includes(at));
  // An address serves all ports of an app, and none may be opened that was closed.
  const isOpen = open.length > 0 && all.every((port) => open.map(keyOf).includes(keyOf(port)));
  const settings = {
    ports: Object.fromEntries(
      all.map((one) => [keyOf(one), { port: one.target, protocol: one.protocol.toUpperCase() }]),
    ),
    address: isOpen ? takeAddress() : undefined,
    hostNetwork: container.network_mode === "host" ? { why: "it ran in the network of its Docker host" } : undefined,
  };
  const notes = [
    all.length === 0 && "It states no port. If others connect to it, add `ports`.",
    container.ports.length > 0 &&
      !isOpen &&
      "Not all its ports were public, so it has no `address`. Add one, or a `route`.",
    ...open.map(({ target, published = "" }) => published !== `${target}` && `Port ${published} becomes ${target}.`),
  ];
  return { settings, notes: notes.filter((note) => note !== false) };
}
