good:
  - apiVersion: traefik.io/v1alpha1
    kind: IngressRoute
    metadata: { name: shop, namespace: web }
    spec:
      entryPoints: [web]
      routes: [{ kind: Rule, match: Host(`shop.home.arpa`), services: [{ name: web, port: 80 }] }]
      tls: { secretName: shop-tls }
  - apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: photos, namespace: web }
    spec:
      ingressClassName: nginx
      rules: [{ host: photos.home.arpa }]
      tls: [{ hosts: ["*.home.arpa"], secretName: photos-tls }]
  - apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: home, namespace: web }
    spec: { gatewayClassName: home, listeners: [{ name: web, port: 8443, protocol: HTTPS }] }
  - apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: { name: wiki, namespace: web }
    spec:
      { parentRefs: [{ name: home }], hostnames: [wiki.home.arpa], rules: [{ backendRefs: [{ name: web, port: 80 }] }] }
  - apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata: { name: plain, namespace: web }
    spec: { gatewayClassName: home, listeners: [{ name: web, port: 8000, protocol: HTTP }] }
bad:
  - set: { /0/spec/tls: null }
    says: "IngressRoute web/shop (shop.home.arpa) is served over plain HTTP: whoever is on the way reads its passwords and sessions, and can change them"
  - set: { /1/spec/tls/0/hosts/0: other.home.arpa }
    says: "Ingress web/photos (photos.home.arpa) is served over plain HTTP: whoever is on the way reads its passwords and sessions, and can change them"
  - set: { /3/spec/parentRefs/0/name: plain }
    says: "HTTPRoute web/wiki (wiki.home.arpa) is served over plain HTTP: whoever is on the way reads its passwords and sessions, and can change them"
fine:
  - set: { /0/spec/tls: null, /0/spec/entryPoints/0: websecure }
    because: that port has TLS for all its routes
  - set: { /1/spec/tls/0/hosts: null }
    because: the certificate is for all its hosts
edges:
  pass:
    bare TCP: { /0/kind: IngressRouteTCP, /0/spec/tls: null }
    TLS by Traefik's annotation:
      { /1/spec/tls: null, /1/metadata/annotations: { traefik.ingress.kubernetes.io/router.tls: "true" } }
    a port with TLS by Traefik's annotation:
      { /1/spec/tls: null, /1/metadata/annotations: { traefik.ingress.kubernetes.io/router.entrypoints: " websecure" } }
    the very name, in one of two entries:
      { /1/spec/tls: [{ hosts: [a.home.arpa] }, { hosts: [b.home.arpa, Photos.home.arpa] }] }
    an entry for all hosts beside another: { /1/spec/tls: [{ hosts: [a.home.arpa] }, {}] }
    the port for measurements is no default:
      {
        /0/spec/tls: null,
        /0/spec/entryPoints: null,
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
                          --entryPoints.a.http.tls,
                          "--entryPoints.stats.address=:2",
                          --metrics.prometheus.entryPoint=stats,
                          --providers.kubernetesCRD.ingressClass=,
                        ],
                    },
                  ],
              },
          },
      }
    a Traefik of its own class:
      {
        /0/spec/tls: null,
        /0/spec/ingressClassName: home,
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
                          "--entryPoints.web.address=:1",
                          --entryPoints.web.http.tls,
                          --providers.kubernetesCRD.ingressClass=home,
                        ],
                    },
                  ],
              },
          },
      }
  fail:
    both ports by Traefik's annotation:
      {
        /1/spec/tls: null,
        /1/metadata/annotations: { traefik.ingress.kubernetes.io/router.entrypoints: "websecure, web" },
      }
    a wildcard one level too high: { /1/spec/rules/0/host: my.photos.home.arpa }
    any host, and a certificate for some: { /1/spec/rules/0/host: null }
    a port that does not exist: { /0/spec/tls: null, /0/spec/entryPoints: [other] }
    a Gateway with a plain listener, too: { /2/spec/listeners/1: { protocol: HTTP } }
    a second Gateway: { /3/spec/parentRefs/1: { name: plain } }
    a Gateway of another namespace: { /3/spec/parentRefs/0/namespace: other }
    a Gateway without listeners: { /2/spec/listeners: [] }
    a Traefik for Ingress objects of another class:
      {
        /0/spec/tls: null,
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
                          "--entryPoints.web.address=:1",
                          --entryPoints.web.http.tls,
                          --providers.kubernetesIngress.ingressClass=other,
                        ],
                    },
                  ],
              },
          },
      }
