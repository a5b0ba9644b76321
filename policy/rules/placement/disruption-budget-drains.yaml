good:
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web, namespace: web }
    spec: { minAvailable: 1, selector: { matchLabels: { app: web } } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: web }
    spec:
      replicas: 2
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "nginx:1.29.3" }] } }
bad:
  - set: { /0/spec/minAvailable: 100% }
    says: "PodDisruptionBudget web/web lets none of 2 pods go: a node with one of them cannot be drained"
  - set: { /0/spec/minAvailable: 1, /1/spec/replicas: 1 }
    says: "PodDisruptionBudget web/web never lets its only pod go: a node with one of them cannot be drained"
fine:
  - set: { /0/spec/minAvailable: null, /0/spec/maxUnavailable: 1 }
edges:
  pass:
    a budget that cannot be met, which another rule says: { /0/spec/minAvailable: 3 }
    an autoscaler that leaves two:
      {
        /1/spec/replicas: 1,
        /+:
          {
            apiVersion: autoscaling/v2,
            kind: HorizontalPodAutoscaler,
            metadata: { name: web, namespace: web },
            spec: { minReplicas: 2, scaleTargetRef: { kind: Deployment, name: web } },
          },
      }
    autoscalers of other things:
      {
        /+:
          [
            {
              apiVersion: autoscaling/v2,
              kind: HorizontalPodAutoscaler,
              metadata: { name: a, namespace: web },
              spec: { scaleTargetRef: { kind: StatefulSet, name: web } },
            },
            {
              apiVersion: autoscaling/v2,
              kind: HorizontalPodAutoscaler,
              metadata: { name: b, namespace: web },
              spec: { scaleTargetRef: { kind: Deployment, name: other } },
            },
            {
              apiVersion: autoscaling/v2,
              kind: HorizontalPodAutoscaler,
              metadata: { name: c, namespace: other },
              spec: { scaleTargetRef: { kind: Deployment, name: web } },
            },
          ],
      }
    pods that an expression selects:
      { /0/spec/selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] } }
  fail:
    no pod may be unavailable: { /0/spec/minAvailable: null, /0/spec/maxUnavailable: 0 }
    one replica by default: { /1/spec/replicas: null }
    an autoscaler that may leave one:
      {
        /+:
          {
            apiVersion: autoscaling/v2,
            kind: HorizontalPodAutoscaler,
            metadata: { name: web, namespace: web },
            spec: { scaleTargetRef: { kind: Deployment, name: web } },
          },
      }
    a StatefulSet: { /1/kind: StatefulSet, /1/spec/replicas: 1 }
    pods that an operator makes, as a footprint states them:
      {
        /+:
          [
            {
              type: "isthmus:core:Service",
              name: db,
              props:
                {
                  site: home,
                  namespace: web,
                  footprint:
                    {
                      workloads:
                        [
                          { selector: { app: web }, members: { perSite: { home: 1 } } },
                          { selector: { app: other }, members: { perSite: { home: 3 } } },
                        ],
                    },
                },
            },
            {
              type: "isthmus:core:Service",
              name: far,
              props:
                {
                  site: home,
                  namespace: far,
                  footprint: { workloads: [{ selector: { app: web }, members: { perSite: { home: 3 } } }] },
                },
            },
          ],
        /1: null,
      }
  not-seen:
    pods of another namespace: { /1/metadata/namespace: other }
    pods with other labels: { /0/spec/selector: { matchExpressions: [{ key: app, operator: In, values: [other] }] } }
  not-applicable:
    no budget at all: { /0/spec/minAvailable: [1] }
