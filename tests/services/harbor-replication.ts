type Json = Readonly<Record<string, unknown>>;

/** The stand-in's replication policies; rules by https://github.com/goharbor/harbor/tree/v2.15.1/src/controller/replication. */
export class Replication {
  readonly policies: Json[] = [];
  running = false;

  constructor(private readonly registries: ReadonlyMap<number, Json>) {}

  answer(operation: string, id: number, sent: Json): { status: number; body?: unknown } {
    if (operation === "GET /replication/policies") return { status: 200, body: this.policies };
    if (operation === "GET /replication/executions") return { status: 200, body: this.running ? [{ id: 77 }] : [] };
    if (operation === "PUT /replication/executions/{id}") {
      this.running &&= id !== 77;
      return { status: 200 };
    }
    if (!this.registries.has((sent["src_registry"] as { id: number }).id)) return { status: 400 };
    const isNew = operation.startsWith("POST");
    const index = isNew ? this.policies.length : id - 1;
    this.policies[index] = { ...sent, id: index + 1 };
    return { status: isNew ? 201 : 200 };
  }
}
