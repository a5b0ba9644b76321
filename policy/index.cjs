// Where the engine starts the pack. As one file it loads in a third of the time that its modules take one by one.
const { compileFunction } = require("node:vm");
const esbuild = require("esbuild");

void esbuild
  .build({
    entryPoints: [`${__dirname}/pack.ts`],
    bundle: true,
    write: false,
    platform: "node",
    external: ["@pulumi/policy"],
    define: { "import.meta.dirname": JSON.stringify(__dirname) },
  })
  .then(({ outputFiles: [{ text }] }) => {
    void esbuild.stop();
    compileFunction(text, ["require"], { filename: `${__dirname}/pack.ts (bundled)` })(require);
  });
