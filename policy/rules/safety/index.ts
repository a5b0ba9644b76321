import type { Rule } from "../../rule.ts";
import { backupElsewhere } from "./backup-elsewhere.ts";
import { changesArrive } from "./changes-arrive.ts";
import { claimsStated } from "./claims-stated.ts";
import { containersProbed } from "./containers-probed.ts";
import { dataProtected } from "./data-protected.ts";
import { exceptionsInOrder } from "./exceptions-in-order.ts";
import { namesFailOver } from "./names-fail-over.ts";
import { noBackupByChoice } from "./no-backup-by-choice.ts";
import { providerVersionsExact } from "./provider-versions-exact.ts";
import { repairWithoutLogin } from "./repair-without-login.ts";
import { resourcesStated } from "./resources-stated.ts";
import { restoreTested } from "./restore-tested.ts";
import { storedDataBackedUp } from "./stored-data-backed-up.ts";
import { versionSkew } from "./version-skew.ts";
import { versionsExact } from "./versions-exact.ts";
import { versionsSupported } from "./versions-supported.ts";

/** What keeps data, and keeps things running through changes. */
export const safety: readonly Rule[] = [
  backupElsewhere,
  changesArrive,
  claimsStated,
  containersProbed,
  dataProtected,
  exceptionsInOrder,
  namesFailOver,
  noBackupByChoice,
  providerVersionsExact,
  repairWithoutLogin,
  resourcesStated,
  restoreTested,
  storedDataBackedUp,
  versionSkew,
  versionsExact,
  versionsSupported,
];
