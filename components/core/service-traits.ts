/** What the plan has to know of a service beyond its capabilities and footprint, so that it need not know any service by name. */
export interface ServiceTraits {
  /** It upgrades k3s from inside the cluster, so `pulumi up` leaves the version of running nodes alone. */
  readonly upgradesK3s?: true;
  /** Its workload that sends heartbeats to the fleet's witness. */
  readonly callsWitnessFrom?: string;
  /** People connect to its pods in a node's network, and those may search for devices. Default: firewalls let only the cluster reach them. */
  readonly openOnHosts?: true;
}
