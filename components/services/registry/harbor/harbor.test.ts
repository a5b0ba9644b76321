import assert from "node:assert/strict";
import { generated, getAt, hostsOfRoute, inUrl, joined, referencesIn } from "@isthmus/core";
import { withCommon } from "../../../k3s/scripts/scripts.ts";
import { checkedWhole, whole } from "../../../k3s/scripts/testing.ts";
import { renderService } from "../../../../tests/kits/proofs/chart-values.ts";
import { itFits } from "../../../../tests/kits/proofs/service-proof.ts";
import { contextOf, usualOffers } from "../../../../tests/kits/proofs/site-facts.ts";
import { harbor } from "./definition.ts";

const contextWith = (args: object = {}, instance = "harbor") =>
  contextOf(harbor, { instance, args: { hostName: "registry.site-a.home.arpa", ...args } });

const objectOf = (id: string, args: object = {}) =>
  harbor.objects(contextWith(args)).find((object) => object.id === id)?.manifest;

describe("harbor", () => {
  itFits(harbor, {
    "as it comes": () => contextWith(),
    "public, several of each": () => contextWith({ exposure: "public", members: 2 }, "images"),
    "with a login": () => contextWith({ login: { admins: ["admins"] } }),
    "with Trivy": () => contextWith({ trivy: true }),
  });

  it("has core read its login from a Secret, and start again with other administrators", () => {
    const valuesFor = (group: string) =>
      renderService(harbor, contextWith({ login: { admins: [group] } })).releases[0]!.values;
    const settings = getAt(objectOf("login", { login: { admins: ["admins"] } }), "stringData.settings.$json");
    assert.deepEqual(
      ["auth_mode", "oidc_admin_group", "oidc_client_secret", "robot_name_prefix"].map((key) => getAt(settings, key)),
      ["oidc_auth", "admins", { $secret: "photosClient" }, "robot$"],
    );
    assert.deepEqual((getAt(valuesFor("admins"), "core.extraEnvVars") as unknown[]).at(-1), {
      name: "CONFIG_OVERWRITE_JSON",
      valueFrom: { secretKeyRef: { name: "harbor-login", key: "settings" } },
    });
    assert.notDeepEqual(
      ...(["admins", "others"].map((one) => getAt(valuesFor(one), "core.podAnnotations")) as [unknown, unknown]),
    );
  });

  it("keeps its data at other services, and runs no database of the chart's", () => {
    const { values } = renderService(harbor, contextWith()).releases[0]!;
    assert.deepEqual(getAt(values, "database"), {
      type: "external",
      external: {
        host: "main-rw.cloudnative-pg.svc.cluster.local",
        port: "5432",
        username: "harbor",
        coreDatabase: "harbor",
        existingSecret: "harbor-connections",
        sslmode: "verify-full",
      },
      maxIdleConns: 5,
      maxOpenConns: 20,
    });
    assert.deepEqual(getAt(values, "redis"), {
      type: "external",
      external: { addr: "valkey.valkey.svc.cluster.local:6379", username: "harbor", tlsOptions: { enable: true } },
    });
    assert.deepEqual(getAt(values, "persistence.imageChartStorage.s3"), {
      existingSecret: "harbor-bucket",
      region: "us-east-1",
      bucket: "photos",
      regionendpoint: "https://minio.minio.svc:9000",
    });
    assert.deepEqual(getAt(values, "jobservice.jobLoggers"), ["database"], "a file would need a volume");
  });

  it("is reached by all of its names, with TLS up to its own door", () => {
    const [route] = harbor.claims!(contextWith({ aliases: ["registry.example.com"] }));
    assert.ok(route?.capability === "ingress/private");
    assert.deepEqual(hostsOfRoute(route.ask), ["registry.site-a.home.arpa", "registry.example.com"]);
    const verify = { serverName: "harbor.harbor.svc.cluster.local", caSecret: "harbor-tls" };
    assert.deepEqual(route.ask.backend, { service: "harbor", port: 443, scheme: "https", verify });
    assert.ok((getAt(objectOf("certificate"), "spec.dnsNames") as string[]).includes(verify.serverName));
  });

  it("claims the databases of the cache that it uses: Trivy's only with Trivy", () => {
    const databases = (args: object) =>
      harbor.claims!(contextWith(args)).flatMap((claim) => (claim.capability === "cache" ? claim.ask.databases : []));
    assert.deepEqual(databases({}), [0, 1, 2]);
    assert.deepEqual(databases({ trivy: true }), [0, 1, 2, 5]);
  });

  it("lets its core into the registry by a hash of the password that core has", () => {
    const { REGISTRY_PASSWD: password, REGISTRY_HTPASSWD: users } = getAt(objectOf("keys"), "stringData") as Record<
      string,
      unknown
    >;
    assert.deepEqual(password, generated("harbor-registry", "password"));
    assert.deepEqual(users, joined("harbor:", generated("harbor-registry", "bcrypt")));
  });

  it("has keys of the lengths that Harbor wants, or it does not start", () => {
    const lengths = harbor.generates!(contextWith()).map((one) => [one.name, "length" in one ? one.length : 0]);
    const wanted = { encryption: 16, core: 16, jobservice: 16, uploads: 16, xsrf: 32 };
    for (const [key, length] of Object.entries(wanted))
      assert.ok(
        lengths.some(([name, actual]) => name === `harbor-${key}` && actual === length),
        key,
      );
  });

  it("tells the cache's password to pods alone, not to the chart, which would write it into ConfigMaps", () => {
    const { values } = renderService(harbor, contextWith()).releases[0]!;
    const passwords = referencesIn(values).filter((one) => !("part" in one) || one.part !== "fingerprint");
    assert.deepEqual(passwords, []);
    const url = joined(
      "rediss://",
      inUrl("harbor"),
      ":",
      inUrl(generated("valkey-harbor", "password")),
      "@",
      "valkey.valkey.svc.cluster.local:6379/1",
    );
    assert.deepEqual(getAt(objectOf("connections"), "stringData.cache-of-jobservice"), url);
    assert.deepEqual(getAt(values, "jobservice.extraEnvVars"), [
      {
        name: "JOB_SERVICE_POOL_REDIS_URL",
        valueFrom: { secretKeyRef: { name: "harbor-connections", key: "cache-of-jobservice" } },
      },
    ]);
  });

  it("trusts the site's own CA once, though several of its grants have it", () => {
    assert.deepEqual(getAt(objectOf("authorities"), "stringData"), {
      "ca.crt": joined(usualOffers.certificates.ca, "\n"),
    });
  });

  it("has a certificate that outlives the year after which it is renewed: its servers read it once", () => {
    const { duration, renewBefore } = getAt(objectOf("certificate"), "spec") as Record<string, string>;
    assert.equal(Number.parseInt(duration!) - Number.parseInt(renewBefore!), 8760);
    assert.ok((getAt(objectOf("certificate"), "spec.dnsNames") as string[]).includes("harbor-core"));
    assert.deepEqual(getAt(objectOf("tokens"), "spec.privateKey"), {
      algorithm: "RSA",
      size: 2048,
      rotationPolicy: "Never",
    });
  });

  it("runs on amd64 alone", () => {
    const { workloads } = harbor.footprint(contextWith({ trivy: true }));
    assert.deepEqual([...new Set(workloads.flatMap(({ architectures }) => architectures))], ["amd64"]);
    assert.equal(workloads.length, 7);
  });

  it("has whoever claims the registry pull as a robot that may do nothing else", () => {
    const { login } = harbor.offers!(contextWith()).registry!;
    const password = generated("harbor-robot-isthmus", "password");
    assert.deepEqual(login, { user: "robot$isthmus", password: joined("Hb1", password) });
    const { values } = renderService(harbor, contextWith()).releases[0]!;
    assert.equal(
      getAt(values, "core.configureUserSettings"),
      '{"robot_name_prefix":"robot$","oidc_endpoint":"","oidc_client_id":"","oidc_admin_group":""}',
    );
  });

  it("keeps caches to those with a login where the internet reaches it", () => {
    const isPublic = (args: object) => (harbor.setUp!(contextWith(args))!.parameters["CACHES"] as string[])[3];
    assert.deepEqual([isPublic({}), isPublic({ exposure: "public" })], ["true", "false"]);
  });

  it("has its bucket get smaller after images went, also past midnight", () => {
    const { CLEAN_UP, COLLECT } = harbor.setUp!(contextWith({ cleanUp: "23:30" }))!.parameters;
    assert.deepEqual([CLEAN_UP, COLLECT], ["0 30 23 * * *", "0 30 0 * * *"]);
  });

  it("is set up again once a robot has another password", () => {
    const { again } = harbor.setUp!(contextWith({ robots: { ci: {} } }))!;
    assert.deepEqual(again, [
      generated("harbor-robot-isthmus", "fingerprint"),
      generated("harbor-robot-ci", "fingerprint"),
    ]);
  });

  it("is set up by a script that passes shellcheck as a whole, with the parameters that it is given", function () {
    const { script, parameters } = harbor.setUp!(contextWith())!;
    assert.equal(checkedWhole(this, whole(withCommon(script), parameters, [])), "");
  });
});
