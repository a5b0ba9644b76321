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
