import { isUnknown } from "@isthmus/core";
import { defineRule, fail, notApplicable, pass, unknown, type Outcome } from "../../rule.ts";
import { commandsOf, inputsOf } from "../../subjects/inputs.ts";
import { isGiven, loginsOf } from "../../subjects/ssh.ts";
import { nodesOf, placeOf } from "../../walk.ts";

export const sshByKey = defineRule({
  id: "ssh-by-key",
  summary: "Machines are entered by SSH with a key, and let nobody in with a password.",
  severity: "high",
  enforcement: "mandatory",
  fix: "Set `ssh.privateKey`, or in a program of your own `privateKey` in place of `password`, and leave `ssh_pwauth` out of cloud-init: passwords are tried all day long wherever port 22 answers.",
  docs: "https://cloudinit.readthedocs.io/en/latest/reference/modules.html#set-passwords",
  scope: "resource",
  searches: ["sourceRaw"],
  applies: ({ type }) => !/^(kubernetes|isthmus:core):/.test(type),
  check: (resource) => {
    const { name } = resource;
    const logins = loginsOf(resource).map(({ at, spec }): Outcome => {
      if (spec === undefined || isUnknown(spec["password"])) return unknown(`${at}.password`);
      if (!isGiven(spec["password"])) return pass;
      return fail(
        `${name}: ${at} logs in with a password`,
        `Set \`${at}.privateKey\`, and remove \`${at}.password\`.`,
        { part: at },
      );
    });
    const machines = nodesOf(inputsOf(resource)).flatMap(({ keys, value }): Outcome[] => {
      const key = keys.at(-1) ?? "";
      if (key !== "ssh_pwauth" && !(isUnknown(value) && /data$/i.test(key))) return [];
      const at = placeOf({ keys });
      if (isUnknown(value)) return [unknown(at)];
      if (!["true", "yes", "1"].includes(String(value).toLowerCase())) return [pass];
      return [
        fail(`${name}: ${at} lets people in by SSH with a password`, "Set `ssh_pwauth` to `false`.", { part: at }),
      ];
    });
    const commands = commandsOf(resource)
      .filter(([, text]) => typeof text === "string" && /\bsshpass\b/.test(text))
      .map(([key]) =>
        fail(`${name}: \`${key}\` types a password for SSH`, "Call `ssh -i` with a key, without `sshpass`.", {
          part: key,
        }),
      );
    const found = [...logins, ...machines, ...commands];
    return found.length === 0 ? [notApplicable("it is about no login by SSH")] : found;
  },
});
