export const otlpPort = 4318;

/** https://github.com/grafana/alloy/tree/v1.18.1/docs/sources/reference/components/otelcol */
export const relayingTraces = (endpoint: string): string => `
otelcol.receiver.otlp "pods" {
  http {
    endpoint = "0.0.0.0:${otlpPort}"
  }
${handedTo("processor.memory_limiter.pods")}
}

// A flood of spans is refused before it takes the logs down with it.
otelcol.processor.memory_limiter "pods" {
  check_interval = "1s"
  limit          = "200MiB"
${handedTo("processor.k8sattributes.pods")}
}

otelcol.processor.k8sattributes "pods" {
  filter {
    node = sys.env("K8S_NODE_NAME")
  }
  extract {
    metadata = ["k8s.namespace.name", "k8s.pod.name", "k8s.node.name"]
  }
${handedTo("exporter.otlphttp.site")}
}

otelcol.exporter.otlphttp "site" {
  client {
    endpoint = "${endpoint}"
  }
}
`;

const handedTo = (component: string): string => `  output {
    traces = [otelcol.${component}.input]
  }`;
