import { k3sVersions, type K3s } from "../../kits/k3s/k3s.ts";
import { requireScenarios } from "../../kits/site/requirements.ts";
import { versions } from "../../kits/site/test-site.ts";

/** For a `before` hook: k3s in three minor versions in a row. Skips the suite with a real k3s, of which there are two at most. */
export async function requireThreeVersions(context: Mocha.Context): Promise<readonly K3s[]> {
  requireScenarios(context);
  const known = await k3sVersions([versions.first, versions.next, versions.skipping]);
  if (known.length < 3) context.skip();
  return known;
}
