/** Runs in every process of the tests, before the first file. */
import fc from "fast-check";
import { optimiseLater } from "@isthmus/core";

optimiseLater();
const seed = process.env["FC_SEED"];
if (seed !== undefined) fc.configureGlobal({ seed: Number(seed) });
