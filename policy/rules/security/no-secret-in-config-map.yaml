good:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: app, namespace: web }
    data:
      app.yaml: |
        database:
          host: db.web.svc
          password: ${DB_PASSWORD}
      blueprint.yaml: |
        client:
          secret: !File /run/secrets/client
bad:
  - set: { /0/data/app.yaml: "database:\n  host: db\n  password: hunter2\n" }
    says: "ConfigMap web/app: data.app.yaml.database.password holds a secret as plain text"
  - set: { /0/data/app.ini: "[mail]\nsmtp_password=hunter2\n" }
    says: "ConfigMap web/app: data.app.ini holds a secret as plain text"
  - set: { /0/data/id: null, /0/data/key.txt: "x7Hq2mZ9rT4xW8kLp3vB" }
    says: "ConfigMap web/app: data.key.txt holds a text that was drawn by lot, as secrets are"
fine:
  - set: { /0/data/run.sh: "password=$(cat /run/secrets/password)\nlogin --password \"$password\"\n" }
edges:
  not-seen:
    what a chart makes, of which only lengths are kept:
      { /+: { type: "isthmus:core:Service", name: shop, props: {} }, /0/$madeBy: 1, /0/data/app.yaml: 120 }
  fail:
    what a chart makes, with its texts:
      { /+: { type: "isthmus:core:Service", name: shop, props: {} }, /0/$madeBy: 1, /0/data/password: hunter2 }
  pass:
    a number of our own: { /0/data/port: 80 }
