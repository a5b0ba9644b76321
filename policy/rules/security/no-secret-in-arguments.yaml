with: [service]
good:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: front
              image: docker.io/library/nginx:1.29.3
              command: [serve]
              args: [--port=8080, --password=$(PASSWORD)]
bad:
  - set: { /1/spec/template/spec/containers/0/args/1: --password=hunter2 }
    says: "Deployment web/web: container front: args[1] holds a secret as plain text"
  - set: { /1/spec/template/spec/containers/0/args: [--password, hunter2] }
    says: "Deployment web/web: container front: args[1] holds a secret as plain text"
  - set: { /1/spec/template/spec/containers/0/command: [sh, -c, exec serve --api-key hunter2 --port 80] }
    says: "Deployment web/web: container front: command[2] holds a secret as plain text"
fine:
  - set: { /1/spec/template/spec/containers/0/args/1: --password-file=/run/secrets/password }
edges:
  fail:
    a secret in the command, beside arguments that are not known:
      {
        /1/spec/template/spec/containers/0/command: [--password=hunter2],
        /1/spec/template/spec/containers/0/args: (unknown),
      }
