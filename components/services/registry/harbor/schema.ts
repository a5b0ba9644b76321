import { entryShape, shapes, type ServiceContext } from "@isthmus/core";
import { z } from "zod";
import { upstreams, type Upstream } from "./upstreams.ts";

/**
 * https://github.com/goharbor/harbor/blob/v2.15.1/src/pkg/project/manager.go; one that is a number would be taken for an id. `wanted`: in place of the
 * name of a cache.
 */
const projectName = (wanted: string) =>
  z
    .string()
    .regex(/^(?=.*[a-z])[a-z0-9]+([._-][a-z0-9]+)*$/, "a name of small letters, digits and single . _ - between them")
    .max(255)
    .refine((name) => !Object.hasOwn(upstreams, name), wanted);

const project = z.strictObject({
  public: z.boolean().default(false).describe("Whether everybody who reaches it may pull. Default: false."),
  quota: shapes.bytes.optional().describe("How much it may hold, such as 50Gi. Default: as much as there is room."),
  keep: z
    .strictObject({
      newest: z.int().min(1).optional().describe("So many images of each name, those that were pushed last."),
      pulledWithin: shapes.days.optional().describe("Those that somebody pulled within so many days, such as 90d."),
    })
    .refine(({ newest, pulledWithin }) => (newest ?? pulledWithin) !== undefined, "newest, pulledWithin or both")
    .optional()
    .describe("What stays when it cleans up; all others go. Default: everything stays."),
});

const robot = z.strictObject({
  projects: z
    .array(projectName("a project of your own: without projects, it may use caches, too"))
    .default([])
    .describe("Projects that it may use. Default: all."),
  push: z.boolean().default(false).describe("Whether it may push, too. Default: false."),
});

const names = Object.keys(upstreams) as [Upstream, ...Upstream[]];

export const schema = z
  .strictObject({
    hostName: shapes.hostName.describe(
      "The name under which nodes and people reach it, such as registry.site-a.home.arpa. Names of images begin with it.",
    ),
    aliases: z
      .array(shapes.hostName)
      .min(1)
      .optional()
      .describe(
        "Further names that lead to it, such as [registry.example.com], which several sites have in turn. Default: none.",
      ),
    exposure: z
      .enum(["private", "public"])
      .default("private")
      .describe(
        "Which ingress serves it. Default: private. It asks for a login either way, unless a project is public.",
      ),
    login: z
      .strictObject({
        admins: z
          .array(shapes.loginGroup)
          .length(1, "one group: Harbor takes no more")
          .describe("The group whose people administer it."),
      })
      .optional()
      .describe(
        "People log in with their account of the site, such as by Authentik: { admins: [admins] }. Delete users that you made in Harbor first. Default: only admin and robots log in.",
      ),
    members: z
      .int()
      .min(1)
      .max(5)
      .default(1)
      .describe(
        "How many of each of its servers run. Default: 1. They keep nothing: with 2, it goes on without a node.",
      ),
    trivy: z
      .boolean()
      .default(false)
      .describe(
        "Whether Trivy looks for known vulnerabilities in images. Default: false. It takes 512Mi of memory and up to 5Gi of its node's disk.",
      ),
    caches: z
      .array(z.enum(names))
      .refine((all) => new Set(all).size === all.length, "each registry once")
      .default(names)
      .describe(
        "Registries whose images it keeps once somebody pulled them through it, such as registry.site-a.home.arpa/docker.io/library/nginx. Default: all of these.",
      ),
    keepCached: shapes.days
      .default("30d")
      .describe("After how many days images of caches go that nobody pulls. Default: 30d."),
    projects: z
      .record(projectName("another name: a cache has this one"), project)
      .default({})
      .describe("Projects for images of your own, by their names. One that is taken out here stays. Default: none."),
    robots: z
      .record(shapes.name, robot)
      .default({})
      .describe(
        "Accounts for programs, such as what builds images: they log in as robot$NAME, with a password of the Secret INSTANCE-robots. Default: none.",
      ),
    replication: z
      .strictObject({
        reach: entryShape,
        hostName: shapes.hostName.describe(
          "The name under which other sites reach it, such as images.site-a.home.arpa.",
        ),
      })
      .optional()
      .describe("Lets the Harbor of another site follow this one. Default: none can."),
    follows: z
      .strictObject({
        site: shapes.name.describe("The site whose Harbor it copies its projects from, every five minutes."),
        promoted: z.boolean().default(false).describe("Stops copying, and lets robots push here. Default: false."),
      })
      .optional()
      .describe("Makes it a replica, to which no robot may push until it is promoted. Default: it is none."),
    cleanUp: shapes.timeOfDay
      .default("02:00")
      .describe(
        'When images go that are not kept, each day, in UTC. An hour later the bucket gets smaller. Default: "02:00".',
      ),
  })
  .refine(({ follows, projects }) => follows === undefined || Object.keys(projects).length > 0, {
    path: ["projects"],
    error: "the projects that this replica copies",
  });

export type Args = z.output<typeof schema>;
export type Context = ServiceContext<Args>;

/** The site that it copies from, unless it was promoted. */
export const sourceSite = ({ follows }: Args): string | undefined =>
  follows?.promoted === false ? follows.site : undefined;
