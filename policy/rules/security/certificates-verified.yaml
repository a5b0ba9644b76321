with: [service]
good:
  - type: pulumi:providers:proxmoxve
    name: pve
    props: { endpoint: "https://pve.home.arpa:8006", insecure: "false" }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        spec:
          containers:
            - name: front
              image: docker.io/example/front:1.0.0
              args: [--port=8080]
              env: [{ name: VAULT_SKIP_VERIFY, value: "false" }]
bad:
  - set: { /1/insecure: "true" }
    says: "pve: insecure takes any certificate, also that of whoever stands in between"
  - set: { /2/spec/template/spec/containers/0/args/0: --kubelet-insecure-tls }
    says: "Deployment web/web: spec.template.spec.containers[0].args[0] takes any certificate, also that of whoever stands in between"
  - set: { /2/spec/template/spec/containers/0/env/0/value: "true" }
    says: "Deployment web/web: spec.template.spec.containers[0].env[0].value takes any certificate, also that of whoever stands in between"
  - set: { /2/spec/template/spec/containers/0/env/0: { name: NODE_TLS_REJECT_UNAUTHORIZED, value: "0" } }
    says: "Deployment web/web: spec.template.spec.containers[0].env[0].value takes any certificate, also that of whoever stands in between"
fine:
  - set: { /2/spec/template/spec/containers/0/args/0: --server.insecure=true }
    because: it is what the server itself speaks, behind an ingress
edges:
  fail:
    an argument with a value: { /2/spec/template/spec/containers/0/args/0: --tls-verify=false }
    what only begins or ends like those:
      { /2/spec/global: { allowInsecureImagesPull: true, alsoAllowInsecureImages: true } }
    other words for it:
      {
        /2/spec/client:
          {
            validateCert: "no",
            validateCerts: "off",
            certificatesValidation: 0,
            certificateVerification: false,
            withoutVerification: "yes",
            insecure: "ON",
          },
      }
    a provider with a block as JSON: { /1/tls: '{"insecure":true}' }
    a provider with a list as JSON: { /1/hosts: '[{"insecure":true}]' }
  pass:
    an argument that is turned off: { /2/spec/template/spec/containers/0/args/0: --insecure=false }
    a sentence with such an argument:
      { /2/spec/template/spec/containers/0/args: [never say --insecure, --insecure is bad] }
    a chart's checks of its own values: { /2/spec/global: { allowInsecureImages: true, allowInsecureDefaults: true } }
    a server's port: { /2/spec/insecurePort: 1 }
    checks of other things: { /2/spec/client: { verifySignature: false, invalidTls: true, rejectUnauthorized: false } }
    values that say neither:
      { /2/spec/client: { insecure: not true, skipVerify: true or not, tlsVerify: not false, sslVerify: falsehood } }
    a provider with a text that only begins like JSON: { /1/tls: "{insecure: true" }
    JSON in what is no provider: { /2/spec/client: x, /2/tls: '{"insecure":true}' }
