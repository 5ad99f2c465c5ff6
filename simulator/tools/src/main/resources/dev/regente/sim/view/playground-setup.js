/** The choices at the top of the page, which describe the reader's own cluster, as a scenario. */
class Setup {
  static OWN = ["bully", "ring", "random", "database"]; // the algorithms of the library, at three levels of safety
  static CONFIRMED = ["random", "database"]; // they have no level classic
  static ALL = ["bully-1982", "bully-grant", "invitation", "raft-like", "view-change", "echo-extinction"];
  static RINGS = ["le-lann", "list-ring", "chang-roberts", "chang-roberts-starters", "hirschberg-sinclair", "dkr", "peterson", "peterson-alternating", "franklin", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"];
  static ONCE = ["bully-grant", "echo-extinction", "le-lann", "hirschberg-sinclair", "dkr", "peterson", "peterson-alternating", "franklin", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"]; // they elect once and do not detect failures
  static SIZES = [2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 16, 20, 30, 50, 100];
  static DELAYS = {fast: "{ uniform: [5ms, 15ms] }", usual: "{ uniform: [20ms, 60ms] }", slow: "{ uniform: [100ms, 250ms] }", uneven: "{ exponential: 60ms }"};
  static LOSSES = [0, 1, 5, 20];

  constructor(form, onChange) {
    this.form = form;
    this.chosen = {algorithm: "bully", level: "leased", nodes: 5, delay: "usual", loss: 0, rules: "missing"};
    form.addEventListener("change", event => {
      this.chosen[event.target.name] = event.target.value;
      this.speak();
      onChange(event.target.name);
    });
    form.addEventListener("submit", event => event.preventDefault());
  }

  get isRing() { return Setup.RINGS.includes(this.chosen.algorithm) || this.chosen.algorithm === "ring"; }

  /** Whether the nodes detect and replace a dead leader. */
  get recovers() { return !Setup.ONCE.includes(this.chosen.algorithm); }

  speak() {
    const words = Words.get("playground"), {algorithm, level, rules, nodes, delay, loss} = this.form.elements;
    const name = id => words.algorithms[id][0], option = (text, value) => new Option(text, value);
    algorithm.replaceChildren(...[["own", Setup.OWN], ["all", Setup.ALL], ["ring", Setup.RINGS]].map(([group, ids]) => {
      const element = document.createElement("optgroup");
      element.label = words.groups[group];
      element.append(...ids.map(id => option(name(id), id)));
      return element;
    }));
    const confirmed = Setup.CONFIRMED.includes(this.chosen.algorithm);
    if (confirmed && this.chosen.level === "classic") this.chosen.level = "tokens";
    level.replaceChildren(...Object.keys(words.levels).filter(id => id !== "classic" || !confirmed).map(id => option((this.chosen.algorithm === "database" ? words.databaseLevels : words.levels)[id], id)));
    rules.replaceChildren(...Object.keys(words.ruleChoices).map(id => option(words.ruleChoices[id], id)));
    rules.parentElement.hidden = !this.lacksRules;
    nodes.replaceChildren(...Setup.SIZES.map(size => option(size, size)));
    if (!Setup.SIZES.includes(Number(this.chosen.nodes))) nodes.append(option(this.chosen.nodes, this.chosen.nodes));
    delay.replaceChildren(...Object.keys(Setup.DELAYS).map(id => option(words.delays[id], id)));
    loss.replaceChildren(...Setup.LOSSES.map(id => option(words.losses[id], id)));
    for (const key in this.chosen) this.form.elements[key].value = this.chosen[key];
    const own = Setup.OWN.includes(this.chosen.algorithm);
    level.parentElement.hidden = !own;
    for (const each of [nodes, delay, loss]) each.parentElement.hidden = !!this.scenario; // a scenario contains these settings
  }

  /** Returns the rule by which the nodes of a run elect; empty if they elect nobody, or by an unknown algorithm. */
  static rule({algorithm, safety, system}) {
    const words = Words.get("playground"), known = system !== "heartbeats" && Explained.own(words.algorithms, algorithm);
    const level = algorithm === "database" ? words.databaseTexts[safety] : Setup.OWN.includes(algorithm) ? words.levelTexts[safety] : "";
    return known ? [known[1], level].filter(each => each).join(" ") : "";
  }

  /** Whether the scenario leaves out rules of the algorithm. */
  get lacksRules() { return /\bwithout: \[\w/.test(this.scenario || ""); }

  /** Shows the settings of an open scenario. Its faults are kept if the reader selects another algorithm. */
  showScenario(yaml, head) {
    if (yaml !== this.scenario) this.chosen.rules = "missing";
    this.scenario = yaml;
    if (head.algorithm in Words.get("playground").algorithms) this.chosen.algorithm = head.algorithm;
    if (head.safety) this.chosen.level = head.safety;
    this.chosen.nodes = head.nodes.length;
    this.speak();
  }

  /** Returns to the reader's own cluster. */
  useOwn() { this.scenario = null; }

  yaml() {
    const {algorithm, level, nodes, delay, loss, rules} = this.chosen, own = Setup.OWN.includes(algorithm);
    if (this.scenario) {
      const scenario = rules === "all" ? this.scenario.replace(/\bwithout: \[[^\]]*\]/, "without: []").replace(/^expect:[^]*?(?=^\w|(?![^]))/m, "") : this.scenario; // it expects the fault
      return scenario.replace(/\balgorithm: [^\s,}]+/, "algorithm: " + algorithm).replace(/\bsafety: [^\s,}]+/, "safety: " + (own ? level : "classic"));
    }
    const once = !this.recovers, many = nodes > 20 && (own || algorithm === "bully-1982");
    const ids = Setup.RINGS.includes(algorithm) ? "ids: [" + Setup.shuffled(Number(nodes)).join(", ") + "]" : "nodes: " + nodes;
    const leads = many ? ", initial-leader: " + nodes : ""; // otherwise the first election of so many nodes would hide everything else
    return `name: ${Words.get("playground").own}
until: ${once ? "20s" : "2m"}
cluster: { algorithm: ${algorithm}, safety: ${own ? level : "classic"}, ${ids}, heartbeat: 200ms, timeout: 1s, lease: 1s${leads} }
network: { latency: ${Setup.DELAYS[delay]}, loss: ${loss}% }
`;
  }

  /** Returns 1 to n in a pseudo-random order for a ring, always the same one. */
  static shuffled(count) {
    const ids = Array.from({length: count}, (_, i) => i + 1);
    for (let i = count - 1, chance = 7; i > 0; i--) {
      chance = chance * 48271 % 2147483647;
      const k = chance % (i + 1);
      [ids[i], ids[k]] = [ids[k], ids[i]];
    }
    return ids;
  }
}
