/** The tests of `policy/` and the code that they test as one function, so that loading them again takes milliseconds. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { compileFunction } from "node:vm";
import { build, type Plugin } from "esbuild";

export const project = join(import.meta.dirname, "../..");

export interface TestBundle {
  /** The file of each mutant, by its id. Paths are relative to the project. */
  readonly fileOfMutant: ReadonlyMap<string, string>;
  /** For each test file, a function that loads it. Every call starts over: no module of `policy/` is loaded, and no cache is filled. */
  readonly fresh: () => Readonly<Record<string, () => void>>;
}

/** Bundles the copy of `policy/` in Stryker's sandbox. What it imports from elsewhere is the project's own, and is loaded once. */
export async function bundleTests(sandbox: string): Promise<TestBundle> {
  const tests = readdirSync(join(sandbox, "policy"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `policy/${file}`)
    .sort();
  const found = { outside: new Set<string>(), fileOfMutant: new Map<string, string>() };
  const loaders = tests.map((file) => `"${file}": () => require("./${file}")`);
  const { outputFiles } = await build({
    stdin: { contents: `module.exports = { ${loaders.join()} };`, resolveDir: sandbox },
    bundle: true,
    write: false,
    platform: "node",
    define: { "import.meta.url": JSON.stringify(import.meta.url) },
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
    plugins: [inPlace(sandbox, found)],
  });
  const outside = new Map<string, unknown>();
  for (const name of found.outside) outside.set(name, asCommonJs((await import(name)) as Record<string, unknown>));
  const run = compileFunction(outputFiles[0]?.text ?? "", ["module", "require"]) as (...args: unknown[]) => void;
  const fresh = () => {
    const module = { exports: {} };
    run(module, (name: string) => outside.get(name));
    return module.exports;
  };
  return { fileOfMutant: found.fileOfMutant, fresh };
}

/** esbuild takes what `require` returns for the default export. */
const asCommonJs = (module: Record<string, unknown>): unknown =>
  typeof module["default"] === "function" ? Object.assign(module["default"].bind(undefined), module) : { ...module };

/** Makes each file believe that it is in the project, where its examples and `facts/` are. */
function inPlace(sandbox: string, found: { outside: Set<string>; fileOfMutant: Map<string, string> }): Plugin {
  return {
    name: "in-place",
    setup(bundler) {
      bundler.onResolve({ filter: /./ }, ({ path, resolveDir }) => {
        const file = path.startsWith(".") ? relative(sandbox, resolve(resolveDir, path)) : undefined;
        if (file?.startsWith("policy/") === true && file !== examples) return undefined;
        const name = file === undefined ? path : pathToFileURL(join(project, file)).href;
        found.outside.add(name);
        return { path: name, external: true };
      });
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const [file, text] = [relative(sandbox, path), readFileSync(path, "utf8")];
        for (const [, id = ""] of text.matchAll(/stryMutAct_\w+\("(\d+)"\)/g)) found.fileOfMutant.set(id, file);
        const contents = text.replaceAll("import.meta.dirname", JSON.stringify(dirname(join(project, file))));
        return { contents, loader: "ts" };
      });
    },
  };
}

/** It reads the YAML of all rules, which takes far longer than their tests: once is enough. */
const examples = "policy/fixtures/examples.ts";
