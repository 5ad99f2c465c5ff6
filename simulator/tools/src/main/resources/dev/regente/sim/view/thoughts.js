/**
 * What the nodes of a run think, and what their messages say: from the explanations, notices and messages in the trace. A node thinks
 * one thing at a time, until something else happens to it.
 */
class Thoughts {
  /** No picture shows more thoughts at a time. */
  static MOST = 3;
  /** Milliseconds of the run after which a thought is forgotten. */
  static LASTS = 1000;
  /** The words for each algorithm; others have the common ones, and a kernel of one's own has its own. */
  static FAMILIES = {"list-ring": "ring", "chang-roberts-starters": "chang-roberts", "le-lann": "numbers", "hirschberg-sinclair": "numbers", "dkr": "numbers", "peterson": "numbers", "peterson-alternating": "numbers",
    "franklin": "numbers", "itai-rodeh": "drawn", "itai-rodeh-synchronous": "drawn"};
  static DECISIVE = new Set(["waits-for-barrier", "promised", "promised-itself", "quarantine", "ring-broken", "asks-for-the-lead"]);
  /** Messages that some algorithms send all the time. */
  static ROUTINE = new Set(["invitation AREYOUTHERE", "invitation THERE-YES", "invitation AREYOUCOORDINATOR", "invitation COORDINATOR-YES", "bully-1982 AREYOUNORMAL", "bully-1982 AREYOUNORMAL-REPLY", "database ROW"]);
  static SAME = {"TWO": "ONE", "FIRST": "ONE", "SECOND": "ONE"};

  constructor() { this.clear(); }

  clear() {
    this.courses = new Map(); // by node, in the order of time
    this.heard = new Map(); // by node: its last heartbeats
    this.leaders = new Set();
    this.voters = new Map(); // by node: the voters that it knows
  }

  /** Takes the next event of the trace. `head` is the first line of the trace. */
  take(e, at, head) {
    if (e.node === undefined) return;
    if (e.role === "leader") this.leaders.add(e.node); else if (e.role || e.kind === "crashed") this.leaders.delete(e.node);
    const thought = this.thoughtOf(e, head), course = this.courses.get(e.node) || this.courses.set(e.node, []).get(e.node);
    const settled = ["follower", "leader", "down"].includes(e.role) || e.kind === "crashed" || e.kind === "paused";
    const last = course[course.length - 1], waits = last && last.left && at < last.at + last.left && !settled;
    if (thought && !(waits && thought.weight < last.weight)) course.push({at, ...thought});
    else if (settled && course.length) course.push({at, weight: 0});
    if (e.message && e.kind === "received" && e.message.type === "HEARTBEAT") (this.heard.get(e.node) || this.heard.set(e.node, []).get(e.node)).push({at, from: e.message.from});
  }

  /** Returns the most decisive thought of an event: {weight, words, values}; null if it needs none. */
  thoughtOf(e, head) {
    const found = [];
    for (const why of [e.explained || []].flat()) if (!this.repeatsVoters(why, e.node, head)) found.push(this.reason(why, e.node));
    for (const notice of e.notices || []) {
      const [, kind, peer, , reason] = /^(\w+)\[peer=n(\d+)(, reason=([\w-]+))?/.exec(notice) || [];
      const words = peer && Explained.own(ThoughtWords.reasons, reason || kind);
      if (words) found.push({weight: 2, words, values: {peer}});
    }
    const heard = e.message && e.kind === "received" && Thoughts.meaning(e.message, head);
    if (heard && heard.words[2]) found.push({weight: 2, words: heard.words[2], values: {...heard.values, from: e.message.from, to: e.node}});
    const sent = (e.sent || []).find(each => (!RunTrace.QUIET.has(each.type) || each.type === "PRECHECK") && !Thoughts.ROUTINE.has(head.algorithm + " " + each.type));
    const says = sent && !this.leaders.has(e.node) && Thoughts.meaning(sent, head);
    if (says) found.push({weight: RunTrace.QUIET.has(sent.type) ? 1 : 2, words: says.words[0], values: {...says.values, from: e.node, to: sent.to}, says: true});
    return found.filter(each => each && each.weight).sort((a, b) => b.weight - a.weight)[0] || null;
  }

  /** Whether a node explains the voters that it knew already: a new leader confirms them before it changes them. */
  repeatsVoters(why, id, head) {
    if (why.key !== "members") return false;
    const before = this.voters.get(id) || head.voters || head.nodes;
    this.voters.set(id, Explained.numbers(why.voters));
    return String(before) === String(this.voters.get(id));
  }

  /** Returns the thought for an explanation. What a kernel of one's own explains is shown as it is. */
  reason(why, id) {
    const {reasons} = ThoughtWords, values = {...why};
    const key = Thoughts.keyOf(why, "n" + id);
    const words = Explained.own(reasons, key);
    if (words) return {weight: Thoughts.DECISIVE.has(key) ? 4 : 3, words, values, left: why.remainingMillis && Number(why.remainingMillis)};
    return Explained.own(Explained.sentences, why.key) || /^ignored-/.test(why.key) ? {weight: 0} : {weight: 3, why};
  }

  /** Returns the key of the words for an explanation of node `self`: some explanations have several causes. */
  static keyOf(why, self) {
    if (why.barrier && why.remainingMillis) {
      if (why.barrier === "quarantine") return "quarantine";
      if (why.barrier === self) return "promised-itself";
      return why.key === "waits-for-barrier" ? why.key : "promised";
    }
    if (why.key !== "pre-check-no") return why.key;
    if (why.leader && why.leader !== "null") return why.leader === self ? "leads-already" : "hears-a-leader";
    return String(why.listening) === "true" ? "listening" : "declines";
  }

  /** Returns what a message says: {words: [says, then, heard], values}; null if the words for it are not known. */
  static meaning({type, text = ""}, {algorithm, wins, priorities, witnesses}) {
    const {messages} = ThoughtWords, values = Object.create(null);
    if (!/^[\w-]+$/.test(algorithm || "")) return null; // a kernel of one's own
    if (wins && type === "ELECTION") return null; // its words say that the higher number wins
    for (const [, name, value] of text.matchAll(/(\w+)=(\[[^\]]*\]|[^,\]]*)/g)) if (!(name in values)) values[name] = value.replace(/[[\]]/g, "").replace(/\bn(?=\d)/g, "");
    const yes = values.yes === "true" || values.granted === "true" || algorithm === "volunteers" && values.drawn === "1" ? " yes" : values.next === "null" ? " reads" : "";
    const name = algorithm === "bully-1982" && type.endsWith("-REPLY") ? "REPLY" : Thoughts.SAME[type] || type;
    for (const family of [Explained.own(messages, Explained.own(Thoughts.FAMILIES, algorithm) || algorithm) || {}, messages.common]) {
      const words = (priorities || witnesses) && Explained.own(family, name + " ranked") || Explained.own(family, name + yes) || Explained.own(family, name);
      if (words) return {words, values};
    }
    return null;
  }

  // ---- a moment

  /**
   * Returns the thoughts at a time, the decisive ones first: {id, text}. `nodes` are the states of the nodes, `usual` is the usual
   * latency of a message.
   */
  at(time, nodes, usual) {
    const found = [];
    for (const node of nodes) {
      if (!node.up || node.paused || node.database) continue;
      const course = this.courses.get(node.id) || [], now = course[Film.last(course, time)];
      const left = now && now.left && now.left - (time - now.at), waits = now && !(now.says && !now.words[0].endsWith("?")); // who asks, waits for an answer
      const fresh = now && now.weight && time - now.at < (waits ? Math.max(Thoughts.LASTS, 8 * usual) : 3 * usual) && !(left <= 0);
      if (fresh && Thoughts.stillTrue(now, node)) found.push({id: node.id, weight: now.weight, at: now.at, text: Thoughts.text(now, left)});
      else if (node.follows) found.push(this.missing(node, time, usual));
    }
    return found.filter(each => each).sort((a, b) => b.weight - a.weight || b.at - a.at || a.id - b.id).slice(0, Thoughts.MOST);
  }

  /** Whether a thought about the node's own role fits the role that it has now. */
  static stillTrue({words, values}, node) {
    const {reasons} = ThoughtWords;
    if (words === reasons["leads-already"] || words === reasons["keeps-the-lead"]) return node.leads;
    if (words === reasons["hears-a-leader"]) return values.leader === "n" + node.follows;
    return !(node.leads && ["waits-for-barrier", "promised-itself", "quarantine", "listening"].some(key => words === reasons[key]));
  }

  /** Returns the thought of a node that follows a leader and has missed at least one heartbeat. */
  missing({id, follows}, time, usual) {
    const list = this.heard.get(id) || [], beats = [];
    for (let k = Film.last(list, time); k >= 0 && beats.length < 4; k--) if (list[k].from === follows) beats.push(list[k].at);
    const since = time - beats[0];
    if (beats.length < 4 || since < 2 * (beats[0] - beats[3]) / 3 + usual) return null;
    return {id, weight: 1, at: beats[0], text: Words.either(ThoughtWords.reasons.missing, {leader: follows, left: Thoughts.seconds(since)})};
  }

  static seconds(millis) { return Words.seconds(Math.max(1, Math.round(millis / 100)) * 1e8, 1).replace(" ", "\u00a0"); }

  static text({words, values, why, says, left}, remaining) {
    if (why) return Thoughts.readable(why);
    const plain = {};
    for (const name in values) plain[name] = String(values[name]).replace(/^\[(.*)\]$/, "$1").replace(/\bn(?=\d)/g, "");
    const text = Words.either(words, left ? {...plain, left: Thoughts.seconds(remaining)} : plain);
    return says ? "“" + text + "”" : text;
  }

  /** Returns an explanation without known words in a readable form: "waits-for-two, votes=1" as "Waits for two (votes 1)". */
  static readable(why) {
    const rest = Object.keys(why).filter(name => name !== "key").map(name => name + " " + String(why[name]).replace(/^n(?=\d)/, ""));
    const text = why.key.replaceAll("-", " ");
    return text.charAt(0).toUpperCase() + text.slice(1) + (rest.length ? " (" + rest.join(", ") + ")" : "");
  }
}
