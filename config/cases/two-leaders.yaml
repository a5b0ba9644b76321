promoted-alone:
  base: a-copy-of-a-database
  edit:
    - file: Pulumi.cabin.yaml
      replace: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home } } } }
      with: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home, promoted: without-token } } } }
  expected:
    - rule: two-leaders
      file: Pulumi.cabin.yaml
      line: 32
      path: services.cloudnative-pg.clusters.main.follows
      value: '"home"'
      problem: 'it is promoted, and the cluster at "home" does not follow it: both would be written'
      fix: "add `follows: { site: cabin, cluster: main }` to the cluster main in Pulumi.home.yaml"

promoted-with-token:
  base: a-copy-of-a-database
  edit:
    - file: Pulumi.cabin.yaml
      replace: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home } } } }
      with: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home, promoted: QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVphYmNkZWZnaGlqa2xtbm9w } } } }
  expected:
    - rule: two-leaders
      file: Pulumi.cabin.yaml
      line: 32
      path: services.cloudnative-pg.clusters.main.follows
      value: '"home"'
      problem: 'it is promoted, and the cluster at "home" does not follow it: both would be written'
      fix: "add `follows: { site: cabin, cluster: main }` to the cluster main in Pulumi.home.yaml"

both-promoted:
  base: a-copy-of-a-database
  edit:
    - file: Pulumi.cabin.yaml
      replace: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home } } } }
      with: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: home, promoted: without-token } } } }
    - file: Pulumi.home.yaml
      replace: |2
              cloudnative-pg: { clusters: { main: { instances: 1 } } }
      with: |2
              cloudnative-pg: { clusters: { main: { instances: 1, follows: { site: cabin, accessKey: readerId, secretKey: readerSecret, promoted: without-token } } } }
  expected:
    - rule: two-leaders
      file: Pulumi.home.yaml
      line: 32
      path: services.cloudnative-pg.clusters.main.follows
      value: '"cabin"'
      problem: 'it is promoted, and the cluster at "cabin" is promoted, too: both would be written'
      fix: remove `services.cloudnative-pg.clusters.main.follows.promoted` here or in Pulumi.cabin.yaml

registry:
  base: replica-and-telemetry
  edit:
  - file: Pulumi.cabin.yaml
    replace: "{ site: home }"
    with: "{ site: home, promoted: true }"
  expected:
  - rule: two-leaders
    file: Pulumi.cabin.yaml
    line: 18
    path: services.harbor.follows
    value: '"home"'
    problem: 'it is promoted, and the cluster at "home" does not follow it: both would be written'
    fix: "let the Harbor of home follow this one: its `follows` has to name cabin"
