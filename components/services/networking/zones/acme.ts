import { urlShape } from "@isthmus/core";
import { z } from "zod";

/** Settings of an ACME account, the same for whoever orders certificates. */
export const acmeAccount = {
  email: z.email().describe("The e-mail address for messages from the certificate authority about the account."),
  server: z
    .union([z.enum(["production", "staging"]), urlShape({ protocol: /^https$/ })])
    .default("production")
    .describe(
      "Let's Encrypt's production or staging service (staging has generous limits, but no browser trusts it), or the https URL of another ACME directory. Default: production.",
    ),
  nameservers: z
    .array(z.string().regex(/^[0-9a-f.:[\]]+:\d{1,5}$/, "an IP address with a port, such as 1.1.1.1:53"))
    .min(1)
    .default(["1.1.1.1:53", "9.9.9.9:53"])
    .describe(
      "Resolvers, as address:port, that are used to check whether the proof is visible. Default: 1.1.1.1:53 and 9.9.9.9:53. The site's own resolver often answers public names with private addresses and would hide it.",
    ),
} as const;

/** https://letsencrypt.org/docs/acme-protocol-updates/ and https://letsencrypt.org/docs/staging-environment/ */
const letsEncrypt = {
  production: "https://acme-v02.api.letsencrypt.org/directory",
  staging: "https://acme-staging-v02.api.letsencrypt.org/directory",
} as const;

/** The URL that `server` stands for. */
export const directoryOf = (server: string): string =>
  server === "production" || server === "staging" ? letsEncrypt[server] : server;
