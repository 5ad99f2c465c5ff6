/**
 * The story of real nodes. They are started and stopped one after the other, so the state at the end often shows only which was
 * stopped last. This story tells each start and stop, and who led before a stop.
 */
class RealStory extends Story {
  static MOST = 60;
  /** Nodes that run on for this long after a stop have had time to react to it. */
  static SETTLED = 5e9;

  isInitial(i) { return this.trace.at[i] <= Story.TOGETHER; }

  /** A message that is lost because its receiver does not run needs no caption. */
  isStray(k) { return super.isStray(k) && !this.trace.gapAt(this.trace.m.to[k], this.trace.m.send[k]); }

  add(kind, i, ids, weight, ...words) {
    super.add(kind, i, ids, kind === "up" || kind === "down" ? 6 : weight, ...words);
    if (kind !== "start") return;
    const t = this.trace, first = t.nodes.filter((id, lane) => !this.down.has(lane) || this.isInitial(t.gapAt(lane, 0).to)).sort((a, b) => a - b);
    if (first.length) Object.assign(this.captions.at(-1), {nodes: first, text: this.say.starts(first), why: ""});
  }

  crash(moment) {
    const before = this.captions.findLast(each => ["up", "down"].includes(each.kind) || Story.LEADS.has(each.kind));
    const state = before?.kind === "down" && this.leading.size < 2 ? "" : this.stateBefore(moment.i); // further stops only shrink the cluster
    super.crash(moment);
    const caption = this.captions.at(-1);
    if (caption.index !== moment.i || caption.nodes.length > 1) return;
    caption.why = [state || caption.why, this.trace.event(moment.i).unobserved ? this.say.unobserved : ""].join(" ").trim();
  }

  /** Says who led just before event i, and who followed. */
  stateBefore(i) {
    const t = this.trace, leaders = this.ids([...this.leading]), others = this.runningLanes().filter(lane => !this.leading.has(lane));
    if (!t.reigns.some(reign => reign.from < i)) return this.say.neverLed;
    if (leaders.length !== 1) return leaders.length ? this.say.allLed(leaders) : "";
    const follows = lane => t.role(lane, i - 1)?.leader === leaders[0];
    return this.say.ledUntil(leaders[0], this.ids(others.filter(follows)), this.ids(others.filter(lane => !follows(lane))));
  }

  lead(moment) {
    super.lead(moment);
    const t = this.trace, caption = this.captions.at(-1);
    if (caption.kind !== "two-leaders") return;
    const end = t.reigns.find(reign => reign.from > moment.i && reign.lanes.length < caption.nodes.length);
    const nanos = t.at[end ? end.from : t.size - 1] - t.at[moment.i];
    caption.why = (caption.why + " " + this.say[end ? "lasts" : "lastsToEnd"](Words.seconds(Math.max(nanos, 1e6), nanos < 1e9 ? 3 : 1))).trim();
    caption.newer = null; // a further leader gets a caption and a duration of its own
  }

  end() {
    const t = this.trace, {m} = t;
    if (this.leading.size > 1 || this.hasSettled()) super.end();
    else this.add("end", t.size - 1, [], 7, this.runningLanes().length ? this.say.tracesEnd : this.say.allStopped);
    const untraced = new Set(m.to.filter((lane, k) => m.fate[k] === "untraced" && !t.quiet[m.type[k]])), caption = this.captions.at(-1);
    if (untraced.size) caption.why = (caption.why + " " + this.say.untraced(this.ids([...untraced]))).trim();
  }

  /** Whether the state at the end is the nodes' own result, and not that of stopping them or of a missing trace. */
  hasSettled() {
    const t = this.trace, lastOf = (...kinds) => t.kind.findLastIndex(kind => kinds.includes(t.kinds[kind]));
    if (this.runningLanes().length < Math.min(2, t.nodes.length) || t.m.from.some(lane => t.lacksTrace(lane))) return false;
    const stop = Math.max(lastOf("crashed", "link-down"), t.lines.findLastIndex(line => line.includes("reason=CLOSED")));
    return stop <= Math.max(t.elections.at(-1) ?? -1, lastOf("link-up")) || t.at[t.size - 1] - t.at[stop] > RealStory.SETTLED;
  }

  runningLanes() { return [...this.trace.nodes.keys()].filter(lane => !this.down.has(lane)); }
}
