import { defineCapability } from "./define.ts";

/** The API server knows Gateway, HTTPRoute and the other kinds of the Gateway API. */
export const gatewayApi = defineCapability({
  name: "gatewayApi",
  onlyOne: true,
  stays: true,
  summary: "the CRDs of the Gateway API",
  example: { offer: {} },
});
