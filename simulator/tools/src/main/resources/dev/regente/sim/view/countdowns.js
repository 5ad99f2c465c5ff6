/** The leases and timeouts of a run, and the row of its database. Times are milliseconds of the run. */
class Countdowns {
  /** A lead that is reported to last longer than this has no end. */
  static ENDLESS = 1e11;
  /** There is room for this many arcs round a node. */
  static MOST = 2;

  constructor({safety}) {
    this.leased = safety === "leased"; // without a lease, the end of a lead is only the leader's own timeout
    this.leases = new Map(); // by node, in the order of time: {at, from, until, term}; `until` is 0 once it was given up
    this.timers = new Map(); // by node, in the order of time: {at, running: [{name, from, until}]}
    this.parts = new Map(); // by node: the kernel whose timers are shown
    this.terms = new Map(); // by node: its last term
    this.rows = []; // {at, holder, term}
  }

  static course(courses, id) { return courses.get(id) || courses.set(id, []).get(id); }

  /** Takes the next event of a node. */
  take(e, at) {
    if (e.part && !this.parts.has(e.node)) this.parts.set(e.node, e.part);
    if (e.role) this.terms.set(e.node, e.term);
    const leases = Countdowns.course(this.leases, e.node), timers = Countdowns.course(this.timers, e.node), lease = leases.at(-1);
    const crashed = e.kind === "crashed" || e.kind === "stopped", until = e.leadUntil / 1e6;
    // a crash ends no lease: the others must wait it out
    const ends = crashed ? !this.leased : (e.notices || []).some(notice => notice.startsWith("Revoked["));
    if (until && until < Countdowns.ENDLESS) leases.push({at, from: lease?.until === until ? lease.from : at, until, term: this.terms.get(e.node)});
    else if (ends && lease) leases.push({...lease, at, until: 0});
    if (crashed) timers.push({at, running: []});
    else if (e.timers && e.part === this.parts.get(e.node)) timers.push({at, running: Countdowns.timeouts(e.timers, timers.at(-1)?.running || [], at)});
    for (const {type, text = ""} of e.sent || []) {
      const row = type === "ROW" && /term=(\d+), holder=(?:n(\d+))?/.exec(text);
      if (row) this.rows.push({at, term: Number(row[1]), holder: Number(row[2] || 0)});
    }
  }

  /** Returns the timeouts among the timers of an event, the earliest first. One whose end is unchanged keeps its beginning. */
  static timeouts(timers, before, at) {
    return Object.entries(timers).filter(([name]) => !RunTrace.PACING.test(name))
      .map(([name, due]) => before.find(each => each.name === name && each.until === due / 1e6) || {name, from: at, until: due / 1e6})
      .sort((a, b) => a.until - b.until);
  }

  static at(course = [], time) { return course[Film.last(course, time)]; }

  /** Returns what runs out on a node: [{lease, share}], where `share` of the time is left. */
  arcs(id, time) {
    const lease = Countdowns.at(this.leases.get(id), time), timeouts = Countdowns.at(this.timers.get(id), time)?.running || [];
    return [...lease ? [{...lease, lease: this.leased}] : [], ...timeouts].filter(each => time < each.until).slice(0, Countdowns.MOST)
      .map(each => ({lease: !!each.lease, share: (each.until - time) / (each.until - each.from)}));
  }

  /** Returns the row of the database, {holder, term, left}; `left` is the rest of the holder's lease, null if there is none. */
  row(time) {
    const {holder, term} = Countdowns.at(this.rows, time) || {holder: 0, term: 0}, lease = Countdowns.at(this.leases.get(holder), time);
    return {holder, term, left: this.leased && lease?.term === term ? Math.max(0, lease.until - time) : null};
  }

  /** Returns the row as lines of text for the stage. */
  rowText(time) {
    const {holder, term, left} = this.row(time), say = StoryWords[Words.language];
    const seconds = Words.seconds(Math.ceil(left / 100) * 1e8, 1);
    return holder ? say.row(holder, term) + (left === null ? "" : "\n" + (left ? say.rowLeft(seconds) : say.rowExpired)) : say.rowEmpty;
  }
}
