import { unique } from "@isthmus/core";
import type { ServiceFacts } from "../facts.ts";
import { byOwner } from "../site.ts";
import type { Law } from "./law.ts";

/**
 * No schema says it: the API server checks it in Go, and containers of a pod share one network.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/core/validation/validation.go (validateContainerPorts, ValidateService)
 */
export const portsDistinct: Law = {
  id: "ports-distinct",
  sentence: "No pod and no Service has a port, or a port's name, twice.",
  fix: "Choose another number or name for the port that the service adds: the chart has one of its own there.",
  breaches: (site) =>
    byOwner(site).flatMap(({ release, facts }) =>
      [
        ...facts.services.map(({ name, ports }) => ({ at: `Service ${name}`, ports })),
        ...facts.pods.map(({ controller, name, containers }) => ({
          at: `${controller} ${name}`,
          ports: containers.filter(({ init }) => !init).flatMap(({ ports }) => ports),
        })),
      ].flatMap(({ at, ports }) => repeated(ports).map((what) => ({ release, at, problem: `it has ${what} twice` }))),
    ),
};

function repeated(ports: readonly Omit<ServiceFacts["ports"][number], "targetPort">[]): readonly string[] {
  const all = ports.flatMap(({ name = "", port, protocol = "TCP" }) => [
    `port ${port}/${protocol}`,
    ...(name === "" ? [] : [`a port named ${name}`]),
  ]);
  return unique(all.filter((one, index) => all.indexOf(one) !== index));
}
