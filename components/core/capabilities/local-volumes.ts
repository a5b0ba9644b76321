import { z } from "zod";
import type { Backup } from "../backup.ts";
import { defineCapability } from "./define.ts";

interface LocalVolumesOffer {
  readonly storageClass: string;
  /** The node that the disk is in: pods with such a volume run there. Absent: no stack file states the disk, which is refused. */
  readonly node?: string | undefined;
  /** What backs up the disk; absent: nothing does. */
  readonly backup?: Backup | undefined;
}

/** One folder of the disk, as a volume that is kept for whoever claims it. */
interface LocalVolumeGrant extends LocalVolumesOffer {
  /** The PersistentVolume. */
  readonly volume: string;
}

export const diskFolder = z
  .string()
  .regex(
    /^(?!.*(^|\/)\.{1,2}(\/|$))[-._A-Za-z0-9]+(\/[-._A-Za-z0-9]+)*$/,
    "a path from the top of the disk, such as Library or backups/photos",
  );

const claim = z
  .strictObject({
    folder: diskFolder
      .optional()
      .describe(
        "The folder, from the top of the disk, such as Library. Pods wait until it is there. Default: named like the claim, INSTANCE-NAME.",
      ),
  })
  .describe("A PersistentVolumeClaim of this name in the manifests gets it.");

const offer: LocalVolumesOffer = { storageClass: "hdd", node: "pi-3" };
const grant: LocalVolumeGrant = { ...offer, volume: "hdd-photos-library" };

/** Volumes that are folders of a disk in one node, and stay there. */
export const localVolumes = defineCapability({
  name: "localVolumes",
  summary: "folders of a disk in one node, as volumes",
  claim,
  example: { offer, claim: { folder: "Library" }, grant },
});
