/** The settings of a run, read from its scenario: what the choices at the top of the page show, and the run that another choice gives. */
class Setup {
  static OWN = ["bully", "ring", "random", "database"]; // the algorithms of the library, at three levels of safety
  static CONFIRMED = ["random", "database"]; // they have no level classic
  static ALL = ["bully-1982", "bully-grant", "invitation", "raft-like", "view-change", "echo-extinction"];
  static RINGS = ["le-lann", "list-ring", "chang-roberts", "chang-roberts-starters", "hirschberg-sinclair", "dkr", "peterson", "peterson-alternating", "franklin", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"];
  static ONCE = ["bully-grant", "echo-extinction", "le-lann", "hirschberg-sinclair", "dkr", "peterson", "peterson-alternating", "franklin", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"]; // they elect once and do not detect failures
  static SIZES = [2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 16, 20, 30, 50, 100];
  static DELAYS = {fast: "{ uniform: [5ms, 15ms] }", usual: "{ uniform: [20ms, 60ms] }", slow: "{ uniform: [100ms, 250ms] }", uneven: "{ exponential: 60ms }"};
  static LOSSES = [0, 1, 5, 20];
  static FIRST = {algorithm: "bully", level: "leased", nodes: 5, delay: "usual", loss: 0};

  /** `yaml` is the scenario as the simulator writes it. `varies` is {yaml, challenge} of the scenario from which the choices made it. */
  constructor({yaml, varies, film: {head}}) {
    this.yaml = yaml;
    this.varies = varies;
    this.head = head;
  }

  /** Whether this is the reader's own cluster, and not a scenario, whose faults depend on its nodes and its network. */
  get isOwn() { return ["en", "pt"].some(language => Words.all[language].playground.own === this.head.name) && /^faults: \[]/m.test(this.yaml) && !/^expect:/m.test(this.yaml); }

  /** Whether the nodes detect and replace a dead leader. */
  get recovers() { return !Setup.ONCE.includes(this.head.algorithm); }

  static lacksRules(yaml) { return /\bwithout: \[\w/.test(yaml); }

  /** Returns the value of each choice; none for a choice that does not apply. */
  get values() {
    const {yaml, head: {algorithm, safety, nodes}} = this, network = /^network:[^]*?(?=^\w)/m.exec(yaml)[0];
    const latency = /\blatency: (\{[^}]*}|[^\s,]+)/.exec(network)?.[1];
    return {
      algorithm, level: Setup.OWN.includes(algorithm) ? safety : undefined,
      rules: Setup.lacksRules(yaml) ? "missing" : this.varies && Setup.lacksRules(this.varies.yaml) ? "all" : undefined,
      ...this.isOwn && {nodes: nodes.length, delay: Object.keys(Setup.DELAYS).find(id => Setup.DELAYS[id] === latency) ?? latency, loss: /\bloss: ([\d.]+)%/.exec(network)?.[1]},
    };
  }

  /** Fills the form. A value that the form does not offer is added as the scenario writes it. */
  show(form) {
    const words = Words.get("playground"), {values} = this, options = (ids, names) => ids.map(id => new Option(names?.[id] ?? id, id));
    const levels = Object.keys(words.levels).filter(id => id !== "classic" || !Setup.CONFIRMED.includes(values.algorithm));
    const offered = {
      algorithm: [["own", Setup.OWN], ["all", Setup.ALL], ["ring", Setup.RINGS]].map(([group, ids]) => {
        const element = document.createElement("optgroup");
        element.label = words.groups[group];
        element.append(...ids.map(id => new Option(words.algorithms[id][0], id)));
        return element;
      }),
      level: options(levels, values.algorithm === "database" ? words.databaseLevels : words.levels),
      rules: options(Object.keys(words.ruleChoices), words.ruleChoices),
      nodes: options(Setup.SIZES), delay: options(Object.keys(Setup.DELAYS), words.delays), loss: options(Setup.LOSSES, words.losses),
    };
    for (const [name, all] of Object.entries(offered)) {
      const select = form.elements[name], value = values[name];
      select.replaceChildren(...all);
      select.value = value;
      select.parentElement.hidden = value === undefined;
      if (select.selectedIndex < 0 && value !== undefined) select.append(new Option(name === "loss" ? value + "%" : value, value, true, true));
    }
  }

  /** Returns the rule by which the nodes of a run elect; empty if they elect nobody, or by an unknown algorithm. */
  static rule({algorithm, safety, system}) {
    const words = Words.get("playground"), known = system !== "heartbeats" && Explained.own(words.algorithms, algorithm);
    const level = algorithm === "database" ? words.databaseTexts[safety] : Setup.OWN.includes(algorithm) ? words.levelTexts[safety] : "";
    return known ? [known[1], level].filter(each => each).join(" ") : "";
  }

  /** Returns the request for the run with one other choice. A scenario keeps its faults. */
  changed(name, value, challenge) {
    const values = {...this.values, [name]: value}, {algorithm, rules} = values;
    let level = Setup.OWN.includes(algorithm) ? values.level ?? (this.isOwn ? Setup.FIRST.level : this.head.safety) : "classic";
    if (level === "classic" && Setup.CONFIRMED.includes(algorithm)) level = "tokens";
    if (this.isOwn) return {yaml: Setup.own({...values, level})};
    const varies = this.varies ?? {yaml: this.yaml, challenge};
    const yaml = rules === "all" ? varies.yaml.replace(/\bwithout: \[[^\]]*\]/, "without: []").replace(/^expect:[^]*?(?=^\w|(?![^]))/m, "") : varies.yaml; // it expects the fault
    return {yaml: yaml.replace(/^(cluster:[^]*?\balgorithm: )[^\s,}]+([^]*?\bsafety: )[^\s,}]+/m, `$1${algorithm}$2${level}`), whole: true, varies};
  }

  /** Returns the scenario of the reader's own cluster. */
  static own(values) {
    const {algorithm, level, nodes, delay, loss = 0} = {...Setup.FIRST, ...values};
    const many = nodes > 20 && (Setup.OWN.includes(algorithm) || algorithm === "bully-1982");
    const ids = Setup.RINGS.includes(algorithm) ? "ids: [" + Setup.shuffled(Number(nodes)).join(", ") + "]" : "nodes: " + nodes;
    const leads = many ? ", initial-leader: " + nodes : ""; // otherwise the first election of so many nodes would hide everything else
    return `name: ${Words.get("playground").own}
until: ${Setup.ONCE.includes(algorithm) ? "20s" : "2m"}
cluster: { algorithm: ${algorithm}, safety: ${level}, ${ids}, heartbeat: 200ms, timeout: 1s, lease: 1s${leads} }
network: { latency: ${Setup.DELAYS[delay] ?? delay}, loss: ${loss}% }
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
