/** A site on the overlay: its machines there, by name. */
export interface ReachedSite {
  readonly site: string;
  readonly addresses: Readonly<Record<string, string>>;
  /** It is no site: its owner joins it to the overlay, and it only answers. */
  readonly isGuest?: true;
}

/** A port that other sites need of a site. */
export interface OverlayReach {
  readonly at: string;
  readonly port: number;
  /** The service behind it. */
  readonly service: string;
}
