import type { ServiceContext, SetUp } from "@isthmus/core";
import { vaultMembers, vaultNames } from "./names.ts";
import type { PathAccess } from "./paths.ts";
import type { VaultArgs } from "./schema.ts";

type Context = ServiceContext<VaultArgs>;

const mount = "isthmus-pki";
const role = "certificates";

/** People may have certificates issued and revoked, and nothing else of it. https://developer.hashicorp.com/vault/api-docs/secret/pki */
export function pkiAccess(context: Context): readonly PathAccess[] {
  if (context.args.pki === undefined) return [];
  const paths = ["issue/server", "sign/server", "revoke"];
  return [
    {
      name: role,
      policy: paths.map((path) => `path "${mount}/${path}" { capabilities = ["update"] }`).join("\n"),
      serviceAccount: vaultNames(context).people,
      namespace: context.namespace,
      why: "people have certificates issued",
    },
  ];
}

/** For `scripts/pki.sh`. */
export const pkiParameters = ({ args }: Context): SetUp["parameters"] => ({
  PKI_MOUNT: mount,
  PKI_DOMAINS: args.pki?.domains.join(",") ?? "",
  PKI_NAME: args.hostName,
});

export function pkiSteps(context: Context): string[] {
  const { namespace, args } = context;
  const [domain] = args.pki?.domains ?? [];
  if (domain === undefined) return [];
  const [first = ""] = vaultMembers(context).pods ?? [];
  const inPod = `VAULT_TOKEN=$(vault write -field=token auth/kubernetes/login role=${role} jwt=-) vault write ${mount}/issue/server common_name=nas.${domain}`;
  return [
    `kubectl -n ${namespace} create token ${vaultNames(context).people} | kubectl -n ${namespace} exec -i ${first} -- sh -c '${inPod}'   # a certificate for a year, with its key and its authority`,
  ];
}
