with: [deployment, networkPolicy]
bad:
  - set: { /1/spec/podSelector: { matchLabels: { app: web } } }
    says: "any pod of the cluster may connect to those of the namespace web: no NetworkPolicy there is for all pods and lets in only who is named"
  - set: { /1/spec/ingress/0: {} }
    says: "any pod of the cluster may connect to those of the namespace web: no NetworkPolicy there is for all pods and lets in only who is named"
  - set: { /1/spec/ingress/0/from/0: { namespaceSelector: {} } }
    says: "any pod of the cluster may connect to those of the namespace web: no NetworkPolicy there is for all pods and lets in only who is named"
fine:
  - set: { /1/spec/ingress: null }
    because: nobody is let in at all
edges:
  fail:
    every namespace, by a selector without labels:
      { /1/spec/ingress/0/from: [{ podSelector: {} }, { namespaceSelector: { matchLabels: {} } }] }
    every address: { /1/spec/ingress: [{ from: [{ podSelector: {} }] }, { from: [{ ipBlock: { cidr: 0.0.0.0/0 } }] }] }
    a policy for some pods, by an expression:
      { /1/spec/podSelector: { matchLabels: { app: web }, matchExpressions: [{ key: app, operator: Exists }] } }
    a policy about what goes out: { /1/spec/policyTypes: [Egress] }
    a policy of another namespace: { /1/metadata/namespace: other }
    two objects, of which one speaks:
      {
        /+:
          [
            { apiVersion: v1, kind: Pod, metadata: { name: a, namespace: web }, spec: { containers: [{ image: a }] } },
            {
              apiVersion: apps/v1,
              kind: DaemonSet,
              metadata: { name: b, namespace: web },
              spec: { containers: [{ image: b }] },
            },
          ],
        /1: null,
      }
  pass:
    one namespace: { /1/spec/ingress/0/from/0: { namespaceSelector: { matchLabels: { name: edge } } } }
    one network: { /1/spec/ingress/0/from/0: { ipBlock: { cidr: 10.0.20.0/24 } } }
    a policy without types: { /1/spec/policyTypes: null }
  unknown:
    one of two policies that is not known:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: NetworkPolicy,
            metadata: { name: other, namespace: web },
            spec: (unknown),
          },
      }
    callers of one of two policies that are not known:
      {
        /+:
          {
            apiVersion: networking.k8s.io/v1,
            kind: NetworkPolicy,
            metadata: { name: other, namespace: web },
            spec: { ingress: (unknown) },
          },
      }
