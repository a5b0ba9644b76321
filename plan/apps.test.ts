import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getAt, imagesToldIn } from "@isthmus/core";
import { edited, validFleet, writeOut } from "../config/cases.ts";
import { onHosts } from "./host-ports.ts";
import { fleetOrRefuse } from "./stack-files.ts";

/** The objects of the fixture `apps` after some replacements, by `INSTANCE/ID`. */
function planned(changes: Readonly<Record<string, string>> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "isthmus-apps-"));
  const edits = Object.entries(changes).map(([replace, text]) => ({ file: "Pulumi.home.yaml", replace, with: text }));
  try {
    writeOut({ files: edited(validFleet("apps"), edits, "apps") }, folder);
    const services = fleetOrRefuse(folder).sites.flatMap((site) => site.services);
    return Object.fromEntries(services.flatMap((one) => one.objects.map((o) => [`${one.instance}/${o.id}`, o])));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

type Objects = ReturnType<typeof planned>;
const spec = (objects: Objects, id: string, path: string) => getAt(objects[id], `manifest.spec.${path}`);
const pod = (objects: Objects, app: string, path: string) =>
  spec(objects, `${app}/deployment-${app}`, `template.spec.${path}`);
const variable = (objects: Objects, app: string, name: string) =>
  (pod(objects, app, "containers.0.env") as { name: string; value?: string }[]).find((one) => one.name === name)?.value;

describe("apps in a plan", function () {
  let usual: Objects;
  before(() => (usual = planned()));

  it("migrate once for each image, before any pod is updated", () => {
    const job = (objects: Objects) => objects["shop/job-migrate"]?.manifest.metadata.name;
    assert.notEqual(job(planned({ "shop:1.4.2": `shop@sha256:${"0".repeat(64)}` })), job(usual));
    assert.equal(job(planned({ "key: shopKey": "key: shopKey\n        replicas: 3" })), job(usual));
    for (const name of ["shop", "shop-queue", "shop-scheduler"])
      assert.ok(usual[`shop/deployment-${name}`]?.after?.includes("object/job-migrate"), name);
  });

  it("are open to people in a node's network, except for Beszel's agent", () => {
    const services = fleetOrRefuse("config/fixtures/valid/apps").sites.flatMap((site) => site.services);
    const open = Object.fromEntries(
      services.flatMap((one) => onHosts(one).map(({ ofPeople }) => [one.instance, ofPeople])),
    );
    assert.deepEqual([open["home-assistant"], open["sensor"], open["beszel"]], [true, true, false]);
  });

  it("never run two pods on one volume, or two schedulers", () => {
    for (const id of ["beszel/deployment-beszel", "shop/deployment-shop-scheduler"])
      assert.deepEqual(spec(usual, id, "strategy"), { type: "Recreate" });
  });

  it("keep their volumes when stopped, and run neither pods nor migrations", () => {
    const stopped = planned({ "key: shopKey": "key: shopKey\n        stopped: true" });
    assert.equal(spec(stopped, "shop/deployment-shop-queue", "replicas"), 0);
    assert.equal(stopped["shop/job-migrate"], undefined);
    assert.equal(stopped["shop/persistentvolumeclaim-uploads"]?.holdsData, true);
  });

  it("leave the number of replicas to an autoscaler", () => {
    assert.equal(spec(usual, "wiki/deployment-wiki", "replicas"), undefined);
    assert.equal(spec(usual, "wiki/horizontalpodautoscaler-wiki", "maxReplicas"), 4);
  });

  it("pass values on as they are written, and pull with a claimed login", () => {
    assert.equal(variable(planned({ "WORKERS: 2": 'A: "$(TOKEN) $$ $x"' }), "wiki", "A"), "$$(TOKEN) $$$$ $x");
    assert.deepEqual(pod(usual, "shop", "imagePullSecrets"), [{ name: "shop-pull" }]);
  });

  it("give Pi-hole the fleet's names, new pods for new lists, and no plain web interface beside its route", () => {
    const hosts = variable(usual, "pihole", "FTLCONF_dns_hosts")?.split("\n");
    for (const line of ["10.0.20.200 tenant.home.home.arpa", "10.0.20.12 pc-2.home.home.arpa"])
      assert.ok(hosts?.includes(line), line);
    const template = (objects: Objects) => spec(objects, "pihole/deployment-pihole", "template");
    assert.notDeepEqual(template(planned({ "ads.example.com": "more.example.com" })), template(usual));
    const ports = spec(usual, "pihole/service-pihole-address", "ports") as { port: number }[];
    assert.deepEqual(
      ports.map(({ port }) => port),
      [53, 53],
    );
    assert.ok(spec(usual, "traefik/route-pihole", "routes.0.services.0.sticky.cookie"));
  });

  it("keep Immich's versions together, and load VectorChord", () => {
    const objects = planned({ "      immich:": "      immich:\n        version: v2.7.5" });
    assert.deepEqual(
      imagesToldIn(JSON.stringify(objects).split('"')).filter((image) => image.includes("immich")),
      ["ghcr.io/immich-app/immich-server:v2.7.5", "ghcr.io/immich-app/immich-machine-learning:v2.7.5"],
    );
    assert.deepEqual(spec(objects, "cloudnative-pg/cluster-main", "postgresql.shared_preload_libraries"), [
      "vchord.so",
    ]);
  });

  const store =
    'offsite: { endpoint: "https://s3.example.com", region: eu, bucket: backups, accessKey: a, secretKey: b }';

  it("are restored before anything writes, without what can be downloaded again", () => {
    const backup = "\n        backup: { restic: { password: backupPassword } }";
    const objects = planned({
      "metallb: {}": `metallb: {}\n      ${store}`,
      ...Object.fromEntries(["key: shopKey", "folder: Library }", "discovery: true"].map((at) => [at, at + backup])),
    });
    const first = (id: string) => String(spec(objects, id, "template.spec.initContainers.0.image"));
    const writers = ["shop/job-migrate", "shop/deployment-shop-queue", "home-assistant/deployment-home-assistant"];
    for (const id of [...writers, "immich/deployment-immich"]) assert.match(first(id), /restic|mariadb|postgresql/, id);
    assert.equal(first("immich/deployment-immich-machine-learning"), "undefined");
    assert.deepEqual(JSON.stringify(objects["immich/restic-immich-backup"]).match(/(?<="claimName":")\w+/g), [
      "library",
    ]);
  });

  it("get their MySQL database back from its server's dumps, unless their own backup has it", () => {
    const fromDumps = (backup: string) => {
      const objects = planned({
        "mariadb: { backup: { none: this site is only for trying apps } }": `mariadb: {}\n      ${store}`,
        "key: shopKey": `key: shopKey\n        ${backup}`,
      });
      return getAt(objects["mariadb/first-start"], "manifest.stringData.databases");
    };
    assert.equal(fromDumps(""), "shop");
    assert.equal(fromDumps("backup: { restic: { password: backupPassword } }"), "");
    assert.equal(fromDumps("backup: { restic: { password: backupPassword }, except: { database: dumped } }"), "shop");
  });

  it("share a port number on a node between TCP and UDP", () => {
    assert.ok(planned({ "port: 9500": "ports: { udp: { port: 8123, protocol: UDP } }" })["sensor/daemonset-sensor"]);
  });

  it("let nobody in before there is an admin, or past the login of the ingress", () => {
    assert.throws(() => planned({ "host: photos.": "exposure: public, host: photos." }), /immich.route.*adminExists/s);
    const open = { "wiki.home.home.arpa, hasLogin: true }": "wiki.home.home.arpa }\n        address: {}" };
    assert.throws(() => planned(open), /wiki.route.*bypass the ingress/s);
  });

  it("refuse an image whose tag can move, and a route without a port", () => {
    assert.throws(() => planned({ "wiki:2.5.0": "wiki:latest" }), /services\.wiki\.image: .*full version/s);
    assert.throws(() => planned({ "        port: 3000\n": "" }), /services\.wiki.*port/s);
  });
});
