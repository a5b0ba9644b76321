import { defineService } from "@isthmus/core";
import { z } from "zod";
import { charts } from "../pins.ts";

/** A service of its own, because several ingresses share these CRDs and only one release can own them. They stay when it is removed. */
export const gatewayApi = defineService({
  name: "gateway-api",
  summary: "The CRDs of the Gateway API's standard channel: Gateway, HTTPRoute and others.",
  schema: z.strictObject({}),
  requires: () => [],
  provides: ["gatewayApi"],
  footprint: () => ({ workloads: [], podSecurity: "restricted" }),
  charts: ({ instance, namespace }) => [
    {
      name: instance,
      namespace,
      chart: charts.traefikCrds,
      timeout: "5m",
      values: { traefik: false, gatewayAPI: true },
      pods: {},
    },
  ],
  objects: () => [],
});
