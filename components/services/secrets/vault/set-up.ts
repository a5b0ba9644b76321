import type { ObjectPlan, ServiceContext, SetUp } from "@isthmus/core";
import { loadScript } from "@isthmus/remote/script";
import { vaultMembers, vaultNames } from "./names.ts";
import { pathAccesses, store } from "./paths.ts";
import { pkiAccess, pkiParameters } from "./pki.ts";
import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";
import { signOnParameters, signOnReads } from "./sign-on.ts";
import { snapshotAccess } from "./snapshots.ts";

type Context = ServiceContext<VaultArgs>;

const part = (name: string): URL => new URL(`scripts/${name}.sh`, import.meta.url);
const script = loadScript(
  part("servers"),
  ...["initialise", "open", "configure", "pki", "sign-on", "set-up"].map(part),
);

/** How long servers may take to start, to be opened and to elect a leader. */
const waitSeconds = 300;

/** What the program does inside of Vault: nothing where a person has the keys. */
export function vaultSetUp(context: Context): SetUp | undefined {
  const { instance, namespace, args } = context;
  if (args.unseal === "person") return undefined;
  const { keys, program, people } = vaultNames(context);
  const other = args.product === "vault" ? "openbao" : "vault";
  const accesses = [...pathAccesses(context), ...snapshotAccess(context), ...pkiAccess(context)];
  return {
    script: { ...script, name: "vault-set-up.sh" },
    parameters: {
      INSTANCE: instance,
      NAMESPACE: namespace,
      CONTAINER: products[args.product].name,
      SERVERS: vaultMembers(context).pods ?? [],
      KEYS_SECRET: keys,
      OTHER_KEYS_SECRET: vaultNames({ instance, args: { ...args, product: other } }).keys,
      PROGRAM_ACCOUNT: program,
      PEOPLE_ACCOUNT: people,
      STORE: store,
      POLICIES: accesses.flatMap(({ name, policy }) => [name, policy]),
      ROLES: accesses.flatMap(({ name, serviceAccount, namespace: of }) => [name, serviceAccount, of]),
      ...pkiParameters(context),
      ...signOnParameters(context),
      WAIT_SECONDS: waitSeconds,
    },
    again: signOnReads(context),
  };
}

/** Accounts that no pod has: who may ask the API server for their tokens logs in to Vault with them. */
export function loginAccounts(context: Context): readonly ObjectPlan[] {
  const { namespace, args, from } = context;
  if (args.unseal === "person") return [];
  const { program, people } = vaultNames(context);
  return Object.entries({ program, people }).map(([id, name]) => ({
    id: `account-${id}`,
    from,
    manifest: {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name, namespace },
      automountServiceAccountToken: false,
    },
  }));
}

/** How a person logs in: with a token for an hour. */
export function loginStep(context: Context): string {
  const { namespace } = context;
  const [first = ""] = vaultMembers(context).pods ?? [];
  const login = `kubectl -n ${namespace} create token ${vaultNames(context).people} --audience=vault | kubectl -n ${namespace} exec -i ${first} -- vault write -field=token auth/kubernetes/login role=administrator jwt=-`;
  return `${login}   # whenever you want to log in to Vault: prints a token for an hour`;
}
