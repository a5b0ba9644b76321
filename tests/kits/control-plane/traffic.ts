import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { getAt } from "@isthmus/core";
import { listAt, textAt } from "../../../cli/lib/charts/kubernetes.ts";
import type { Api } from "./api.ts";

/** How late the proxy learns of endpoints, in milliseconds. */
const lag = 2000;

interface Backend {
  readonly server: Server;
  readonly port: number;
  readonly preStop: number;
  deletedAt?: number;
}

/**
 * Requests to a Service. Pods and endpoints are those of the real controllers; each pod is a small web server that stops when the kubelet
 * would signal it, and the proxy follows the endpoints late.
 */
export class Traffic {
  private readonly backends = new Map<string, Backend>();
  private readonly views: { readonly at: number; readonly pods: readonly string[] }[] = [];

  constructor(
    private readonly api: Api,
    private readonly service: { readonly namespace: string; readonly name: string },
  ) {}

  /** Sends requests until `change` is done and the proxy knows of it. Returns who answered each, or `lost`. */
  async during(change: () => Promise<unknown>): Promise<readonly string[]> {
    let answers = ["lost"];
    while (answers.includes("lost")) answers = await this.round();
    let doneAt = Infinity;
    const changing = change().finally(() => (doneAt = Date.now()));
    try {
      while ((this.view()?.at ?? 0) <= doneAt) answers.push(...(await this.round()));
      await changing;
      return answers;
    } finally {
      for (const { server } of this.backends.values()) server.close();
    }
  }

  private view() {
    return this.views.findLast(({ at }) => at <= (this.views.at(-1)?.at ?? 0) - lag) ?? this.views[0];
  }

  private async round(): Promise<string[]> {
    await sleep(100);
    const { namespace, name } = this.service;
    const slices = await this.api.list({ apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", namespace });
    const ready = slices
      .filter((slice) => textAt(slice, "metadata", "labels", "kubernetes.io/service-name") === name)
      .flatMap((slice) => listAt(slice, "endpoints"))
      .filter((endpoint) => getAt(endpoint, "conditions.ready") === true);
    this.views.push({ at: Date.now(), pods: ready.map((endpoint) => textAt(endpoint, "targetRef", "name") ?? "") });
    await this.followPods();
    const { pods = [] } = this.view() ?? {};
    return pods.length === 0 ? ["lost"] : Promise.all(pods.map((pod) => this.ask(pod)));
  }

  private async followPods(): Promise<void> {
    const all = await this.api.list({ apiVersion: "v1", kind: "Pod", namespace: this.service.namespace });
    const pods = all.filter((pod) => textAt(pod, "metadata", "deletionTimestamp") === undefined);
    for (const pod of pods.filter(({ metadata }) => !this.backends.has(metadata.name))) {
      const server = createServer((_, response) => response.setHeader("connection", "close").end(pod.metadata.name));
      await once(server.listen(0, "127.0.0.1"), "listening");
      const preStop = 1000 * Number(getAt(pod, "spec.containers.0.lifecycle.preStop.sleep.seconds") ?? 0);
      this.backends.set(pod.metadata.name, { server, port: (server.address() as AddressInfo).port, preStop });
      // Without an address a pod is no endpoint. Nothing is sent there.
      const podIP = textAt(pod, "status", "podIP") ?? `10.42.9.${this.backends.size}`;
      await this.api.merge(pod, { status: { podIP, podIPs: [{ ip: podIP }] } }, "/status");
    }
    for (const [name, backend] of this.backends) {
      if (pods.some(({ metadata }) => metadata.name === name)) continue;
      backend.deletedAt ??= Date.now();
      if (Date.now() >= backend.deletedAt + backend.preStop) backend.server.close();
    }
  }

  private async ask(pod: string): Promise<string> {
    try {
      return await (await fetch(`http://127.0.0.1:${this.backends.get(pod)?.port ?? 0}/`)).text();
    } catch {
      return "lost";
    }
  }
}
