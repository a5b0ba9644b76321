import { below, topologyKey, type LabelRequirement, type Manifest, type Store } from "@isthmus/core";
import { backupOfVolume } from "../own/backup.ts";
import { fateOfVolume } from "../own/volumes.ts";
import { controllerOf, volumesOf, type App, type Process, type Volume } from "./app.ts";

interface Source {
  readonly of: "volumes" | "sharedVolumes" | "localVolumes";
  readonly storageClass: string;
  readonly volume?: string;
  readonly node?: string | undefined;
}

function sourceOf({ instance, needs }: App, name: string, { folder, shared }: Volume): Source {
  if (folder !== undefined) return { of: "localVolumes", ...needs.granted("localVolumes", `${instance}-${name}`) };
  const of = shared === true ? "sharedVolumes" : "volumes";
  return { of, storageClass: needs.get(of).storageClass };
}

interface Storage extends Pick<Source, "of"> {
  readonly store: Store;
  /** The node that its disk is in. */
  readonly node: LabelRequirement | undefined;
}

export const storageOf = (app: App, process: Process): readonly Storage[] =>
  volumesOf(app, process).map(([name, volume]) => {
    const { of, storageClass, node } = sourceOf(app, name, volume);
    const fate = fateOfVolume(app.own, { named: storageClass, kind: controllerOf(app, process) });
    const store: Store = {
      what: `the volume ${name}`,
      size: volume.size,
      sizedBy: [below(app.from, ...volume.at, "size")],
      storageClass,
      ...fate,
      backup:
        volume.disposable === undefined ? (backupOfVolume(app.own, name) ?? fate.backup) : { none: volume.disposable },
    };
    return { of, store, node: node === undefined ? undefined : { key: topologyKey.node, values: [node] } };
  });

export function volumeClaim(app: App, name: string, volume: Volume): Manifest {
  const { storageClass: storageClassName, volume: volumeName } = sourceOf(app, name, volume);
  return {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name, ...(volume.perReplica === true ? {} : { namespace: app.namespace }) },
    spec: {
      accessModes: [volume.shared === true ? "ReadWriteMany" : "ReadWriteOnce"],
      storageClassName,
      volumeName,
      resources: { requests: { storage: volume.size } },
    },
  };
}
