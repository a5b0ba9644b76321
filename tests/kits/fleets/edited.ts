import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { edited, validFleet, writeOut, type Edit } from "../../../config/cases.ts";
import type { FleetPlan } from "../../../plan/plans.ts";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";

/** The plan of a fixture of config/fixtures/valid, with texts of its files replaced. */
export function fleetWith(fixture: string, edits: readonly Edit[] = []): FleetPlan {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-edited-"));
  try {
    writeOut({ files: edited(validFleet(fixture), edits, fixture) }, folder);
    return fleetOrRefuse(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
