import { z } from "zod";
import { shapes } from "../shapes.ts";
import { defineCapability } from "./define.ts";

export const addressClaim = z.strictObject({
  pool: shapes.name.optional().describe("The pool that the address is taken from. Default: none, without address."),
  address: shapes.address.optional().describe("The address. Default: those that the load balancer has for all."),
  hostName: shapes.hostName.optional().describe("Its name in the site's zone. Default: none."),
  srv: z
    .record(shapes.srvName, z.int().min(1).max(65_535))
    .optional()
    .describe(
      "What clients look up to find a port of that name, such as { _minecraft._tcp: 25566 }: DNS has an SRV record for each. Default: none.",
    ),
});

/** What a Service of type LoadBalancer carries to get what was claimed, and where it is reached then. */
interface AddressGrant {
  readonly annotations: Readonly<Record<string, string>>;
  readonly addresses: readonly string[];
}

const grant: AddressGrant = {
  annotations: { "metallb.io/loadBalancerIPs": "10.0.20.210" },
  addresses: ["10.0.20.210"],
};

/** Services of type LoadBalancer get addresses at which others reach them. */
export const loadBalancer = defineCapability({
  name: "loadBalancer",
  onlyOne: true,
  summary: "addresses for Services of type LoadBalancer",
  claim: addressClaim,
  example: {
    offer: {},
    claim: { pool: "private", address: "10.0.20.210" },
    grant,
  },
});
