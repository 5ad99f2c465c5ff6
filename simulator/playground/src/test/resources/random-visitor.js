// A visitor who presses the playground's controls at random, and reads what the page says after each. Both follow from a seed.
window.randomVisitor = (() => {
  const {page} = window.playground, all = css => [...document.querySelectorAll(css)], text = id => document.getElementById(id).textContent;
  const errors = [];
  addEventListener("error", event => errors.push(event.message));
  addEventListener("unhandledrejection", event => errors.push(String(event.reason?.stack ?? event.reason)));
  let state = 1;
  const below = bound => (state = state * 48271 % 2147483647) % bound, pick = list => list[below(list.length)];
  const key = name => document.body.dispatchEvent(new KeyboardEvent("keydown", {key: name, bubbles: true}));
  const pause = () => new Promise(done => { const channel = new MessageChannel(); channel.port1.onmessage = done; channel.port2.postMessage(0); });

  // the visitor is the page's only clock, so that a busy machine changes nothing
  page.tick = () => {};

  async function settle() {
    do await (page.run.working ? page.run.working.catch(() => {}) : pause()); while (page.run.working || page.changing);
    await pause();
  }

  async function frames(count) {
    for (let i = 0; i < count; i++) {
      page.tellsAfter = 0; // else the story of a long run lags by the machine's speed
      page.frame(100);
      await settle();
    }
  }

  async function choose() {
    await settle();
    const button = pick(all("#choices:not([hidden]) button"));
    const name = button?.textContent;
    button?.click();
    await settle();
    return page.choices.open && button ? name + ", " + await choose() : name;
  }

  function seek(share) {
    const {slider} = page.timeline;
    slider.value = slider.max * share;
    slider.dispatchEvent(new Event("input"));
    return "seek " + share;
  }

  async function menu() {
    const node = pick(all("#stage [data-node]"));
    node.click();
    return "node " + node.dataset.node + ": " + await choose();
  }

  const controls = [
    menu,
    menu,
    () => seek(below(100) / 100),
    () => { seek(1); key("PageDown"); key("PageDown"); key("PageDown"); return "next at the end"; },
    () => { const name = pick(["PageDown", "PageDown", "PageUp", "ArrowLeft", "ArrowRight", " ", "+", "-", "h", "u", "s", "t"]); key(name); return "key " + name; },
    () => { const button = pick(all("#player button:not([hidden]), #timeline button, #story li:not([hidden]) button")); button.click(); return "button " + (button.dataset.do ?? button.textContent); },
    async () => {
      const message = pick(page.run.film.underWay(page.time).filter(each => each.kind !== "lost"));
      if (message) page.actions.chooseMessage(message.id, {x: 50, y: 50});
      return "message: " + await choose();
    },
    () => { const [a, b] = pick(page.stage.links()) ?? []; if (a) page.actions.toggleLink(a, b); return "link " + [a, b]; },
  ];

  /** Returns the sentences on the page that the state of the nodes contradicts. */
  function falsehoods() {
    const {film} = page.run, {time} = page, node = id => film.node(Number(id), time), found = [];
    const events = id => film.lines.slice(0, film.events(time)).map(line => JSON.parse(line)).filter(e => e.node === Number(id));
    const ids = list => list.match(/\d+/g);
    /** Whether the voters that a node knows have become these within the time for which a thought is shown. */
    const haveJustBecome = (id, list) => {
      let voters = String(film.head.voters ?? film.nodes), changedAt = -Infinity;
      for (const event of events(id)) {
        for (const why of [event.explained ?? []].flat().filter(each => each.key === "members")) {
          if (String(ids(why.voters)) !== voters) [voters, changedAt] = [String(ids(why.voters)), event.at / 1e6];
        }
      }
      return voters === String(ids(list)) && time - changedAt < Math.max(1000, 8 * film.usualAt(time));
    };
    const claims = [
      [/^Node (\d+) leads$/, id => node(id).leads],
      [/Node (\d+) waits before it asks for votes/, id => node(id).role === "seeking"],
      [/Nodes? ([\d, and]+) hears? no leader/, list => ids(list).every(id => node(id).role === "seeking")],
      [/Nodes? ([\d, and]+) crash/, list => ids(list).every(id => !node(id).up)],
      [/Nodes? ([\d, and]+) leads? no more/, list => ids(list).every(id => !node(id).leads)],
      [/leaders at once/, () => film.leaders(time).length > 1],
      [/None of them leads yet/, () => film.leaders(time).length === 0],
      [/^(\d+): I have just started/, id => time - events(id).findLast(e => e.kind === "started").at / 1e6 < 5000],
      [/^(\d+): I lead:/, id => node(id).leads],
      [/^(\d+): I could win/, id => !node(id).leads],
      [/^(\d+): I still follow (\d+)/, (id, leader) => node(id).leader === Number(leader)],
      [/^(\d+): The voters are now (.*)/, haveJustBecome],
      [/^(\d+): I have no vote/, id => !node(id).votes],
      [/[a-z]\(|must always hold|\bn\d/, () => false], // the syntax of scenarios and traces
      [/majority/, () => !film.database],
      [/undefined|NaN|null|quarantine|has a majority|[{}]/, () => false],
    ];
    const thoughts = film.thoughtsAt(time, page.nodesAt(time)).map(each => each.id + ": " + each.text);
    for (const said of [text("says"), text("why"), text("tries"), text("rule"), ...thoughts, ...all("#stage [data-node] span").map(each => each.textContent)]) {
      for (const [sentence, holds] of claims) {
        const match = sentence.exec(said);
        if (match && !holds(...match.slice(1))) found.push(`at ${time} ms "${said}"`);
      }
    }
    return found;
  }

  /** Opens a scenario, or the visitor's own cluster, and presses controls. Returns what went wrong, and what was pressed before. */
  async function visit(name, seed, presses) {
    state = seed;
    page.choices.close();
    page.speed = 1;
    await (name ? page.open({yaml: page.dialogs.bundled[name], whole: true}) : page.openOwn());
    do await frames(1); while (name && !page.run.course.over);
    const pressed = [];
    while (pressed.length < presses) {
      pressed.push(await pick(controls)());
      await settle();
      // checked before the next frame, which would never end
      if (!(page.time >= 0 && page.time < Infinity)) return [`the time is ${page.time}`, ...pressed];
      await frames(1 + below(3));
      page.tellsAfter = 0;
      page.tell();
      page.show();
      const refusal = text("said"), wrong = [...errors.splice(0), ...falsehoods(), .../undefined|not a function|Exception/.test(refusal) ? [refusal] : []];
      if (wrong.length) return [...wrong, ...pressed];
    }
    return [];
  }

  /** Shows each moment from now until the end of what is computed, and returns what was false at any. */
  function readOn() {
    const {film} = page.run, from = page.time;
    page.tell();
    return film.moments.filter(time => time >= from).flatMap(time => {
      page.time = Math.min(film.end, time + 0.01);
      page.show();
      return falsehoods();
    });
  }

  return {visit, readOn};
})();
