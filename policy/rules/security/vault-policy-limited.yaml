good:
  - type: vault:index/policy:Policy
    name: web
    props: { name: web, policy: "path \"secret/data/web/*\" {\n  capabilities = [\"read\"] # never sudo\n}\n" }
  - type: vault:kubernetes/authBackendRole:AuthBackendRole
    name: web
    props: { roleName: web, tokenPolicies: [web] }
bad:
  - set: { /0/policy: 'path "*" { capabilities = ["read", "update"] }' }
    says: "web: policy lets whoever has it read or change everything in Vault"
  - set: { /0/policy: 'path "sys/auth/*" { capabilities = ["create", "sudo"] }' }
    says: "web: policy lets whoever has it do at sys/auth/* what is kept for root"
  - set: { /0/policy: "{\n  \"path\": {\n    \"*\": {\"capabilities\": [\"list\"]}\n  }\n}" }
    says: "web: policy.path.* lets whoever has it read or change everything in Vault"
  - set: { /1/tokenPolicies/0: root }
    says: "web: tokenPolicies lets whoever has it read or change everything in Vault"
fine:
  - set: { /0/policy: 'path "*" { capabilities = ["deny"] }' }
edges:
  fail:
    everything, by levels: { /0/policy: "path  \"+/+/*\"\n{ capabilities = [\"read\"] }" }
    a policy in a script:
      { /+: { apiVersion: v1, kind: ConfigMap, data: { run: 'echo "path \"*\" { capabilities = [\"read\"] }"' } } }
    a policy as a map in an object:
      { /+: { apiVersion: example.org/v1, kind: Policy, spec: { path: { sys/seal: { capabilities: [sudo] } } } } }
  pass:
    everything below a path:
      { /0/policy: 'path "+/data/*"{ capabilities = ["read"] } path "*/metadata" { capabilities = ["read"] }' }
    a comment: { /0/policy: "// path \"*\" { capabilities = [\"read\"] }\npath \"a\" { capabilities = [\"read\"] }" }
    capabilities of a container, and root elsewhere:
      {
        /+: { apiVersion: v1, kind: Pod, spec: { "*": { capabilities: [sudo] }, policies: [root], policy: (unknown) } },
      }
    root under another key: { /1/policiesOfOthers: [root] }
    something else that is not known: { /1/policyName: (unknown), /1/defaultPolicies: (unknown) }
