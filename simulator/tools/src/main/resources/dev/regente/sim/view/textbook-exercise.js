/**
 * An exercise of the textbook mode: {algorithm, ids, down, starters, later, smallest}. `smallest` is true if the smallest id wins. `later` has the events after the start, each
 * {at, kind, node} with its time in latencies. The functions return new exercises, and throw a RangeError with the key of a
 * problem and, as its cause, the value.
 */
const Exercise = {
  MAX_NODES: 12,
  MAX_EVENTS: 30,
  ALGORITHMS: ["bully", "coulouris", "ring", "chang-roberts"],

  PRESETS: {
    bully: {algorithm: "bully", ids: [0, 1, 2, 3, 4, 5, 6, 7], down: [7], starters: [4], later: []},
    ring: {algorithm: "ring", ids: [0, 1, 2, 3, 4, 5, 6, 7], down: [7], starters: [2, 5], later: []},
    unordered: {algorithm: "ring", ids: [3, 6, 5, 0, 1, 4], down: [6], starters: [3], later: []},
    worst: {algorithm: "bully", ids: [1, 2, 3, 4, 5, 6], down: [6], starters: [1], later: []},
    best: {algorithm: "coulouris", ids: [1, 2, 3, 4, 5, 6], down: [6], starters: [5], later: []},
    returns: {algorithm: "bully", ids: [1, 2, 3, 4, 5], down: [5], starters: [2], later: [{at: 8, kind: "restart", node: 5}]},
    second: {algorithm: "bully", ids: [1, 2, 3, 4], down: [4], starters: [1], later: [{at: 3, kind: "crash", node: 3}]},
    longest: {algorithm: "chang-roberts", ids: [9, 4, 7, 2, 5], down: [], starters: [4], later: []},
  },

  /** Reads ids as people type them: "3, 5 0", "P1 P2 P3", "0..7", "1 to 5", "3 → 5 → 0". */
  parseIds(text) {
    const ids = [];
    const tidy = text.replace(/->|[→,;[\]{}()]|\b(?:and|e)\b/gi, " ").replace(/\b[pn](?=\d)/gi, "").replace(/\s*(?:\.{2,}|…|\bto\b|\baté|\ba\b)\s*/gi, "..").trim();
    const isChain = /^\d+(\s*[-–]\s*\d+){2,}$/.test(tidy); // "3-5-0" is a ring, and "0-7" a range
    const words = tidy.replace(/\s*[-–]\s*/g, isChain ? " " : "..").split(/\s+/);
    for (const word of words) {
      const [, first, last = first] = /^(\d{1,4})(?:\.\.(\d{1,4}))?$/.exec(word) || [];
      if (first === undefined) throw new RangeError("ids");
      const step = Number(last) < Number(first) ? -1 : 1;
      for (let id = Number(first); id !== Number(last) + step; id += step) ids.push(id);
    }
    if (ids.length < 2 || ids.length > Exercise.MAX_NODES) throw new RangeError("count", {cause: Exercise.MAX_NODES});
    const twice = ids.find((id, place) => ids.indexOf(id) !== place);
    if (twice !== undefined) throw new RangeError("twice", {cause: twice});
    return ids;
  },

  /** Returns the exercise of a link, which anybody can make. */
  checked(given) {
    const {algorithm, ids, down, starters, later} = given ?? {};
    const numbers = list => Array.isArray(list) && list.length <= Exercise.MAX_NODES && list.every(id => Number.isInteger(id) && id >= 0 && id <= 9999);
    const known = list => numbers(list) && list.every(id => ids.includes(id));
    const isEvent = event => event && known([event.node]) && ["crash", "restart", "elect"].includes(event.kind) && Number.isInteger(event.at) && event.at > 0 && event.at <= 2000;
    const valid = Exercise.ALGORITHMS.includes(algorithm) && numbers(ids) && ids.length > 1 && new Set(ids).size === ids.length && known(down) && known(starters) &&
      Array.isArray(later) && later.length <= Exercise.MAX_EVENTS && later.every(isEvent);
    if (!valid) throw new RangeError("link");
    return {algorithm, ids, down, starters, later: later.map(({at, kind, node}) => ({at, kind, node})), smallest: given.smallest === true};
  },

  /** Returns the exercise with these nodes, all running, and nobody who notices. */
  fresh(exercise, ids) { return {...exercise, ids, down: [], starters: [], later: []}; },

  /** Crashes or recovers a node ("down"), or lets it notice or not ("starters"), before the election. The first also ends its later events. */
  toggled(exercise, list, node) {
    if (list === "starters" && exercise.down.includes(node)) throw new RangeError("down", {cause: node});
    const others = exercise[list].filter(id => id !== node);
    const later = exercise.later.filter(event => list === "starters" || event.node !== node);
    return {...exercise, starters: exercise.starters.filter(id => id !== node), [list]: others.length < exercise[list].length ? others : [...others, node], later};
  },

  /** Adds an event, in the place of all later ones. */
  withEvent(exercise, event) {
    const earlier = exercise.later.filter(each => each.at < event.at || each.at === event.at && each.node !== event.node);
    if (earlier.length >= Exercise.MAX_EVENTS) throw new RangeError("many", {cause: Exercise.MAX_EVENTS});
    return {...exercise, later: [...earlier, event]};
  },

  /** Returns the key of the preset that an exercise equals; "" for none. */
  preset(exercise) {
    const text = ({algorithm, ids, down, starters, later, smallest}) => JSON.stringify([algorithm, ids, down, starters, later, !!smallest]);
    return Object.keys(Exercise.PRESETS).find(key => text(Exercise.PRESETS[key]) === text(exercise)) ?? "";
  },

  /** Returns the exercise whose saved scenario this is; null for any other text. */
  ofYaml(text) {
    const list = key => new RegExp(`^  ${key}: \\[(.*)]`, "m").exec(text)?.[1].match(/\d+/g)?.map(Number) ?? [];
    const exercise = {
      algorithm: text.includes("form: coulouris") ? "coulouris" : /^ {2}algorithm: (.*)/m.exec(text)?.[1], ids: list("ids"), down: list("down"), starters: list("starters"),
      later: [...text.matchAll(/at: (\d+)ms, (\w+): (\d+)/g)].map(([, at, kind, node]) => ({at: Number(at), kind, node: Number(node)})), smallest: text.includes("wins: smallest"),
    };
    const body = yaml => yaml.trim().replace(/^name: .*/, "");
    return body(Exercise.yaml(exercise, "")) === body(text) ? exercise : null;
  },

  /** Returns the scenario for `sim run`. As in the books, the timeout is one round trip, and nothing announces a crash. */
  yaml({algorithm, ids, down, starters, later, smallest}, name) {
    const faults = later.map(({at, kind, node}) => `  - { at: ${at}ms, ${kind}: ${node}${kind === "crash" ? ", silent: true" : ""} }`);
    return [
      `name: ${JSON.stringify(name)}`,
      `until: ${Math.max(0, ...later.map(event => event.at)) + 200}ms`,
      "cluster:",
      ...algorithm === "coulouris" ? ["  algorithm: bully", "  settings: { form: coulouris }"] : [`  algorithm: ${algorithm}`],
      "  safety: classic", "  heartbeat: off", "  timeout: 2ms", ...smallest ? ["  wins: smallest"] : [],
      `  ids: [${ids.join(", ")}]`, `  down: [${down.join(", ")}]`, `  starters: [${starters.join(", ")}]`,
      "network: { latency: 1ms }",
      ...faults.length ? ["faults:", ...faults] : [],
      "",
    ].join("\n");
  },
};
