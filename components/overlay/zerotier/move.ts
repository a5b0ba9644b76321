import type { Parameters } from "@isthmus/remote/script";
import { moveScript } from "../scripts/scripts.ts";
import { installation } from "./parameters.ts";

const step = (node: string, parameters: Parameters, secretNames: readonly string[] = []) => ({
  node,
  script: moveScript,
  parameters: { ...installation, NODE: node, ...parameters },
  secretNames,
});

/** What moves a controller, in this order: two machines never have its identity at once. The secret `BACKUP` is what `backUp` prints. */
export const moveSteps = {
  /** Prints an archive in Base64, or nothing if the controller has left. */
  backUp: (node: string) => step(node, { ACTION: "back_up" }),
  /** Prints the controller's id if this node can take it. */
  check: (node: string) => step(node, { ACTION: "check" }, ["BACKUP"]),
  giveUp: (node: string, id: string, to: { readonly site: string; readonly node: string }) =>
    step(node, { ACTION: "give_up", CONTROLLER: id, TO: `${to.site} ${to.node}` }),
  takeOver: (node: string) => step(node, { ACTION: "take_over" }, ["BACKUP"]),
};
