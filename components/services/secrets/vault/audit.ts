import { products } from "./product.ts";
import type { VaultArgs } from "./schema.ts";

/** Two, because a device that cannot write stops Vault unless another one can: https://developer.hashicorp.com/vault/docs/audit#blocked-audit-devices */
const devices = { file: "/vault/audit/audit.log", stdout: "stdout" } as const;

/** For the servers' configuration: https://openbao.org/docs/configuration/audit */
export function auditStanzas({ product }: VaultArgs): string {
  if (!products[product].auditInConfiguration) return "";
  return Object.entries(devices)
    .map(([name, path]) => `\naudit "file" "${name}" {\n  options {\n    file_path = "${path}"\n  }\n}\n`)
    .join("");
}

/** What a person runs who sets it up by hand. `vault`: how it is called. */
export function auditSteps({ product }: VaultArgs, vault: string): string[] {
  if (products[product].auditInConfiguration) return [];
  return [
    `${vault} audit enable -path=file file file_path=${devices.file}`,
    `${vault} audit enable -path=stdout file file_path=${devices.stdout}   # so that a volume that cannot be written does not stop it`,
  ];
}
