unknown-claim:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "claim: database"
    with: "claim: db"
  expected:
  - rule: app-grant
    file: Pulumi.home.yaml
    line: 77
    path: services.wiki.environment.DATABASE_URL
    value: '"db"'
    problem: wiki has no claim "db" that grants anything
    fix: add it to `services.wiki.claims`, or remove `services.wiki.environment.DATABASE_URL`

unknown-entry:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "key: uri"
    with: "key: url"
  expected:
  - rule: app-grant
    file: Pulumi.home.yaml
    line: 77
    path: services.wiki.environment.DATABASE_URL
    value: '"url"'
    problem: the claim database has no entry "url"
    fix: "set `services.wiki.environment.DATABASE_URL.key` to one of: type, host, port, database, username, password, ssl, uri, ca.crt"

cache-with-tls:
  base: apps
  edit:
  - file: Pulumi.home.yaml
    replace: "tls: false, "
    with: ""
  expected:
  - rule: app-grant
    file: Pulumi.home.yaml
    line: 45
    path: services.immich
    value: valkey
    problem: the cache at "valkey.valkey.svc.cluster.local" requires TLS, and Immich has no variable that turns it on
    fix: turn off tls at that cache, or add a second one without TLS and choose it with `use.cache`
