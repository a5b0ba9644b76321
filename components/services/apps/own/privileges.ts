import { permissions, shapes, type HostAccess } from "@isthmus/core";
import { z } from "zod";

export const reasonShape = z
  .string()
  .regex(/\S+\s+\S+\s+\S+/, "a reason of a few words")
  .describe("Why they need it, in a few words.");

const access = z.union(
  [
    z.enum(["hostNetwork", "hostPID", "hostIPC", "privileged"]),
    z.templateLiteral(["hostPath ", z.string().regex(/^\/\S*( read-only)?$/)]),
    z.templateLiteral(["capability ", z.string().regex(/^[A-Z_]+$/)]),
    z.templateLiteral(["hostPort ", z.int()]),
  ],
  "hostNetwork, hostPID, hostIPC, privileged, `hostPath /var/log`, `hostPath /var/log read-only`, `capability NET_ADMIN` or `hostPort 53`",
) satisfies z.ZodType<HostAccess>;

/** What a person's application may do beyond ordinary work, as services of the catalogue state it themselves. */
export const privilegesShape = z
  .strictObject({
    hostAccess: z
      .array(
        z.strictObject({
          pods: shapes.name.describe("The name of the Deployment, StatefulSet, DaemonSet, Job or CronJob."),
          has: z
            .array(access)
            .min(1)
            .describe("What its pods have of their nodes, such as `hostPath /var/log read-only`."),
          why: reasonShape,
        }),
      )
      .default([])
      .describe("Pods that have something of their nodes. Default: none."),
    permissions: z
      .array(
        z.strictObject({
          subject: z
            .string()
            .regex(
              /^((User|Group|ClusterRole) \S+|[-a-z0-9.]+(\/[-a-z0-9.]+)?)$/,
              "a ServiceAccount's name, `namespace/name`, or `Group name`",
            )
            .describe(
              "A ServiceAccount of its namespace, or another one as `namespace/name`; also `User x` and `Group x`.",
            ),
          in: shapes.name.describe("`cluster` for everywhere, or a namespace."),
          may: z.array(z.enum(permissions)).min(1).describe("What it may do, as policies name it."),
          why: reasonShape,
        }),
      )
      .default([])
      .describe("ServiceAccounts with rights at the API server by which more can be had. Default: none."),
  })
  .prefault({})
  .describe("What it may do beyond ordinary work, each with the reason; policies refuse the rest. Default: nothing.");
