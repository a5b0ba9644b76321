import ssh2, { type ConnectConfig } from "ssh2";
import { unusableKey } from "./private-key.ts";
import type { Trouble } from "./trouble.ts";

/** What a user logs in with: a private key, perhaps encrypted, or the SSH agent in its place. */
export interface Login {
  readonly privateKey: string;
  readonly passphrase?: string | undefined;
  readonly agent?: true | undefined;
}

const agentSocket = (): string => process.env["SSH_AUTH_SOCK"] ?? "";

export function credentials({ privateKey, passphrase, agent }: Login): ConnectConfig {
  return agent ? { agent: agentSocket() } : { privateKey, ...(passphrase === undefined ? {} : { passphrase }) };
}

/** Why no host would accept this login; nothing if one might. Never quotes a secret. */
export function unusableLogin({ privateKey, passphrase, agent }: Login): Trouble | undefined {
  if (agent) return agentSocket() === "" ? noAgent : undefined;
  const withoutPassphrase = unusableKey(privateKey);
  if (passphrase === undefined) return withoutPassphrase;
  // ssh2 would ignore the passphrase, but @pulumi/command fails on it later in the run.
  if (withoutPassphrase === undefined) return notEncrypted;
  return ssh2.utils.parseKey(privateKey, passphrase) instanceof Error ? wrongPassphrase : undefined;
}

const noAgent: Trouble = {
  because: "there is no SSH agent: SSH_AUTH_SOCK is not set",
  fix: "start one and add the key with ssh-add, or remove `ssh.agent`",
  lasting: true,
};

const notEncrypted: Trouble = {
  because: "the SSH private key has no passphrase",
  fix: "remove `ssh.passphrase`",
  lasting: true,
};

const wrongPassphrase: Trouble = {
  because: "the passphrase does not open the SSH private key",
  fix: "check the secrets that `ssh.passphrase` and `ssh.privateKey` name",
  lasting: true,
};
