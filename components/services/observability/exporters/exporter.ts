import { singlePod, type Claim, type ClaimContext, type ClaimOf, type Workload } from "@isthmus/core";

type Context = ClaimContext<unknown>;

export const labelsOf = ({ instance }: Context) => ({ "app.kubernetes.io/instance": instance });

/** Only Prometheus may connect: an exporter asks whichever target a request names, with its own credentials. */
export const exporter = (context: Context, port: number): Workload => ({
  ...singlePod(context.site.name),
  name: "exporter",
  selector: labelsOf(context),
  requests: { memory: "32Mi", cpu: "10m" },
  limits: { memory: "128Mi" },
  admits: [{ port, from: ["metrics"] }],
});

export function scraped(context: Context, target: Omit<ClaimOf<"metrics">["targets"][number], "pods">): Claim[] {
  const ask = { targets: [{ pods: labelsOf(context), ...target }], alerts: [], dashboards: {} };
  return [{ capability: "metrics", id: context.instance, ask, from: context.from }];
}

export const listeningAt = (port: number) => ({
  ports: [{ name: "metrics", containerPort: port }],
  readinessProbe: { tcpSocket: { port: "metrics" } },
});
