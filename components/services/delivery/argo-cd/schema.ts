import { shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";

import { repository } from "./repository.ts";

const groups = z.array(shapes.loginGroup);

/** Who logs in by the site's provider of logins, and what they may do. */
const login = z.strictObject({
  admins: groups.default([]).describe("Groups whose people may do everything there. Default: none."),
  viewers: groups.default([]).describe("Groups whose people may look. Default: none."),
});

export const schema = z.strictObject({
  hostName: shapes.hostName.describe("The name under which people reach it, such as argocd.site-a.home.arpa."),
  exposure: z
    .enum(["private", "public"])
    .default("private")
    .describe("Which ingress serves it. Default: private. It asks for a login either way."),
  replicas: z
    .int()
    .min(1)
    .max(5)
    .default(1)
    .describe(
      "How many of each of its servers run: of its pages, of what reads repositories, and of what makes applications. Default: 1. Its controller and its cache are one pod each in any case, so the loss of a node can still interrupt it.",
    ),
  memory: shapes.bytes
    .default("384Mi")
    .describe(
      "Memory that its controller requests, which knows every object of the cluster; its limit is three times as much. Default: 384Mi, enough for about 2000 objects.",
    ),
  login: login
    .optional()
    .describe(
      "People log in with their account of the site, such as by Authentik: { admins: [admins] }. Who is in none of its groups sees nothing. Default: only Argo CD's own account admin does.",
    ),
  repositories: z
    .record(shapes.name, repository)
    .default({})
    .describe("Repositories that applications may come from, by names of your choice. Default: none."),
  clusterKinds: z
    .array(
      z
        .string()
        .regex(
          /^([a-z0-9.-]+\/)?[A-Z][A-Za-z0-9]*$/,
          "a group and a kind such as rbac.authorization.k8s.io/ClusterRole",
        ),
    )
    .default([])
    .describe(
      "Kinds of the whole cluster that applications may bring, such as [apiextensions.k8s.io/CustomResourceDefinition]. Default: none but namespaces.",
    ),
});

export type Args = z.output<typeof schema>;
export type Context = ServiceContext<Args>;

export const inCluster = "https://kubernetes.default.svc";
