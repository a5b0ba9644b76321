import { isHostKey } from "@isthmus/core";
import { z } from "zod";

const howToGetIt =
  "the machine's SSH public key, such as ssh-ed25519 AAAA…: take the last two words that" +
  " `ssh-keyscan -t ed25519 <address>` prints, and compare them on the machine's console with" +
  " `cat /etc/ssh/ssh_host_ed25519_key.pub`";

/** `provider/pkg/provider/remote/connection.go` of pulumi-command v1.2.1: `HostKeyAlgorithms` is the key's type, for RSA a signature with SHA-1. */
const rsa = `must not be an RSA key, as @pulumi/command would ask for a signature with SHA-1, which sshd refuses since OpenSSH 8.8. Write ${howToGetIt}`;

const hostKey = z
  .string({ error: (issue) => (issue.input === undefined ? howToGetIt : undefined) })
  .refine(isHostKey, { error: howToGetIt })
  .refine((text) => !text.startsWith("ssh-rsa "), { error: rsa });

export const linuxUser = z.string().regex(/^[a-z_][-a-z0-9_]{0,31}$/, "must be a Linux user name");

export const addressOrName = z
  .string()
  .regex(/^[A-Za-z0-9]([-.:A-Za-z0-9]*[A-Za-z0-9])?$/, "must be an address or a DNS name");

/** An existing machine, such as a Raspberry Pi or a desktop; set at the node. */
export const hostSchema = z.strictObject({
  address: addressOrName.optional().describe("Where SSH reaches it, if that is not the machine's address as a node."),
  port: z.int().min(1).max(65535).default(22).describe("TCP port of SSH. Default: 22."),
  user: linuxUser
    .optional()
    .describe("User to log in as: root, or a user with sudo without a password. Default: `ssh.user` of the site."),
  hostKey: hostKey.describe(
    "The machine's own SSH public key, `ssh-ed25519 AAAA…`: a machine that shows another one is not trusted.",
  ),
});

/** A host through which SSH reaches the machines of a site. */
export const jumpHostSchema = hostSchema.extend({
  address: addressOrName.describe("Its address or DNS name."),
  user: linuxUser
    .optional()
    .describe("User to log in as; needs neither sudo nor a shell. Default: `ssh.user` of the site."),
});
