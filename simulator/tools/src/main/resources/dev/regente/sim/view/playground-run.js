/**
 * The run that the page shows: its present course, and earlier courses that the reader replaced by changing the past. The simulator
 * computes a little ahead of the shown time, or the whole run if it has an end.
 */
class Run {
  /** The milliseconds of the run that are computed in advance. */
  static AHEAD = 1500;
  /** The latest time, in milliseconds, whose nanoseconds are still an exact number. */
  static LATEST = 9e9;
  static MAX_COURSES = 3;
  /** The number of events from which the reader would notice that a change replays the run. */
  static LONG = 20000;
  /** The steps of Undo that outlast the opening of another run. */
  static KEPT_STEPS = 30;

  constructor(engine) {
    this.engine = engine;
    this.courses = [];
    this.undone = [];
    this.working = false;
    this.at = null; // where the simulator is: at the end of a course, or at {course, nanos}; null if that is unknown
  }

  get course() { return this.courses[0]; }

  get film() { return this.course.film; }

  get setup() { return new Setup(this.course); }

  /** Whether unmet expectations are a task. Another algorithm than that of a scenario need not meet them. */
  static mayChallenge(varies) { return !varies || !!varies.challenge; }

  /**
   * Opens another run; null is that of the server. One that is `whole` is computed to its end in advance. With `leftAt`, Undo
   * returns to that time of the present run.
   */
  open(request, leftAt) {
    return this.work(async () => {
      const {yaml, run, choices, time = 0, varies, check, shared} = request || {}, whole = !request || !!request.whole;
      this.at = null; // also if the request fails half-way
      const challenge = !!request?.challenge || Run.mayChallenge(varies) && whole && choices?.length > 0 && await this.needsMoves({yaml, run, shared});
      const state = await (request ? this.engine.open({yaml, run, choices, shared, at: Math.round(time * 1e6), brief: true}) : this.engine.run());
      if (leftAt !== undefined) this.undone = [...this.undone.slice(-Run.KEPT_STEPS), {course: this.course, time: leftAt, opened: {challenge: this.challenge}}];
      else this.undone = this.undone.slice(0, this.undone.findLastIndex(step => step.opened) + 1);
      const course = {film: new Film(new Thoughts()), seen: 0, split: 0, prepared: -Infinity, warning: state.warning, recording: run, varies, check};
      course.film.whole = whole;
      this.challenge = challenge;
      this.take(course, state);
      this.courses = [course];
      this.at = course;
    });
  }

  /** Whether the expectations of a scenario hold only if the reader does something. */
  async needsMoves(scenario) {
    const film = new Film();
    film.take(0, (await this.engine.open({...scenario, choices: [], brief: true, at: 3600e9})).trace);
    return !!film.result && !film.result.held;
  }

  take(course, state) {
    const from = Run.lengthOf(course, state.skipped) + state.from;
    course.film.take(from, state.trace);
    course.closingAt = from + state.trace.length - state.closing;
    if (course.film.whole) course.seen = course.film.end;
    course.over = state.over || !!state.stopped;
    course.stopped = state.stopped || "";
    course.choices = state.choices || [];
    course.changesMembers = state.changesMembers;
    if (state.yaml) course.yaml = state.yaml;
    course.film.setCuts(state.cuts);
    if (Run.mayChallenge(course.varies) && course.film.whole && !course.choices.length && course.film.result && !course.film.result.held) this.challenge = true;
  }

  /** Returns the length of the trace of a course's first events. */
  static lengthOf({film, closingAt}, events) { return events ? film.offsets[events] ?? closingAt : 0; }

  /** Brings the simulator to this course, if it is at another. */
  async reach(course) {
    if (this.at === course) return;
    this.take(course, await this.engine.open(this.request(course, true)));
    this.at = course;
  }

  /** A `brief` trace has no states, and skips the events that the course has. */
  request({yaml, recording, choices, film}, brief, time = film.end) {
    return {yaml, run: recording, choices, at: Math.round(time * 1e6), brief, skip: brief ? film.at.length : 0};
  }

  /** Returns the trace with the states of all nodes, which only the details need. */
  async whole() {
    let trace = "";
    await this.work(async () => {
      this.at = null;
      trace = (await this.engine.open(this.request(this.course, false))).trace;
    });
    return trace;
  }

  /** Computes more of the run if the shown time is near the end of the known part. */
  async ahead(time) {
    const {course} = this, {film} = course, isLarge = film.nodes.length > 30;
    if (this.working || this.stalled) return;
    if (course.over || !film.whole && film.end - time > Run.AHEAD) {
      if (isLarge || film.at.length > Run.LONG) await this.prepare(film.events(time) - 1);
      return;
    }
    this.stalled = true; // after a failure, the next attempt waits until the reader continues
    await this.work(async () => {
      await this.reach(course);
      this.take(course, await this.engine.act({...(isLarge ? {do: "next", what: 2000} : {do: "pass", what: film.whole ? 2000 : 500}), waiting: false}));
    });
    this.stalled = false;
  }

  /** In a long run or a large cluster, lets the simulator prepare for a change at about this event. */
  async prepare(event) {
    const {course} = this;
    if (event < 0 || this.at !== course || Math.abs(event - course.prepared) < 1000) return;
    course.prepared = event;
    await this.work(async () => { course.prepared = (await this.engine.act({do: "prepare", what: event, waiting: false})).prepared; });
  }

  /**
   * Executes actions at a time. The part of the run that the reader saw after it is kept as an old course. `actions` may be a
   * function of the pending events at that time.
   */
  async change(time, actions) {
    const old = this.course, known = old.film.whole ? old.film.end : old.seen;
    await this.work(async () => {
      let state = await this.branch(old, time, ...typeof actions === "function" ? [] : actions), {trace} = state;
      if (typeof actions === "function") {
        state = await this.engine.act(...actions(state.waiting));
        trace = trace.slice(0, state.from) + state.trace;
      }
      const course = {film: new Film(new Thoughts()), seen: time, shown: time, changedAt: time, split: 0, prepared: -Infinity, yaml: old.yaml, recording: old.recording, varies: old.varies};
      course.film.whole = old.film.whole;
      course.film.before = old.film.cuts.filter(each => each.at <= time);
      this.take(course, {...state, skipped: 0, from: 0, trace: old.film.text.slice(0, Run.lengthOf(old, state.skipped)) + trace});
      this.at = course;
      old.split = time;
      old.seen = known;
      this.undone.push({course: old, time});
      const others = this.courses.slice(1).map(other => Object.assign(other, {split: Math.min(other.split, time)}));
      // a shorter part is not worth keeping
      this.courses = [course, ...(known > time + 300 ? [old] : []), ...others].slice(0, Run.MAX_COURSES);
    });
  }

  /** Brings the simulator to a time of a course, and executes actions there. The trace of the returned state skips the earlier events. */
  async branch(course, time, ...actions) {
    const {film} = course, events = Math.max(1, film.events(time)), at = Math.round(time * 1e6);
    const isElsewhere = this.at !== course && !(this.at?.course === course && this.at.nanos === at);
    this.at = null;
    if (isElsewhere) await this.engine.open(this.request(course, true, Math.max(time, film.at[0])));
    return this.engine.act({do: "branch", what: events - 1, at, skip: events}, ...actions);
  }

  /** Returns the pending events at a time, with their ids. */
  waiting(time) {
    return this.work(async () => {
      const {course} = this, {waiting} = await this.branch(course, time);
      this.at = {course, nanos: Math.round(time * 1e6)};
      return waiting;
    });
  }

  /** Makes an old course the present one again. */
  back(course) {
    const split = course.split, others = this.courses.filter(each => each !== course);
    others.forEach((each, i) => { each.split = i ? Math.min(each.split, split) : split; });
    this.courses = [course, ...others];
  }

  /** Undoes the last change, or the opening of this run. Returns {time, opened}; nothing if there is no such step. */
  undo() {
    const last = this.undone.pop();
    if (last) this.courses = [last.course, ...last.opened ? [] : this.courses.slice(1).filter(each => each !== last.course)];
    if (last?.opened) this.challenge = last.opened.challenge;
    return last;
  }

  async work(job) {
    while (this.working) await this.working;
    const done = this.working = job().finally(() => { this.working = false; });
    return done;
  }

  /** Returns the request that opens this run at a time. */
  reopening(time) {
    const {yaml, recording, choices, varies, film} = this.course;
    return {yaml, run: recording, choices, time, whole: !!film.whole, varies};
  }

  /** Returns that request with a hash of what the reader could see, by which another release notices that it computes another run. */
  shareable(time) {
    const until = Math.ceil(Math.min(this.course.seen, this.film.end - 1));
    return {...this.reopening(time), check: until + " " + this.hash(until)};
  }

  hash(until) {
    const {at, reigns} = this.film;
    return Sharing.hash([at.filter(time => time < until), reigns.filter(reign => reign.from < until).map(reign => reign.node)]);
  }

  /** Returns true, once, as soon as a shared run is computed far enough to show that it is not the sender's. */
  turnsOutToDiffer() {
    const {course} = this, [until, hash] = String(course.check).split(" ");
    if (!course.check || !course.over && course.film.end < until) return false;
    course.check = null;
    return hash !== this.hash(Number(until));
  }
}
