with: [service]
good:
  - apiVersion: external-secrets.io/v1
    kind: SecretStore
    metadata: { name: vault, namespace: web }
    spec: { provider: { vault: { server: "https://vault.home.arpa:8200" } } }
  - type: pulumi:providers:minio
    name: store
    props: { minioServer: s3.home.arpa:9000, minioSsl: "true" }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: app, namespace: web }
    data: { app.ini: "[logs]\nurl = http://loki.loki.svc:3100\n" }
bad:
  - set: { /1/spec/provider/vault/server: "http://vault.home.arpa:8200" }
    says: "SecretStore web/vault: spec.provider.vault.server leads to another machine without encryption: http://vault.home.arpa:8200"
  - set: { /2/endpoint: "http://key:secret@10.0.20.30:9000/bucket" }
    says: "store: endpoint leads to another machine without encryption: http://10.0.20.30:9000"
fine:
  - set: { /3/data/app.ini: "[logs]\nurl = http://shop.web:3100\n# see http://example.org/help\n" }
    because: the namespace web is one of the cluster, and a comment leads nobody anywhere
edges:
  fail:
    other protocols:
      {
        /2/peers:
          [
            "ws://a.example.org",
            "ftp://b.example.org",
            "ldap://c.example.org",
            "mqtt://d.example.org",
            "amqp://[2001:db8::1]:5672",
          ],
      }
    an annotation: { /3/metadata/annotations: { auth: "http://login.example.org" } }
    after a colon, and in a list: { /3/data/app.ini: "url: http://a.example.org,http://b.example.org" }
    names that only look near:
      {
        /2/names:
          [
            "http://shop.web.example.org",
            "http://app.localhost.example.org",
            "http://db.svc.example.org",
            "http://shop.other",
          ],
      }
    a Secret as plain text: { /+: { apiVersion: v1, kind: Secret, stringData: { at: "http://s3.example.org" } } }
  pass:
    a label: { /3/metadata/labels: { auth: "http://login.example.org" } }
    vocabularies:
      {
        /2/names:
          [
            "http://json-schema.org/schema",
            "http://schemas.xmlsoap.org/soap",
            "http://purl.org/dc",
            "http://ns.adobe.com/xap",
          ],
      }
    the machine itself: { /2/names: ["http://0.0.0.0:80", "http://app.localhost"] }
    the namespace of a service: { /0/namespace: shop, /2/names: ["http://front.shop"] }
    the namespace of an object: { /3/metadata/namespace: logs, /2/names: ["http://loki.logs"] }
    something else that is not known: { /2/hostKey: (unknown) }
  unknown:
    a Secret that is not known: { /+: { apiVersion: v1, kind: Secret, data: { endpoint: (unknown) } } }
    a Secret whose entries are not known: { /+: { apiVersion: v1, kind: Secret, data: (unknown) } }
    places that are not known: { /2/urls: (unknown) }
