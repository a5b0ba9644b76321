/** Proxmox' published API schema, where ISTHMUS_PROXMOX_SCHEMA names api-viewer/apidata.js of pve-docs. It is read, never run. */
import { readFileSync } from "node:fs";
import { filled, type Given } from "./routes.ts";
import type { World } from "./world.ts";

interface Shape {
  readonly type?: string;
  readonly optional?: number;
  readonly enum?: readonly unknown[];
  readonly maxLength?: number;
  readonly items?: Shape;
  readonly properties?: Readonly<Record<string, Shape>>;
}

type Check = readonly ["and" | "or", ...Check[]] | readonly ["perm", string, readonly string[], string?];

interface Method {
  readonly parameters: Shape;
  readonly returns: Shape;
  readonly permissions: { readonly check?: Check };
}

interface Entry {
  readonly path: string;
  readonly info?: Readonly<Record<string, Method>>;
  readonly children?: readonly Entry[];
}

const methodsOf = ({ path, info = {}, children = [] }: Entry): [string, Method][] => [
  ...Object.entries(info).map(([verb, method]): [string, Method] => [`${verb} ${path}`, method]),
  ...children.flatMap(methodsOf),
];

function read(file: string): ReadonlyMap<string, Method> {
  const text = readFileSync(file, "utf8");
  return new Map((JSON.parse(text.slice(text.indexOf("["), text.lastIndexOf("]") + 1)) as Entry[]).flatMap(methodsOf));
}

const file = process.env["ISTHMUS_PROXMOX_SCHEMA"];
export const published = file === undefined ? undefined : read(file);

/** Where the code differs from the schema: PVE/API2/Cluster/Mapping/USB.pm, and `snapshot_list` of PVE/API2/Qemu.pm. */
const undeclared = /(usb answer\.errors?|snapshot answer\.snapstate)$/;

/** What in a value does not fit its shape. */
export function deviations(value: unknown, shape: Shape | undefined, at: string): string[] {
  if (undeclared.test(at)) return [];
  if (shape === undefined) return [`${at} is not in the schema`];
  if (value === undefined) return shape.optional === undefined ? [`${at} is missing`] : [];
  if (Array.isArray(value)) return value.flatMap((item) => deviations(item, shape.items, at));
  if (typeof value === "string" || typeof value === "number")
    return fits(String(value), shape) ? [] : [`${at} cannot be ${value}`];
  const [fields, { properties }] = [value as Record<string, unknown>, shape];
  if (properties === undefined) return [];
  return Object.keys({ ...fields, ...properties }).flatMap((key) =>
    deviations(fields[key], properties[key], `${at}.${key}`),
  );
}

const forms: Readonly<Record<string, RegExp>> = { integer: /^\d+$/, boolean: /^[01]$/, string: /^/ };

const fits = (text: string, { type = "string", enum: words, maxLength = Infinity }: Shape): boolean =>
  forms[type]?.test(text) === true && (words?.includes(text) ?? true) && text.length <= maxLength;

/** Whether the token passes a published check. */
export function passes(check: Check | undefined, world: World, given: Given): boolean {
  if (check === undefined) return true;
  if (check[0] === "perm") {
    const [, path, privileges, any] = check;
    return privileges[any === "any" ? "some" : "every"]((one) => world.allows(filled(path, given), one));
  }
  const [joined, ...parts] = check;
  return parts[joined === "or" ? "some" : "every"]((part) => passes(part, world, given));
}
