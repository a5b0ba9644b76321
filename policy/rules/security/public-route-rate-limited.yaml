with: [service, rateLimit, basicAuth, ingressRoute]
bad:
  - set: { /1/spec/rateLimit/average: 0 }
    says: "IngressRoute web/shop (shop.example.org) has no rate limit: anybody on the internet can try passwords, or keep it busy, as fast as the line allows: the middleware web/rate-limit limits nothing: its average is 0"
  - set: { /3/spec/routes/0/middlewares/0: { name: authentication } }
    says: "IngressRoute web/shop (shop.example.org) has no rate limit: anybody on the internet can try passwords, or keep it busy, as fast as the line allows"
fine:
  - set: { /3/spec/routes/0/middlewares/0/name: web-rate-limit@kubernetescrd }
  - set: { /1/spec/rateLimit/average: 0, /3/spec/routes/0/services: [{ name: noop@internal, kind: TraefikService }] }
    because: it leads nowhere
edges:
  pass:
    an average as a text: { /1/spec/rateLimit/average: "5" }
    NGINX with a limit a minute:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { annotations: { nginx.ingress.kubernetes.io/limit-rpm: "60" } },
            spec: { defaultBackend: {} },
          },
      }
    NGINX with a limit of connections:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { annotations: { nginx.ingress.kubernetes.io/limit-connections: "9" } },
            spec: { defaultBackend: {} },
          },
      }
  fail:
    an average that is no number: { /1/spec/rateLimit/average: true }
    two middlewares that do not exist: { /3/spec/routes/0/middlewares: [{ name: a }, { name: b }] }
    a limit at one of two ports:
      {
        /3/spec/routes/0/middlewares: [],
        /3/spec/entryPoints: [a, b],
        /+:
          {
            apiVersion: v1,
            kind: Pod,
            spec:
              {
                containers:
                  [
                    {
                      image: traefik,
                      args:
                        [
                          "--entryPoints.a.address=:1",
                          "--entryPoints.b.address=:2",
                          --entryPoints.a.http.middlewares=web/rate-limit,
                        ],
                    },
                  ],
              },
          },
      }
    a port that does not exist: { /3/spec/routes/0/middlewares: [], /3/spec/entryPoints: [other] }
    NGINX with a limit of 0, which is none:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { annotations: { nginx.ingress.kubernetes.io/limit-rps: "0" } },
            spec: { defaultBackend: {} },
          },
      }
  unknown:
    an average that is not known: { /1/spec/rateLimit/average: (unknown) }
    a middleware that is not known: { /1/spec: (unknown) }
  not-seen:
    a plugin: { /1/spec: { plugin: { limit: {} } } }
  not-applicable:
    bare TCP: { /3/kind: IngressRouteTCP }
