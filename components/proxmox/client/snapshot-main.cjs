// The way into snapshot-main.ts.
require("tsx/cjs");
require("./snapshot-main.ts");
