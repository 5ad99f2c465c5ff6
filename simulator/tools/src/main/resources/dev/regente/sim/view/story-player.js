/** Plays the story of a run on a stage: the present caption, its time, and the list of all captions. */
class StoryPlayer {
  /** The longest animation of a step, in milliseconds. */
  static LONGEST = 2600;
  /** The animation of a larger run would need too much memory. */
  static MAX_EVENTS = 60000;

  constructor(viewer) {
    this.viewer = viewer;
    this.$ = viewer.$;
    this.at = 0;
    this.time = 0;
    this.playing = false;
    this.stage = new Stage(this.$("scene"), {onNode: id => this.showNode(id)});
    this.timeline = new Timeline(this.$("band"), {onSeek: time => { this.pause(); this.seek(time); }});
    this.frame = this.frame.bind(this);
    new ResizeObserver(() => { if (this.film) requestAnimationFrame(() => this.show()); }).observe(this.$("band"));
  }

  /** Opens another run, or the same one in another language. */
  open(trace, text) {
    if (text) {
      this.film = new Film();
      this.film.take(0, text);
      this.film.whole = true;
      this.film.end = Math.max(this.film.end, this.film.at[this.film.at.length - 1]); // an incomplete trace does not contain its end
    }
    this.trace = trace;
    this.stage.options.links = Story.RINGS.has(trace.head.algorithm) ? "ring" : "all";
    this.timeline.slider.setAttribute("aria-label", Words.get("time"));
    this.captions = Story.of(trace);
    this.$("chapters").replaceChildren(...this.captions.map((caption, k) => {
      const item = Inspector.el("li"), button = Inspector.el("button"), when = Inspector.el("time", "", Words.seconds(caption.at, 2));
      button.type = "button";
      button.className = caption.kind;
      const text = Inspector.el("span", "", caption.text);
      if (caption.why) text.append(Inspector.el("small", "", caption.why));
      button.append(when, text);
      button.addEventListener("click", () => this.go(k));
      item.append(button);
      return item;
    }));
    this.tell();
  }

  // ---- stepping

  step(direction) {
    const next = this.at + direction;
    if (next >= 0 && next < this.captions.length) this.go(next);
    return next >= 0 && next < this.captions.length;
  }

  /** Plays the events before a caption, and stops at its time. */
  go(k) {
    const {film} = this, caption = this.captions[k], forward = k > this.at;
    this.playing = this.free = false;
    this.at = k;
    this.tell();
    if (forward || this.time > 0) this.viewer.follow(caption.index); // not when the page opens
    const next = this.captions.find(each => each.at > caption.at), room = next ? (next.at - caption.at) / 1e6 * 0.9 : Infinity;
    this.target = Math.min(film.end, caption.at / 1e6 + Math.min(film.usual * 0.55, room)); // so that messages are visible in transit
    if (caption.kind === "end" && RunTrace.isReal(film.head)) this.target = film.end;
    const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.time = forward && !calm ? this.startOf(k) : this.target;
    this.run();
  }

  /** Returns the time at which the animation of a step begins: it includes as many of the last events as there is time for. */
  startOf(k) {
    const {film, target} = this, before = Math.max(this.time, k > 0 ? this.captions[k - 1].at / 1e6 : 0);
    let begin = target - film.usual * 0.5;
    for (let p = film.moments.length - 1; p >= 0 && film.moments[p] >= before; p--) {
      if (film.moments[p] >= begin) continue;
      if (this.duration(film.moments[p], target) > StoryPlayer.LONGEST) break;
      begin = film.moments[p];
    }
    return Math.max(Math.min(before, target), begin);
  }

  /** Returns how many milliseconds the animation takes from one time to another. */
  duration(from, to) {
    let wall = 0;
    for (let i = 0; i < 2000 && from < to && wall <= StoryPlayer.LONGEST; i++) {
      const {rate, next} = this.film.pace(from, true), until = Math.min(to, Math.max(next, from + 1e-6));
      wall += (until - from) / rate;
      from = until;
    }
    return wall;
  }

  play() {
    if (this.playing) { this.pause(); return; }
    this.playing = this.free = true;
    if (this.time >= this.film.end) this.time = 0;
    this.target = this.film.end;
    this.run();
    this.viewer.sayPlaying();
  }

  pause() {
    this.playing = false;
    this.target = this.time;
    this.viewer.sayPlaying();
  }

  seek(time) {
    this.free = true; // the caption follows the animation
    this.time = this.target = time;
    this.run();
  }

  // ---- the film

  run() {
    this.last = 0;
    if (!this.running) this.running = requestAnimationFrame(this.frame);
  }

  frame(now) {
    const {film, target} = this;
    this.running = 0;
    if (this.time < target) this.time = Math.min(target, film.after(this.time, Math.min(100, this.last ? now - this.last : 16), true));
    this.last = now;
    this.show();
    if (this.time < target) this.running = requestAnimationFrame(this.frame);
    else if (this.playing) this.pause();
  }

  show() {
    const {film, time} = this, say = key => Words.get(key);
    const nodes = film.nodes.map(id => {
      const node = film.node(id, time), follows = node.role === "follower" ? node.leader : null;
      if (id === film.database) return film.databaseAt(time, !node.up ? say("down") : node.paused ? say("paused") : "");
      const note = this.trace.lacksTrace(this.trace.laneOf.get(id)) ? say("noTrace") : !node.up ? say("down") : node.paused ? say("paused") : node.leads ? say("leader") + (node.term ? " · " + say("term") + " " + node.term : "") : follows !== null ? say("follower") + " " + follows : say(node.role === "leader" ? "expired" : "seeking");
      return {id, up: node.up, paused: node.paused, leads: node.leads, follows, term: node.term, votes: node.votes, note};
    });
    const before = performance.now();
    this.stage.show({nodes, cuts: film.cutsAt(time), messages: film.underWay(time)});
    this.timeline.show({courses: [{film, seen: film.end}], time, marks: this.captions.map(each => each.at / 1e6), says: Words.seconds(time * 1e6, 1)});
    this.viewer.frames.push(performance.now() - before);
    if (!this.free) return;
    const told = Math.max(0, this.captions.findLastIndex(each => each.at / 1e6 <= time));
    if (told !== this.at) { this.at = told; this.tell(); }
  }

  // ---- words

  tell() {
    const caption = this.captions[this.at], {$} = this;
    $("says").textContent = caption.text;
    $("says").className = caption.kind;
    $("why").textContent = caption.why;
    $("place").textContent = Words.seconds(caption.at, 3) + "  ·  " + (this.at + 1) + " / " + this.captions.length;
    const terms = caption.kind === "leads" && this.film.leaders(caption.at / 1e6).some(reign => reign.term > 0); // the leader's node shows its term
    Glossary.write($("terms"), [caption.text, caption.why, terms ? Words.get("term") : ""].join(" "));
    $("chapters").querySelectorAll("button").forEach((button, k) => {
      if (k === this.at) button.setAttribute("aria-current", "step"); else button.removeAttribute("aria-current");
    });
    const list = $("chapters"), current = list.children[this.at]; // scrolls the list, not the page
    list.scrollTop = Math.min(Math.max(list.scrollTop, current.offsetTop + current.offsetHeight - list.offsetTop - list.clientHeight), current.offsetTop - list.offsetTop);
  }

  /** Shows the state of a node that the reader chose, with the events around this time. */
  showNode(id) {
    const {viewer, film} = this;
    viewer.inspector.lane = viewer.trace.laneOf.get(id);
    viewer.select(Math.max(0, film.events(this.time) - 1));
    viewer.view("events");
  }
}
