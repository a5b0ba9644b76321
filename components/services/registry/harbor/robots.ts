import { generated, joined, below, opaqueSecret, quote, type Finding, type ObjectPlan } from "@isthmus/core";
import { defineRule } from "../rules.ts";
import { secretsOf } from "./names.ts";
import { sourceSite, type Args, type Context } from "./schema.ts";

const projectMissingRule = defineRule({
  id: "registry-project-missing",
  severity: "high",
  summary: "Robots of a registry have rights in projects that are declared.",
  fix: "Add the project to `projects`, or take it out of the robot's.",
  docs: "docs/guide/registry.md",
});

/** Whoever claims the registry pulls as this one. */
export const puller = "isthmus";
/** Replicas at other sites list and pull as this one. No declared robot can have an underscore in its name. */
export const replicator = "isthmus_replica";
/** Harbor calls robots so, which people log in as: `robot_name_prefix`, which the release keeps. */
export const loginOf = (robot: string): string => `robot$${robot}`;

interface Robot {
  readonly name: string;
  /** Empty: all. */
  readonly projects: readonly string[];
  readonly push: boolean;
}

const robotsOf = ({ robots, replication }: Args): readonly Robot[] => [
  { name: puller, projects: [], push: false },
  ...(replication === undefined ? [] : [{ name: replicator, projects: [], push: false }]),
  ...Object.entries(robots).map(([name, robot]) => ({ name, ...robot })),
];

export const passwordName = ({ instance }: Pick<Context, "instance">, robot: string): string =>
  `${instance}-robot-${robot}`;

export const robotPasswords = (context: Pick<Context, "instance" | "args">): readonly string[] =>
  robotsOf(context.args).map(({ name }) => passwordName(context, name));

/** Harbor wants a capital, a small letter and a digit, and one in 300 that is drawn by lot lacks a digit: IsValidSec in src/controller/robot/controller.go. */
export const passwordOf = (context: Pick<Context, "instance">, robot: string) =>
  joined("Hb1", generated(passwordName(context, robot), "password"));

export const robotsSecret = (context: Context): ObjectPlan =>
  opaqueSecret(context, {
    id: "robots",
    name: secretsOf(context).robots,
    data: Object.fromEntries(robotsOf(context.args).map(({ name }) => [name, passwordOf(context, name)])),
  });

/** What replication asks of its source's API: https://github.com/goharbor/harbor/blob/v2.15.1/src/pkg/reg/adapter/harbor/v2/client.go */
const listing = [
  ...["repository", "artifact", "tag"].map((resource) => ({ resource, action: "list" })),
  { resource: "artifact", action: "read" },
];

/** Two words each, as set-up.sh reads them: a name, and what it may do. https://github.com/goharbor/harbor/blob/v2.15.1/src/common/rbac/const.go */
export const robotWords = ({ args }: Pick<Context, "args">): string[] =>
  robotsOf(args).flatMap(({ name, projects, push }) => {
    const access = [
      ...["pull", ...(push && sourceSite(args) === undefined ? ["push"] : [])].map((action) => ({
        resource: "repository",
        action,
      })),
      ...(name === replicator ? listing : []),
    ];
    const namespaces = projects.length === 0 ? ["*"] : projects;
    return [name, JSON.stringify(namespaces.map((namespace) => ({ kind: "project", namespace, access })))];
  });

export function checkRobots({ instance, args, from }: Pick<Context, "instance" | "args" | "from">): Finding[] {
  const declared = Object.keys(args.projects);
  return Object.entries(args.robots).flatMap(([robot, { projects }]) =>
    projects
      .filter((name) => !declared.includes(name))
      .map((name) => ({
        rule: projectMissingRule.id,
        at: below(from, "robots", robot, "projects"),
        problem: `the robot ${quote(robot)} is to use the project ${quote(name)}, which is not declared`,
        fix: `add \`services.${instance}.projects.${name}: {}\`, or take it out here`,
      })),
  );
}
