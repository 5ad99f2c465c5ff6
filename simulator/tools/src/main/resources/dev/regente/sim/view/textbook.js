/** The textbook mode: sets up an exercise by clicks, and steps through its rounds. The simulator draws and tells them. */
class Textbook {
  /** `onLeave` returns to the free playground; `onLanguage` changes the language of the whole page; `onFull` toggles full screen. */
  constructor(engine, {onLeave, onLanguage, onFull}) {
    this.engine = engine;
    this.root = document.getElementById("textbook");
    this.form = document.getElementById("book-setup");
    this.exercise = Exercise.PRESETS.bully;
    this.result = null;
    this.round = 0;
    this.tool = "crash";
    this.requests = 0;
    this.busy = false;
    this.loaded = Promise.resolve();
    this.byKeyboard = false;
    this.commands = {
      first: () => this.go(0), back: () => this.go(this.round - 1), next: () => this.go(this.round + 1), last: () => this.go(Infinity),
      crashTool: () => this.useTool("crash"), noticeTool: () => this.useTool("notice"), clear: () => this.startOver(this.exercise.ids),
      save: () => this.saveFigure(), scenario: () => this.saveFile("yaml", this.yaml, "text/yaml"), share: () => this.share(),
      leave: onLeave, language: onLanguage, full: onFull,
    };
    this.listen();
  }

  get open() { return !this.root.hidden; }

  get words() { return TextbookWords[Words.language]; }

  get yaml() {
    const preset = Exercise.preset(this.exercise);
    return Exercise.yaml(this.exercise, preset ? this.words.presets[preset] : this.words.algorithms[this.exercise.algorithm]);
  }

  /** Shows the mode; with the content of a link, {exercise, round}, that exercise. */
  async enter(link) {
    this.root.hidden = false;
    document.body.classList.add("textbook");
    await this.speak();
    if (link?.exercise) await this.change(() => Exercise.checked(link.exercise), Number.isInteger(link.round) ? link.round : 0);
    this.form.elements.ids.value = this.exercise.ids.join(" ");
  }

  leave() {
    this.root.hidden = true;
    document.body.classList.remove("textbook");
  }

  speak() {
    const {words} = this, {preset, algorithm, wins} = this.form.elements;
    this.root.querySelectorAll("[data-book]").forEach(element => { element.textContent = words[element.dataset.book]; });
    preset.replaceChildren(...Object.keys(Exercise.PRESETS).map(key => new Option(words.presets[key], key)), new Option(words.own, ""));
    algorithm.replaceChildren(...Exercise.ALGORITHMS.map(key => new Option(words.algorithms[key], key)));
    wins.replaceChildren(new Option(words.highest, "highest"), new Option(words.smallest, "smallest"));
    this.element("rules").setAttribute("aria-label", words.rulesTitle);
    this.element("part").setAttribute("aria-label", words.part);
    document.title = words.title + " · Regente";
    return this.change(() => this.exercise, this.round);
  }

  // ---- changing the exercise

  /** Runs the exercise that `make` returns and shows this round of it, or says why there is none. */
  change(make, round) {
    this.loaded = this.load(make, round); // a key that is pressed meanwhile steps through the new exercise
    return this.loaded;
  }

  async load(make, round) {
    const request = ++this.requests;
    this.busy = true;
    try {
      this.exercise = make();
      this.write("problem", "");
      const result = await this.ask({});
      if (request !== this.requests) return;
      this.result = result;
      this.offerParts();
      this.go(round);
    } catch (error) {
      this.write("problem", error instanceof RangeError ? Words.fill(this.words.problems[error.message], [error.cause]) : error.message);
    } finally {
      if (request === this.requests) this.busy = false;
    }
  }

  async ask(more) {
    const result = await this.engine.exercise({yaml: this.yaml, language: Words.language, ...more});
    if (result.problem) throw new Error(result.problem);
    return result;
  }

  startOver(ids) {
    this.tool = "crash";
    return this.change(() => Exercise.fresh(this.exercise, ids), 0);
  }

  typeIds() {
    const input = this.form.elements.ids;
    input.setAttribute("aria-invalid", "true");
    return this.change(() => {
      const ids = Exercise.parseIds(input.value);
      input.setAttribute("aria-invalid", "false");
      if (String(ids) === String(this.exercise.ids)) return this.exercise;
      this.tool = "crash";
      return Exercise.fresh(this.exercise, ids);
    }, 0);
  }

  choosePreset(key) {
    if (!key) return this.startOver(this.exercise.ids);
    this.form.elements.ids.value = Exercise.PRESETS[key].ids.join(" ");
    this.form.elements.ids.setAttribute("aria-invalid", "false");
    return this.change(() => Exercise.PRESETS[key], 0);
  }

  useTool(tool) {
    this.tool = tool;
    this.show();
  }

  /** Applies the tool to a node: before the election, or after the round that is shown. */
  clickNode(node) {
    const {exercise, round, tool} = this, shown = this.result.rounds[round], isDown = shown.down.includes(node);
    if (round === 0) {
      if (tool === "crash" && !exercise.down.length && !exercise.starters.some(id => id !== node)) this.tool = "notice";
      return this.change(() => Exercise.toggled(exercise, tool === "crash" ? "down" : "starters", node), 0);
    }
    return this.change(() => {
      if (tool === "notice" && isDown) throw new RangeError("down", {cause: node});
      const pause = round === this.result.rounds.length - 1 ? 3 : 1; // after an election, Bully holds no other for one timeout
      return Exercise.withEvent(exercise, {at: Math.round(shown.at / 1e6) + pause, kind: tool === "notice" ? "elect" : isDown ? "restart" : "crash", node});
    }, round + 1);
  }

  // ---- showing it

  /** Shows a round. Once the election has begun, a click crashes or recovers again, because the nodes that notice are chosen. */
  go(round) {
    if (this.round === 0 && round > 0 && this.result.rounds.length > 1) this.tool = "crash";
    this.round = Math.max(0, Math.min(round, this.result.rounds.length - 1));
    this.show();
  }

  show() {
    const {words, exercise, round} = this, {rounds, answer} = this.result, shown = rounds[round], last = rounds.length - 1;
    const isEnd = round === last && last > 0;
    this.form.elements.preset.value = Exercise.preset(exercise);
    this.form.elements.algorithm.value = exercise.algorithm;
    this.form.elements.wins.value = exercise.smallest ? "smallest" : "highest";
    this.drawPanel(shown);
    this.showRules(shown.rules);
    this.writeSentences("waits", shown.waits);
    this.write("said", "");
    this.write("heading", shown.heading);
    this.writeSentences("caption", [shown.caption || words.allUp, ...round === 0 ? this.plan() : []].join("\n"));
    this.write("count", isEnd ? "" : shown.count);
    this.writeSentences("answer", isEnd ? answer : "");
    this.write("place", Words.fill(words.place, [round, last]));
    this.write("hint", words.hints[round > 0 ? "later" : last > 0 ? "step" : this.tool]);
    this.button("crashTool").setAttribute("aria-pressed", String(this.tool === "crash"));
    this.button("noticeTool").setAttribute("aria-pressed", String(this.tool === "notice"));
    this.button("first").disabled = this.button("back").disabled = round === 0;
    this.button("next").disabled = this.button("last").disabled = round === last;
    this.element("notes").scrollTop = 0;
    this.keepRulesInView();
  }

  /** Returns the sentences for what the exercise makes happen after its start. */
  plan() {
    const {words, exercise: {starters, later}} = this;
    return [...starters.length ? [Words.fill(words.noticing, [starters.join(", ")])] : [], ...later.map(({at, kind, node}) => Words.fill(words.later[kind], [at, node]))];
  }

  /** Leaves out the other rules if one that is in use would be below the edge. */
  keepRulesInView() {
    const side = this.element("side");
    side.classList.remove("tight");
    const edge = this.element("notes").getBoundingClientRect().bottom;
    side.classList.toggle("tight", [...side.querySelectorAll("[aria-current]")].some(rule => rule.getBoundingClientRect().bottom > edge));
  }

  /** Lists the algorithm's rules, and marks those whose numbers the simulator gives for this round. */
  showRules(inUse) {
    const {words, exercise: {algorithm, smallest}} = this;
    const rules = algorithm === "coulouris" ? [...words.rules.bully, words.rules.coulouris] : words.rules[algorithm];
    this.element("open-cases").textContent = words.openCases[["bully", "coulouris"].includes(algorithm) ? "bully" : "ring"];
    this.element("rules").replaceChildren(...rules.map((rule, place) => {
      const item = document.createElement("li");
      item.value = place + 1;
      item.textContent = rule.replace(/\[([^|]*)\|([^\]]*)]/g, smallest ? "$2" : "$1");
      if (inUse.includes(place + 1)) item.setAttribute("aria-current", "step");
      return item;
    }));
  }

  /** Shows the simulator's drawing, and makes its nodes buttons. */
  drawPanel({panel, down}) {
    const board = this.element("panel"), focused = board.contains(document.activeElement) ? document.activeElement.dataset.node : undefined;
    board.replaceChildren(new DOMParser().parseFromString(panel, "image/svg+xml").documentElement);
    board.querySelector("title").remove(); // it would be a tooltip everywhere
    for (const node of board.querySelectorAll("[data-node]")) {
      const id = Number(node.dataset.node);
      node.setAttribute("role", "button");
      node.setAttribute("tabindex", "0");
      node.setAttribute("aria-label", Words.fill(down.includes(id) ? this.words.downNode : this.words.node, [id]));
      if (node.dataset.node === focused && this.byKeyboard) node.focus();
    }
  }

  /** Offers the whole figure and parts of it that fit a slide: by laps for a ring, and by rounds. */
  offerParts() {
    const {words} = this, {rounds, laps, mostPanels, slidePanels} = this.result, select = this.element("part");
    const offer = (last, [all, firstOnes, some], more) => {
      const option = (text, from, to) => new Option(text, JSON.stringify({first: from, last: to, ...more}));
      select.append(option(last > mostPanels ? Words.fill(firstOnes, [mostPanels]) : all, 1, Math.max(1, last)));
      for (let first = 1; first <= last && last > slidePanels; first += slidePanels) {
        const end = Math.min(last, first + slidePanels - 1);
        select.append(option(Words.fill(some, [first, end]), first, end));
      }
    };
    select.replaceChildren();
    if (laps > 0) offer(laps, words.lapParts, {laps: true});
    offer(rounds.length - 1, words.roundParts, {});
    select.hidden = select.length === 1;
  }

  element(name) { return document.getElementById("book-" + name); }

  button(command) { return this.root.querySelector(`[data-act="${command}"]`); }

  write(name, text) { this.element(name).textContent = text; }

  /** Makes a paragraph of each line. */
  writeSentences(name, lines) {
    this.element(name).replaceChildren(...lines.split("\n").map(line => Object.assign(document.createElement("p"), {textContent: line})));
  }

  // ---- keeping it

  async saveFigure() {
    const part = JSON.parse(this.element("part").value);
    try {
      this.saveFile("svg", (await this.ask(part)).figure, "image/svg+xml");
    } catch (error) {
      this.write("problem", error.message);
    }
  }

  saveFile(extension, text, type) {
    const name = this.exercise.algorithm + "." + extension;
    Sharing.save(name, text, type);
    this.write("said", Words.fill(this.words.saved, [name]));
  }

  async share() {
    await Sharing.copy(await Sharing.link({exercise: this.exercise, round: this.round}));
    this.write("said", this.words.copied);
  }

  listen() {
    const {preset, algorithm, wins, ids} = this.form.elements;
    this.root.querySelectorAll("[data-act]").forEach(button => button.addEventListener("click", () => this.commands[button.dataset.act]()));
    this.form.addEventListener("submit", event => { event.preventDefault(); ids.blur(); });
    preset.addEventListener("change", () => { this.choosePreset(preset.value); });
    algorithm.addEventListener("change", () => this.change(() => ({...this.exercise, algorithm: algorithm.value}), 0));
    wins.addEventListener("change", () => this.change(() => ({...this.exercise, smallest: wins.value === "smallest"}), 0));
    ids.addEventListener("input", () => this.typeIds());
    window.addEventListener("resize", () => this.keepRulesInView());
    ids.addEventListener("focus", () => ids.select());
    this.element("panel").addEventListener("click", event => {
      const node = event.target.closest("[data-node]");
      this.byKeyboard = false;
      if (node) this.clickNode(Number(node.dataset.node));
    });
  }

  key(event) {
    const {target, key} = event, {first, back, next, last, full} = this.commands;
    // A list that was just used still has the focus. It keeps the keys up and down; the keys that step are not for it.
    if (event.ctrlKey || event.metaKey || event.altKey || target.tagName === "INPUT" || target.tagName === "BUTTON" && key === " ") return;
    const command = {Home: first, ArrowLeft: back, PageUp: back, ArrowRight: next, PageDown: next, " ": next, End: last}[key];
    this.byKeyboard = true;
    if (target.dataset.node && key === "Enter") this.clickNode(Number(target.dataset.node));
    else if (key === "f") full();
    else if (command) this.loaded.then(command);
    else return;
    event.preventDefault();
  }
}
