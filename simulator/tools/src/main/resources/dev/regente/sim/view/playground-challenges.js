/**
 * A challenge is a scenario whose expectations hold only if the reader does something. The simulator checks them at the end of the
 * run, so a teacher writes one as any other scenario, with `expect`; its name is the task.
 */
class Challenge {
  static CLUSTER = "{ algorithm: bully, safety: classic, nodes: 5, heartbeat: 200ms, timeout: 1s, initial-leader: 5 }";
  /** The challenges of the page: the cluster, and what is expected. Their names are in the words. */
  static ALL = {
    "two-leaders": [Challenge.CLUSTER, "{ sometimes: [two-self-styled-leaders] }"],
    "three-wins": [Challenge.CLUSTER, "{ always: [not crashed(4)], sometimes: [elected(3)] }"],
    "one-cut": ["{ algorithm: bully, safety: leased, nodes: 5, heartbeat: 200ms, timeout: 1s, lease: 1s, down: [1, 2] }", "{ always: [not crashed], leader-at: { 14s: none } }"],
  };

  /** Returns the scenario of a challenge, named in the reader's language. */
  static yaml(id) {
    const [cluster, expect] = Challenge.ALL[id];
    return `name: ${JSON.stringify(Words.get("playground").challenges[id][0])}\nuntil: 15s\ncluster: ${cluster}\nnetwork: { latency: { uniform: [20ms, 60ms] } }\nexpect: ${expect}\n`;
  }

  /** Returns the number of the reader's moves. The links that one line cuts are one move: they follow each other without a pause. */
  static moves(choices) {
    const parts = choices.map(choice => choice.split(" ")).filter(([, what]) => what !== "wait");
    return parts.filter(([at, what], k) => !(k > 0 && ["cut", "heal"].includes(what) && parts[k - 1][1] === what && at - parts[k - 1][0] <= 2)).length;
  }

  /** Says what the task is; after a move, whether it is done. The simulator knows that before the reader has watched it. */
  static says({film, over, stopped, choices = [], changedAt, shown}, time, playing, story) {
    const words = Words.get("playground"), moves = Challenge.moves(choices), {result} = film;
    if (!moves) return Words.fill(words.task, [film.head.name, playing ? "" : words.thenPlay]);
    if (!over) return words.busy;
    const watch = !playing && shown <= changedAt && time < film.end - 100 ? words.watch : ""; // until the reader goes on
    if (result?.held) return [moves === 1 ? words.doneAtOnce : Words.fill(words.done, [moves]), watch || words.keep].join(" ");
    const {why, final} = Challenge.failure(film, stopped);
    const instead = final ? null : story.find(each => each.kind === "end");
    return [Words.fill(words.missed, [": " + why]), instead && instead.text + ".", watch, final ? words.otherwise : words.again].filter(each => each).join(" ");
  }

  /** Says why a run misses its task. If that is `final`, a later move cannot help. A broken rule comes first, because it ends the run. */
  static failure({result, found}, stopped) {
    const words = Words.get("playground"), missed = (result?.expectations || []).filter(each => !each.held).map(each => each.text);
    const forbidden = missed.find(text => text.startsWith("always")), rule = found.find(each => !each.finding)?.property;
    const broken = rule && ExpectationWords.broken(rule);
    if (forbidden && !broken) return {why: ExpectationWords.missed(forbidden), final: true};
    if (rule) return {why: Words.fill(words.endsEarly, [broken || ExpectationWords.property("not " + rule)]), final: true};
    if (stopped || !missed.length) return {why: words.unfinished, final: true};
    return {why: missed.slice(0, 2).map(ExpectationWords.missed).join("; "), final: false};
  }
}
