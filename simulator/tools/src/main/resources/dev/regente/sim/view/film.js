/**
 * A run as an animation: the state of each node and the messages in transit at any time. It can grow while it is shown. Times are
 * milliseconds of the run.
 */
class Film {
  /** The milliseconds that an election message takes on the screen, and below a heartbeat, however fast they are in the run. */
  static LOUD = 900;
  static QUIET = 320;
  /** The same for an election message in a large cluster, where nobody can follow a single one. All other time passes as it is. */
  static MANY = 120;
  /** Milliseconds of the run for each millisecond on the screen, while no message is in transit. */
  static IDLE = 0.35;
  /** For a scenario, whose end is known: the milliseconds of an election message, and a measure for those of a time without events. */
  static HURRIED = 400;
  static REST = 160;

  /** With `thoughts`, also knows what the nodes think. */
  constructor(thoughts = null) {
    this.thoughts = thoughts;
    this.clear();
  }

  clear() {
    this.parts = []; // the trace without its last line, which says where the run ends
    this.last = "";
    this.length = 0; // of the parts
    this.head = null;
    this.nodes = [];
    this.at = []; // the time of each event
    this.lines = []; // the trace line of each event
    this.offsets = []; // where that line begins in the trace
    this.flights = []; // all messages, in the order of sending
    this.strays = []; // messages that take very long
    this.open = new Map(); // messages in transit, by number
    this.courses = new Map(); // the states of each node over time
    this.reigns = []; // all leads, in the order of their beginning
    this.cuts = []; // the cut links over time
    this.moments = []; // times of events that are worth a step
    this.found = []; // violated properties
    this.reading = new Set(); // the nodes whose last request to a database only read or renewed
    this.explained = new Map(); // what each node explained last
    this.end = 0;
    this.asked = null;
    this.usual = 1; // the usual latency of a message in this run
    this.usuals = []; // its value after each of the first arrivals: {at, usual}
    this.thoughts?.clear();
  }

  get text() { return this.parts.join("") + this.last; }

  /** Updates the trace: keeps its first `from` characters and appends this text. */
  take(from, text) {
    const fresh = from === this.length ? text : this.text.slice(0, from) + text;
    if (from !== this.length || from === 0) this.clear();
    let end = fresh.length;
    for (let at = 0; at < fresh.length;) {
      let to = fresh.indexOf("\n", at);
      if (to < 0) to = fresh.length;
      const line = fresh.slice(at, to);
      if (line.startsWith('{"end":')) end = at;
      if (line) this.line(line);
      if (this.offsets.length < this.at.length) this.offsets.push(this.length + at);
      at = to + 1;
    }
    this.parts.push(fresh.slice(0, end));
    this.last = fresh.slice(end);
    this.length += end;
    if (this.head && RunTrace.isReal(this.head)) this.endUnreceivedFlights();
    this.findStrays();
  }

  /** Lets the messages that no real node received fly for the usual time. One whose fate is unknown vanishes half-way. */
  endUnreceivedFlights() {
    for (const flight of this.flights.filter(each => each.lost || each.until === Infinity)) {
      if (!flight.lost) Object.assign(flight, {label: flight.label + " ?", share: 0.55});
      flight.until = flight.at + this.usual;
      this.end = Math.max(this.end, flight.until + this.usual);
    }
  }

  line(text) {
    const line = JSON.parse(text);
    if (line.format) {
      this.head = line;
      this.nodes = line.nodes;
      this.countdowns = new Countdowns(line);
      this.database = line.algorithm === "database" && line.origin === "simulation" ? line.nodes.at(-1) : null; // the node that is one
      for (const id of line.nodes) this.courses.set(id, [{at: -1, up: false, paused: false, role: "down", term: 0, leader: null, voters: line.voters || line.nodes, votes: !line.voters || line.voters.includes(id)}]);
    } else if (line.violation) this.found.push({at: line.at / 1e6, property: line.violation, detail: line.detail, finding: !!line.finding, event: line.event});
    else if (line.end !== undefined) {
      this.end = Math.max(line.end / 1e6, this.at[this.at.length - 1] || 0);
      this.result = line.held === undefined ? null : line; // only a complete run has one
    }
    else if (line.event !== undefined) this.event(line, text);
  }

  event(e, text) {
    const at = e.at / 1e6;
    this.at.push(at);
    this.lines.push(text);
    if (e.message) this.receive(e, at);
    for (const sent of e.sent || []) this.send(e.node, sent, at);
    if (e.node !== undefined) this.updateNode(e, at);
    if (e.node !== undefined) this.countdowns.take(e, at);
    this.asked = null; // see `leaders`
    this.thoughts?.take(e, at, this.head);
    if (e.cuts) this.cuts.push({at, pairs: Film.pairs(e.cuts)});
    const telling = (e.notices || []).some(notice => !/^(LeadUntil|Trusted|AtRisk|ChangeEnded)/.test(notice));
    const quiet = !telling && !(e.explained && e.kind !== "timer" && this.isNews(e, at)) && (e.message ? this.isQuiet(e.message, e.message.from, e.node) : !["crashed", "paused", "resumed", "network", "started"].includes(e.kind)) && !(e.sent || []).some(sent => !this.isQuiet(sent, e.node, sent.to));
    if (!quiet && this.moments[this.moments.length - 1] !== at) this.moments.push(at);
  }

  /** Whether a message belongs to no election: a sign of life, or a node that reads the row of a database, or renews its own. */
  isQuiet({type, text = ""}, from, to) {
    if (type === "CHANGE-ROW") {
      const course = this.courses.get(from);
      if (text.includes("next=null") || course[course.length - 1].role === "leader") this.reading.add(from); else this.reading.delete(from);
      return this.reading.has(from);
    }
    return RunTrace.isQuiet(this.head, type) || type === "ROW" && this.reading.has(to);
  }

  /** Whether a node explains something that it has not explained a moment ago. */
  isNews(e, at) {
    const key = e.node + [e.explained].flat().map(why => why.key).join(), before = this.explained.get(key);
    this.explained.set(key, at);
    return before === undefined || at - before > 1000;
  }

  send(from, sent, at) {
    const flight = {id: sent.id, from, to: sent.to, type: sent.type, label: Film.label(sent), text: sent.text, quiet: this.isQuiet(sent, from, sent.to), at, until: Infinity, lost: RunTrace.LOST.has(sent.fate)};
    if (flight.lost) flight.until = at + this.usual;
    else if (this.open.has(sent.id)) this.open.get(sent.id).push(flight);
    else this.open.set(sent.id, [flight]);
    this.flights.push(flight);
  }

  receive(e, at) {
    const flights = this.open.get(e.message.id);
    if (!flights) return;
    const flight = flights.find(each => each.to === e.node && each.until === Infinity);
    if (!flight) return; // a duplicate: the first copy was shown
    flight.until = at;
    if (e.kind === "dropped") {
      flight.lost = true; // dropped by hand, it is lost on its way; otherwise at a node that was down
      flight.share = e.what === "lost by hand" ? Math.min(0.9, Math.max(0.1, (at - flight.at) / this.usual)) : 1;
    }
    else if (this.usuals.length < 200 && at > flight.at) {
      this.usual += (at - flight.at - this.usual) / (this.usuals.length + 1);
      this.usuals.push({at, usual: this.usual});
    }
    if (at - flight.at > 8 * this.usual) this.strays.push(flight);
    if (flights.every(each => each.until < Infinity)) this.open.delete(e.message.id);
  }

  updateNode(e, at) {
    const course = this.courses.get(e.node);
    if (!course) return;
    // the traces of real nodes may begin in the middle of a run: a node that does not start there was already up
    const ranBefore = RunTrace.isReal(this.head) && course.length === 1 && !course[0].up && e.kind !== "started";
    if (ranBefore) course[0] = {...course[0], up: true, role: e.role || "seeking", term: e.term || 0, leader: e.leader ?? null};
    const last = course[course.length - 1], now = {...last, at};
    if (e.kind === "started") { now.up = true; now.paused = false; if (now.role === "down") now.role = "seeking"; }
    if (e.kind === "crashed" || e.kind === "stopped") { now.up = false; now.paused = false; now.role = "down"; }
    if (e.kind === "paused") now.paused = true;
    if (e.kind === "resumed") now.paused = false;
    if (e.role !== undefined) { now.role = e.role; now.term = e.term || 0; now.leader = e.leader ?? null; }
    const voters = Explained.voters(e);
    if (voters && String(voters) !== String(last.voters)) Object.assign(now, {voters, votes: voters.includes(e.node)});
    if (["up", "paused", "role", "term", "leader", "voters"].some(key => now[key] !== last[key])) course.push(now);
    this.updateLeads(e, now, ranBefore ? course[0].at : at);
  }

  /** Updates the leads. A lead ends when its node reports that or its lease expires, even if the node does not know. */
  updateLeads(e, now, at) {
    const reign = this.reigns.findLast ? this.reigns.findLast(each => each.node === e.node) : [...this.reigns].reverse().find(each => each.node === e.node);
    const open = reign && !reign.over ? reign : null;
    const until = e.leadUntil === undefined ? null : e.leadUntil / 1e6;
    if (open && (now.role !== "leader" || now.term !== open.term)) { open.over = true; open.until = Math.min(open.until, at); }
    if (now.role !== "leader") return;
    if (open && !open.over && (until === null || at <= open.until)) { if (until !== null) open.until = until; }
    else if (!open || open.over || until !== null) {
      if (open) open.over = true;
      this.reigns.push({node: e.node, term: now.term, from: at, until: until === null ? Infinity : until, over: false});
    }
  }

  static pairs(cuts) {
    const ways = new Set(cuts);
    const pairs = [];
    for (const way of cuts) {
      const [a, b] = way.split(">").map(Number), both = ways.has(b + ">" + a);
      if (!both || a < b) pairs.push({a, b, oneWay: !both});
    }
    return pairs;
  }

  /** Sets the links that are cut at the end, as the simulator reports them: the trace of a large cluster does not contain them. */
  setCuts(cuts) {
    if (!this.head || this.nodes.length <= 32 || !cuts) return;
    if (this.cuts.length === 0 && this.before) this.cuts = this.before;
    const last = this.cuts[this.cuts.length - 1];
    if (JSON.stringify(last ? last.pairs : []) !== JSON.stringify(cuts)) this.cuts.push({at: this.end, pairs: cuts});
  }

  /** Finds messages in transit that already take very long. */
  findStrays() {
    for (const flights of this.open.values()) for (const flight of flights) if (flight.until === Infinity && this.end - flight.at > 8 * this.usual && !flight.stray) { flight.stray = true; this.strays.push(flight); }
  }

  // ---- a moment

  /** The number of events up to a moment. */
  events(time) {
    let low = 0, high = this.at.length;
    while (low < high) { const middle = (low + high) >> 1; if (this.at[middle] <= time) low = middle + 1; else high = middle; }
    return low;
  }

  static last(list, time) {
    let low = 0, high = list.length;
    while (low < high) { const middle = (low + high) >> 1; if (list[middle].at <= time) low = middle + 1; else high = middle; }
    return low - 1;
  }

  /** Returns the usual latency until a moment. What is shown then must not depend on how much of the later run is known. */
  usualAt(time) { return this.usuals[Math.max(0, Film.last(this.usuals, time))]?.usual ?? this.usual; }

  /** Returns what the nodes, in these states, think at a time; see `Thoughts.at`. */
  thoughtsAt(time, nodes) { return this.thoughts.at(time, nodes, this.usualAt(time)); }

  /** Returns the type of a message, with the id and the list that it carries round a textbook's ring. */
  static label({type, text}) {
    const [, node = "", ids = ""] = /RingMessage\[.*node=(?:n(\d+)|null), ids=\[([^\]]*)\]/.exec(text) || [];
    return [type, node, ids && "[" + ids.replace(/[n ]/g, "") + "]"].filter(part => part).join(" ");
  }

  /** Returns the state of a node: {up, paused, role, term, leader, voters, votes, leads}. */
  node(id, time) {
    const course = this.courses.get(id), now = course[Math.max(0, Film.last(course, time))];
    return {...now, leads: now.up && now.role === "leader" && this.leaders(time).some(reign => reign.node === id)};
  }

  /** Returns the database as the stage shows it. `state` is a word for it, if it does not run. */
  databaseAt(time, state) {
    const {up, paused} = this.node(this.database, time);
    return {id: this.database, database: true, up, paused, note: state || this.countdowns.rowText(time)};
  }

  leaders(time) {
    if (this.asked !== time) {
      this.asked = time;
      this.answer = this.reigns.filter(reign => reign.from <= time && time < reign.until);
    }
    return this.answer;
  }

  cutsAt(time) { const at = Film.last(this.cuts, time); return at < 0 ? [] : this.cuts[at].pairs; }

  /** Returns the visible messages at a time. A lost message stays visible for a while. */
  underWay(time) {
    const seen = [], usual = this.usualAt(time), recent = time - 10 * this.usual;
    const look = flight => {
      const gone = time - flight.at, whole = Math.min(flight.until, Math.max(this.end, flight.at + usual)) - flight.at || 1e-9;
      if (flight.at > time || gone > whole + (flight.lost ? usual * 0.7 : 0)) return;
      const progress = Math.min(1, gone / whole) * (flight.share || (flight.lost ? 0.55 : 1));
      seen.push({id: flight.id, from: flight.from, to: flight.to, type: flight.type, label: flight.label, quiet: flight.quiet, flight, progress,
        kind: flight.lost && gone >= whole ? "lost" : flight.quiet ? "heartbeat" : "election", broken: flight.lost ? Math.max(0, (gone - whole) / (usual * 0.7)) : 0});
    };
    for (let k = Film.last(this.flights, time); k >= 0 && this.flights[k].at > recent; k--) look(this.flights[k]);
    for (const flight of this.strays) if (flight.at <= recent) look(flight);
    return seen;
  }

  // ---- how fast it is shown

  /**
   * Returns the time that is shown after `wall` milliseconds on the screen. Election messages are shown slowly and waiting time
   * fast, so that the reader neither misses a millisecond nor waits a minute.
   */
  after(time, wall, hurries) {
    let now = time, left = wall;
    for (let i = 0; i < 400 && left > 0 && now < this.end; i++) {
      const {rate, next} = this.pace(now, hurries);
      const step = Math.min(left * rate, Math.max(1e-6, next - now));
      now += step;
      left -= step / rate;
    }
    return Math.min(now, this.end);
  }

  /** Returns how many milliseconds of the run pass for each one on the screen, and until when at least. */
  pace(time, hurries) {
    const {usual, flights} = this, from = Film.last(flights, time), isLarge = this.nodes.length > 30;
    let next = Math.min(time + usual / 10, from + 1 < flights.length ? flights[from + 1].at : this.end), quiet = false;
    for (let k = from; k >= 0 && flights[k].at > time - 4 * usual; k--) {
      const flight = flights[k], until = Math.min(flight.until, flight.at + 4 * usual) + (flight.lost ? usual * 0.7 : 0);
      if (until <= time) continue;
      if (!flight.quiet) return {rate: Math.min(Film.IDLE, usual / (hurries ? Film.HURRIED : isLarge ? Film.MANY : Film.LOUD)), next: time + usual / 10};
      quiet = true;
    }
    const rate = isLarge && !hurries ? 1 : quiet ? Math.min(Film.IDLE, usual / Film.QUIET) : Film.IDLE;
    if (!quiet) next = from + 1 < flights.length ? flights[from + 1].at : this.end;
    if (!hurries) return {rate, next};
    const {since, ahead} = this.rest(time);
    return {rate: Math.max(rate, Math.min(since + Film.IDLE * Film.REST, ahead) / Film.REST), next: Math.max(next, time + ahead / 8)};
  }

  /** Returns the time since the last event that matters, and until the next one. */
  rest(time) {
    const {moments} = this;
    let low = 0, high = moments.length;
    while (low < high) { const middle = (low + high) >> 1; if (moments[middle] <= time) low = middle + 1; else high = middle; }
    return {since: time - (low ? moments[low - 1] : 0), ahead: (low < moments.length ? moments[low] : this.end) - time};
  }

  /**
   * Returns the time of the next or previous step: a little after the event, so that its messages are visible. While nothing else happens,
   * each message is a step.
   */
  step(time, direction) {
    const {moments} = this, little = this.usual * 0.3;
    if (direction > 0) {
      const at = moments.find(each => each > time) ?? this.at[this.events(time)];
      return at === undefined ? null : this.shortlyAfter(at, little);
    }
    for (let k = moments.length - 1; k >= 0; k--) if (this.shortlyAfter(moments[k], little) < time - 1e-6) return this.shortlyAfter(moments[k], little);
    return 0;
  }

  shortlyAfter(at, little) {
    const next = this.at[this.events(at)];
    return Math.min(at + little, next === undefined ? this.end : at + (next - at) * 0.9, Math.max(this.end, at));
  }
}
