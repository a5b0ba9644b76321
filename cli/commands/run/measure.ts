import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { siteFile } from "../../../config/files.ts";
import { Sources } from "../../../config/sources.ts";
import { exitCode, MissingError, say, type ExitCode } from "../../lib/command-line.ts";
import { measure } from "../../lib/init/measure.ts";
import { siteRoot, unmeasuredIn, withSizes } from "../../lib/measure/stack-file.ts";

interface Options {
  readonly config: string;
  readonly site: string;
  readonly identity: string | undefined;
}

/** Each answer is written at once, so a machine that is off does not cost those before it. */
export async function measureSite({ config, site, identity }: Options): Promise<ExitCode> {
  const [sources, file] = [new Sources(config), siteFile(site)];
  if (!sources.has(file)) throw new MissingError(`There is no ${file} in ${config}.`);
  const machines = unmeasuredIn(sources.read(file, siteRoot), file);
  if (machines.length === 0) say(`${file} states the sizes of all its machines. There is nothing to do.`);
  for (const { host, missing } of machines) {
    const found = await measure(host, {
      identity,
      fix: "Check its `machine` and `ssh` in the stack file, and --identity",
    });
    const sizes = missing.map((key) => `${key}: ${found[key]}`);
    const path = join(config, file);
    writeFileSync(`${path}.new`, withSizes(readFileSync(path, "utf8"), host.name, sizes));
    renameSync(`${path}.new`, path);
    say(`${host.name}: ${sizes.join(", ")}`);
  }
  return exitCode.fine;
}
