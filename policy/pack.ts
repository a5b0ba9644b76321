import { join } from "node:path";
import { optimiseLater } from "@isthmus/core";
import { PolicyPack } from "@pulumi/policy";
import { policiesFor } from "./policies.ts";

optimiseLater();
// Where the pack stands in a program, that is the folder above it.
new PolicyPack("isthmus", { policies: policiesFor(join(import.meta.dirname, "..")) });
