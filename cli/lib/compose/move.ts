import { parseImage, wholeImageName } from "@isthmus/core";
import type { Container, Mount, Project } from "./project.ts";

/** One service of the stack file, and how the containers that it replaces get there. */
export interface Move {
  readonly instance: string;
  /** Those with the same namespace talk to each other, and move together. */
  readonly namespace: string;
  /** The Compose services that it replaces. */
  readonly containers: readonly string[];
  readonly settings: Readonly<Record<string, unknown>>;
  /** What to put into each secret of the stack, in words. Never the value. */
  readonly secrets: Readonly<Record<string, string>>;
  /** Where the content of each volume is on the Docker host. */
  readonly copies: Readonly<Record<string, Mount>>;
  readonly database?: { readonly container: string; readonly user: string; readonly name: string } | undefined;
  /** What is not carried over, or behaves differently. */
  readonly notes: readonly string[];
}

/** A Compose service, and the site that it moves to. */
export interface Source {
  readonly name: string;
  readonly container: Container;
  readonly project: Project;
  /** The site's zone, if it has a private ingress. */
  readonly zone: string | undefined;
  /** Takes a free address of the site. */
  readonly takeAddress: () => object;
}

export const toName = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "")
    .replace(/^(?=\d)/, "app-");

export const toSecretName = (...parts: readonly string[]): string =>
  toName(parts.join("-")).replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

/** Its image without registry and tag, such as `library/postgres`. */
export const repositoryOf = ({ image = "" }: Container): string =>
  wholeImageName(parseImage(image).name).replace(/^[^/]+\//, "");

/** Its first device, on a node that a person still has to label. */
export function deviceOf({ name, container: { devices } }: Source) {
  const [first] = devices;
  return first && { path: first.source, mountPath: first.target, nodes: { [`${toName(name)}-device`]: true } };
}
