/** The playground: a cluster to watch, to disturb and to rewind. Connects the stage, the time line, the story and the choices. */
class Playground {
  static async begin() {
    Sharing.start();
    Words.start();
    const loading = document.getElementById("loading");
    loading.textContent = Words.get("playground").busy;
    window.playground = {ready: false};
    const controls = document.querySelectorAll("body > :is(header, main, footer)");
    controls.forEach(each => { each.inert = true; }); // the keyboard would reach them behind the notice
    try {
      const engine = await Engine.start();
      Sharing.bundled = JSON.parse(await RunTrace.unpack(document.getElementById("bundled")));
      const page = new Playground(engine);
      await page.history.load(history.state);
      addEventListener("popstate", event => page.history.load(event.state));
      loading.hidden = true;
      controls.forEach(each => { each.inert = false; });
      document.addEventListener("keydown", event => page.key(event));
      page.expose();
    } catch (error) {
      loading.textContent = Words.fill(Words.get("playground").failed, [error.message]);
      window.playground.failed = error.message;
    }
  }

  constructor(engine) {
    this.run = new Run(engine);
    this.time = 0;
    this.speed = 1;
    this.playing = false;
    this.tried = new Set();
    this.story = [];
    this.frames = [];
    const $ = this.$ = id => document.getElementById(id);
    this.history = new WorkHistory(this);
    this.choosing = Promise.resolve();
    this.choices = new ChoicePanel($("choices"));
    this.actions = new ReaderActions(this, this.choices);
    this.dialogs = new PlaygroundDialogs(this);
    this.details = new Details($("details"), () => this.toggleDetails());
    this.textbook = new Textbook(engine, {onLeave: () => this.leaveTextbook(), onLanguage: () => { this.commands.language(); this.textbook.speak(); },
      onFull: () => this.commands.full()});
    this.stage = new Stage($("stage"), {arcs: true, onNode: id => this.actions.chooseNode(id), onMessage: (id, at) => this.actions.chooseMessage(id, at), onLink: (a, b) => this.actions.toggleLink(a, b), onCut: pairs => this.actions.cut(pairs)});
    this.bubbles = new Bubbles(this.stage, [$("heal"), $("undo")]);
    this.thinks = true; // whether the nodes show their thoughts
    this.timeline = new Timeline($("timeline"), {onSeek: time => this.seek(time), onReturn: course => this.actions.returnTo(course)});
    this.theme(Playground.isDark());
    this.speak();
    this.listen();
    this.tick = this.tick.bind(this);
    requestAnimationFrame(this.tick);
  }

  static isDark() {
    let kept = null;
    try { kept = localStorage.getItem("regente-theme"); } catch { /* a file may have no storage */ }
    return kept ? kept === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  }

  // ---- which run

  /** Opens a scenario, a recorded run or the content of a link; see `Run.open`. Undo returns to a run that the reader has changed. */
  async open(request, undoable = !!request && this.run.course?.choices.length > 0) {
    if (request?.exercise) { await this.openTextbook(request); return; }
    this.textbook.leave();
    this.choices.close();
    this.say(this.words.busy);
    const time = Math.min(Math.max(0, Number(request?.time) || 0), Run.LATEST); // anybody can make a link
    try { await this.run.open(request && {...request, time}, undoable ? this.time : undefined); } finally { this.say(""); }
    const {film, course} = this.run, warning = course.warning || request?.shared && !request.check && this.words.unverified;
    if (warning) this.say(warning, true);
    this.time = !request || course.over && time > film.end ? film.end : time;
    this.begin();
    this.play(!matchMedia("(prefers-reduced-motion: reduce)").matches);
    if (!film.whole && !request.choices) await this.seekAgreement();
  }

  /** Opens the run with another value of a choice at the top, after the choices that are still being opened. */
  choose(name, value) {
    this.choosing = this.choosing.then(() => this.open(this.run.setup.changed(name, value, this.run.challenge), true)).catch(error => {
      this.speak();
      this.say(error.message, true);
    });
  }

  /** Opens the textbook mode, with the exercise of a link if there is one. */
  async openTextbook(link) {
    this.choices.close();
    this.play(false);
    await this.textbook.enter(link);
  }

  leaveTextbook() {
    this.textbook.leave();
    this.speak();
  }

  /** Opens the cluster with which the page begins. */
  openOwn() { return this.open({yaml: Setup.own()}); }

  /** Shows another run. */
  begin() {
    this.tried.clear();
    this.posed = false;
    this.story = [];
    this.stage.arranged = "";
    this.until = this.reading = 0;
    this.speak();
  }

  /** Moves to the time at which all nodes agree on a leader, so that the reader begins with a working cluster. */
  async seekAgreement() {
    if (!this.run.setup.recovers) return;
    const {film} = this.run, agreed = time => {
      const nodes = film.nodes.map(id => film.node(id, time)), leader = film.leaders(time)[0];
      return leader && nodes.every((node, i) => film.nodes[i] === leader.node || !node.up || node.leader === leader.node);
    };
    for (let i = 0; i < 16 && !agreed(film.end) && !this.run.course.over; i++) await this.run.ahead(film.end);
    const at = film.moments.find(agreed);
    if (at !== undefined) this.time = this.run.course.seen = at + film.usual;
  }

  /** Shows the task of a challenge: a working cluster, which waits for the reader. */
  async pose() {
    this.posed = true;
    if (this.run.course.choices.length) return;
    this.play(false);
    await this.seekAgreement();
  }

  // ---- time

  tick(now) {
    requestAnimationFrame(this.tick);
    const passed = Math.min(100, now - (this.last || now));
    this.last = now;
    this.frame(passed);
  }

  /** Lets these milliseconds pass on the screen, and shows what has changed. */
  frame(passed) {
    if (!this.run.course) return;
    this.history.keep();
    if (this.details.open || this.textbook.open) return;
    if (this.run.turnsOutToDiffer()) this.say(this.words.differs, true);
    if (this.run.challenge && !this.posed) this.pose();
    const before = performance.now(), {film, course} = this.run;
    if (this.time < film.end && this.$("said").textContent === this.words.over) this.say("");
    if (this.playing && !this.choices.open && !this.changing) this.advance(passed);
    course.seen = Math.max(course.seen, this.time);
    course.shown = Math.max(course.shown || 0, this.time);
    this.run.ahead(this.time).catch(error => { this.playing = false; this.sayPlaying(); this.fail(error); });
    this.tell();
    const sight = [this.time, film.end, this.told, this.run.courses.length, this.run.undone.length, this.tried.size, this.run.challenge, this.run.course.over, this.playing, Words.language, document.documentElement.dataset.theme, innerWidth, this.stage.w, this.stage.h, this.thinks].join();
    if (sight === this.sight) return; // nothing has changed
    this.sight = sight;
    this.show();
    this.frames.push(performance.now() - before);
    if (this.frames.length > 600) this.frames.splice(0, 300);
  }

  /** Lets the picture go on for these milliseconds. In a scenario it waits at each caption until that has been read. */
  advance(passed) {
    const {film, course} = this.run;
    this.reading -= passed * this.speed;
    if (this.reading > 0) return;
    const time = Math.max(this.time, film.after(this.time, passed * this.speed, film.whole || this.until > 0));
    const caption = film.whole && !this.until && this.story.find((each, i, all) => each.time > this.time && each.time <= time && !(all[i + 1] && all[i + 1].time === each.time));
    this.time = caption ? caption.time : time;
    if (caption && caption.kind !== "retires") this.reading = Math.min(1800, 20 * (caption.text + caption.why).length);
    if (this.until === Infinity) this.until = this.chapters().find(each => each > this.chapterFrom) ?? Infinity;
    if (this.until && this.time >= this.until) { this.time = this.until; this.play(false); }
    const waits = !course.over && this.time >= film.end; // the simulator has not computed that yet
    this.waited = waits ? (this.waited || 0) + passed : 0;
    if (this.waited > 400 && !this.$("said").className) this.say(this.words.busy); else if (!waits && this.$("said").textContent === this.words.busy) this.say("");
    if (course.over && this.time >= film.end) { this.play(false); this.say(course.stopped ? Words.fill(this.words.stopped, [Words.world(course.stopped)]) : this.words.over); }
  }

  get words() { return Words.get("playground"); }

  play(on) {
    const {film, course} = this.run;
    if (on && course.over && this.time >= film.end) this.time = 0;
    this.playing = on;
    this.reading = 0;
    this.run.stalled = false;
    if (!on) this.until = 0;
    this.sayPlaying();
  }

  sayPlaying() { this.setIcon("play", this.playing ? "M3 2h4v12H3zM9 2h4v12H9z" : "M4 2v12l9-6z", this.playing ? this.words.stop : this.words.play); }

  /** Sets the icon and the text of a button; a narrow screen shows only one of them. */
  setIcon(id, path, text) {
    const button = this.$(id);
    button.querySelector("path").setAttribute("d", path);
    button.querySelector("span").textContent = text;
    button.setAttribute("aria-label", text);
  }

  seek(time) {
    this.choices.close();
    this.play(false);
    this.time = Math.max(0, Math.min(time, this.run.course.seen));
  }

  step(direction) {
    const time = this.run.film.step(this.time, direction);
    this.choices.close();
    this.play(false);
    if (time !== null) this.time = time;
  }

  /** Returns the times at which the captions of the story are shown best. */
  chapters() { return this.story.map(each => Math.min(each.time + this.run.film.usual, this.run.film.end)); }

  /** Plays until the next caption of the story; a second call jumps there. At the end of the run it stays there. */
  chapter(direction) {
    const {film, course} = this.run, times = this.chapters();
    this.choices.close();
    if (direction < 0) { this.seek(times.findLast(time => time < this.time - 1) ?? 0); return; }
    if (course.over && this.time >= film.end) { this.play(false); this.say(this.words.over); return; }
    if (this.until) { this.time = Math.min(this.until, film.end); this.play(false); return; }
    this.play(true);
    this.chapterFrom = this.time + 1e-6;
    this.until = times.find(time => time > this.chapterFrom) ?? Infinity; // `advance` waits for a caption that is not computed yet
  }

  // ---- what is seen

  /** Returns the nodes at a time, as the stage shows them. */
  nodesAt(time) {
    const {film} = this.run, {words} = this;
    return film.nodes.map(id => {
      const node = film.node(id, time), expired = node.role === "leader" && !node.leads;
      if (id === film.database) return film.databaseAt(time, !node.up ? words.note.down : node.paused ? words.note.paused : "");
      const note = !node.up ? words.note.down : node.paused ? words.note.paused : expired ? words.note.expired : node.leads ? (node.term ? Words.fill(words.note.term, [node.term]) : words.note.leads) : !node.votes ? words.note.voteless : node.leader ? Words.fill(words.note.follows, [node.leader]) : words.note.seeks;
      return {id, up: node.up, paused: node.paused, leads: node.leads, follows: node.leader && node.role === "follower" ? node.leader : null, term: node.term, votes: node.votes, note, arcs: film.countdowns.arcs(id, time)};
    });
  }

  show() {
    const {film} = this.run, {words, time} = this, nodes = this.nodesAt(time);
    this.stage.show({nodes, cuts: film.cutsAt(time), messages: film.underWay(time)});
    const leaders = film.leaders(time).map(reign => reign.node), seconds = Words.seconds(time * 1e6, film.usual < 5 ? 3 : 2);
    const says = Captions.headline(leaders.sort((a, b) => a - b), nodes);
    this.$("clock").textContent = seconds;
    this.timeline.show({courses: this.run.courses, time, marks: this.story.map(each => each.time), says: Words.fill(words.moment, [Words.seconds(time * 1e6, 1), says])});
    const caption = this.story.findLast(each => each.time <= time);
    this.write("says", says);
    const obstacle = leaders.length ? "" : Captions.obstacle(film, time);
    this.write("why", [Captions.why(this.story, film, time), obstacle].join(" ").trim());
    const showsUnchecked = !this.run.challenge || film.result?.unchecked?.some(each => each.required); // such a challenge is never done
    this.write("tries", (showsUnchecked && ExpectationWords.unchecked(film.result, ExpectationWords.idleFault)) || this.suggestion(nodes, leaders, obstacle));
    if (caption !== this.current) {
      this.current = caption;
      this.$("story").querySelectorAll("button").forEach((button, i) => {
        button.parentElement.hidden = this.story[i].time > this.run.course.shown; // the reader has not got there yet
        button.toggleAttribute("aria-current", this.story[i] === caption);
        if (this.story[i] === caption) Playground.scrollTo(button.parentElement);
      });
    }
    this.$("heal").hidden = film.cutsAt(time).length === 0;
    this.$("undo").hidden = this.run.undone.length === 0;
    this.bubbles.show(this.thinks && nodes.length <= Stage.FEW ? film.thoughtsAt(time, nodes) : []);
  }

  /** Scrolls a list, and not the page, until this item is in its middle. */
  static scrollTo(item) {
    const list = item.parentElement;
    list.scrollTop = item.offsetTop - (list.clientHeight - item.offsetHeight) / 2;
  }

  write(id, text) { const element = this.$(id); if (element.textContent !== text) element.textContent = text; }

  /** Returns a suggestion that the reader has not tried yet. */
  suggestion(nodes, leaders, obstacle) {
    if (this.run.challenge) return Challenge.says(this.run.course, this.time, this.playing, this.story);
    const {words, tried} = this, {setup} = this.run, down = nodes.find(node => !node.up), say = (key, value) => Words.fill(words.tries[key], [value]);
    if (this.run.film.whole && !tried.size) return this.run.course.over && this.time >= this.run.film.end - 1 && words.compare[setup.values.rules] || "";
    if (!setup.recovers) return tried.has("past") ? say("free") : this.time < this.run.film.end - 1 ? say("lose") : say("past");
    if (this.run.film.cutsAt(this.time).length) return say("heal");
    if (down && (obstacle || nodes.every(node => !node.up))) return say("restart", (nodes.find(node => !node.up && node.database) ?? nodes.find(node => !node.up && node.votes) ?? down).id);
    this.run.film.hadLeader ||= leaders.length > 0;
    if (!tried.has("kill")) return leaders.length ? say("kill", leaders[0]) : this.run.film.hadLeader ? "" : say("wait");
    if (!leaders.length) return say("killed");
    if (!tried.has("restart") && down) return say("restart", down.id);
    return say(["cut", "lose", "past"].find(each => !tried.has(each)) || "free");
  }

  /** Rebuilds the story if there are new events for it. */
  tell() {
    const {film, course} = this.run;
    const known = film.moments.length + (course.over ? 0.5 : 0); // counts the end of the run as one more event
    if (this.told === known) return;
    const began = performance.now();
    const grows = this.told >= 0 && (this.playing || film.whole && !course.over);
    if (film.at.length > 5000 && grows && began < this.tellsAfter) return; // for a long run this takes longer than a frame
    this.told = known;
    this.story = Story.of(new RunTrace(film.text), true).map(each => ({...each, time: each.kind === "end" ? film.end : each.at / 1e6})).filter(each => each.kind !== "end" || course.over);
    const list = this.$("story").querySelector("ol");
    list.replaceChildren(...this.story.map(each => {
      const item = document.createElement("li"), button = document.createElement("button"), time = document.createElement("time");
      button.type = "button";
      time.textContent = Words.seconds(each.time * 1e6, 1);
      button.append(time, each.text);
      button.addEventListener("click", () => this.seek(each.time + film.usual));
      item.append(button);
      return item;
    }));
    this.current = this.sight = null;
    this.tellsAfter = began + 40 * (performance.now() - began);
  }

  /** Computes the run to its end and saves it as a file for `sim replay`. */
  async save() {
    await this.run.work(() => this.run.reach(this.run.course));
    return this.run.engine.act({do: "save"});
  }

  fail(error) {
    const tell = text => this.say(text, true);
    if (error.elsewhere) this.open(null).then(() => tell(this.words.elsewhere), again => tell(again.message));
    else tell(Words.fill(this.words.failed, [error.message]));
  }

  say(text, bad) {
    this.write("said", text);
    this.$("said").className = bad ? "bad" : "";
  }

  // ---- words, colours, keys

  speak() {
    const {words, $} = this;
    Words.use(Words.language);
    document.querySelectorAll("[data-say]").forEach(element => { element.textContent = words[element.dataset.say]; });
    document.querySelectorAll("[data-name]").forEach(element => { element.title = words[element.dataset.name] || Words.get("signs")[element.dataset.name]; element.setAttribute("aria-label", element.title); });
    $("language").textContent = Words.get("other");
    $("to-textbook").textContent = this.textbook.words.enter;
    $("to-details").textContent = this.details.open ? words.picture : words.details;
    $("speed").replaceChildren(...Object.keys(words.speeds).sort((a, b) => a - b).map(speed => new Option(words.speeds[speed], speed)));
    $("speed").value = this.speed;
    $("speed").setAttribute("aria-label", words.speed);
    this.timeline.slider.setAttribute("aria-label", words.time);
    const star = this.stage.layout === "star";
    this.setIcon("layout", star ? "M8 1a7 7 0 1 0 0 14A7 7 0 0 0 8 1zm0 2a5 5 0 1 1 0 10A5 5 0 0 1 8 3z" : "M7 1h2v14H7zM1 7h14v2H1zM3.8 2.4l9.8 9.8-1.4 1.4-9.8-9.8zM12.2 2.4l1.4 1.4-9.8 9.8-1.4-1.4z", star ? words.ring : words.star);
    $("layout").title = words.layout;
    $("thoughts").setAttribute("aria-pressed", String(this.thinks));
    if (!this.run.course) return;
    const {setup, film, course} = this.run, {head} = film, name = setup.isOwn ? words.own : ScenarioTitles.of(head.name);
    setup.show($("setup"));
    this.stage.options.links = Story.RINGS.has(head.algorithm) ? "ring" : "all";
    document.querySelector("h1").textContent = setup.isOwn ? words.title : name;
    document.title = name + " · Regente";
    $("stage").setAttribute("aria-label", Words.fill(words.stage, [film.nodes.length]));
    $("rule").textContent = Setup.rule(head);
    $("purpose").hidden = !setup.isOwn;
    const absent = {lease: head.safety !== "leased", observes: !course.changesMembers && !head.voters, database: !film.database};
    $("legend").replaceChildren(...Object.keys(words.marks).filter(mark => !absent[mark]).map(mark => Inspector.el("span", mark, words.marks[mark])));
    Glossary.write($("terms"), [$("rule").textContent, Setup.OWN.includes(head.algorithm) && head.safety !== "classic" ? Words.get("term") : ""].join(" "));
    this.told = -1;
    this.play(this.playing);
  }

  theme(dark) {
    document.documentElement.dataset.theme = dark ? "dark" : "light";
    try { localStorage.setItem("regente-theme", dark ? "dark" : "light"); } catch { /* not kept */ }
  }

  get commands() {
    return {
      play: () => this.play(!this.playing), back: () => this.step(-1), on: () => this.step(1), chapterBack: () => this.chapter(-1), chapterOn: () => this.chapter(1),
      faster: () => this.pace(1), slower: () => this.pace(-1), heal: () => this.actions.heal(), undo: () => this.actions.undo(),
      layout: () => { this.stage.arrange(this.stage.layout === "ring" ? "star" : "ring"); this.speak(); },
      scenarios: () => this.dialogs.scenarios(), share: () => this.dialogs.share(), help: () => this.dialogs.help(),
      language: () => { Words.use(Words.language === "pt" ? "en" : "pt"); this.choices.close(); this.speak(); this.details.speak(); },
      thoughts: () => { this.thinks = !this.thinks; this.speak(); },
      theme: () => { this.theme(!(document.documentElement.dataset.theme === "dark")); this.details.speak(); },
      full: () => document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen(),
      details: () => this.toggleDetails(), textbook: () => this.openTextbook(),
    };
  }

  pace(direction) {
    const speeds = Object.keys(this.words.speeds).map(Number).sort((a, b) => a - b);
    this.speed = speeds[Math.max(0, Math.min(speeds.length - 1, speeds.indexOf(this.speed) + direction))];
    this.$("speed").value = this.speed;
  }

  async toggleDetails() {
    this.play(false);
    if (this.details.open) this.details.close();
    else {
      this.say(this.words.busy);
      const trace = await this.run.whole();
      document.body.classList.add("detailed");
      await this.details.show(trace, this.run.film.events(this.time) - 1);
      this.say("");
    }
    document.body.classList.toggle("detailed", this.details.open);
    this.$("to-details").setAttribute("aria-pressed", String(this.details.open));
    this.speak();
  }

  listen() {
    // Space would press a clicked button again, such as Undo, if it kept the focus
    document.addEventListener("click", ({detail, target}) => { if (detail) target.closest("[data-do], [data-act], #story button")?.blur(); }, true);
    document.querySelectorAll("[data-do]").forEach(button => button.addEventListener("click", () => this.commands[button.dataset.do]()));
    this.$("speed").addEventListener("change", event => { this.speed = Number(event.target.value); });
    const narrow = matchMedia("(max-width: 700px), (max-height: 500px)"), place = () => {
      this.$(narrow.matches ? "stage" : "player").append(this.$("heal"), this.$("undo"));
      this.$(narrow.matches ? "language" : "speed").after(this.$("layout"));
    };
    narrow.addEventListener("change", place);
    place(); // a narrow player has no room for them; the upper corners of the stage are free
    document.addEventListener("fullscreenchange", () => document.documentElement.classList.toggle("full", !!document.fullscreenElement));
    this.$("setup").addEventListener("change", ({target}) => this.choose(target.name, target.value));
    this.$("setup").addEventListener("submit", event => event.preventDefault());
  }

  key(event) {
    if (this.textbook.open) { this.textbook.key(event); return; }
    const {target, key} = event, c = this.commands;
    if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]") || target.tagName === "TEXTAREA") return;
    if (target.tagName === "SELECT" && !/^( |ArrowLeft|ArrowRight|PageUp|PageDown)$/.test(key)) return; // the keys that step never change a setting
    const slides = target.tagName === "INPUT" && /^(Arrow|Home|End)/.test(key);
    if (slides || target.tagName === "BUTTON" && (key === "Enter" || key === " " && !target.dataset.node)) return; // on a node, Enter opens its menu
    const how = {" ": c.play, ArrowLeft: c.back, ArrowRight: c.on, PageUp: c.chapterBack, PageDown: c.chapterOn, "+": c.faster, "=": c.faster, "-": c.slower,
      b: c.textbook, h: c.heal, u: c.undo, d: c.details, f: c.full, l: c.language, s: c.layout, t: c.thoughts, "?": c.help}[key];
    if (/^[1-9]$/.test(key) && this.run.film.nodes.includes(Number(key))) { this.stage.button(Number(key)).focus(); this.actions.chooseNode(Number(key)); } else if (how) how(); else return;
    event.preventDefault();
  }

  /** Provides the interface for tests. */
  expose() {
    const page = this;
    window.playground = {
      ready: true, page, frames: this.frames,
      get time() { return page.time; },
      get leaders() { return page.run.film.leaders(page.time).map(reign => reign.node); },
      node: id => page.run.film.node(id, page.time),
      /** Returns all that the nodes have thought until now, each thought once. */
      get thoughts() { return [...new Set(page.run.film.moments.filter(time => time <= page.time).flatMap(time => page.run.film.thoughtsAt(time, page.nodesAt(time)).map(each => each.id + ": " + each.text)))]; },
      /** Returns the whole run as the text of a `.run` file. */
      recording: () => page.save().then(state => state.file.text),
      /** Returns this page with the present run in it. */
      file: () => Sharing.pageWith(page.run.shareable(page.time)),
      text: () => Sharing.text(page.run.shareable(page.time)),
    };
  }
}
