/**
 * Summarises a run in a few captions: elections and their reasons, faults, nodes without a leader, the end. Each refers to the
 * event that a picture can show: {index, at, nodes, kind, text, why}; `why` is a second sentence, or empty.
 */
class Story {
  static MOST = 14;
  /** The same event of several nodes within this time gets one caption. */
  static TOGETHER = 50e6;
  static SILENCE = 100e6;
  static FEW = 3;
  static LEADS = new Set(["leads", "two-leaders"]);
  static RINGS = new Set(["ring", "list-ring", "chang-roberts", "chang-roberts-starters", "le-lann", "hirschberg-sinclair", "dkr", "peterson",
    "peterson-alternating", "franklin", "itai-rodeh", "itai-rodeh-synchronous", "volunteers"]);
  /** Rings whose nodes draw random numbers in rounds, and the sentence that explains how one of them wins. */
  static DRAWS = {"itai-rodeh-synchronous": "drewLargest", volunteers: "volunteered"};
  static VOTES = new Set(["GRANTED", "VOTE", "DOVIEWCHANGE"]);
  /** Explanations of the nodes that get a caption. */
  static TOLD = {"asks-for-the-lead": "ask", "ring-broken": "stick", "waits-for-barrier": "hold", "members": "members", "no-member-any-more": "members"};
  /** The question and the answer by which the nodes of Bully find the highest one. */
  static QUESTIONS = new Set(["ELECTION", "AREYOUTHERE"]);
  static ANSWERS = new Set(["OK", "AREYOUTHERE-REPLY"]);
  static ANNOUNCES = new Set(["COORDINATOR", "ELECTED", "NEWCOORDINATOR"]);

  /** Returns the captions of a trace, in the language of the page. With `all`, none is left out to keep them few. */
  static of(trace, all = false) { return trace.size === 0 ? [] : new (RunTrace.isReal(trace.head) ? RealStory : Story)(trace).tell(all); }

  static needsMajority({algorithm, safety}) { return ["raft-like", "view-change"].includes(algorithm) || ["bully", "ring", "random"].includes(algorithm) && safety !== "classic"; }

  constructor(trace) {
    const {algorithm, safety, system, wins} = trace.head;
    this.trace = trace;
    this.say = StoryWords[Words.language];
    this.elects = system !== "heartbeats";
    this.ring = Story.RINGS.has(algorithm) && (safety === "classic" || algorithm !== "ring");
    this.bully = String(algorithm).startsWith("bully") && !wins;
    this.highest = ["bully", "ring"].includes(algorithm) && !wins; // whether the node with the highest rank should lead
    this.ranks = new Ranks(trace);
    this.majority = Story.needsMajority(trace.head);
    this.database = algorithm === "database";
    this.store = this.database && trace.head.origin === "simulation" ? trace.nodes.length - 1 : -1; // the lane of the database
    this.captions = [];
    this.leading = new Set(); // lanes
    this.paused = new Set();
    this.down = new Set();
    this.lapsed = new Set(); // leaders whose lease has expired
    this.seen = new Set(); // violated properties
    this.causes = new Map(); // by node: how it noticed last that its leader was gone
    this.voters = trace.head.voters || trace.nodes; // by the last leader that changed them
    this.known = trace.nodes.map(() => this.voters); // by lane: the voters that the node knows
    this.stuck = null; // the last election message that found no way: {i, tried}
    this.giver = null; // the node that hands over the lead: {id, at}
  }

  tell(all) {
    const {trace, say} = this;
    const late = trace.gaps.filter(gap => gap.from === 0 && gap.what === "down");
    late.forEach(gap => this.down.add(gap.lane));
    const running = trace.nodes.length - late.filter(gap => !this.isInitial(gap.to)).length;
    const observers = trace.nodes.filter(id => !this.voters.includes(id));
    const witnesses = this.voters.filter(id => this.ranks.of(id, 0).witness);
    const roles = [witnesses.length ? say.witness(witnesses) : "", observers.length ? say.observe(observers) : ""].filter(each => each);
    const led = trace.roles.some(list => list.length && list[0].role === "leader");
    if (!led) this.add("start", 0, [], 7, this.store < 0 || this.down.has(this.store) ? say.begin(running) : say.beginWithDatabase(running - 1), this.elects ? [say.nobodyYet, ...roles].join(" ") : "");
    for (const moment of this.moments()) this[moment.what](moment);
    if (trace.end && !Words.counted) this.end();
    const kept = all ? this.captions.sort((a, b) => a.index - b.index) : this.withEndsOfSplitBrains(this.shorten());
    return kept.map(({index, at, nodes, kind, text, why, until}) => ({index, at, nodes, kind, text, why, until}));
  }

  /** Whether a node that starts at event i belongs to the initial nodes. */
  isInitial(i) {
    const {elections, at, size} = this.trace;
    return i < size && (elections.length ? i <= elections[0] : at[i] <= 1e9);
  }

  // ---- what happened, in order

  moments() {
    const t = this.trace, all = [];
    const at = (i, what, more) => { if (i < t.size) all.push({i, what, ...more}); };
    for (const gap of t.gaps) {
      const down = gap.what === "down";
      if (gap.from > 0) at(gap.from, down ? "crash" : "pause", {lane: gap.lane});
      at(gap.to, down ? "start" : "resume", {lane: gap.lane, first: gap.from === 0});
    }
    t.cuts.forEach((cut, k) => {
      const before = k > 0 && t.cuts[k - 1].to === cut.from ? t.cuts[k - 1] : null;
      at(cut.from, "cut", {cut, before});
      if (!t.cuts[k + 1] || t.cuts[k + 1].from !== cut.to) at(cut.to, "heal", {});
    });
    t.roles.forEach((list, lane) => list.forEach((role, k) => {
      const before = k > 0 ? list[k - 1].role : "";
      if (role.role === "leader" && before !== "leader") at(role.from, "lead", {lane});
      if (role.role !== "leader" && before === "leader") at(role.from, "retire", {lane});
      const lasts = t.at[Math.min(role.to, t.size - 1)] - t.at[role.from];
      if (role.role === "seeking" && before === "follower" && lasts >= Story.SILENCE) at(role.from, "seek", {lane});
    }));
    for (const over of t.expired) at(over.from, "lapse", {lane: over.lane, long: t.at[Math.min(over.to, t.size - 1)] - t.at[over.from] >= Story.SILENCE});
    for (const v of t.violations) at(v.index, "break", {v});
    this.strayMessages().forEach(k => {
      at(this.isLostByHand(k) ? t.m.receive[k] : t.m.send[k], "stray", {k});
      const again = this.asksAgain(k);
      if (again >= 0) at(again, "again", {lane: t.m.to[k]});
    });
    for (const i of t.told) {
      if (!/"key":"(asks-for-the-lead|ring-broken|waits-for-barrier|members|no-member-any-more)"/.test(t.lines[i])) continue;
      for (const why of [t.event(i).explained].flat()) if (Explained.own(Story.TOLD, why.key)) at(i, Story.TOLD[why.key], {lane: t.lane[i], why});
    }
    return all.sort((a, b) => a.i - b.i); // the sort is stable: simultaneous moments keep the order above
  }

  /** Returns the election messages that the network lost, duplicated or delayed, if they are few; and all that the reader lost. */
  strayMessages() {
    const {m, quiet} = this.trace, found = [], byHand = [];
    for (let k = 0; k < m.send.length; k++) {
      if (m.send[k] < 0 || m.from[k] === m.to[k] || quiet[m.type[k]]) continue;
      if (this.isLostByHand(k)) byHand.push(k); else if (found.length <= Story.FEW && this.isStray(k)) found.push(k);
    }
    return found.length > Story.FEW ? byHand : [...found, ...byHand];
  }

  isStray(k) { return !!Explained.own(this.say.strays, this.trace.m.fate[k]); }

  /** Whether message k is a lost announcement of a leader to a node that still looks for one. */
  isUnheard(k) {
    const t = this.trace, {m} = t, role = t.role(m.to[k], m.send[k]);
    return (["lost", "corrupted"].includes(m.fate[k]) || this.isLostByHand(k)) && Story.ANNOUNCES.has(t.types[m.type[k]]) && !!role && role.role === "seeking";
  }

  /** Returns the event at which a node asks again because it has not heard who leads; -1 if it does not. */
  asksAgain(k) {
    const t = this.trace, {m} = t, lane = m.to[k];
    if (!this.isUnheard(k)) return -1;
    const until = t.role(lane, m.send[k]).to;
    return t.eventsOf[lane].find(i => i > m.send[k] && i < until && t.sentBy(i).some(sent => Story.QUESTIONS.has(t.types[m.type[sent]]))) ?? -1;
  }

  isLostByHand(k) {
    const {m, lines} = this.trace;
    return m.fate[k] === "dropped" && m.receive[k] >= 0 && lines[m.receive[k]].includes('"what":"lost by hand"');
  }

  // ---- captions

  add(kind, i, ids, weight, text, why = "", say = null) {
    this.captions.push({index: i, at: this.trace.at[i], nodes: ids, kind, text, why, weight, say});
  }

  /** Adds a caption, or extends one for the same event of other nodes at about the same time, but not across an election. */
  together(kind, {i, lane}, weight, text, why = "", within = Story.TOGETHER, still = () => true) {
    const {captions, trace} = this, id = trace.nodes[lane], whyOf = ids => typeof why === "function" ? why(ids) : why;
    let p = captions.length - 1;
    while (p >= 0 && trace.at[i] - captions[p].at <= within && captions[p].say !== text && !Story.LEADS.has(captions[p].kind)) p--;
    const last = captions[p];
    if (!last || last.say !== text || trace.at[i] - last.at > within) {
      this.add(kind, i, [id], weight, text([id]), whyOf([id]), text);
    } else if (!last.nodes.includes(id)) {
      captions.splice(p, 1);
      const ids = [...last.nodes.filter(still), id].sort((a, b) => a - b);
      this.add(kind, i, ids, Math.max(last.weight, weight), text(ids), typeof why === "function" ? why(ids) : last.why || why, text);
    }
  }

  /** Adds a caption if this happened to the database, and returns whether it did. */
  tellsOfDatabase(kind, {i, lane}, what) {
    if (lane === this.store) this.add(kind, i, [this.id(lane)], 4, ...this.say.database[what]);
    return lane === this.store;
  }

  crash(moment) {
    const led = this.leading.delete(moment.lane);
    this.down.add(moment.lane);
    this.paused.delete(moment.lane);
    this.lapsed.delete(moment.lane);
    if (this.tellsOfDatabase("down", moment, "crashes")) return;
    const real = RunTrace.isReal(this.trace.head); // of a real node only its silence is known, not a crash
    this.together("down", moment, led ? 4 : 2, real ? this.say.stops : this.say.crashes, led ? this.say.led(this.id(moment.lane)) : "");
  }

  start(moment) {
    this.down.delete(moment.lane);
    if (moment.first && this.isInitial(moment.i)) return; // the first caption includes it
    if (this.tellsOfDatabase("up", moment, "starts")) return;
    this.together("up", moment, 2, moment.first ? this.say.starts : this.say.restarts, this.whyNotLeader(moment) || this.whyStillStuck(moment));
  }

  /** Explains why no election follows when a node starts again to which an election message could not pass. */
  whyStillStuck({i, lane}) { return this.stuck && this.stuck.tried.includes(this.id(lane)) && this.staysCalm(i) ? this.say.notAgain : ""; }

  /** Whether no node sends a message of an election after event i, in a run that has ended. */
  staysCalm(i) {
    const {m, quiet, end} = this.trace;
    return !!end && !!end.complete && !m.send.some((send, k) => send > i && !quiet[m.type[k]]);
  }

  /** Explains why a node that starts again follows one of lower rank. */
  whyNotLeader({i, lane}) {
    const t = this.trace, next = t.roles[lane].find(role => role.from > i && role.role !== "seeking"), id = this.id(lane);
    if (!this.highest || !next || next.role !== "follower" || !this.ranks.prefers(id, next.leader, i) || !this.leading.has(t.laneOf.get(next.leader))) return "";
    const until = t.roles[lane].find(role => role.from > i && role.role === "leader"), asks = t.told.some(k => k > i && until && k < until.from && t.lane[k] === lane && t.lines[k].includes('"asks-for-the-lead"'));
    return asks ? this.say.proves(next.leader) : this.say.keeps(next.leader);
  }

  pause(moment) {
    const led = this.leading.has(moment.lane);
    this.paused.add(moment.lane);
    if (this.tellsOfDatabase("down", moment, "pauses")) return;
    this.together("down", moment, led ? 4 : 2, this.say.pauses, led ? this.say.led(this.id(moment.lane)) : "");
  }

  resume(moment) {
    const others = this.activeLeaders();
    this.paused.delete(moment.lane);
    if (this.tellsOfDatabase("up", moment, "resumes")) return;
    if (this.leading.has(moment.lane) && others.length) {
      const ids = this.ids([moment.lane, ...others]);
      this.add("two-leaders", moment.i, ids, 5, this.say.wakes(this.id(moment.lane)), this.say.allLead(ids));
    } else this.together("up", moment, 2, this.say.resumes);
  }

  cut({i, cut, before}) {
    const known = new Set(before ? before.pairs.map(String) : []);
    if (cut.pairs.every(pair => known.has(String(pair)))) return; // some of them work again
    const last = this.captions[this.captions.length - 1], again = last && last.kind === "cut" && this.trace.at[i] - last.at < 1e6;
    if (again) this.captions.pop();
    const [text, why] = this.broken(cut);
    this.add("cut", i, [], 3, text, why);
  }

  /** Describes the cut links in the simplest words that fit. */
  broken({pairs: all}) {
    const t = this.trace, {say} = this, up = t.nodes.filter((id, lane) => !this.down.has(lane));
    const among = all.filter(pair => pair.every(id => up.includes(id))), [nodes, pairs] = among.length ? [up, among] : [t.nodes, all];
    const label = RunTrace.cutLabel(pairs, nodes), cut = new Set(pairs.map(String));
    const deaf = nodes.filter(id => nodes.every(other => other === id || cut.has(other + "," + id)));
    const mute = nodes.filter(id => nodes.every(other => other === id || cut.has(id + "," + other)));
    const alone = deaf.filter(id => mute.includes(id)), links = [...new Set(pairs.map(([a, b]) => Math.min(a, b) + "–" + Math.max(a, b)))];
    const groups = label.includes(" | ") ? label.split(" | ").map(group => group.split(" ").map(Number)) : [];
    const between = nodes.filter(id => !pairs.some(pair => pair.includes(id))); // they still hear all
    if (groups.length > 1 && between.length === 0) return say.splits(groups);
    if (alone.length) return say.alone(alone, links.filter(link => !link.split("–").some(id => alone.includes(Number(id)))));
    if (deaf.length === 1 && pairs.length === nodes.length - 1) return say.deaf(deaf[0]);
    if (mute.length === 1 && pairs.length === nodes.length - 1) return say.mute(mute[0]);
    if (pairs.length === 1) return say.oneWay(...pairs[0]);
    if (groups.length === 2) return say.apart(groups, between);
    return between.length === 1 && groups.length === nodes.length - 1 ? say.hub(between[0]) : say.links(links);
  }

  heal({i}) { this.add("healed", i, [], 3, this.say.heals); }

  stray({i, k}) {
    const {m, types} = this.trace, from = this.id(m.from[k]), to = this.id(m.to[k]), lost = RunTrace.LOST.has(m.fate[k]) || m.fate[k] === "corrupted";
    const what = types[m.type[k]] + this.say.way(from, to), why = this.isUnheard(k) ? this.say.unheard(to, from) : "";
    if (this.isLostByHand(k)) this.add("lost", i, [from, to], 4, this.say.youLose(what), why);
    else this.add(lost ? "lost" : "late", i, [from, to], lost ? 3 : 2, this.say.strays[m.fate[k]](what), why);
  }

  /** A node to which the announcement of the leader was lost asks again. */
  again({i, lane}) { this.add("again", i, [this.id(lane)], 3, this.say.again(this.id(lane)), this.say.neverHeard); }

  ask({i, lane, why}) { this.add("asks", i, [this.id(lane)], 3, this.say.asks(this.id(lane), Number(why.leader.slice(1))), this.say.stable); }

  stick({i, lane, why}) {
    const tried = (why.tried.match(/\d+/g) || []).map(Number);
    this.stuck = {i, tried};
    this.add("stuck", i, [this.id(lane)], 4, this.say.stuck(this.id(lane)), this.say.noWay(tried));
  }

  /** A candidate waits for the end of an earlier lease. It has asked nobody for a vote yet. */
  hold({i, lane, why}) {
    const {say} = this, id = this.id(lane), holder = Number(why.barrier.slice(1)), millis = Number(why.remainingMillis);
    if (millis < 100 || this.captions.at(-1)?.kind === "holds" || this.leading.has(lane)) return;
    this.add("holds", i, [id], 1, say.holds(id), why.barrier === "quarantine" ? say.quarantine : holder === id ? say.untilOwn : say.until(holder));
    this.captions.at(-1).until = this.trace.at[i] + millis * 1e6;
  }

  /** A node knows other voters. The leader that changed them gets a caption, and a node whose vote came from a change that is void. */
  members({i, lane, why}) {
    const t = this.trace, id = this.id(lane), before = this.known[lane], now = this.known[lane] = Explained.numbers(why.voters), changes = t.kinds[t.kind[i]] === "asked";
    const joined = now.filter(each => !before.includes(each)), left = before.filter(each => !now.includes(each));
    if (changes && joined.length + left.length) {
      const deaf = this.unaware(i, now);
      this.add("members", i, [...joined, ...left], 4, this.say.members(joined, left), this.say.majority(now, Math.floor(now.length / 2) + 1) + (deaf.length ? " " + this.say.unaware(deaf) : ""));
    }
    else if (left.includes(id) && this.voters.includes(id)) this.add("members", i, [id], 4, this.say.void(id), this.say.newer(now));
    else return;
    this.voters = now;
  }

  /** Returns the voters that do not hear of a change within a second. */
  unaware(i, voters) {
    const t = this.trace, until = t.at[i] + 1e9, heard = new Set([t.lane[i]]);
    if (t.at[t.size - 1] < until) return [];
    for (const k of t.told) if (k > i && t.at[k] < until && String(Explained.voters(t.event(k))) === String(voters)) heard.add(t.lane[k]);
    return voters.filter(id => !heard.has(t.laneOf.get(id)));
  }

  seek(moment) {
    const t = this.trace, still = id => t.role(t.laneOf.get(id), moment.i).role === "seeking"; // the others may have found a leader since
    if (moment.lane === this.store || this.down.has(moment.lane) || !this.known[moment.lane].includes(this.id(moment.lane))) return; // the leader does not count on a node without a vote
    const [, reason] = /LeaderChanged\[leader=null,[^\]]*reason=([\w-]+)/.exec(t.lines[moment.i]) || [];
    this.causes.set(this.id(moment.lane), {reason, leader: t.role(moment.lane, moment.i - 1).leader});
    this.together("silent", moment, 1, this.say.silent, ids => this.cause(ids), 1e9, still);
  }

  /** Says how these nodes noticed that their leader was gone. */
  cause(ids) {
    const causes = ids.map(id => this.causes.get(id)).filter(each => each), [{reason, leader}] = causes;
    if (causes.some(each => each.leader !== leader || !Explained.own(this.say.causes, each.reason))) return "";
    const same = causes.every(each => each.reason === reason), say = Explained.own(this.say.causes, same ? reason : "several");
    return say ? say(ids, leader) : "";
  }

  lapse(moment) {
    if (!this.leading.delete(moment.lane)) return;
    this.lapsed.add(moment.lane);
    if (moment.long) this.add("lapse", moment.i, [this.id(moment.lane)], 2, ...this.say[this.trace.head.safety === "tokens" ? "doubts" : "lapses"](this.id(moment.lane)));
  }

  retire(moment) {
    const {lane, i} = moment, led = this.leading.delete(lane);
    if (!this.lapsed.delete(lane) && !led || this.down.has(lane)) return;
    const [, reason] = /Revoked\[[^\]]*reason=(\w+)/.exec(this.trace.lines[i]) || [], slept = this.trace.gaps.some(gap => gap.lane === lane && gap.what === "paused" && gap.to <= i && this.trace.at[i] - this.trace.at[gap.to] < Story.SILENCE);
    if (reason === "HANDED_OFF") this.giver = {id: this.id(lane), at: this.trace.at[i]};
    const key = reason !== "QUORUM_LOST" ? reason : slept ? "SLEPT" : this.database ? "DATABASE_LOST" : reason;
    this.together("retires", moment, 2, this.say.retires, Explained.own(this.say.reasons, key));
  }

  lead(moment) {
    const {i, lane} = moment, others = this.activeLeaders(), id = this.id(lane);
    this.leading.add(lane);
    this.lapsed.delete(lane);
    if (others.length === 0) { this.add("leads", i, [id], 3, this.say.leads(id), this.why(i, lane)); return; }
    const last = this.captions[this.captions.length - 1], ids = this.ids([lane, ...others]);
    if (last.kind === "two-leaders" && this.trace.at[i] - last.at < Story.TOGETHER && last.newer) {
      last.newer = [...last.newer, id].sort((a, b) => a - b);
      Object.assign(last, {nodes: ids, text: this.say.leadToo(last.newer, ids), why: ""});
    } else {
      this.add("two-leaders", i, ids, 5, this.say.leadToo([id], ids), this.otherVoters(i, lane, others[0]) || this.why(i, lane));
      this.captions[this.captions.length - 1].newer = [id];
    }
  }

  /** Explains how two leaders can both have a majority if they know different voters; empty if they know the same. */
  otherVoters(i, lane, other) {
    const mine = this.known[lane], its = this.known[other];
    return String(mine) === String(its) ? "" : this.say.votes(this.votes(i, lane), mine.length, this.id(lane)) + " " + this.say.twoMajorities(this.id(lane), mine, this.id(other), its);
  }

  /** Reports a violated property. Two leaders at a time already have a caption. */
  break({i, v}) {
    const last = this.captions[this.captions.length - 1], term = /^term (\d+) is held by/.exec(v.detail);
    if (v.violation === "one-leader-per-term" && last && last.index === i && term) last.why = this.say.sameTerm(term[1]);
    if (v.finding && v.violation.startsWith("one-leader") || this.seen.has(v.violation)) return;
    this.seen.add(v.violation);
    const expected = v.detail?.startsWith("must always hold"); // by the scenario, in its syntax
    const text = Explained.own(this.say.rules, v.violation) || (expected ? this.say.unexpected(ExpectationWords.missed("always " + v.violation)) : this.say.breaks(v.violation));
    this.add(v.finding ? "finding" : "violation", i, v.node === undefined ? [] : [v.node], v.finding ? 2 : 6, text, v.finding || expected ? "" : v.violation + ": " + Words.detail(v));
  }

  end() {
    const t = this.trace, ids = this.ids([...this.leading]), i = t.size - 1;
    if (!this.elects) return;
    if (ids.length !== 1) { this.add("end", i, ids, 7, ids.length ? this.say.endMany(ids) : this.say.endNobody, ids.length ? "" : this.missingMajority() || (this.stuck && this.staysCalm(this.stuck.i) ? this.say.noOther : "")); return; }
    const strangers = t.nodes.filter((id, lane) => id !== ids[0] && lane !== this.store && !this.down.has(lane) && !(t.role(lane, i) && t.role(lane, i).leader === ids[0]));
    this.add("end", i, ids, 7, this.say.end(ids[0]), strangers.length ? this.say.notFollowing(strangers) : this.say.allFollow);
  }

  /** Explains why there is no majority for an election. */
  missingMajority() {
    const t = this.trace, all = this.voters.length, needed = Math.floor(all / 2) + 1, running = this.voters.filter(id => !this.down.has(t.laneOf.get(id))).length;
    if (!this.majority) return "";
    if (running < needed) return this.say.tooFew(needed, all, running);
    if (this.voters.every(id => this.down.has(t.laneOf.get(id)) || this.ranks.of(id, t.size).witness)) return this.say.onlyWitnesses;
    const most = this.largestGroup();
    return most < needed ? this.say.apartAtEnd(needed, all, most) : "";
  }

  /** Returns the size of the largest group of running voters that reach each other at the end. */
  largestGroup() {
    const t = this.trace, last = t.cuts[t.cuts.length - 1], cut = new Set(last && last.to >= t.size ? last.pairs.map(String) : []);
    const left = new Set(this.voters.filter(id => !this.down.has(t.laneOf.get(id))));
    let most = 0;
    for (const id of left) {
      const group = [id];
      left.delete(id);
      for (const one of group) for (const other of left) if (!cut.has(one + "," + other) && !cut.has(other + "," + one)) { left.delete(other); group.push(other); }
      most = Math.max(most, group.length);
    }
    return most;
  }

  /** Reduces the number of captions: drops the least important ones first, then repetitions, then the last ones. */
  shorten() {
    const few = list => list.length <= this.constructor.MOST, heavy = each => each.weight >= 6;
    let kept = this.captions.sort((a, b) => a.index - b.index);
    for (let least = 1; least <= 2 && !few(kept); least++) kept = kept.filter(each => each.weight > least);
    if (few(kept)) return kept;
    const told = new Map(), count = each => told.set(each.text, (told.get(each.text) || 0) + 1).get(each.text);
    let left = kept.filter(each => count(each) > 2 && !heavy(each));
    const first = Math.max(4, this.constructor.MOST - 1 - kept.filter(heavy).length);
    left = left.concat(kept.filter(each => !left.includes(each) && !heavy(each)).slice(first));
    if (left.length === 0) return kept;
    const changes = left.filter(each => Story.LEADS.has(each.kind)).length;
    const place = Math.min(...left.map(each => each.index));
    const more = {...left.find(each => each.index === place), kind: "more", nodes: [], text: this.say.more, why: changes ? this.say.changes(changes) : ""};
    return [...kept.filter(each => !left.includes(each)), more].sort((a, b) => a.index - b.index);
  }

  /** Adds to the kept captions those that tell how each time with several leaders ended. */
  withEndsOfSplitBrains(kept) {
    const {reigns, laneOf, size} = this.trace, all = new Set(kept);
    for (const split of kept.filter(each => each.kind === "two-leaders")) {
      const endOf = lane => reigns.find((reign, k) => reign.from > split.index && !reign.lanes.includes(lane) && reigns[k - 1]?.lanes.includes(lane))?.from ?? size;
      const losers = split.nodes.map(id => ({id, end: endOf(laneOf.get(id))})).sort((a, b) => a.end - b.end).slice(0, -1);
      for (const {id, end} of losers) {
        const caption = this.captions.find(each => each.index >= end && ["retires", "down", "lapse"].includes(each.kind) && each.nodes.includes(id));
        if (caption) all.add(caption);
      }
    }
    return [...all].sort((a, b) => a.index - b.index || (a.kind === "end") - (b.kind === "end"));
  }

  // ---- why this node

  why(i, lane) {
    const id = this.id(lane), {nodes} = this.trace;
    const changed = (this.trace.event(i).notices || []).map(each => /^LeaderChanged\[leader=n(\d+),/.exec(each)).find(each => each);
    if (changed && Number(changed[1]) !== id) return this.say.impostor(id, Number(changed[1]));
    if (this.database) return this.say.written(nodes[nodes.length - 1]);
    if (this.ring) return this.say[Story.DRAWS[this.trace.head.algorithm] || "cameRound"];
    const votes = this.majority ? this.votes(i, lane) : 0, given = this.giver && this.trace.at[i] - this.giver.at < 1e9 ? this.say.given(this.giver.id) : "";
    const won = given || (this.bully ? this.outranks(i, lane) : this.isNominated(i, lane) ? this.whyNamed(i, lane) : "");
    return [won, votes > 1 ? this.say.votes(votes, this.known[lane].length, id) : ""].filter(each => each).join(" ");
  }

  /** Returns the messages to or from a new leader since it began to look for one. */
  campaign(i, lane) {
    const t = this.trace, {m} = t, place = t.roles[lane].findIndex(role => role.from === i), found = [];
    const begin = place > 0 ? t.roles[lane][place - 1].from : 0;
    for (let p = RunTrace.lower(m.first, begin); p < m.first.length && m.first[p] < i; p++) if (m.from[m.order[p]] === lane || m.to[m.order[p]] === lane) found.push(m.order[p]);
    return found;
  }

  /** Whether a message round the ring named this node. */
  isNominated(i, lane) {
    const t = this.trace, {m} = t, named = new RegExp("nominee=n" + this.id(lane) + "\\b");
    if (!this.highest) return false;
    const last = RunTrace.lower(m.first, i);
    for (let p = last - 1; p >= 0 && t.at[i] - t.at[m.first[p]] < 1e9; p--) if (t.types[m.type[m.order[p]]] === "NOMINATED" && named.test(t.lines[m.first[p]])) return true;
    return false;
  }

  /** Explains a victory in the ring. */
  whyNamed(i, lane) { return this.ranks.matter ? [this.say.namedOnLap, ...this.byRank(i, lane)].join(" ") : this.say.highestOnLap; }

  /** Returns the sentences that say how priorities and roles put a new leader before other voters. */
  byRank(i, lane) {
    const {say} = this, id = this.id(lane), rank = each => this.ranks.of(each, i), own = rank(id).priority;
    const others = this.known[lane].filter(each => each !== id), rivals = others.filter(each => !rank(each).witness);
    const lower = rivals.filter(each => rank(each).priority < own), passed = lower.filter(each => each > id);
    const witnesses = others.filter(each => rank(each).witness && (each > id || rank(each).priority > own));
    const isFirst = lower.length > 0 && lower.length === rivals.length && witnesses.every(each => rank(each).priority < own);
    return [isFirst ? say.highestPriority : passed.length ? say.lowerPriority(passed) : "", witnesses.length ? say.witness(witnesses) : ""].filter(each => each);
  }

  /** Explains a victory in Bully: which higher nodes did not stop the new leader, and who gave way to it. */
  outranks(i, lane) {
    const t = this.trace, {m} = t, id = this.id(lane), sorted = set => [...set].sort((a, b) => a - b);
    const isHigher = each => this.ranks.prefers(each, id, i), answered = new Set();
    const gaveWay = new Set(), stronger = new Set(), lost = {questions: new Set(), answers: new Set()};
    let byHand = false;
    for (const k of this.campaign(i, lane)) {
      const type = t.types[m.type[k]], sent = m.from[k] === lane, other = this.id(sent ? m.to[k] : m.from[k]), arrived = m.receive[k] >= 0 && m.receive[k] <= i && m.fate[k] !== "dropped";
      const gone = m.fate[k] === "lost" || this.isLostByHand(k), asks = Story.QUESTIONS.has(type);
      if (arrived && !sent && (type === "CANNOT" || Story.VOTES.has(type))) answered.add(other);
      if (!asks && !Story.ANSWERS.has(type)) continue;
      if (gone && isHigher(other) && asks === sent) { lost[asks ? "questions" : "answers"].add(other); byHand = byHand || this.isLostByHand(k); }
      if (arrived && !asks) (isHigher(other) ? stronger : gaveWay).add(other);
    }
    const missed = sorted(new Set([...lost.questions, ...lost.answers])), live = missed.filter(each => !this.down.has(t.laneOf.get(each)));
    if (live.length && !stronger.size) return this.say.misses(id, sorted(lost.questions), sorted(lost.answers), byHand) + " " + this.say.lives(id, live);
    const higher = this.known[lane].filter(isHigher), ranked = this.byRank(i, lane);
    const top = ranked.length ? "" : id === Math.max(...t.nodes) ? this.say.highest : this.say.highestVoter;
    const rank = !higher.length ? top : stronger.size ? this.say.slower(sorted(stronger)) : this.silenceOf(higher, answered, i, id);
    return [rank, ...ranked, gaveWay.size ? this.say.gaveWay(sorted(gaveWay), id) : ""].filter(each => each).join(" ");
  }

  /** Says which of the nodes that rank above a new leader did not answer, and why they rank above it. */
  silenceOf(higher, answered, i, id) {
    const {say, ranks} = this, silent = higher.filter(each => !answered.has(each));
    if (!ranks.matter && silent.length === higher.length && silent.length > Story.FEW) return say.nobodyAnswered;
    const preferred = silent.filter(each => ranks.of(each, i).priority > ranks.of(id, i).priority), rest = silent.filter(each => !preferred.includes(each));
    return [preferred.length ? say.noAnswerOfPreferred(preferred) : "", rest.length ? say.noAnswer(rest) : ""].join(" ").trim();
  }

  /** Returns the number of votes for a new leader, including its own. */
  votes(i, lane) {
    const t = this.trace, {m} = t, voters = new Set([lane]), list = t.eventsOf[lane], term = t.role(lane, i).term;
    for (let p = RunTrace.lower(list, i + 1) - 1; p >= 0 && t.kinds[t.kind[list[p]]] !== "started"; p--) {
      const k = t.messageAt[list[p]];
      if (k < 0 || !Story.VOTES.has(t.types[m.type[k]])) continue;
      const {text} = t.event(list[p]).message, its = /(?:term|view)=(\d+)/.exec(text);
      if (its && Number(its[1]) < term) break;
      if (!text.includes("granted=false")) voters.add(m.from[k]);
    }
    return voters.size;
  }

  /** Returns the lanes of the leaders that are not paused. */
  activeLeaders() { return [...this.leading].filter(lane => !this.paused.has(lane)); }
  id(lane) { return this.trace.nodes[lane]; }
  ids(lanes) { return lanes.map(lane => this.trace.nodes[lane]).sort((a, b) => a - b); }
}
