with: [service, site]
good:
  - apiVersion: v1
    kind: Service
    metadata: { name: music, namespace: web, annotations: { metallb.io/loadBalancerIPs: 10.0.20.211 } }
    spec: { type: LoadBalancer, ports: [{ name: http, port: 80, nodePort: 30080 }] }
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: agent, namespace: web }
    spec:
      template:
        spec:
          containers:
            [{ name: agent, image: docker.io/example/agent:1.0.0, ports: [{ containerPort: 9000, hostPort: 9000 }] }]
bad:
  - set: { /2/metadata/annotations/metallb.io~1loadBalancerIPs: 203.0.113.7 }
    says: "Service web/music answers the internet at 203.0.113.7"
  - set:
      /0/offers: { ingress/public: { className: traefik-public, addresses: [10.0.20.200] } }
      /2/metadata/annotations/metallb.io~1loadBalancerIPs: 10.0.20.200
    says: "Service web/music answers the internet at 10.0.20.200, where the router sends what comes for the ingress"
  - set: { /1/topology/nodes/0/address: 203.0.113.10 }
    says:
      - "Service web/music opens port 30080 on nodes with addresses of the internet: k3s-a-server-1"
      - "DaemonSet web/agent opens port 9000 on nodes with addresses of the internet: k3s-a-server-1"
fine:
  - set: { /2/spec: { type: ClusterIP, ports: [{ port: 80 }] }, /1/topology/nodes/0/address: 10.0.20.10 }
edges:
  fail:
    a load balancer's own address, and an external one:
      { /2/spec/loadBalancerIP: 203.0.113.7, /2/spec/externalIPs: [203.0.113.8, not one] }
    one of several addresses:
      { /2/metadata/annotations/metallb.io~1loadBalancerIPs: "10.0.20.211,203.0.113.7 , 203.0.113.8" }
    another service: { /2/$parent: 0, /2/spec/loadBalancerIP: 203.0.113.7 }
    what only speaks of an ingress:
      {
        /1/topology/nodes/0/address: 203.0.113.10,
        /3/spec/template/spec/containers/0/args: [say --ingress-class=nginx],
        /3/spec/template/spec/hostPID: true,
        /2: null,
      }
    several ports on several nodes:
      {
        /1/topology/nodes/0/address: 203.0.113.10,
        /1/topology/nodes/1/address: 203.0.113.11,
        /2/spec: { type: NodePort, ports: [{ port: 80 }, { port: 443, nodePort: 30443 }] },
        /3: null,
      }
  pass:
    the ingress itself: { /2/$parent: 0, /0/offers: { ingress/public: {} }, /2/spec/loadBalancerIP: 203.0.113.7 }
    an ingress of somebody else, by its command:
      {
        /1/topology/nodes/0/address: 203.0.113.10,
        /3/spec/template/spec/containers/0/command: [--ingress-class=nginx],
        /2/spec/allocateLoadBalancerNodePorts: false,
      }
    a public node without open ports:
      {
        /1/topology/nodes/0/address: 203.0.113.10,
        /2/spec/type: ClusterIP,
        /3/spec/template/spec/containers/0/ports: [],
      }
  unknown:
    addresses of nodes that are not known:
      { /1/topology/nodes/0/address: (unknown), /1/topology/nodes/1/address: (unknown) }
  not-applicable:
    an ingress of somebody else, by its arguments:
      {
        /2/spec/loadBalancerIP: 203.0.113.7,
        /2/spec/selector: { app: edge },
        /3/spec/template/metadata: { labels: { app: edge } },
        /3/spec/template/spec/containers:
          [{ image: sidecar }, { image: traefik, args: [--log, --providers.kubernetesCRD] }],
      }
