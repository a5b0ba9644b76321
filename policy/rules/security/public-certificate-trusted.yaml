with: [service, ingressRoute]
good:
  - apiVersion: cert-manager.io/v1
    kind: Certificate
    metadata: { name: shop, namespace: web }
    spec: { secretName: shop-tls, dnsNames: [shop.example.org], issuerRef: { kind: ClusterIssuer, name: public } }
  - apiVersion: cert-manager.io/v1
    kind: ClusterIssuer
    metadata: { name: public }
    spec: { acme: { server: "https://acme-v02.api.letsencrypt.org/directory" } }
bad:
  - set: { /3/spec: { selfSigned: {} } }
    says: "IngressRoute web/shop (shop.example.org) shows the internet a certificate that no browser trusts: one of ClusterIssuer public, a CA of its own"
  - set: { /3/spec/acme/server: "https://acme-staging-v02.api.letsencrypt.org/directory" }
    says: "IngressRoute web/shop (shop.example.org) shows the internet a certificate that no browser trusts: one of ClusterIssuer public, which is for tests"
  - set: { /1/spec/tls: {}, /2/spec/dnsNames: [] }
    says: "IngressRoute web/shop (shop.example.org) shows the internet a certificate that no browser trusts: one that the ingress makes and signs by itself, as none is named"
fine:
  - set: { /1/spec/tls: { certResolver: letsencrypt } }
  - set: { /1/spec/tls: {} }
    because: Traefik finds the certificate by its name
  - set: { /3/spec: { selfSigned: {} }, /0/offers: { ingress/private: { className: traefik-public } } }
    because: the internet does not reach that class
edges:
  fail:
    a CA of its own: { /3/spec: { ca: { secretName: ca } } }
    a CA in Vault: { /3/spec: { vault: {} } }
    a ClusterIssuer by an annotation:
      { /1/metadata/annotations/cert-manager.io~1cluster-issuer: public, /3/spec: { selfSigned: {} }, /2: null }
    an Issuer by an annotation:
      {
        /1/metadata/annotations/cert-manager.io~1issuer: public,
        /3/kind: Issuer,
        /3/metadata/namespace: web,
        /3/spec: { selfSigned: {} },
        /2: null,
      }
    no certificate for that name: { /1/spec/tls: {}, /2/spec/dnsNames: [other.example.org] }
    a certificate for one of two hosts:
      { /1/spec/tls: {}, /1/spec/routes/0/match: Host(`shop.example.org`) || Host(`b.example.org`) }
    any host: { /1/spec/tls: {}, /1/spec/routes/0/match: PathPrefix(`/`) }
    an Ingress:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: Ingress,
            metadata: { namespace: web },
            spec: { rules: [{ host: shop.example.org }], tls: [{ secretName: shop-tls }, {}] },
          },
        /3/spec: { selfSigned: {} },
        /1: null,
      }
  pass:
    ZeroSSL: { /3/spec/acme/server: "https://acme.zerossl.com/v2/DV90" }
    Google: { /3/spec/acme/server: "https://dv.acme-v02.api.pki.goog/directory" }
    an Issuer of the same namespace: { /2/spec/issuerRef/kind: null, /3/kind: Issuer, /3/metadata/namespace: web }
    one of a certificate's names: { /1/spec/tls: {}, /2/spec/dnsNames: [other.example.org, shop.example.org] }
  not-seen:
    another directory: { /3/spec/acme/server: "https://ca.home.arpa/acme" }
    no directory: { /3/spec/acme: {} }
    an issuer of another name: { /2/spec/issuerRef/name: other }
    an Issuer of another namespace: { /2/spec/issuerRef/kind: null, /3/kind: Issuer, /3/metadata/namespace: other }
    a certificate in another namespace: { /2/metadata/namespace: other }
    a Secret that holds no certificate:
      {
        /+:
          { apiVersion: v1, kind: Secret, metadata: { name: shop-tls, namespace: web }, stringData: { tls.crt: none } },
        /2: null,
      }
    a Gateway in another namespace:
      {
        /+:
          [
            {
              apiVersion: gateway.networking.k8s.io/v1,
              kind: Gateway,
              metadata: { name: edge, namespace: edge },
              spec:
                {
                  listeners:
                    [
                      {
                        protocol: HTTPS,
                        tls: { certificateRefs: [{ name: own }, { name: shop-tls, namespace: web }] },
                      },
                    ],
                },
            },
            {
              apiVersion: gateway.networking.k8s.io/v1,
              kind: HTTPRoute,
              metadata: { namespace: web },
              spec: { parentRefs: [{ name: edge, namespace: edge }], hostnames: [shop.example.org], rules: [{}] },
            },
          ],
        /1: null,
      }
  not-applicable:
    plain HTTP: { /1/spec/tls: null, /1/spec/entryPoints: [web] }
  unknown:
    a Secret that is not known:
      {
        /+:
          { apiVersion: v1, kind: Secret, metadata: { name: shop-tls, namespace: web }, data: { tls.crt: (unknown) } },
        /2: null,
      }
