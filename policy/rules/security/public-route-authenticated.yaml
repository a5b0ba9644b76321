with: [service, rateLimit, basicAuth, ingressRoute]
bad:
  - set: { /3/spec/routes/0/middlewares/1: null }
    says: "IngressRoute web/shop (shop.example.org) lets anybody on the internet in without a login"
  - set: { /2/spec/basicAuth/secret: "" }
    says: "IngressRoute web/shop (shop.example.org) lets anybody on the internet in without a login: the middleware web/authentication authenticates nobody: its basicAuth has no secret"
  - set: { /3/spec/routes/0/middlewares/1/name: nobody }
    says: "IngressRoute web/shop (shop.example.org) lets anybody on the internet in without a login: the middleware web/nobody does not exist in this stack"
  - set:
      /2/spec/basicAuth: null
      /0/claims/0/ask: { host: login.example.org, hasLogin: true, backend: { service: web } }
      /3/spec/routes/0/match: Host(`login.example.org`) || !Host(`shop.example.org`)
    says: "IngressRoute web/shop (spec.routes[0]) lets anybody on the internet in without a login"
fine:
  - set: { /2/spec: { forwardAuth: { address: "http://login.login.svc/verify" } } }
  - set:
      /2/spec: {}
      /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } }
    because: what it leads to asks by itself, as its service says
  - set:
      /2/spec: {}
      /0/offers: { ingress/private: { className: traefik-public } }
    because: the internet does not reach that class
edges:
  pass:
    digest authentication: { /2/spec: { digestAuth: { secret: users } } }
    a chain into another namespace:
      {
        /2/spec: { chain: { middlewares: [{ name: login, namespace: edge }] } },
        /+:
          {
            apiVersion: traefik.io/v1alpha1,
            kind: Middleware,
            metadata: { name: login, namespace: edge },
            spec: { basicAuth: { secret: users } },
          },
      }
    a middleware that our ingress has at its HTTPS port:
      {
        /3/spec/routes/0/middlewares: [],
        /0/offers: { ingress/public: { className: traefik-public, middlewares: [web/authentication] } },
      }
    an Ingress to what has a login:
      {
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { namespace: web },
            spec: { rules: [{ host: Shop.example.org, http: { paths: [{ backend: { service: { name: web } } }] } }] },
          },
      }
    an Ingress of a private class:
      {
        /0/offers: { ingress/private: { className: home } },
        /+: { apiVersion: networking.k8s.io/v1, kind: Ingress, spec: { ingressClassName: home, defaultBackend: {} } },
      }
    NGINX with a password:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { annotations: { nginx.ingress.kubernetes.io/auth-secret: users } },
            spec: { defaultBackend: {} },
          },
      }
    NGINX with certificates of clients:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { annotations: { nginx.ingress.kubernetes.io/auth-tls-secret: ca } },
            spec: { defaultBackend: {} },
          },
      }
    a route of Gateway API to what has a login:
      {
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /+:
          {
            apiVersion: gateway.networking.k8s.io/v1,
            kind: GRPCRoute,
            metadata: { namespace: web },
            spec: { hostnames: [shop.example.org], rules: [{ backendRefs: [{ name: web }] }] },
          },
      }
    a route of a private Gateway:
      {
        /0/offers: { ingress/private: { className: home } },
        /+:
          [
            {
              apiVersion: gateway.networking.k8s.io/v1,
              kind: Gateway,
              metadata: { name: home },
              spec: { gatewayClassName: home },
            },
            {
              apiVersion: gateway.networking.k8s.io/v1,
              kind: TCPRoute,
              spec: { parentRefs: [{ name: home }], rules: [{}] },
            },
          ],
      }
  fail:
    forwarding to nobody: { /2/spec: { forwardAuth: {}, digestAuth: {} } }
    a middleware that does something else: { /2/spec: { constructor: { secret: users }, basicAuth: yes } }
    a rate limit without effect is not the reason: { /2/spec: {}, /1/spec/rateLimit/average: 0 }
    a route that also leads somewhere:
      { /2/spec: {}, /3/spec/routes/0/services: [{ name: noop@internal }, { name: web }] }
    a service that only has such a word:
      { /2/spec: {}, /3/spec/routes/0/services: [{ name: web, note: noop@internal }] }
    a route that sends everybody on to plain HTTP:
      { /2/spec: { redirectScheme: { scheme: http } }, /3/spec/tls: null, /3/spec/entryPoints: [web] }
    no class, and a public ingress:
      {
        /2/spec: {},
        /0/claims: [],
        /3/metadata/annotations: null,
        /0/offers: { ingress/public: { className: a }, ingress/private: { className: b } },
      }
    an alias in capitals: { /2/spec: {}, /0/claims/0/ask: { aliases: [SHOP.example.org] } }
    a login at another backend:
      { /2/spec: {}, /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: other } } }
    a login at one of two backends:
      {
        /2/spec: {},
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /3/spec/routes/0/services/1: { name: admin },
      }
    a login and no backend:
      {
        /2/spec: {},
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /3/spec/routes/0/services: [],
      }
    a login at one of two hosts:
      {
        /2/spec: {},
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /3/spec/routes/0/match: Host(`shop.example.org`) || Host(`admin.example.org`),
      }
    a login at a host, and a regular expression:
      {
        /2/spec: {},
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /3/spec/routes/0/match: HostRegexp(`shop.example.org`),
      }
    a login by one of two claims:
      {
        /2/spec: {},
        /0/claims:
          [
            { capability: ingress/public, ask: { host: shop.example.org, hasLogin: true, backend: { service: web } } },
            { capability: ingress/public, ask: { host: shop.example.org, backend: { service: web } } },
          ],
      }
    a rule that no host matches:
      {
        /2/spec: {},
        /0/offers: { ingress/public: { className: traefik-public } },
        /3/spec/routes/0/match: Host(`a`) && Host(`b`),
      }
    a rule that cannot be read: { /2/spec: {}, /3/spec/routes/0/match: Host( }
    the same at another port, too:
      {
        /3/spec/routes/0/middlewares: [],
        /3/spec/entryPoints: [websecure, web],
        /0/offers: { ingress/public: { className: traefik-public, middlewares: [web/authentication] } },
      }
    the same at an ingress of another class:
      {
        /3/spec/routes/0/middlewares: [],
        /0/offers: { ingress/public: { className: other, middlewares: [web/authentication] } },
      }
    a middleware at one of two ports:
      {
        /3/spec/routes/0/middlewares: [],
        /3/spec/entryPoints: [a, B],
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
                          --entryPoints.a.http.middlewares=web/authentication,
                        ],
                    },
                  ],
              },
          },
      }
    a port that does not exist: { /3/spec/routes/0/middlewares: [], /3/spec/entryPoints: [other] }
    bare UDP: { /3/kind: IngressRouteUDP }
    an Ingress for every name of a domain, and for all others:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { namespace: web },
            spec: { rules: [{ host: "*.example.org" }, { host: "" }, {}], defaultBackend: {} },
          },
      }
    the same to another namespace, with a filter of another kind:
      {
        /0/claims/0/ask: { host: shop.example.org, hasLogin: true, backend: { service: web } },
        /+:
          {
            apiVersion: gateway.networking.k8s.io/v1,
            kind: HTTPRoute,
            metadata: { namespace: web },
            spec:
              {
                hostnames: [shop.example.org],
                rules:
                  [
                    {
                      backendRefs: [{ name: web, namespace: other }],
                      filters: [{ extensionRef: { kind: Other, name: authentication } }],
                    },
                  ],
              },
          },
      }
    bare routes of Gateway API:
      {
        /+:
          [
            { apiVersion: gateway.networking.k8s.io/v1, kind: TLSRoute, spec: { rules: [{}] } },
            { apiVersion: gateway.networking.k8s.io/v1, kind: UDPRoute, spec: { rules: [{}] } },
          ],
      }
  unknown:
    a Secret that is not known: { /2/spec/basicAuth/secret: (unknown) }
    a section that is not known: { /2/spec/basicAuth: (unknown) }
    a name that is not known, in a chain: { /2/spec: { chain: { middlewares: [{ name: (unknown) }] } } }
    annotations that are not known: { /3/metadata: (unknown) }
    TLS that is not known: { /3/spec/tls: (unknown) }
    a Secret of TLS that is not known: { /2/spec: {}, /3/spec/tls/secretName: (unknown) }
  not-seen:
    a plugin: { /2/spec: { plugin: { oidc: {} } } }
    a class of which nothing is said: { /2/spec: {}, /0/claims: [] }
    no class, and no ingress: { /2/spec: {}, /0/claims: [], /3/metadata/annotations/kubernetes.io~1ingress.class: "" }
    a private name: { /2/spec: {}, /3/spec/routes/0/match: Host(`admin.site-a.home.arpa`) }
  not-applicable:
    no routes: { /3/spec/routes: [] }
    a route that sends everybody on to HTTPS:
      { /2/spec: { redirectScheme: { scheme: https } }, /3/spec/tls: null, /3/spec/entryPoints: [web] }
    no class, and only a private ingress:
      { /2/spec: {}, /0/claims: [], /3/metadata/annotations: null, /0/offers: { ingress/private: { className: b } } }
