import type { ServiceContext, TlsServer } from "@isthmus/core";

/** `full` is in the name of all that runs, so that alerts find it whatever the instance is called. */
export function mariadbNames(instance: string) {
  const full = instance.includes("mariadb") ? instance : `${instance}-mariadb`;
  return {
    full,
    tls: `${full}-tls`,
    /** Each database's owner with the password. */
    owners: `${full}-owners`,
    dumps: `${full}-dumps`,
    store: `${full}-dump-store`,
    test: `${full}-restore-test`,
    restore: `${full}-restore`,
    firstStart: `${full}-first-start`,
    /** In the stack's state, where neither a lost cluster nor an emptied bucket removes it. */
    firstDeployed: `${full}-dumps-first-deployed`,
  } as const;
}

/** What clients call. */
export const serverOf = ({
  instance,
  namespace,
}: Pick<ServiceContext<unknown>, "instance" | "namespace">): TlsServer => ({
  service: instance,
  namespace,
});
