/** Variables as an inventory states them: templates are not evaluated. */
export type Variables = Readonly<Record<string, unknown>>;

/** A host of an Ansible inventory, with every group that it is in, directly or not. */
export interface Host {
  readonly variables: Variables;
  readonly groups: ReadonlySet<string>;
}

/** What the files in `group_vars` or `host_vars` beside an inventory say of a group or a host. */
export type VariablesBeside = (folder: "group_vars" | "host_vars", name: string) => Variables;

/** Hosts and groups, collected while an inventory is read. */
export class Groups {
  readonly #hosts = new Map<string, Host>();
  readonly #parents = new Map<string, Set<string>>();
  readonly #variables = new Map<string, Variables>();

  /** `pattern` may have ranges and a port: `pi-[01:03]:2222`. */
  addHosts(pattern: string, group: string, variables: Variables): void {
    const [, names = pattern, port] = /^(.*):(\d+)$/.exec(pattern) ?? [];
    const reached = port === undefined ? {} : { ansible_port: Number(port) };
    for (const name of expand(names)) {
      const known = this.#hosts.get(name);
      this.#hosts.set(name, {
        variables: { ...reached, ...known?.variables, ...variables },
        groups: new Set(known?.groups).add(group),
      });
    }
  }

  addChild(parent: string, child: string): void {
    this.#parents.set(child, new Set(this.#parents.get(child)).add(parent));
  }

  addVariables(group: string, variables: Variables): void {
    this.#variables.set(group, { ...this.#variables.get(group), ...variables });
  }

  /**
   * Every host with the variables that hold for it. Later ones win: the inventory's for groups, `group_vars`, the inventory's for
   * the host, `host_vars`. Among groups the deeper one wins, then the one with the higher priority, then the later name.
   */
  hosts(beside: VariablesBeside): ReadonlyMap<string, Host> {
    const priority = (group: string): number => Number(this.#variables.get(group)?.["ansible_group_priority"] ?? 1);
    const whole = [...this.#hosts].map(([name, host]): [string, Host] => {
      const groups = new Set(["all", ...host.groups]);
      for (const group of groups) for (const parent of this.#parents.get(group) ?? []) groups.add(parent);
      const ordered = [...groups]
        .sort()
        .sort((one, other) => this.#depth(one) - this.#depth(other) || priority(one) - priority(other));
      const layers = [
        ...ordered.map((group) => this.#variables.get(group) ?? {}),
        ...ordered.map((group) => beside("group_vars", group)),
        host.variables,
        beside("host_vars", name),
      ];
      const stated = layers.flatMap((layer) => Object.entries(layer));
      const variables = Object.fromEntries(stated.filter(([key]) => key !== "ansible_group_priority"));
      return [name, { variables, groups }];
    });
    return new Map(whole);
  }

  #depth(group: string, below: readonly string[] = []): number {
    if (group === "all" || below.includes(group)) return 0;
    const parents = [...(this.#parents.get(group) ?? [])];
    return 1 + Math.max(0, ...parents.map((parent) => this.#depth(parent, [...below, group])));
  }
}

/** The names of a pattern with ranges such as `[1:3]`, `[01:10:2]` or `[a:c]`. Both ends belong to a range. */
function expand(pattern: string): readonly string[] {
  const [range, first = "", last = "", step = "1"] = /\[(\d*|[a-z]):(\d+|[a-z])(?::([1-9]\d*))?\]/.exec(pattern) ?? [];
  if (range === undefined) return [pattern];
  const base = /[a-z]/.test(last) ? 36 : 10;
  const names: string[] = [];
  for (let at = parseInt(first || "0", base); at <= parseInt(last, base); at += Number(step))
    names.push(...expand(pattern.replace(range, at.toString(base).padStart(first.length, "0"))));
  return names;
}
