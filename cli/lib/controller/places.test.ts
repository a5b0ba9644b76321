import assert from "node:assert/strict";
import { fleetOrRefuse } from "../../../plan/stack-files.ts";
import type { ControllerHost } from "./move.ts";
import { checkMove, checkWaysIn, controllerOf } from "./places.ts";

describe("a move of the overlay's controller", () => {
  const fleet = fleetOrRefuse("config/fixtures/valid/own-zerotier-controller");
  const hop = (host: string) => ({ host, port: 22, user: "root", privateKey: "", hostKey: "" });
  const reached = (site: string, address: string, jump?: string): ControllerHost => {
    const node = `${site}-1`;
    const host = { ...hop(address), name: node, ...(jump === undefined ? {} : { proxy: hop(jump) }) };
    return { site, node, access: { hosts: { [node]: host }, servers: [], machines: {}, secrets: {} } };
  };

  it("goes to another node of the fleet, or to the one that replaced a lost one", () => {
    checkMove(fleet, { site: "cabin", node: "cabin-1" }, false);
    checkMove(fleet, controllerOf(fleet), true);
    assert.throws(() => {
      checkMove(fleet, controllerOf(fleet), false);
    }, /names home-1 already/);
    assert.throws(() => {
      checkMove(fleet, { site: "home", node: "cabin-1" }, false);
    }, /no node "cabin-1" at "home"/);
  });

  it("is refused where it would cut its own way to a machine", () => {
    const home = reached("home", "10.0.20.11");
    checkWaysIn(fleet, [home, reached("cabin", "10.1.20.11", "10.147.17.22")]);
    for (const cabin of [reached("cabin", "10.147.17.21"), reached("cabin", "10.1.20.11", "10.147.17.11")])
      assert.throws(() => {
        checkWaysIn(fleet, [home, cabin]);
      }, /cabin-1 is reached by way of 10\.147\.17\.[12]1, which/);
  });
});
