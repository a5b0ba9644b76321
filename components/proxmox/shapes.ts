import { quantityPattern } from "@isthmus/core";
import { z } from "zod";

export const name = (what: string) =>
  z.string().regex(/^[A-Za-z0-9]([-_.A-Za-z0-9]{0,62}[A-Za-z0-9])?$/, `must be ${what}: letters, digits, - _ .`);

export const bytes = z
  .templateLiteral([z.number(), z.enum(["Mi", "Gi", "Ti"])], "must be an amount such as 8Gi")
  .refine((value) => quantityPattern.bytes.test(value) && !value.startsWith("0"), "must be an amount such as 8Gi");

export const storage = name("a Proxmox storage");
export const bridge = name("a network bridge");
export const hostName = name("the physical host's name");
