/** A trace in memory: its lines, and flat arrays with the data that the picture needs for every frame. */
class RunTrace {
  static QUIET = new Set(["HEARTBEAT", "ACK", "NACK", "PRECHECK", "PRECHECK-ANSWER", "GREETING", "HOP-ACK"]);
  /** The fates of a message that never reaches its receiver. */
  static LOST = new Set(["lost", "cut", "unmatched"]);

  /** Timers that are no timeout: they pace a node's own work, or repeat what its lease shows. */
  static PACING = /^(HEARTBEAT|SEND|CHECK|PERIOD|PROBE|STABLE|RENEWAL|AT-RISK|LEAD-END|REGISTER-LOOK)$/;

  /** Whether messages of a type are routine. Of a user's messages, only heartbeats are. */
  static isQuiet(head, type) { return RunTrace.QUIET.has(type) && (type === "HEARTBEAT" || !/^(class|process):/.test(head.algorithm)); }

  static isReal(head) { return head.origin === "nodes" || head.origin === "node"; }

  constructor(text) {
    this.head = null;
    this.end = null;
    this.violations = [];
    const lines = [];
    for (let from = 0; from < text.length;) {
      let to = text.indexOf("\n", from);
      if (to < 0) to = text.length;
      if (to > from) lines.push(text.slice(from, to));
      from = to + 1;
    }
    this.lines = [];
    const parsed = [];
    for (const line of lines) {
      let object;
      try { object = JSON.parse(line); } catch { continue; } // an incomplete last line
      // a number of JavaScript has 53 bits, and a seed 64
      if (object.format !== undefined && Math.abs(object.seed) > Number.MAX_SAFE_INTEGER) object.seed = /[{,]\s*"seed"\s*:\s*"?([^,}"\s]+)/.exec(line)[1];
      if (object.format !== undefined) this.head = this.head || object;
      else if (object.violation !== undefined) this.violations.push(object);
      else if (object.end !== undefined) this.end = object;
      else if (object.event !== undefined) { parsed.push(object); this.lines.push(line); }
    }
    if (!this.head || this.head.format !== "regente-trace") throw new Error("no regente-trace");
    if (this.head.version !== 1) throw new Error("regente-trace version " + this.head.version);
    this.index(parsed);
  }

  index(events) {
    const n = this.size = events.length;
    this.nodes = this.head.nodes;
    const laneOf = new Map(this.nodes.map((id, lane) => [id, lane]));
    this.laneOf = laneOf;
    this.at = new Float64Array(n);
    this.lane = new Int16Array(n).fill(-1);
    this.kind = new Uint8Array(n);
    this.loud = new Uint8Array(n);
    this.kinds = [];
    this.types = [];
    this.elections = [];
    this.told = [];
    this.timeouts = []; // {from, to}: the events that set a timer, and at which it expired
    this.eventsOf = this.nodes.map(() => []);
    this.partsOf = this.nodes.map(() => new Set());
    this.roles = this.nodes.map(() => []);
    this.gaps = [];
    this.leases = this.nodes.map(() => []);
    this.expired = [];
    this.cuts = [];
    const sends = new Map();
    const m = this.m = {send: [], receive: [], from: [], to: [], type: [], fate: [], number: [], sentIn: []};
    const typeIndex = new Map(), kindIndex = new Map();
    const numbered = (map, list, word) => {
      let k = map.get(word);
      if (k === undefined) { k = list.length; list.push(word); map.set(word, k); }
      return k;
    };
    const add = (send, receive, from, to, type, fate, id) => {
      m.send.push(send); m.receive.push(receive); m.from.push(from); m.to.push(to);
      m.type.push(numbered(typeIndex, this.types, type)); m.fate.push(fate); m.number.push(id);
      return m.send.length - 1;
    };
    this.messageAt = new Int32Array(n).fill(-1);
    const open = new Map();
    let cutFrom = -1, cutPairs = [];
    for (let i = 0; i < n; i++) {
      const e = events[i];
      const lane = e.node === undefined ? -1 : laneOf.get(e.node) ?? -1;
      this.at[i] = e.at;
      this.lane[i] = lane;
      this.kind[i] = numbered(kindIndex, this.kinds, e.kind);
      if (lane >= 0) this.eventsOf[lane].push(i);
      if (lane >= 0 && e.state) this.partsOf[lane].add(e.part);
      let loud = e.kind === "started" || e.kind === "crashed" || e.kind === "paused" || e.kind === "resumed" || e.kind === "asked";
      if (e.kind === "timer" && e.cause !== undefined && !RunTrace.PACING.test(e.what)) this.timeouts.push({from: this.find(e.cause, events), to: i});
      if (e.message) {
        loud = loud || !RunTrace.isQuiet(this.head, e.message.type);
        const known = sends.get(e.message.id);
        if (known !== undefined && known.length > 0) {
          const k = known[0];
          if (m.receive[k] < 0) { m.receive[k] = i; this.messageAt[i] = k; }
          else this.messageAt[i] = add(m.send[k], i, m.from[k], m.to[k], this.types[m.type[k]], "copy", e.message.id);
          if (e.kind === "dropped") m.fate[this.messageAt[i]] = "dropped";
        } else {
          const from = laneOf.get(e.message.from);
          if (from !== undefined && lane >= 0) this.messageAt[i] = add(-1, i, from, lane, e.message.type, "unsent", e.message.id);
        }
      }
      if (e.sent && lane >= 0) {
        for (const s of e.sent) {
          const to = laneOf.get(s.to);
          if (to === undefined) continue;
          const k = add(i, -1, lane, to, s.type, s.fate || "", s.id);
          if (sends.has(s.id)) sends.get(s.id).push(k); else sends.set(s.id, [k]);
          loud = loud || !RunTrace.isQuiet(this.head, s.type);
        }
      }
      if (e.notices) {
        for (const notice of e.notices) {
          if (notice.startsWith("Elected[")) this.elections.push(i);
          loud = loud || !notice.startsWith("LeadUntil");
        }
      }
      if (e.explained) {
        this.told.push(i);
        loud = true;
      }
      this.loud[i] = loud ? 1 : 0;
      if (lane >= 0) {
        if (e.role !== undefined) this.roles[lane].push({from: i, role: e.role, term: e.term || 0, leader: e.leader ?? null});
        if (e.leadUntil !== undefined) this.leases[lane].push({from: i, until: e.leadUntil});
        if (e.kind === "crashed" || e.kind === "paused") { this.close(open, lane, i); open.set(lane, {lane, from: i, to: -1, what: e.kind === "crashed" ? "down" : "paused"}); }
        else if (e.kind === "started" || e.kind === "resumed") this.close(open, lane, i);
      }
      if (e.cuts) {
        if (cutPairs.length) this.cuts.push({from: cutFrom, to: i, pairs: cutPairs});
        cutFrom = i;
        cutPairs = e.cuts.map(p => p.split(">").map(Number));
      }
    }
    if (cutPairs.length) this.cuts.push({from: cutFrom, to: n, pairs: cutPairs});
    for (const lane of [...open.keys()]) this.close(open, lane, n);
    for (let lane = 0; lane < this.nodes.length; lane++) { // down from the start
      const first = this.eventsOf[lane].find(i => events[i].kind === "started");
      const idle = i => events[i].kind === "dropped"; // a message to a node that was down
      if (first === undefined ? this.eventsOf[lane].every(idle) : first > 0 && events[first].at > 0) {
        this.gaps.push({lane, from: 0, to: first === undefined ? n : first, what: "down"});
      }
    }
    this.gaps.sort((a, b) => a.from - b.from);
    this.cuts.forEach(cut => { cut.label = RunTrace.cutLabel(cut.pairs, this.nodes); });
    this.roles.forEach(list => list.forEach((each, k) => { each.to = k + 1 < list.length ? list[k + 1].from : n; }));
    for (const key of ["send", "receive"]) m[key] = Int32Array.from(m[key]);
    for (const key of ["from", "to", "type"]) m[key] = Int16Array.from(m[key]);
    this.quiet = this.types.map(type => RunTrace.isQuiet(this.head, type));
    this.sends();
    this.expiries();
    this.leaders();
    for (const v of this.violations) v.index = Math.max(0, Math.min(n - 1, this.find(v.event, events)));
    this.violations.sort((a, b) => a.index - b.index);
    this.eventNumber = Float64Array.from(events, e => e.event);
  }

  close(open, lane, at) {
    const gap = open.get(lane);
    if (gap) { gap.to = at; this.gaps.push(gap); open.delete(lane); }
  }

  find(number, events) {
    let lo = 0, hi = events.length - 1;
    while (lo < hi) { const mid = (lo + hi + 1) >> 1; if (events[mid].event <= number) lo = mid; else hi = mid - 1; }
    return lo;
  }

  /** Sorts the messages by the event that sent them, and collects the few with a very long transit. */
  sends() {
    const m = this.m, n = m.send.length;
    const order = Int32Array.from({length: n}, (_, k) => k);
    const first = k => m.send[k] >= 0 ? m.send[k] : m.receive[k];
    order.sort((a, b) => first(a) - first(b));
    m.order = order;
    m.first = Int32Array.from(order, first);
    m.long = [];
    for (let k = 0; k < n; k++) if (m.send[k] >= 0 && m.receive[k] - m.send[k] > RunTrace.LONG) m.long.push(k);
    m.out = new Map(); // filled on demand
  }

  /** Finds the periods in which a leader's lease had expired although it had not reported that. */
  expiries() {
    this.leases.forEach((list, lane) => list.forEach((lease, k) => {
      const role = this.role(lane, lease.from);
      if (!role || role.role !== "leader") return;
      const end = Math.min(role.to, k + 1 < list.length ? list[k + 1].from : this.size);
      const over = RunTrace.lower(this.at, lease.until), next = list[k + 1];
      if (next && next.until > this.at[next.from] && this.kinds[this.kind[next.from]] === "resumed") return; // its clock was stopped, too
      if (over < end) this.expired.push({lane, from: Math.max(over, lease.from + 1), to: end});
    }));
    this.expired.sort((a, b) => a.from - b.from);
  }

  static LONG = 1500;

  /** Computes the leaders over the run: {from, to, lanes}. */
  leaders() {
    const steps = [];
    this.roles.forEach((list, lane) => list.forEach(each => steps.push([each.from, lane, each.role === "leader"])));
    this.expired.forEach(each => {
      steps.push([each.from, each.lane, false]);
      if (each.to < this.size && this.role(each.lane, each.to).role === "leader") steps.push([each.to, each.lane, true]);
    });
    steps.sort((a, b) => a[0] - b[0]);
    const now = new Set();
    this.reigns = [];
    for (const [at, lane, leads] of steps) {
      if (leads === now.has(lane)) continue;
      if (leads) now.add(lane); else now.delete(lane);
      const back = this.reigns[this.reigns.length - 1];
      if (back && back.from === at) back.lanes = [...now]; else this.reigns.push({from: at, lanes: [...now]});
    }
    this.reigns.forEach((each, k) => { each.to = k + 1 < this.reigns.length ? this.reigns[k + 1].from : this.size; });
  }

  static cutLabel(pairs, nodes) {
    const cut = new Set(pairs.map(p => p[0] + ">" + p[1]));
    const touched = nodes.filter(id => pairs.some(p => p[0] === id || p[1] === id));
    const groups = [];
    const seen = new Set();
    for (const id of touched) {
      if (seen.has(id)) continue;
      const group = [id];
      seen.add(id);
      for (let g = 0; g < group.length; g++) {
        for (const other of touched) {
          if (!seen.has(other) && !cut.has(group[g] + ">" + other) && !cut.has(other + ">" + group[g])) { seen.add(other); group.push(other); }
        }
      }
      groups.push(group.sort((a, b) => a - b));
    }
    let between = 0;
    for (let a = 0; a < groups.length; a++) for (let b = a + 1; b < groups.length; b++) between += 2 * groups[a].length * groups[b].length;
    if (groups.length > 1 && between === pairs.length) return groups.map(g => g.join(" ")).join(" | ");
    const shown = pairs.slice(0, 6).map(p => p[0] + "→" + p[1]).join(", ");
    return shown + (pairs.length > 6 ? ", … (" + pairs.length + ")" : "");
  }

  /** Whether this is a real node whose trace was not given. */
  lacksTrace(lane) { return RunTrace.isReal(this.head) && this.eventsOf[lane].length === 0; }

  event(i) { return JSON.parse(this.lines[i]); }

  /** Returns the messages that event i sent. */
  sentBy(i) {
    const m = this.m, found = [];
    for (let p = RunTrace.lower(m.first, i); p < m.first.length && m.first[p] === i; p++) if (m.send[m.order[p]] === i) found.push(m.order[p]);
    return found;
  }

  /** Returns the first index in a sorted array whose value is not less. */
  static lower(array, value, size = array.length) {
    let lo = 0, hi = size;
    while (lo < hi) { const mid = (lo + hi) >> 1; if (array[mid] < value) lo = mid + 1; else hi = mid; }
    return lo;
  }

  /** Returns the last segment of a list that begins at or before an event. */
  static segment(list, i) {
    let lo = 0, hi = list.length - 1, found = null;
    while (lo <= hi) { const mid = (lo + hi) >> 1; if (list[mid].from <= i) { found = list[mid]; lo = mid + 1; } else hi = mid - 1; }
    return found;
  }

  role(lane, i) { return RunTrace.segment(this.roles[lane], i); }

  gapAt(lane, i) { return this.gaps.find(gap => gap.lane === lane && gap.from <= i && i < gap.to) || null; }

  /** Returns the state of a node after event i, by part, with the changes by its last event. */
  stateAt(lane, i) {
    const list = this.eventsOf[lane];
    const last = RunTrace.lower(list, i + 1) - 1;
    const parts = new Map();
    const base = new Set();
    const trail = [];
    for (let p = last; p >= 0 && base.size < this.partsOf[lane].size; p--) {
      const line = this.lines[list[p]];
      if (line.includes('"kind":"crashed"') && base.size > 0) break; // the process before
      if (line.includes('"state":{') || line.includes('"change":{')) {
        const e = JSON.parse(line);
        if (!base.has(e.part)) { trail.push(e); if (e.state) base.add(e.part); }
      }
    }
    const lastEvent = last >= 0 ? list[last] : -1;
    let changes = new Map();
    for (let t = trail.length - 1; t >= 0; t--) {
      const e = trail[t];
      const part = parts.get(e.part) || parts.set(e.part, new Map()).get(e.part);
      const now = new Map();
      if (e.state) { part.clear(); for (const key in e.state) { part.set(key, e.state[key]); } }
      else {
        for (const key in e.change) {
          now.set(key, part.has(key) ? part.get(key) : null);
          if (e.change[key] === null) part.delete(key); else part.set(key, e.change[key]);
        }
      }
      changes = e.event === this.eventNumber[lastEvent] ? new Map([...now].map(([k, v]) => [e.part + "/" + k, v])) : new Map();
    }
    return {parts, changes, event: lastEvent};
  }

  /** Returns the vector clock of event i. */
  vector(i) {
    if (!this.clocks) this.computeClocks();
    return this.clocks ? this.clocks.subarray(i * this.nodes.length, (i + 1) * this.nodes.length) : null;
  }

  computeClocks() {
    const n = this.size, w = this.nodes.length;
    if (n * w > 2e7) return;
    const clocks = new Int32Array(n * w), latest = new Int32Array(w).fill(-1);
    this.place = new Int32Array(n);
    for (let i = 0; i < n; i++) {
      const lane = this.lane[i];
      if (lane < 0) continue;
      if (latest[lane] >= 0) clocks.copyWithin(i * w, latest[lane] * w, latest[lane] * w + w);
      const k = this.messageAt[i];
      if (k >= 0 && this.m.send[k] >= 0 && this.m.fate[k] !== "dropped") {
        const s = this.m.send[k] * w;
        for (let j = 0; j < w; j++) if (clocks[s + j] > clocks[i * w + j]) clocks[i * w + j] = clocks[s + j];
      }
      this.place[i] = this.kinds[this.kind[i]] === "dropped" ? clocks[i * w + lane] : ++clocks[i * w + lane];
      latest[lane] = i;
    }
    this.clocks = clocks;
  }

  /** Returns the events that happened before event i, and i itself: 1 for each of them. */
  past(i) {
    if (this.pastOf === i) return this.causes;
    const causes = new Uint8Array(this.size), reached = new Uint8Array(this.nodes.length);
    causes[i] = 1;
    for (let j = i; j >= 0; j--) {
      const lane = this.lane[j], met = this.kinds[this.kind[j]] !== "dropped"; // a dropped message has no effect on the node
      if (!causes[j] && !(lane >= 0 && reached[lane] && met)) continue;
      causes[j] = 1;
      if (lane >= 0 && met) reached[lane] = 1;
      const k = this.messageAt[j];
      if (k >= 0 && this.m.send[k] >= 0) causes[this.m.send[k]] = 1;
    }
    this.pastOf = i;
    return this.causes = causes;
  }

  /**
   * Returns why the timeouts in the past of event i expired, as one set: the messages that were lost meanwhile, be they the node's
   * questions or on their way to it, and the cuts and gaps that kept them away.
   */
  missed(i) {
    if (this.missedOf === i) return this.obstacles;
    const {m} = this, causes = this.past(i), found = new Set();
    for (const {from, to} of this.timeouts.filter(each => causes[each.to])) {
      const lane = this.lane[to];
      for (let p = RunTrace.lower(m.first, from); p < m.first.length && m.first[p] < to; p++) {
        const k = m.order[p], dropped = m.fate[k] === "dropped", isQuestion = m.from[k] === lane && m.send[k] === from;
        if (!isQuestion && m.to[k] !== lane) continue;
        const at = m.receive[k] < 0 ? m.send[k] : Math.min(m.receive[k], to), gap = this.gapAt(m.to[k], at);
        if (!dropped && !RunTrace.LOST.has(m.fate[k]) && !gap) continue;
        const cut = RunTrace.segment(this.cuts, at);
        found.add(k).add(gap);
        if (cut?.to > at && cut.pairs.some(([a, b]) => a === this.nodes[m.from[k]] && b === this.nodes[m.to[k]])) found.add(cut);
      }
    }
    this.missedOf = i;
    return this.obstacles = found;
  }

  static async unpack(element) {
    const packed = atob(element.textContent.replace(/\s+/g, ""));
    const bytes = new Uint8Array(packed.length);
    for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(stream).text();
  }
}
