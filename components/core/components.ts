import * as pulumi from "@pulumi/pulumi";
import type { CapabilityName } from "./capabilities/index.ts";
import type { Claim } from "./claims.ts";
import type { PolicyException } from "./policy-exception.ts";
import type { Privileges } from "./privilege.ts";
import type { Duration } from "./quantity.ts";
import type { ControlPlaneFacts, Footprint, Offers } from "./service.ts";
import type { SourcePath } from "./source-path.ts";
import type { SiteTopology } from "./topology.ts";

/** What a stack file promises of a service: which losses it survives, and how soon it serves again. */
export interface StatedPromise {
  /** The id of an instance: `site-a/vault`. */
  readonly service: string;
  readonly survives: readonly { readonly loss: string; readonly within?: Duration | undefined }[];
  readonly from: SourcePath;
}

/** A name that leads to a site. */
export interface StatedRecord {
  readonly name: string;
  readonly type: string;
  /** In seconds. */
  readonly ttl: number;
}

/** The facts of a site: plain data, so that policies see them in preview too. */
export interface SiteArgs {
  readonly site: string;
  readonly topology: SiteTopology;
  /** Names of the other sites. Default: there are none. */
  readonly peers?: readonly string[] | undefined;
  /** What is said of its control plane beside its nodes. */
  readonly controlPlane?: ControlPlaneFacts | undefined;
  /** Default: none. */
  readonly promises?: readonly StatedPromise[] | undefined;
  /** Default: none. */
  readonly dnsRecords?: readonly StatedRecord[] | undefined;
  /** Its nodes drop what nobody needs. Default: they answer everybody. */
  readonly firewall?: true | undefined;
  /** Violations of policies that the stack file accepts. Default: none. */
  readonly exceptions?: readonly (PolicyException & { readonly from: SourcePath })[] | undefined;
  readonly from: SourcePath;
  /** The URL of the fleet's witness, if the overlay encrypts what is sent there. */
  readonly encryptedWitnessUrl?: string;
}

/** Everything at one site; its args are what placement rules are checked against. */
export class Site extends pulumi.ComponentResource {
  constructor(name: string, args: SiteArgs, opts?: pulumi.ComponentResourceOptions) {
    super("isthmus:core:Site", name, { ...args }, opts);
    this.registerOutputs({});
  }
}

/** The facts of a service instance: plain data, so that policies see them in preview too. */
export interface ServiceArgs {
  readonly service: string;
  readonly instance: string;
  readonly site: string;
  readonly namespace: string;
  readonly footprint: Footprint;
  readonly claims: readonly Claim[];
  /** Who provides each capability that it uses, by the instance's name. Default: nobody at this site. */
  readonly providers?: Readonly<Partial<Record<CapabilityName, string>>> | undefined;
  /** The ways in that it provides. Default: none. */
  readonly offers?: Pick<Offers, "ingress/public" | "ingress/private"> | undefined;
  /** What of its charts and objects goes beyond ordinary work. Default: nothing. */
  readonly privileges?: Privileges | undefined;
  readonly from: SourcePath;
}

/** One instance of a service; parent of its releases and objects. */
export class ServiceInstance extends pulumi.ComponentResource {
  constructor(name: string, args: ServiceArgs, opts?: pulumi.ComponentResourceOptions) {
    super("isthmus:core:Service", name, { ...args }, opts);
    this.registerOutputs({});
  }
}
