import type { CapabilityName, ClaimableName, ClaimOf, GrantOf, OfferOf } from "./capabilities/index.ts";
import type { SourcePath } from "./source-path.ts";

interface ClaimFor<Name extends ClaimableName> {
  readonly capability: Name;
  /** Unique at the site; names what is made for it. */
  readonly id: string;
  readonly ask: ClaimOf<Name>;
  /** The site whose provider is meant. Default: the service's own. */
  readonly at?: string | undefined;
  /** Whom it is made for, where a provider passes on what was claimed of it. Default: whose claim it is. */
  readonly for?: { readonly instance: string; readonly namespace: string } | undefined;
  /** The service restores this database from a backup of its own, and needs it empty after a loss. */
  readonly restoredByOwner?: true | undefined;
  /** Where it stands in the stack files. */
  readonly from: SourcePath;
}

/** Something that a service asks of whoever provides a capability. */
export type Claim = { readonly [Name in ClaimableName]: ClaimFor<Name> }[ClaimableName];

interface Claimant {
  /** Whose it is. `site`: another one than the provider's, else absent. */
  readonly by: { readonly instance: string; readonly namespace: string; readonly site?: string | undefined };
}

/** A claim as its provider sees it. */
export type Claimed<Name extends ClaimableName = ClaimableName> = Extract<
  { readonly [Each in ClaimableName]: ClaimFor<Each> & Claimant }[ClaimableName],
  { readonly capability: Name }
>;

/** What a service has of the capabilities that it uses. Asking for one that it does not require is a bug, and throws. */
export interface Needs {
  /** What the provider says of itself. */
  get<Name extends CapabilityName>(name: Name): OfferOf<Name>;
  /** The same for one that is optional: `undefined` where nobody provides it. */
  find<Name extends CapabilityName>(name: Name): OfferOf<Name> | undefined;
  /** What the provider grants for a claim, by its id. */
  granted<Name extends ClaimableName>(name: Name, id: string): GrantOf<Name>;
}

/** Those of one capability among claims. */
export function claimsOf<Name extends ClaimableName, Each extends Claim>(
  name: Name,
  claims: readonly Each[],
): readonly Extract<Each, { readonly capability: Name }>[] {
  return claims.filter((claim): claim is Extract<Each, { readonly capability: Name }> => claim.capability === name);
}
