import assert from "node:assert/strict";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execaSync } from "execa";
import { afterwards } from "./afterwards.ts";
import { project } from "./default-stacks.ts";
import { postgresqlMissing, postgresqlPrograms } from "./postgresql-cluster.ts";
import { packagesMissing, requireAll, rootMissing } from "./programs.ts";

/** They run on this machine what the real ones run in a container. `WIRE` spoils the data on its way. */
const standIns = {
  kubectl: `case "$3 $4" in
    "get deployment") echo '{"spec":{"replicas":'"\${REPLICAS:-0}"',"template":{"spec":{"volumes":[],"containers":[{}]}}}}' ;;
    create*) cat >/dev/null ;;
    exec*) while [ "$1" != -- ]; do shift; done; shift
      [ "$1" = sh ] || exec "$@"
      \${WIRE:-cat} | PATH=$HERE/busybox sh "$2" "$3" "$HERE$4" ;;
  esac`,
  docker: 'shift 6; "$@" | if [ "$1" = pg_dump ] && [ -n "${WIRE:-}" ]; then $WIRE; exit 1; else cat; fi',
};

describe("the runbook's scripts, with BusyBox and PostgreSQL", function () {
  this.timeout(120_000);
  const later = afterwards(this);
  let here: string;

  function shell(script: string): string {
    const path = [`${here}/bin`, join(project, "cli/lib/compose/scripts"), postgresqlPrograms(), process.env["PATH"]];
    const env = { HERE: here, PATH: path.join(":"), PGHOST: here, PGUSER: "postgres" };
    return execaSync("bash", ["-ec", script], { cwd: here, env }).stdout;
  }

  before(function () {
    requireAll(this, [...rootMissing(), ...postgresqlMissing(), ...packagesMissing({ busybox: "busybox", jq: "jq" })]);
    here = mkdtempSync(join(tmpdir(), "isthmus-moves-"));
    chmodSync(here, 0o777);
    later(() => {
      shell("[ ! -e pg/postmaster.pid ] || runuser -u postgres -- pg_ctl -D pg -m immediate stop");
      rmSync(here, { recursive: true });
    });
    mkdirSync(join(here, "bin"));
    for (const [name, text] of Object.entries(standIns))
      writeFileSync(join(here, "bin", name), `#!/bin/bash\n${text}\n`, { mode: 0o755 });
    shell(`mkdir -p busybox old/{empty,.hidden} volumes/{a,b,c}/lost+found; busybox --install -s busybox
      head -c 300000 /dev/urandom >"old/a photo ä.jpg"; echo original >'old/.hidden/back\\slash'; ln -s empty old/link`);
  });

  const move = (volume: string, settings = ""): string => shell(`${settings} bash move-volume.sh old ns app ${volume}`);
  const compare = (volume: string): string => shell(`diff -r --no-dereference -x lost+found old volumes/${volume}`);

  it("copy a folder, and find nothing to do the second time", () => {
    move("a");
    compare("a");
    assert.match(move("a", "WIRE=true"), /equals old: 5 /);
  });

  it("notice a copy that was cut off or damaged, and finish it the next time", () => {
    assert.throws(() => move("b", "WIRE='head -c 100000'"));
    assert.throws(() => move("b", "WIRE='sed s/original/damaged!/'"), /differs from old/);
    move("b");
    compare("b");
  });

  it("touch neither a running app nor a volume with other data", () => {
    assert.throws(() => move("c", "REPLICAS=1"), /app is running/);
    shell("echo new >volumes/c/written-since");
    assert.throws(() => move("c"), /already holds other data/);
    assert.equal(shell("ls volumes/c"), "lost+found\nwritten-since");
  });

  it("copy a database to an owner who is no superuser, whole or not at all", () => {
    shell(`runuser -u postgres -- initdb -N pg; runuser -u postgres -- pg_ctl -D pg -l log -o "-h '' -k $HERE -F" start
      createdb old; createuser immich; createdb -O immich immich
      for each in old immich; do psql $each -c 'create extension cube; create extension earthdistance'; done
      psql old -c 'create extension pg_trgm; create table asset as select generate_series(1, 80) id; create index on asset using gist (ll_to_earth(id, id))'`);
    const command = "bash move-database.sh pi database postgres old cnpg main immich";
    const ask = (query: string): string => shell(`psql -At -U immich immich -c '${query}'`);
    assert.throws(() => shell(`WIRE='sed /^40$/q' ${command}`));
    assert.throws(() => ask("table asset"), /does not exist/);
    shell(command);
    assert.equal(ask("select sum(id) from asset"), "3240");
    ask("delete from asset where id = 1");
    assert.throws(() => shell(command), /differs from old/);
  });
});
