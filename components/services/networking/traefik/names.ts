import type { Manifest } from "@isthmus/core";
import type { Context } from "./schema.ts";

export const apiVersion = "traefik.io/v1alpha1";

export const classOf = ({ instance, bundled }: Context): string => (bundled ? "traefik" : instance);

/** What objects of Traefik's own kinds come after. */
export const installed = ({ instance, bundled }: Context): string =>
  bundled ? "object/config" : `release/${instance}`;

/** Metadata of an object that only this instance takes up. */
export function inClass(context: Context, name: string, namespace: string): Manifest["metadata"] {
  return { name, namespace, annotations: { "kubernetes.io/ingress.class": classOf(context) } };
}
