/** The positions of lanes, events and messages in the space-time diagram, and hit testing. */
class Layout {
  static GUTTER = 92;
  static TOP = 40;
  /** With more nodes than this, idle ones share one lane. */
  static FEW = 16;

  constructor(canvas, trace) {
    this.canvas = canvas;
    this.trace = trace;
    this.x = canvas.getContext("2d", {alpha: false});
    this.mode = "steps";
    this.selected = -1;
    this.found = null;
    this.past = false;
    this.hidden = new Set();
    this.scrollY = 0;
    this.dark = false;
    this.folded = this.idle();
    if (trace.nodes.length > Layout.FEW && !Words.counted) this.mode = "time";
    this.place();
  }

  /** Returns the lanes of nodes that never lead, crash or pause, if there are many nodes. */
  idle() {
    const t = this.trace, many = t.nodes.length > Layout.FEW;
    const busy = new Set([...t.gaps.map(gap => gap.lane), ...t.reigns.flatMap(reign => reign.lanes)]);
    const idle = t.nodes.map((id, lane) => lane).filter(lane => many && !busy.has(lane));
    return new Set(idle.length > 1 ? idle : []);
  }

  fold(folds) {
    this.folded = folds ? this.idle() : new Set();
    this.lanes();
  }

  /** Computes the position of each event: by time in milliseconds, and by steps that are a little longer after a long silence. */
  place() {
    const t = this.trace, n = t.size;
    this.steps = new Float64Array(n);
    this.times = new Float64Array(n);
    let at = 0;
    for (let i = 0; i < n; i++) {
      if (i > 0) {
        const gap = t.at[i] - t.at[i - 1];
        at += 0.55 + (gap > 0 ? Math.min(0.9, 0.14 * Math.log10(1 + gap / 1e4)) : 0);
      }
      this.steps[i] = at;
      this.times[i] = t.at[i] / 1e6;
    }
    this.pos = this.mode === "steps" ? this.steps : this.times;
  }

  setMode(mode) {
    const middle = this.index(this.left + this.width() / 2 / this.scale);
    const before = this.selected >= 0 && this.inSight(this.selected) ? this.selected : middle;
    const px = (this.pos[before] - this.left) * this.scale;
    const share = this.scale * (this.pos[this.trace.size - 1] - this.pos[0]);
    this.mode = mode;
    this.pos = mode === "steps" ? this.steps : this.times;
    this.scale = share / Math.max(1e-9, this.pos[this.trace.size - 1] - this.pos[0]);
    this.left = this.pos[before] - px / this.scale;
    this.clamp();
  }

  width() { return this.w - Layout.GUTTER; }
  inSight(i) { const px = (this.pos[i] - this.left) * this.scale; return px >= 0 && px <= this.width(); }
  px(position) { return Layout.GUTTER + (position - this.left) * this.scale; }
  posOf(i) { return i < this.trace.size ? this.pos[i] : this.pos[this.trace.size - 1] + 12 / this.scale; }

  /** Returns the event nearest to a position. */
  index(position) {
    const k = RunTrace.lower(this.pos, position);
    if (k >= this.trace.size) return this.trace.size - 1;
    return k > 0 && position - this.pos[k - 1] < this.pos[k] - position ? k - 1 : k;
  }

  resize() {
    const ratio = Math.min(2, window.devicePixelRatio || 1);
    const box = this.canvas.getBoundingClientRect();
    if (box.width === 0) return; // the story is shown instead
    this.w = Math.max(200, Math.round(box.width));
    this.h = Math.max(100, Math.round(box.height));
    this.canvas.width = this.w * ratio;
    this.canvas.height = this.h * ratio;
    this.x.setTransform(ratio, 0, 0, ratio, 0, 0);
    this.ratio = ratio;
    this.hatches = null;
    this.lanes();
    if (this.scale === undefined) this.fit(true);
    this.clamp();
  }

  lanes() {
    const t = this.trace;
    this.shown = [];
    for (let lane = 0; lane < t.nodes.length; lane++) if (!this.hidden.has(lane) && !this.folded.has(lane)) this.shown.push(lane);
    const together = [...this.folded].filter(lane => !this.hidden.has(lane)), rows = this.shown.length + (together.length ? 1 : 0);
    const room = this.h - Layout.TOP - 18;
    this.spacing = Math.max(30, Math.min(118, room / Math.max(1, rows)));
    this.total = this.spacing * rows;
    this.maxScrollY = Math.max(0, this.total - room);
    this.scrollY = Math.max(0, Math.min(this.maxScrollY, this.scrollY));
    this.base = Layout.TOP + (this.maxScrollY > 0 ? 0 : Math.max(0, (room - this.total) / 2));
    this.row = new Int16Array(t.nodes.length).fill(-1);
    this.shown.forEach((lane, row) => { this.row[lane] = row; });
    together.forEach(lane => { this.row[lane] = this.shown.length; });
    this.together = together;
  }

  y(lane) { return this.base + (this.row[lane] + 0.5) * this.spacing - this.scrollY; }

  fit(first) {
    const n = this.trace.size;
    const span = n > 1 ? this.pos[n - 1] - this.pos[0] : 1;
    this.scale = (this.width() - 40) / Math.max(span, 1e-9);
    if (first && this.trace.nodes.length <= Layout.FEW) { // readable at once: only the first few hundred events
      this.scale = Math.max(this.scale, this.mode === "steps" ? 13 : this.scale);
    }
    this.left = this.pos[0] - 20 / this.scale;
  }

  clamp() {
    const n = this.trace.size;
    const span = Math.max(1e-9, this.pos[n - 1] - this.pos[0]);
    const least = (this.width() - 60) / span;
    const most = this.mode === "steps" ? 160 : 4000;
    this.scale = Math.max(Math.min(least, most), Math.min(this.scale, most));
    const margin = 60 / this.scale;
    const hi = this.pos[n - 1] + margin - this.width() / this.scale;
    this.left = Math.max(this.pos[0] - margin, Math.min(Math.max(hi, this.pos[0] - margin), this.left));
  }

  zoom(factor, atPx) {
    const at = atPx === undefined ? this.width() / 2 : atPx - Layout.GUTTER;
    const position = this.left + at / this.scale;
    this.scale *= factor;
    this.clamp();
    this.left = position - at / this.scale;
    this.clamp();
  }

  scrollBy(px) { this.left += px / this.scale; this.clamp(); }

  reveal(i) {
    const px = (this.pos[i] - this.left) * this.scale;
    if (px < this.width() * 0.08 || px > this.width() * 0.85) {
      this.left = this.pos[i] - this.width() * 0.4 / this.scale;
      this.clamp();
    }
    const lane = this.trace.lane[i];
    if (lane >= 0 && this.row[lane] >= 0 && this.maxScrollY > 0) {
      const y = this.y(lane);
      if (y < Layout.TOP + 20 || y > this.h - 30) this.scrollY = Math.max(0, Math.min(this.maxScrollY, this.scrollY + y - this.h / 2));
    }
  }

  passes(k) {
    const m = this.trace.m;
    const from = this.row[m.from[k]], to = this.row[m.to[k]];
    if (from < 0 || to < 0 || from === to && m.from[k] !== m.to[k]) return false;
    return !this.hiddenTypes || !this.hiddenTypes[m.type[k]];
  }

  /** Returns the line of a message: [x1, y1, x2, y2]. */
  line(k) {
    const m = this.trace.m;
    const y1 = this.y(m.from[k]), y2 = this.y(m.to[k]);
    if (m.send[k] < 0) { const at = this.px(this.pos[m.receive[k]]); return [at - 16, y1 + (y2 - y1) * 0.5, at, y2]; }
    const x1 = this.px(this.pos[m.send[k]]);
    if (m.receive[k] >= 0) {
      const x2 = this.px(this.pos[m.receive[k]]);
      return m.fate[k] === "dropped" ? [x1, y1, x1 + (x2 - x1) * 0.86, y1 + (y2 - y1) * 0.86] : [x1, y1, x2, y2];
    }
    const reach = 1 - 0.3 * this.spacing / Math.max(this.spacing, Math.abs(y2 - y1)); // ends just before the receiver's lane
    return [x1, y1, x1 + Math.max(9, Math.min(30, this.scale * 1.1)), y1 + (y2 - y1) * reach];
  }

  eventPasses(i) { return !this.mask || this.mask[i] === 1; }

  /** Returns the event at a point, or the receipt (else the sending) of the message there; -1 if there is none. */
  hit(px, py) {
    const t = this.trace;
    let best = -1, least = 12 * 12;
    for (let i = RunTrace.lower(this.pos, this.left + (px - Layout.GUTTER - 12) / this.scale); i < t.size; i++) {
      const dx = this.px(this.pos[i]) - px;
      if (dx > 12) break;
      if (t.lane[i] < 0 || this.row[t.lane[i]] < 0 || !this.eventPasses(i) || this.folded.has(t.lane[i])) continue;
      const dy = this.y(t.lane[i]) - py, distance = dx * dx + dy * dy;
      if (distance < least) { least = distance; best = i; }
    }
    if (best >= 0 || this.hi - this.lo > 3000) return best;
    const m = t.m;
    let near = 5;
    for (let p = RunTrace.lower(m.first, Math.max(0, this.lo - 300)), end = RunTrace.lower(m.first, this.hi + 1); p < end; p++) {
      const k = m.order[p];
      if (!this.passes(k)) continue;
      const l = this.line(k), dx = l[2] - l[0], dy = l[3] - l[1], size = dx * dx + dy * dy;
      const s = Math.max(0, Math.min(1, ((px - l[0]) * dx + (py - l[1]) * dy) / size));
      const distance = Math.hypot(px - l[0] - s * dx, py - l[1] - s * dy);
      if (distance < near) { near = distance; best = m.receive[k] >= 0 ? m.receive[k] : m.send[k]; }
    }
    return best;
  }
}
