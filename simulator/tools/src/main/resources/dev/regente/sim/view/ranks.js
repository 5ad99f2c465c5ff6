/**
 * The roles and priorities of the nodes of a trace. A simulated run has them in its first line. In traces of real nodes, and in
 * those of release 0.12, they are in each node's own state and in what its peers learn of it, and can change with a restart.
 */
class Ranks {
  static OWN = /"roster\[\d+\]\.node":"(\d+)","roster\[\d+\]\.priority":"(-?\d+)","roster\[\d+\]\.role":"(\w+)"/g;
  static LEARNED = /"what":"Learn\[peer=Member\[id=n(\d+), role=(\w+), priority=(-?\d+)/;

  constructor(trace) {
    const {witnesses = [], priorities = []} = trace.head;
    /** By node: {from, witness, priority}, in the order of the events from which they hold. */
    this.reports = new Map(trace.nodes.map(id => [id, []]));
    if (witnesses.length || priorities.length) {
      trace.nodes.forEach((id, lane) => this.reports.get(id).push({from: 0, witness: witnesses.includes(id), priority: priorities[lane] ?? 0}));
    } else trace.lines.forEach((line, i) => this.read(line, i, trace.nodes[trace.lane[i]]));
    /** Whether more than the numbers decide who should lead. */
    this.matter = [...this.reports.values()].flat().some(each => each.witness || each.priority !== 0);
  }

  read(line, from, self) {
    const add = (id, role, priority) => this.reports.get(Number(id))?.push({from, witness: role === "WITNESS", priority: Number(priority)});
    const learned = Ranks.LEARNED.exec(line);
    if (learned) add(...learned.slice(1));
    if (!line.includes('"state":{')) return;
    for (const [, id, priority, role] of line.matchAll(Ranks.OWN)) if (Number(id) === self) add(id, role, priority);
  }

  /** Returns {witness, priority} of a node at event i. */
  of(id, i) {
    const reports = this.reports.get(id) ?? [];
    return reports.findLast(each => each.from <= i) ?? reports[0] ?? {witness: false, priority: 0};
  }

  /** Whether node a may lead at event i, and is preferred to node b. */
  prefers(a, b, i) {
    const one = this.of(a, i), other = this.of(b, i);
    return !one.witness && (one.priority === other.priority ? a > b : one.priority > other.priority);
  }
}
