# Traces of all applications, kept for a week; Grafana shows them.
apiVersion: v1
kind: ConfigMap
metadata: { name: jaeger }
data:
  config.yaml: |
    service:
      extensions: [jaeger_storage, jaeger_query, healthcheckv2]
      pipelines:
        traces: { receivers: [otlp], processors: [batch], exporters: [jaeger_storage_exporter] }
    extensions:
      healthcheckv2: { use_v2: true, http: { endpoint: "0.0.0.0:13133" } }
      jaeger_query: { storage: { traces: disk } }
      jaeger_storage:
        backends:
          disk:
            badger:
              directories: { keys: /data/keys, values: /data/values }
              ephemeral: false
              ttl: { spans: 168h }
    receivers:
      otlp: { protocols: { grpc: { endpoint: "0.0.0.0:4317" }, http: { endpoint: "0.0.0.0:4318" } } }
    processors: { batch: {} }
    exporters: { jaeger_storage_exporter: { trace_storage: disk } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: traces }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: jaeger }
spec:
  # The database is open once.
  strategy: { type: Recreate }
  selector: { matchLabels: { app: jaeger } }
  template:
    metadata: { labels: { app: jaeger } }
    spec:
      automountServiceAccountToken: false
      securityContext:
        { runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: jaeger
          image: docker.io/jaegertracing/jaeger:2.23.0
          args: [--config, /etc/jaeger/config.yaml]
          ports: [{ containerPort: 4317 }, { containerPort: 4318 }, { containerPort: 16686 }]
          readinessProbe: { httpGet: { path: /status, port: 13133 } }
          resources: { requests: { memory: 128Mi, cpu: 50m }, limits: { memory: 512Mi } }
          securityContext:
            { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: config, mountPath: /etc/jaeger }, { name: traces, mountPath: /data }]
      volumes:
        - { name: config, configMap: { name: jaeger } }
        - { name: traces, persistentVolumeClaim: { claimName: traces } }
---
apiVersion: v1
kind: Service
metadata: { name: jaeger }
spec:
  selector: { app: jaeger }
  ports: [{ name: otlp-grpc, port: 4317 }, { name: otlp-http, port: 4318 }, { name: query, port: 16686 }]
---
# Machines outside of the cluster send their traces to a port of the nodes.
apiVersion: v1
kind: Service
metadata: { name: collector }
spec:
  selector: { app: jaeger }
  ports: [{ name: otlp-http, port: 4318 }]
