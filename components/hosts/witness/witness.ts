import type { MachineConnection } from "@isthmus/core";
import { onMachine, RemoteScript } from "@isthmus/remote";
import { Provider } from "@pulumi/command/provider.js";
import { all, ComponentResource, type ComponentResourceOptions, type Input, type Resource } from "@pulumi/pulumi";
import { hostScripts } from "../scripts.ts";
import { alertmanagerConfig } from "./configuration.ts";
import type { WitnessPlan } from "./plan.ts";
import { witnessParameters } from "./units.ts";

export interface WitnessArgs {
  readonly plan: WitnessPlan;
  readonly login?: MachineConnection["login"];
  /** The SSH key. Secret. */
  readonly privateKey: Input<string>;
  readonly secretValue: (name: string) => Input<string>;
  readonly after: readonly Resource[];
}

/** Sets up the witness's watchdog. It is contacted only when its plan changes; deleting this changes nothing on it. */
export class Witness extends ComponentResource {
  constructor(name: string, args: WitnessArgs, options?: ComponentResourceOptions) {
    super("isthmus:hosts:Witness", name, {}, options);
    const { plan, login, privateKey, secretValue, after } = args;
    const urls = all(
      Object.fromEntries(
        Object.entries(plan.alerts).flatMap(([way, secret]) =>
          secret === undefined ? [] : [[way, secretValue(secret)]],
        ),
      ),
    );
    new RemoteScript(
      `${name}-watchdog`,
      {
        ...onMachine(plan.machine.name, { ...plan.machine, login }, privateKey),
        script: hostScripts.witness,
        parameters: witnessParameters(plan),
        secrets: {
          ALERTMANAGER_CONFIG: urls.apply((known) => alertmanagerConfig(known)),
          // Not read: a secret is masked wherever the script prints it, such as in Alertmanager's journal.
          ALERT_URLS: urls.apply((known) => Object.values(known).join("\n")),
        },
        rerunOn: String(plan.generation),
        reconnects: true,
      },
      { parent: this, provider: new Provider(`${name}-scripts`, {}, { parent: this }), dependsOn: [...after] },
    );
    this.registerOutputs({});
  }
}
