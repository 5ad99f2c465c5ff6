/** The reader's actions on nodes, messages and links, and their undo. */
class ReaderActions {
  constructor(page, panel) {
    this.page = page;
    this.panel = panel;
  }

  chooseNode(id) {
    const {film} = this.page.run, {words} = this.page, node = film.node(id, this.page.time), button = this.page.stage.button(id), box = button.getBoundingClientRect(), parent = document.getElementById("theatre").getBoundingClientRect();
    const cuts = film.cutsAt(this.page.time), cut = film.nodes.filter(other => cuts.some(({a, b}) => a === id && b === other || a === other && b === id));
    const others = film.nodes.filter(other => other !== id);
    const first = node.up ? [{text: words.kill, first: true, how: () => this.change("kill", [{do: "crash", what: id}])}] : [{text: words.restart, first: true, how: () => this.change("restart", [{do: "restart", what: id}])}];
    if (node.up && !node.paused) first.push({text: words.freeze, how: () => this.change("freeze", [{do: "pause", what: id, other: 2000}])});
    const voters = film.nodes.filter(other => film.node(other, this.page.time).votes);
    if (this.page.run.course.changesMembers && !node.votes && node.up) first.push({text: words.join, how: () => this.change("join", [{do: "join", what: id}])});
    if (this.page.run.course.changesMembers && node.votes && voters.length > 1) first.push({text: words.leave, how: () => this.change("leave", [{do: "leave", what: id}])});
    if (cut.length < others.length) first.push({text: words.isolate, how: () => this.cut(others.filter(other => !cut.includes(other)).map(other => [id, other]))});
    if (cut.length) first.push({text: words.rejoin, how: () => this.mend(cut.map(other => [id, other]))});
    const point = {x: box.left + box.width / 2 - parent.left, y: box.top + box.height / 2 - parent.top};
    first.push({text: words.more, how: () => this.chooseNext(id, point, button)});
    this.panel.show(Words.fill(id === film.database ? words.database : words.node, [id]), point, [{choices: first}], button);
  }

  /** Shows the messages on their way to a node, and its pending events; the reader can choose one to happen next. */
  async chooseNext(id, point, button) {
    const {words} = this.page, live = Words.get("live"), title = Words.fill(words.next, [id]);
    this.panel.show(title, point, [{says: words.busy}], button);
    try {
      const waiting = (await this.page.run.waiting(this.page.time)).filter(each => each.node === id && each.kind !== "action").slice(0, 8);
      const coming = this.page.run.film.underWay(this.page.time).filter(message => message.to === id && message.kind !== "lost").sort((a, b) => a.quiet - b.quiet).slice(0, 3);
      const fates = coming.length ? [{heading: words.onTheWay}, ...coming.map(message => ({label: Words.fill(words.from, [message.type, message.from]), choices: this.fates(message, true)})), {heading: words.pending}] : [];
      const say = each => each.kind === "message" ? Words.fill(words.from, [each.what, each.from]) : each.kind === "timer" ? Words.fill(Words.get("kind").timer, [each.what]) : Words.fill(live.kinds[each.kind] || each.kind, [each.what, each.text]);
      this.panel.show(title, point, [...fates, ...waiting.length ? waiting.map(each => ({label: say(each), choices: [{text: words.now, how: () => this.change("happen", [{do: "happen", what: each.id}])}]})) : [{says: live.none}]], button);
    } catch (error) {
      this.panel.close();
      this.page.fail(error);
    }
  }

  chooseMessage(id, at) {
    const message = this.page.run.film.underWay(this.page.time).find(each => each.id === id), {words} = this.page;
    if (!message) return;
    this.panel.show(Words.fill(words.message, [message.type, message.from, message.to]), {x: at.x, y: at.y + document.getElementById("stage").offsetTop}, [...this.meaning(message), {choices: this.fates(message)}]);
  }

  /** Returns what a message says, and what will follow; of a kernel of one's own, the content of the message. */
  meaning({type, from, to, flight: {text}}) {
    const known = Thoughts.meaning({type, text}, this.page.run.film.head), say = part => Words.either(known.words[part], {...known.values, from, to});
    return known ? [{says: "“" + say(0) + "”"}, {says: say(1)}] : text && text !== type ? [{says: text.slice(0, 200)}] : [];
  }

  /** Returns the possible actions on a message in transit. */
  fates(message, aside) {
    const late = Math.max(100, Math.round(this.page.run.film.usual * 10 / 100) * 100), find = waiting => {
      const item = waiting.find(each => each.message === message.id && each.node === message.to);
      if (!item) throw new Error(this.page.words.arrived);
      return item.id;
    };
    return [{text: this.page.words.lose, first: !aside, how: () => this.change("lose", waiting => [{do: "lose", what: find(waiting)}])},
      {text: aside ? this.page.words.late : Words.fill(this.page.words.delay, [late + " ms"]), how: () => this.change("lose", waiting => [{do: "delay", what: find(waiting), other: late}])}];
  }

  toggleLink(a, b) {
    const isCut = this.page.run.film.cutsAt(this.page.time).some(cut => cut.a === a && cut.b === b || cut.a === b && cut.b === a);
    return isCut ? this.mend([[a, b]]) : this.cut([[a, b]]);
  }

  cut(pairs) { return this.change("cut", pairs.map(([a, b]) => ({do: "cut", what: a, other: b}))); }

  mend(pairs) { return this.change("heal", pairs.map(([a, b]) => ({do: "heal", what: a, other: b}))); }

  heal() { return this.mend(this.page.run.film.cutsAt(this.page.time).map(({a, b}) => [a, b])); }

  async change(what, actions) {
    const {playing} = this.page, {seen} = this.page.run.course;
    this.page.changing = true;
    this.page.time = Math.round(this.page.time * 1e6) / 1e6; // the simulator counts whole nanoseconds
    const slow = setTimeout(() => this.page.say(this.page.words.busy), 300);
    try {
      await this.page.run.change(this.page.time, actions);
      this.page.tried.add(what);
      if (seen > this.page.time + 300) this.page.tried.add("past");
      this.page.told = -1;
      this.page.say("");
      this.page.play(playing); // a reader who paused before goes on step by step
    } catch (error) {
      this.page.fail(error);
    }
    clearTimeout(slow);
    this.page.changing = false;
  }

  async undo() {
    const step = this.page.run.undo();
    if (!step) return;
    this.page.time = step.time;
    this.page.told = -1;
    if (!step.opened) return;
    this.panel.close();
    this.page.say("");
    this.page.begin();
  }

  returnTo(course) {
    this.page.run.back(course);
    this.page.time = Math.min(this.page.time, course.seen);
    this.page.told = -1;
  }
}
