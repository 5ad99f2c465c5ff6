/**
 * The run that the page shows: its present course, and earlier courses that the reader replaced by changing the past. The simulator
 * computes a little ahead of the shown time, or the whole run if it has an end.
 */
class Run {
  /** The milliseconds of the run that are computed in advance. */
  static AHEAD = 1500;
  static MAX_COURSES = 3;

  constructor(engine) {
    this.engine = engine;
    this.courses = [];
    this.undone = [];
    this.working = false;
  }

  get course() { return this.courses[0]; }

  get film() { return this.course.film; }

  /** Opens another run. With `whole` it is computed to its end in advance. Unless it `mayChallenge`, unmet expectations are no task. */
  open(request, whole, mayChallenge) {
    return this.work(async () => {
      const {yaml, choices} = request || {};
      this.mayChallenge = mayChallenge;
      this.challenge = mayChallenge && whole && !!choices && choices.length > 0 && await this.needsMoves(yaml);
      const state = await (request ? this.engine.open({...request, brief: true}) : this.engine.run());
      const course = {film: new Film(new Thoughts()), seen: 0, split: 0, prepared: -Infinity, warning: state.warning};
      course.film.whole = whole;
      this.take(course, state);
      this.courses = [course];
      this.undone = [];
      this.at = course;
    });
  }

  /** Whether the expectations of a scenario hold only if the reader does something. */
  async needsMoves(yaml) {
    const film = new Film();
    film.take(0, (await this.engine.open({yaml, brief: true, at: 3600e9})).trace);
    return !!film.result && !film.result.held;
  }

  take(course, state) {
    course.film.take(state.from, state.trace);
    if (course.film.whole) course.seen = course.film.end;
    course.over = state.over || !!state.stopped;
    course.stopped = state.stopped || "";
    course.choices = state.choices || [];
    course.changesMembers = state.changesMembers;
    if (state.yaml) course.yaml = state.yaml;
    course.film.setCuts(state.cuts);
    if (this.mayChallenge && course.film.whole && !course.choices.length && course.film.result && !course.film.result.held) this.challenge = true;
  }

  /** Brings the simulator to this course, if it is at another. */
  async reach(course) {
    if (this.at === course) return;
    this.take(course, await this.engine.open(this.request(course, true)));
    this.at = course;
  }

  request({yaml, choices, film}, brief) { return {yaml, choices, at: Math.round(film.end * 1e6), brief}; }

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
      if (isLarge) await this.prepare(film.events(time) - 1);
      return;
    }
    this.stalled = true; // after a failure, the next attempt waits until the reader continues
    await this.work(async () => {
      await this.reach(course);
      this.take(course, await this.engine.act({...(isLarge ? {do: "next", what: 2000} : {do: "pass", what: film.whole ? 2000 : 500}), waiting: false}));
    });
    this.stalled = false;
  }

  /** In a large cluster, lets the simulator prepare for a change at about this event. */
  async prepare(event) {
    const {course} = this;
    if (event < 0 || this.at !== course || Math.abs(event - course.prepared) < 1000) return;
    course.prepared = event;
    await this.work(async () => this.take(course, await this.engine.act({do: "prepare", what: event, waiting: false})));
  }

  /**
   * Executes actions at a time. The part of the run that the reader saw after it is kept as an old course. `actions` may be a
   * function of the pending events at that time.
   */
  async change(time, actions) {
    const old = this.course, known = old.film.whole ? old.film.end : old.seen;
    await this.work(async () => {
      await this.reach(old);
      let text = old.film.text, state = null;
      const act = async (...all) => {
        state = await this.engine.act(...all);
        text = text.slice(0, state.from) + state.trace;
      };
      this.at = null;
      const back = {do: "branch", what: Math.max(0, old.film.events(time) - 1)};
      if (typeof actions !== "function") await act(back, ...actions);
      else {
        await act(back);
        await act(...actions(state.waiting));
      }
      const course = {film: new Film(new Thoughts()), seen: time, shown: time, changedAt: time, split: 0, prepared: -Infinity, yaml: old.yaml};
      course.film.whole = old.film.whole;
      course.film.before = old.film.cuts.filter(each => each.at <= time);
      this.take(course, {...state, from: 0, trace: text});
      this.at = course;
      old.split = time;
      old.seen = known;
      this.undone.push({course: old, time});
      const others = this.courses.slice(1).map(other => Object.assign(other, {split: Math.min(other.split, time)}));
      // a shorter part is not worth keeping
      this.courses = [course, ...(known > time + 300 ? [old] : []), ...others].slice(0, Run.MAX_COURSES);
    });
  }

  /** Returns the pending events at a time, with their ids. */
  async waiting(time) {
    let waiting = [];
    await this.work(async () => {
      await this.reach(this.course);
      this.at = null;
      ({waiting} = await this.engine.act({do: "branch", what: Math.max(0, this.film.events(time) - 1)}));
    });
    return waiting;
  }

  /** Makes an old course the present one again. */
  back(course) {
    const split = course.split, others = this.courses.filter(each => each !== course);
    others.forEach((each, i) => { each.split = i ? Math.min(each.split, split) : split; });
    this.courses = [course, ...others];
  }

  /** Undoes the last change and returns its time; null if there is none. */
  undo() {
    const last = this.undone.pop();
    if (!last) return null;
    this.courses = [last.course, ...this.courses.slice(1).filter(each => each !== last.course)];
    return last.time;
  }

  async work(job) {
    while (this.working) await this.working;
    const done = this.working = job().finally(() => { this.working = false; });
    return done;
  }

  /** Returns all data needed to reproduce this run. */
  shareable(time) { return {yaml: this.course.yaml, choices: this.course.choices, time: Math.round(time), whole: !!this.film.whole}; }
}
