import type { Fleet } from "../../../config/fleet-schema.ts";
import type { SitePlan } from "../../../plan/plans.ts";
import { nameOf, resourcesOf, type Checkpoint } from "../pulumi/checkpoint.ts";

/** A key that opens data kept elsewhere. The stack's state is its backup, so it has no schedule and no age. */
export interface KeyInState {
  readonly service: string;
  readonly name: string;
  readonly keptAt: readonly string[];
  /** Absent where the state was not read. */
  readonly inState?: boolean;
}

/** The keys of Sealed Secrets. */
export const keysOf = ({ services }: Pick<SitePlan, "services">, state: Fleet["state"]): readonly KeyInState[] =>
  services.flatMap(({ instance, generates }) =>
    generates
      .filter(({ kind }) => kind === "sealingKey")
      .map(({ name }) => ({ service: instance, name, keptAt: [state.standsAt, state.copyAt ?? []].flat() })),
  );

export const lookUpKey = (key: KeyInState, state: Checkpoint): KeyInState => ({
  ...key,
  inState: resourcesOf(state).some(
    (one) => one.type === "tls:index/privateKey:PrivateKey" && nameOf(one).endsWith(`-generated-${key.name}`),
  ),
});
