import type { DatabaseGrant, ServiceContext } from "@isthmus/core";
import type { ResticSettings } from "./schema.ts";

export type BackupContext = Pick<ServiceContext<unknown>, "instance" | "namespace" | "from" | "site" | "needs">;

export interface Database {
  /** Identifies it in backups. */
  readonly name: string;
  readonly kind: "postgres" | "mysql";
  readonly grant: DatabaseGrant;
}

/** What an application wants backed up. */
export interface BackupRequest {
  readonly settings: ResticSettings;
  /** `name` identifies a volume in backups, `claim` is its PersistentVolumeClaim. */
  readonly volumes: readonly { readonly name: string; readonly claim: string }[];
  readonly databases: readonly Database[];
  /** Labels of the pods that mount all these volumes. Jobs run on their node, as ReadWriteOnce demands. */
  readonly beside: Readonly<Record<string, string>>;
  /** Who owns the files. User 0 handles files of any owner, and needs the Pod Security level `baseline`. */
  readonly owner: { readonly user: number; readonly group: number };
}

/** A request with whose it is. */
export type Application = BackupContext & BackupRequest;

/** Names of an application's objects. */
export const backupNames = (instance: string) => ({
  backup: `${instance}-backup`,
  test: `${instance}-restore-test`,
  restore: `${instance}-restore`,
  scripts: `${instance}-backup-scripts`,
  store: `${instance}-backup-store`,
  database: (name: string) => `${instance}-backup-db-${name}`,
  /** In the stack's state, where neither a lost cluster nor an emptied bucket removes it. */
  firstDeployed: `${instance}-backups-first-deployed`,
  /** While this ConfigMap exists, neither the application nor a backup starts. `isthmus restore` creates it. */
  hold: `${instance}-restoring`,
});
