import { defineService, wholeNamespace } from "@isthmus/core";
import { alerts } from "./alerts.ts";
import { anchorKeys, authorities } from "./anchors.ts";
import { chartNotes } from "./chart-notes.ts";
import { linkerdReleases, meshOffer } from "./release.ts";
import { schema, type Args } from "./schema.ts";
import { webhookCertificates } from "./webhooks.ts";
import { hostAccess, workloads } from "./workloads.ts";

/**
 * Mutual TLS between pods. An init container leads their connections through the proxy. Linkerd's CNI plugin would do without it, but has
 * every node's folders of network plugins, and no pod at all starts on a node where it fails: https://github.com/linkerd/linkerd2/issues/14643
 */
export const linkerd = defineService<Args>({
  name: "linkerd",
  summary: "Linkerd encrypts what pods of the mesh say to one another, and each knows who the other one is.",
  priority: "critical",
  schema,
  requires: () => ["certificates"],
  provides: ["mesh"],
  offers: (context) => ({ mesh: meshOffer(context) }),
  generates: anchorKeys,
  footprint: (context) => ({ workloads: workloads(context), podSecurity: "privileged" }),
  privileges: ({ namespace }) => ({
    hostAccess,
    permissions: [
      {
        subject: "linkerd-destination",
        in: namespace,
        may: ["read Secrets"],
        why: "keys of other clusters of the same mesh would stand there; the trust anchor's key does not",
      },
    ],
  }),
  alerts: () => alerts,
  chartNotes,
  watched: wholeNamespace,
  charts: linkerdReleases,
  objects: (context) => [...authorities(context), ...webhookCertificates(context)],
});
