import { opaqueSecret, type ObjectPlan } from "@isthmus/core";
import { podMonitor } from "./claimed.ts";
import type { MonitoringContext } from "./schema.ts";

/** Has the services measured that monitoring itself stands on. Annotations would restart their pods, and could name no CA. */
export function scrapeObjects(context: MonitoringContext): ObjectPlan[] {
  const { site, needs, from } = context;
  const secret = { name: `${context.instance}-site-ca`, key: "ca.crt" };
  const monitors = site.scrapes.map(({ instance, namespace, pods, port, path, serverName }) => {
    const tls = serverName === undefined ? {} : { scheme: "https", tlsConfig: { serverName, ca: { secret } } };
    return podMonitor(context, {
      name: instance,
      from,
      namespace,
      pods,
      endpoints: [{ portNumber: port, path, ...tls }],
    });
  });
  const ca = needs.find("certificates")?.ca;
  if (ca === undefined || site.scrapes.every(({ serverName }) => serverName === undefined)) return monitors;
  return [opaqueSecret(context, { id: "site-ca", name: secret.name, data: { [secret.key]: ca } }), ...monitors];
}
