good:
  - apiVersion: v1
    kind: Service
    metadata: { name: store, namespace: web }
    spec: { type: LoadBalancer, selector: { app: store }, ports: [{ name: https, port: 9000 }] }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: store, namespace: web }
    spec:
      template:
        metadata: { labels: { app: store } }
        spec:
          containers:
            - name: store
              image: docker.io/example/store:1.0.0
              readinessProbe: { httpGet: { port: 9000, scheme: HTTPS } }
bad:
  - set: { /0/spec/ports/0: { name: http, port: 8080 } }
    says: "Service web/store serves plain HTTP at port 8080: whoever is in the same network reads its passwords and sessions"
  - set: { /1/spec/template/spec/containers/0/readinessProbe/httpGet/scheme: HTTP }
    says: "Service web/store serves plain HTTP at port 9000: whoever is in the same network reads its passwords and sessions"
fine:
  - set: { /0/spec/ports/0: { name: http, port: 8080 }, /0/spec/type: ClusterIP }
  - set:
      /0/spec/ports/0: { name: web, port: 80, targetPort: 8000 }
      /1/spec/template/spec/containers/0:
        {
          image: traefik,
          args: ["--entryPoints.web.address=:8000", "--entryPoints.web.http.redirections.entryPoint.to=:443"],
        }
    because: it only sends people on to HTTPS
edges:
  fail:
    a port of the nodes: { /0/spec/type: NodePort, /0/spec/ports: [{ port: 80 }] }
    plain protocols by their names:
      {
        /0/spec/ports:
          [
            { port: 1, appProtocol: kubernetes.io/h2c },
            { port: 2, appProtocol: kubernetes.io/ws },
            { port: 3, name: http-admin },
          ],
      }
    a liveness probe by the name of the port:
      {
        /1/spec/template/spec/containers/0:
          {
            image: store,
            ports: [{ name: other, containerPort: 1 }, { name: api, containerPort: 9000 }],
            livenessProbe: { httpGet: { port: api } },
          },
      }
    a startup probe by the number of a named port:
      {
        /0/spec/ports/0/targetPort: api,
        /1/spec/template/spec/containers/0:
          { image: store, ports: [{ name: api, containerPort: 9001 }], startupProbe: { httpGet: { port: 9001 } } },
      }
    a plain entry point of Traefik:
      {
        /1/spec/template/spec/containers/0:
          { image: traefik, command: ["--entryPoints.other.address=:1", "--entryPoints.web.address=0.0.0.0:9000/tcp"] },
      }
    an entry point whose TLS is off:
      {
        /1/spec/template/spec/containers/0:
          { image: traefik, args: ["--entryPoints.web.address=:9000", --entryPoints.web.http.tls=false] },
      }
    an entry point that sends people on to plain HTTP:
      {
        /1/spec/template/spec/containers/0:
          {
            image: traefik,
            args:
              [
                "--entryPoints.web.address=:9000",
                "--entryPoints.web.http.redirections.entryPoint.to=:80",
                --entryPoints.web.http.redirections.entryPoint.scheme=http,
              ],
          },
      }
  pass:
    the port of HTTPS: { /0/spec/ports: [{ port: 443 }] }
    UDP: { /0/spec/ports: [{ port: 80, protocol: UDP }] }
    encrypted protocols by their names:
      { /0/spec/ports: [{ port: 80, appProtocol: kubernetes.io/wss }, { port: 80, name: https }] }
    a probe of another port: { /1/spec/template/spec/containers/0/readinessProbe/httpGet: { port: 9001 } }
    plain pods in another namespace:
      { /1/spec/template/spec/containers/0/readinessProbe/httpGet/scheme: HTTP, /1/metadata/namespace: other }
    plain pods with only some of the labels:
      { /1/spec/template/spec/containers/0/readinessProbe/httpGet/scheme: HTTP, /0/spec/selector/tier: db }
    plain pods and no selector:
      { /1/spec/template/spec/containers/0/readinessProbe/httpGet/scheme: HTTP, /0/spec/selector: null }
    an entry point with TLS:
      {
        /0/spec/ports/0/name: http,
        /1/spec/template/spec/containers/0:
          { image: traefik, args: ["--entryPoints.web.address=:9000", --entryPoints.web.http.tls] },
      }
  not-seen:
    a port of which nothing is said: { /0/spec/ports: [{ name: constructor, port: 5432 }] }
