/** The viewer: connects picture, panel, filters and input, and provides the interface for tests. */
class Viewer {
  static async open() {
    Words.start();
    const loading = document.getElementById("loading");
    loading.textContent = Words.get("loading");
    window.regente = {ready: false};
    try {
      const packed = document.getElementById("trace");
      if (packed.textContent.trim() === "") {
        Viewer.wait();
      } else {
        if (typeof DecompressionStream === "undefined") throw new Error(Words.get("oldBrowser"));
        const text = await RunTrace.unpack(packed);
        packed.textContent = "";
        new Viewer(new RunTrace(text), text);
      }
      loading.hidden = true;
    } catch (error) {
      loading.textContent = Words.get("unreadable", error.message);
      window.regente.failed = error.message;
    }
  }

  /** Prepares an embedded page. The outer page calls `show` with the text of a trace, the event to select, and {language, dark}. */
  static wait() {
    let viewer = null;
    document.body.dataset.guest = "";
    window.regente.ready = true;
    window.regente.show = (text, event, {language, dark} = {}) => {
      if (language) Words.language = language;
      const trace = new RunTrace(text);
      if (viewer) viewer.replace(trace, event); else viewer = new Viewer(trace);
      if (dark !== undefined) viewer.theme(dark);
      viewer.select(Math.max(0, Math.min(trace.size - 1, event ?? trace.size - 1)));
    };
  }

  /** Without `text` there is no story, only the events. */
  constructor(trace, text) {
    if (trace.size === 0) throw new Error(Words.get("empty"));
    this.trace = trace;
    this.selected = -1;
    const $ = id => document.getElementById(id);
    this.$ = $;
    this.picture = new Picture($("picture"), $("overview"), trace);
    this.inspector = new Inspector(this, $("event"), $("state"));
    this.hiddenTypes = new Set();
    this.hiddenKinds = new Set();
    this.visible = null;
    this.frames = []; // the drawing time of each frame
    try { if (localStorage.getItem("regente-theme") === "dark") this.picture.dark = true; } catch { /* not kept */ }
    if (window.matchMedia && matchMedia("(prefers-color-scheme: dark)").matches && !this.themeKept()) this.picture.dark = true;
    document.documentElement.dataset.theme = this.picture.dark ? "dark" : "light";
    new Controls(this);
    this.speak();
    const told = text !== undefined && trace.size <= StoryPlayer.MAX_EVENTS;
    if (told) this.storyPlayer = new StoryPlayer(this);
    $("views").hidden = !told;
    document.querySelector('[data-do="full"]').hidden = !document.fullscreenEnabled;
    document.body.dataset.view = "events"; // the sizes are measured in this view
    this.picture.overview.paint(this.picture.colours());
    this.picture.resize();
    this.filter();
    this.select(this.firstSelection());
    window.regente = Object.defineProperties(window.regente, Object.getOwnPropertyDescriptors(Probe.of(this)));
    if (told) { this.storyPlayer.open(trace, text); this.view("story"); this.storyPlayer.go(0); }
    $("picture").focus({preventScroll: true});
  }

  themeKept() { try { return localStorage.getItem("regente-theme") !== null; } catch { return false; } }

  /** Returns the event to select first: the first violation, otherwise the first election after the first fault. */
  firstSelection() {
    const {trace} = this;
    if (trace.violations.length) return trace.violations[0].index;
    const gap = trace.gaps.find(each => each.from > 0);
    const fault = Math.min(gap ? gap.from : trace.size, trace.cuts.length ? trace.cuts[0].from : trace.size);
    const after = trace.elections[RunTrace.lower(trace.elections, fault)];
    return fault < trace.size && after !== undefined ? after : trace.elections.length ? trace.elections[0] : 0;
  }

  /** Shows another trace in the same page. */
  replace(trace, select) {
    this.trace = trace;
    const old = this.picture;
    this.picture = new Picture(old.canvas, old.overview.canvas, trace);
    this.picture.dark = old.dark;
    this.picture.past = old.past;
    this.picture.hidden = old.hidden;
    if (old.mode !== "steps") { this.picture.mode = old.mode; this.picture.pos = this.picture.times; }
    this.picture.scale = old.scale;
    this.picture.left = old.left;
    this.speak();
    this.picture.resize();
    this.filter();
    this.select(Math.max(0, Math.min(trace.size - 1, select)));
  }

  /** Switches to the view "story" or "events". */
  view(name) {
    document.body.dataset.view = name;
    for (const each of ["story", "events"]) document.querySelector(`[data-do="${each}"]`).setAttribute("aria-pressed", String(each === name));
    if (name === "events") { this.picture.resize(); this.select(this.selected); this.$("picture").focus({preventScroll: true}); }
  }

  /** Selects the event of the story; the list and the panel are updated when they are shown. */
  follow(i) { this.selected = this.picture.selected = i; }

  // ---- what is said

  speak() {
    const {$, trace} = this, head = trace.head, end = trace.end;
    Words.use(Words.language);
    Words.counted = head.origin === "exploration";
    $("axis").hidden = Words.counted;
    $("name").querySelector("h1").textContent = $("name").title = ScenarioTitles.of(head.name) || head.origin;
    const facts = [];
    if (head.algorithm) facts.push(head.algorithm + (head.safety ? " · " + head.safety : ""));
    facts.push(trace.nodes.length + " " + Words.get("nodes"));
    if (head.seed !== undefined) facts.push(Words.get("seed") + " " + head.seed);
    if (end && Words.counted) facts.push(Words.get("steps", Math.round(end.end / 1e6)));
    else if (end) facts.push(Words.seconds(end.end, 1) + (head.origin === "simulation" ? " " + Words.get("virtual") : ""));
    facts.push(Words.number(trace.size) + " " + Words.get("events").toLowerCase());
    const judged = end && end.held !== undefined;
    $("verdict").hidden = !judged;
    $("verdict").textContent = judged ? Words.get(!end.held ? "notHeld" : end.differences ? "newRunHeld" : end.unchecked ? "partlyHeld" : "allHeld") : "";
    $("verdict").className = judged && end.held && !end.unchecked && !end.differences ? "good" : "bad";
    $("unchecked").textContent = [ExpectationWords.differences(end), ExpectationWords.unchecked(end)].filter(Boolean).join(" · ");
    if (end && end.complete === false) facts.push(Words.get("truncated"));
    if (head.wallMillis) facts.push(new Date(head.wallMillis).toISOString().replace("T", " ").replace("Z", " UTC"));
    if (head.skewMillis) facts.push(Words.get("skew", head.skewMillis));
    $("about").textContent = facts.join("  ·  ");
    $("about").title = facts.join("\n");
    document.querySelectorAll("[data-word]").forEach(each => { each.textContent = Words.get(each.dataset.word); });
    for (const [what, name] of Object.entries(Words.get("signs"))) { // an icon button needs a name for screen readers
      for (const button of document.querySelectorAll(`[data-do="${what}"]`)) { button.title = name; button.setAttribute("aria-label", name); }
    }
    $("stage").style.setProperty("--lanes", trace.nodes.length);
    this.sayPlaying();
    $("language").textContent = Words.get("other");
    $("axis").textContent = Words.get(this.picture.mode === "steps" ? "axisSteps" : "axisTime");
    $("search").placeholder = Words.get("search");
    $("filter-types").querySelector("summary").textContent = Words.get("types");
    $("filter-kinds").querySelector("summary").textContent = Words.get("kinds");
    $("events").querySelector("h2").textContent = Words.get("events");
    $("story").querySelector("h2").textContent = Words.get("story");
    $("picture").setAttribute("aria-label", Words.get("helpText"));
    this.buildFilters();
    Legend.help($("help"));
    Legend.show($("legend"), this.picture);
  }

  buildFilters() {
    const {$, trace, picture} = this;
    const each = trace.nodes.map((id, lane) => lane).filter(lane => !picture.folded.has(lane)).map(lane => {
      const id = trace.nodes[lane];
      const button = Inspector.el("button", "", "n" + id);
      button.type = "button";
      button.setAttribute("aria-pressed", String(!picture.hidden.has(lane)));
      button.addEventListener("click", () => this.toggleNode(lane));
      return button;
    });
    if (picture.idle().size) {
      const fold = Inspector.el("button", "", Words.get("others", picture.idle().size)); // switches between one lane for all of them and one for each
      fold.type = "button";
      fold.setAttribute("aria-pressed", String(picture.folded.size === 0));
      fold.addEventListener("click", () => this.commands.fold());
      each.push(fold);
    }
    $("filter-nodes").replaceChildren(...each);
    const counts = new Array(trace.types.length).fill(0);
    for (const type of trace.m.type) counts[type]++;
    const kinds = new Array(trace.kinds.length).fill(0);
    for (const kind of trace.kind) kinds[kind]++;
    const boxes = (parent, names, tally, hidden) => {
      const order = names.map((name, k) => k).sort((a, b) => names[a] < names[b] ? -1 : 1);
      parent.replaceChildren(...order.map(k => {
        const label = Inspector.el("label"), box = Inspector.el("input");
        box.type = "checkbox";
        box.checked = !hidden.has(names[k]);
        box.dataset.name = names[k];
        box.addEventListener("change", () => { if (box.checked) hidden.delete(names[k]); else hidden.add(names[k]); this.filter(); });
        label.append(box, names[k], Inspector.el("span", "count", Words.number(tally[k])));
        return label;
      }));
    };
    boxes($("filter-types").querySelector("div"), trace.types, counts, this.hiddenTypes);
    boxes($("filter-kinds").querySelector("div"), trace.kinds, kinds, this.hiddenKinds);
  }

  // ---- filter and search

  filter() {
    const {trace, picture} = this, n = trace.size;
    const types = new Uint8Array(trace.types.length);
    trace.types.forEach((type, k) => { types[k] = this.hiddenTypes.has(type) ? 1 : 0; });
    picture.hiddenTypes = types.some(Boolean) ? types : null;
    const kinds = trace.kinds.map(kind => this.hiddenKinds.has(kind));
    const all = !picture.hiddenTypes && !kinds.some(Boolean) && picture.hidden.size === 0;
    const mask = picture.mask = all ? null : new Uint8Array(n);
    if (mask) {
      for (let i = 0; i < n; i++) {
        const k = trace.messageAt[i];
        mask[i] = kinds[trace.kind[i]] || (trace.lane[i] >= 0 && picture.hidden.has(trace.lane[i])) || (k >= 0 && types[trace.m.type[k]]) ? 0 : 1;
      }
    }
    const query = this.$("search").value.trim().toLowerCase(), matches = this.matcher(query);
    this.list = [];
    for (let i = 0; i < n; i++) {
      if ((!mask || mask[i]) && matches(i)) this.list.push(i);
    }
    picture.found = query ? this.list : null;
    this.$("found").textContent = Words.get("found", Words.number(this.list.length), Words.number(n));
    picture.lanes();
    picture.clamp();
    this.$("list-size").style.height = Math.min(this.list.length * 20, 8e6) + "px";
    this.showRows(true);
    this.draw();
  }

  /** Returns the test of an event for a search. The name of a type of message finds the events that send or receive one. */
  matcher(query) {
    if (!query) return () => true;
    const {trace} = this, {m} = trace, named = trace.types.map(type => type.toLowerCase() === query);
    if (named.includes(true)) return i => [trace.messageAt[i], ...trace.sentBy(i)].some(k => named[m.type[k]]);
    const texts = this.texts();
    return i => texts[i].includes(query);
  }

  /** Returns the searchable text of each event, in the language of the page. */
  texts() {
    const {trace} = this, made = this.searched;
    if (made && made.trace === trace && made.language === Words.language) return made.texts;
    this.searched = {trace, language: Words.language, texts: trace.lines.map(line => Inspector.searched(JSON.parse(line)))};
    return this.searched.texts;
  }

  toggleNode(lane) {
    const {picture} = this;
    if (picture.hidden.has(lane)) picture.hidden.delete(lane); else if (picture.hidden.size < this.trace.nodes.length - 1) picture.hidden.add(lane);
    this.buildFilters();
    this.filter();
  }

  /** Creates only the visible rows of the list, which may have 100,000. */
  showRows(reveal) {
    const list = this.$("list"), rows = this.$("rows");
    const at = RunTrace.lower(this.list, this.selected);
    const share = Math.max(1, this.list.length * 20 / 8e6);
    if (reveal) {
      const y = at * 20 / share;
      if (y < list.scrollTop || y > list.scrollTop + list.clientHeight - 22) list.scrollTop = Math.max(0, y - list.clientHeight / 2);
    }
    const first = Math.max(0, Math.floor(list.scrollTop * share / 20) - 2);
    const last = Math.min(this.list.length, first + Math.ceil(list.clientHeight / 20) + 5);
    const made = [];
    for (let p = first; p < last; p++) {
      const i = this.list[p], e = this.trace.event(i);
      const row = Inspector.el("div");
      row.setAttribute("role", "option");
      row.setAttribute("aria-selected", String(i === this.selected));
      row.dataset.index = i;
      row.style.top = (list.scrollTop + (p * 20 - list.scrollTop * share)) + "px";
      row.append(Inspector.el("span", "t", Words.seconds(e.at)), Inspector.el("span", "n", e.node === undefined ? "–" : "n" + e.node));
      row.append(Inspector.line(e));
      made.push(row);
    }
    rows.replaceChildren(...made);
  }

  // ---- stepping

  select(i, reveal = true) {
    if (i < 0 || i >= this.trace.size) return false;
    this.selected = this.picture.selected = i;
    if (reveal) this.picture.reveal(i);
    this.inspector.show(i);
    this.showRows(true);
    this.draw();
    return true;
  }

  /** Selects the next event in a direction that passes a test. */
  go(direction, test) {
    const {trace, picture} = this;
    for (let i = this.selected + direction; i >= 0 && i < trace.size; i += direction) {
      if (picture.eventPasses(i) && (!test || test(i))) return this.select(i);
    }
    this.say(Words.get("noMore"));
    return false;
  }

  goToNext(list, direction) {
    const at = RunTrace.lower(list, direction > 0 ? this.selected + 1 : this.selected) - (direction > 0 ? 0 : 1);
    if (at >= 0 && at < list.length) return this.select(list[at]);
    this.say(Words.get("noMore"));
    return false;
  }

  say(text) {
    const {tip, stage} = {tip: this.$("tip"), stage: this.$("stage")};
    tip.textContent = text;
    tip.hidden = false;
    tip.style.left = stage.clientWidth / 2 - 90 + "px";
    tip.style.top = "60px";
    clearTimeout(this.saying);
    this.saying = setTimeout(() => { tip.hidden = true; }, 1400);
  }

  get commands() {
    const {picture, trace} = this, same = i => trace.lane[i] === trace.lane[this.selected];
    return {
      next: () => this.go(1),
      previous: () => this.go(-1),
      nextHere: () => this.go(1, same),
      previousHere: () => this.go(-1, same),
      first: () => this.select(0),
      last: () => this.select(trace.size - 1),
      nextElection: () => this.goToNext(trace.elections, 1),
      previousElection: () => this.goToNext(trace.elections, -1),
      nextViolation: () => this.goToNext(trace.violations.map(v => v.index), 1),
      previousViolation: () => this.goToNext(trace.violations.map(v => v.index), -1),
      nextExplained: () => this.goToNext(trace.told, 1),
      previousExplained: () => this.goToNext(trace.told, -1),
      other: () => {
        const k = trace.messageAt[this.selected];
        if (k >= 0 && trace.m.send[k] >= 0) return this.select(trace.m.send[k]);
        const sent = trace.sentBy(this.selected).find(each => trace.m.receive[each] >= 0);
        return sent === undefined ? (this.say(Words.get("noMore")), false) : this.select(trace.m.receive[sent]);
      },
      up: () => this.selectBeside(-1),
      down: () => this.selectBeside(1),
      zoomIn: () => { picture.zoom(1.4, this.focusPx()); this.draw(); },
      zoomOut: () => { picture.zoom(1 / 1.4, this.focusPx()); this.draw(); },
      fit: () => { picture.fit(false); picture.clamp(); this.draw(); },
      axis: () => { picture.setMode(picture.mode === "steps" ? "time" : "steps"); this.speak(); this.draw(); },
      past: () => { picture.past = !picture.past; this.$("past").setAttribute("aria-pressed", String(picture.past)); this.draw(); },
      fold: () => { picture.fold(picture.folded.size === 0); this.buildFilters(); this.filter(); },
      theme: () => this.theme(!picture.dark),
      language: () => this.language(Words.language === "pt" ? "en" : "pt"),
      help: () => { const dialog = this.$("help"); if (dialog.open) dialog.close(); else dialog.showModal(); },
      search: () => { this.$("search").focus(); this.$("search").select(); },
      play: () => this.play(),
      story: () => { if (this.storyPlayer) this.view(document.body.dataset.view === "story" ? "events" : "story"); },
      events: () => this.view("events"),
      on: () => this.storyPlayer && this.storyPlayer.step(1),
      back: () => this.storyPlayer && this.storyPlayer.step(-1),
      full: () => document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen().catch(() => {}), // a browser may refuse it
    };
  }

  focusPx() { return this.picture.inSight(this.selected) ? this.picture.px(this.picture.pos[this.selected]) : undefined; }

  selectBeside(direction) {
    const {picture, trace} = this;
    const row = (picture.row[trace.lane[this.selected]] ?? 0) + direction;
    const lane = picture.shown[row];
    if (lane === undefined) return false;
    const list = trace.eventsOf[lane], at = RunTrace.lower(list, this.selected);
    const near = [list[at - 1], list[at]].filter(i => i !== undefined).sort((a, b) => Math.abs(picture.pos[a] - picture.pos[this.selected]) - Math.abs(picture.pos[b] - picture.pos[this.selected]));
    return near.length ? this.select(near[0]) : false;
  }

  play() {
    if (document.body.dataset.view === "story") { this.storyPlayer.play(); return; }
    clearInterval(this.playing);
    if (this.playing) this.playing = 0;
    else this.playing = setInterval(() => { if (!this.go(1)) this.play(); }, 180);
    this.sayPlaying();
  }

  sayPlaying() {
    document.querySelector('#steps [data-do="play"]').textContent = Words.get(this.playing ? "pause" : "play");
    document.querySelector('#tale [data-do="play"]').textContent = Words.get(this.storyPlayer && this.storyPlayer.playing ? "pause" : "play");
  }

  theme(dark) {
    this.picture.dark = dark;
    document.documentElement.dataset.theme = dark ? "dark" : "light";
    try { localStorage.setItem("regente-theme", dark ? "dark" : "light"); } catch { /* not kept */ }
    this.picture.hatches = null;
    Legend.show(this.$("legend"), this.picture);
    this.draw();
  }

  language(language) {
    Words.use(language);
    this.speak();
    this.filter();
    this.inspector.show(this.selected);
    if (this.storyPlayer) this.storyPlayer.open(this.trace);
  }

  // ---- drawing

  draw() {
    if (this.drawing) return;
    this.drawing = requestAnimationFrame(() => {
      this.drawing = 0;
      const before = performance.now();
      this.picture.draw();
      this.frames.push(performance.now() - before);
      if (this.frames.length > 2000) this.frames.splice(0, 1000);
    });
  }
}
