/** The space-time diagram: draws the visible part, and below it the overview of the whole run. */
class Picture extends Marks {
  constructor(canvas, overview, trace) {
    super(canvas, trace);
    this.overview = new Overview(overview, this);
  }

  colours() {
    return this.dark
      ? {paper: "#14181d", gutter: "#1b2027", ink: "#e6e8ea", dim: "#98a2ad", line: "#2c333c", lane: "#47505b", quiet: "#6d7781", cut: "rgba(230,159,0,.10)", cutLine: "#c9a24a", lost: "#ff7a52", hatch: "#8b96a1", select: "#63b8ef", seek: "#98a2ad"}
      : {paper: "#fcfcfa", gutter: "#f4f4ef", ink: "#1d232b", dim: "#66707a", line: "#ecece5", lane: "#c3c3ba", quiet: "#a9b0b6", cut: "rgba(230,159,0,.13)", cutLine: "#8a6400", lost: "#d1350f", hatch: "#7b8590", select: "#0072b2", seek: "#7b8590"};
  }

  hatch(kind) {
    if (!this.hatches) this.hatches = {};
    if (this.hatches[kind]) return this.hatches[kind];
    const tile = document.createElement("canvas");
    const size = 8 * this.ratio;
    tile.width = tile.height = size;
    const x = tile.getContext("2d");
    const c = this.colours();
    x.fillStyle = this.dark ? "#20262d" : kind === "down" ? "#e6e6e0" : "#e7eef5";
    x.fillRect(0, 0, size, size);
    x.strokeStyle = kind === "down" ? c.hatch : this.dark ? "#5f93bd" : "#7ea6c9";
    x.lineWidth = 1.3 * this.ratio;
    x.beginPath();
    for (const shift of [-size, 0, size]) {
      if (kind === "down") { x.moveTo(shift, size); x.lineTo(shift + size, 0); } else { x.moveTo(shift, 0); x.lineTo(shift + size, size); }
    }
    x.stroke();
    const pattern = this.x.createPattern(tile, "repeat");
    pattern.setTransform(new DOMMatrix().scale(1 / this.ratio));
    return this.hatches[kind] = pattern;
  }

  /** Returns the colour of a term, or of the leader if the algorithm has no terms. */
  termColour(term, leader) { return Stage.colour(term, this.trace.laneOf.get(leader) ?? 0); }

  draw() {
    const x = this.x, t = this.trace, c = this.colours();
    x.fillStyle = c.paper;
    x.fillRect(0, 0, this.w, this.h);
    if (t.size === 0) return;
    const right = this.left + this.width() / this.scale;
    this.lo = Math.max(0, RunTrace.lower(this.pos, this.left) - 1);
    this.hi = Math.min(t.size, RunTrace.lower(this.pos, right) + 1);
    x.save();
    x.beginPath();
    x.rect(Picture.GUTTER, 0, this.w - Picture.GUTTER, this.h);
    x.clip();
    this.drawGrid(x, c);
    this.drawCuts(x, c);
    this.drawLanes(x, c);
    this.drawTogether(x);
    this.drawGaps(x, c);
    this.causes = this.past && this.selected >= 0 ? t.past(this.selected) : null;
    this.missed = this.causes && t.missed(this.selected);
    if (this.causes) { // fades everything except the causes
      x.globalAlpha = 0.72;
      x.fillStyle = c.paper;
      x.fillRect(Picture.GUTTER, 0, this.w, this.h);
      x.globalAlpha = 1;
      this.drawCuts(x, c, this.missed);
      this.drawGaps(x, c, this.missed);
    }
    this.drawMessages(x, c);
    this.drawEvents(x, c);
    this.drawViolations(x, c);
    this.drawSelection(x, c);
    this.drawTicks(x, c);
    x.restore();
    this.drawGutter(x, c);
    this.overview.draw(c);
  }

  drawGrid(x, c) {
    const t = this.trace;
    x.font = "11px system-ui, sans-serif";
    x.textBaseline = "middle";
    x.textAlign = "center";
    x.strokeStyle = c.line;
    x.lineWidth = 1;
    let lastPx = -1e9;
    this.ticks = [];
    const mark = (px, nanos, digits) => {
      if (px - lastPx < 84) return;
      lastPx = px;
      const at = Math.round(px) + 0.5;
      x.strokeStyle = c.line;
      x.beginPath(); x.moveTo(at, 20); x.lineTo(at, this.h); x.stroke();
      this.ticks.push([Words.seconds(nanos, digits), px]);
    };
    if (this.mode === "time") {
      const wide = 100 / this.scale;
      let step = Math.pow(10, Math.floor(Math.log10(wide)));
      step *= wide / step > 5 ? 10 : wide / step > 2 ? 5 : 2;
      const digits = Math.max(0, Math.min(6, -Math.floor(Math.log10(step / 1000))));
      for (let ms = Math.max(0, Math.ceil(this.left / step) * step); ms <= this.left + this.width() / this.scale; ms += step) mark(this.px(ms), ms * 1e6, digits);
    } else {
      const span = (t.at[Math.max(this.lo, this.hi - 1)] - t.at[this.lo]) / 1e9;
      const digits = span > 0 ? Math.max(1, Math.min(9, Math.ceil(-Math.log10(span / 10)) + 1)) : 4;
      const every = Math.max(1, Math.pow(2, Math.ceil(Math.log2(100 / (this.scale * 0.8)))));
      for (let i = Math.ceil(this.lo / every) * every; i < this.hi; i += every) mark(this.px(this.pos[i]), t.at[i], digits);
    }
  }

  /** Draws the time labels, over content that was scrolled behind them. */
  drawTicks(x, c) {
    x.fillStyle = c.paper;
    x.fillRect(Picture.GUTTER, 0, this.w, 20);
    x.fillStyle = c.dim;
    x.font = "11px system-ui, sans-serif";
    x.textAlign = "center";
    for (const [text, px] of this.ticks) x.fillText(text, px, 10);
  }

  /** Draws the partitions, or `only` those in a set. */
  drawCuts(x, c, only) {
    const t = this.trace;
    let lastLabel = -1e9;
    for (const cut of t.cuts) {
      if (cut.from > this.hi) break;
      if (cut.to < this.lo || only && !only.has(cut)) continue;
      const a = Math.max(Picture.GUTTER - 5, this.px(this.posOf(cut.from))), b = Math.min(this.w + 5, this.px(this.posOf(cut.to)));
      x.fillStyle = c.cut;
      x.fillRect(a, 22, Math.max(1.5, b - a), this.h - 22);
      x.fillStyle = c.cutLine;
      x.fillRect(a, 22, Math.max(1.5, b - a), 3);
      if (b - a > 46 && a > lastLabel) {
        x.font = "600 11px system-ui, sans-serif";
        x.textAlign = "left";
        x.fillText("✂ " + cut.label, Math.max(a, Picture.GUTTER) + 5, 33, Math.max(30, b - Math.max(a, Picture.GUTTER) - 8));
        lastLabel = b;
      }
    }
  }

  drawLanes(x, c) {
    const t = this.trace;
    for (const lane of this.shown) {
      const y = this.y(lane);
      if (y < -40 || y > this.h + 40) continue;
      x.strokeStyle = c.lane;
      x.lineWidth = 1;
      x.beginPath(); x.moveTo(Picture.GUTTER, Math.round(y) + 0.5); x.lineTo(this.w, Math.round(y) + 0.5); x.stroke();
      const list = t.roles[lane];
      let k = 0;
      for (let lo = 0, hi = list.length; lo < hi;) { const mid = (lo + hi) >> 1; if (list[mid].to < this.lo) lo = k = mid + 1; else hi = mid; }
      let reached = -1;
      for (; k < list.length && list[k].from <= this.hi; k++) {
        const each = list[k];
        const a = Math.max(Picture.GUTTER - 10, this.px(this.posOf(each.from))), b = Math.min(this.w + 10, this.px(this.posOf(each.to)));
        if (each.role === "down" || b < reached + 0.3) continue;
        reached = b;
        const wide = Math.max(1, b - a);
        if (each.role === "leader") {
          x.fillStyle = this.termColour(each.term, t.nodes[lane]);
          x.fillRect(a, y - 9, wide, 18);
          if (wide > 78) {
            x.fillStyle = "#fff";
            x.font = "600 11px system-ui, sans-serif";
            x.textAlign = "left";
            const from = Math.max(a, Picture.GUTTER) + 12;
            if (b - from > 60) this.leads = (this.leads || []), this.leads.push([Words.get("leader") + (each.term > 0 ? " · " + Words.get("term") + " " + each.term : ""), from, y, b - from]);
          }
        } else if (each.role === "follower") {
          x.globalAlpha = 0.4;
          x.fillStyle = this.termColour(each.term, each.leader);
          x.fillRect(a, y - 3, wide, 6);
          x.globalAlpha = 1;
        } else if (wide > 3) {
          x.strokeStyle = c.seek;
          x.lineWidth = 2.5;
          x.setLineDash([2, 4]);
          x.beginPath(); x.moveTo(a, y); x.lineTo(b, y); x.stroke();
          x.setLineDash([]);
        }
      }
    }
  }

  /** Draws the nodes that share a lane, each as a thin line. */
  drawTogether(x) {
    const t = this.trace, {together} = this;
    if (!together.length) return;
    const high = Math.min(this.spacing * 0.8, Math.max(18, together.length)), top = this.y(together[0]) - high / 2;
    together.forEach((lane, row) => {
      for (const role of t.roles[lane]) {
        if (role.to < this.lo || role.from > this.hi || role.role !== "follower") continue;
        const a = Math.max(Picture.GUTTER - 10, this.px(this.posOf(role.from))), b = Math.min(this.w + 10, this.px(this.posOf(role.to)));
        x.globalAlpha = 0.4;
        x.fillStyle = this.termColour(role.term, role.leader);
        x.fillRect(a, top + row * high / together.length, Math.max(1, b - a), high / together.length);
      }
    });
    x.globalAlpha = 1;
  }

  drawGaps(x, c, only) {
    for (const over of this.trace.expired) { // an expired lease: the band is empty
      if (over.from > this.hi) break;
      if (over.to < this.lo || this.row[over.lane] < 0) continue;
      const a = Math.max(Picture.GUTTER - 10, this.px(this.posOf(over.from))), b = Math.min(this.w + 10, this.px(this.posOf(over.to)));
      x.fillStyle = c.paper;
      x.fillRect(a, this.y(over.lane) - 7, Math.max(1, b - a), 14);
    }
    for (const gap of this.trace.gaps) {
      if (gap.from > this.hi) break;
      if (only && !only.has(gap) || gap.to < this.lo || this.row[gap.lane] < 0) continue;
      const a = Math.max(Picture.GUTTER - 10, this.px(this.posOf(gap.from))), b = Math.min(this.w + 10, this.px(this.posOf(gap.to)));
      const y = this.y(gap.lane);
      const high = Math.min(13, this.spacing * 0.36);
      x.fillStyle = this.hatch(gap.what);
      x.fillRect(a, y - high, Math.max(2, b - a), 2 * high);
      x.strokeStyle = c.hatch;
      x.lineWidth = 1;
      x.strokeRect(a + 0.5, y - high, Math.max(2, b - a), 2 * high);
      if (b - a > 70) {
        const text = Words.get(this.trace.lacksTrace(gap.lane) ? "noTrace" : gap.what);
        x.font = "600 11px system-ui, sans-serif";
        x.textAlign = "left";
        const from = Math.max(a, Picture.GUTTER) + 16, wide = x.measureText(text).width;
        if (b - from > wide + 8) {
          x.fillStyle = c.paper;
          x.fillRect(from - 4, y - 7, wide + 8, 14);
          x.fillStyle = c.ink;
          x.fillText(text, from, y + 0.5);
        }
      }
    }
  }

  drawViolations(x, c) {
    const all = this.trace.violations.filter(v => v.index >= this.lo && v.index <= this.hi);
    const place = v => Math.round(this.px(this.pos[v.index])) + 0.5;
    for (const v of all) {
      const px = place(v);
      x.strokeStyle = c.ink;
      x.lineWidth = v.finding ? 1.2 : 2;
      x.setLineDash(v.finding ? [3, 3] : []);
      x.beginPath(); x.moveTo(px, 22); x.lineTo(px, this.h); x.stroke();
      x.setLineDash([]);
    }
    // names do not overlap and are not cut; violations are placed before findings
    x.font = "600 11px system-ui, sans-serif";
    x.textAlign = "left";
    const taken = [[], []];
    this.named = [];
    for (const v of [...all.filter(v => !v.finding), ...all.filter(v => v.finding)]) {
      if (this.named.length > 60) break;
      const px = place(v), text = (v.finding ? "◇ " : "✖ ") + v.violation, wide = x.measureText(text).width + 10;
      const left = px + wide > this.w ? Math.max(Picture.GUTTER, px - wide) : px;
      const row = taken.findIndex(others => others.every(([from, to]) => left >= to + 2 || left + wide <= from - 2));
      if (row < 0) continue;
      taken[row].push([left, left + wide]);
      this.named.push(v.violation);
      const y = this.h - 18 - 18 * row;
      x.fillStyle = v.finding ? c.paper : c.ink;
      x.fillRect(left, y, wide, 16);
      x.strokeStyle = c.ink;
      x.lineWidth = 1;
      x.strokeRect(left + 0.5, y + 0.5, wide - 1, 15);
      x.fillStyle = v.finding ? c.ink : c.paper;
      x.fillText(text, left + 5, y + 8.5);
    }
  }

  drawSelection(x, c) {
    const i = this.selected, t = this.trace, m = t.m;
    if (i < 0) return;
    const px = this.px(this.pos[i]);
    x.strokeStyle = c.select;
    x.globalAlpha = 0.5;
    x.lineWidth = 1;
    x.beginPath(); x.moveTo(px, 20); x.lineTo(px, this.h); x.stroke();
    x.globalAlpha = 1;
    const lines = t.sentBy(i);
    if (t.messageAt[i] >= 0) lines.push(t.messageAt[i]);
    x.lineWidth = 3;
    for (const k of lines) {
      if (this.row[m.from[k]] < 0 || this.row[m.to[k]] < 0) continue;
      const l = this.line(k);
      x.beginPath(); x.moveTo(l[0], l[1]); x.lineTo(l[2], l[3]); x.stroke();
    }
    const lane = t.lane[i];
    if (lane >= 0 && this.row[lane] >= 0) {
      x.lineWidth = 2.5;
      x.beginPath(); x.arc(px, this.y(lane), 8.5, 0, 6.2832); x.stroke();
    }
  }

  drawGutter(x, c) {
    const t = this.trace;
    x.fillStyle = c.gutter;
    x.fillRect(0, 0, Picture.GUTTER, this.h);
    x.fillStyle = c.lane;
    x.fillRect(Picture.GUTTER - 1, 0, 1, this.h);
    const i = this.selected >= 0 ? this.selected : this.lo;
    for (const lane of this.shown) {
      const y = this.y(lane);
      if (y < Picture.TOP - 10 || y > this.h + 20) continue;
      const role = t.role(lane, i), gap = t.gapAt(lane, i);
      const what = this.trace.lacksTrace(lane) ? "noTrace" : gap ? gap.what : role ? role.role : "";
      x.textAlign = "left";
      x.font = "700 14px system-ui, sans-serif";
      x.fillStyle = c.ink;
      x.fillText("n" + t.nodes[lane], 12, y - 6);
      if (role && role.role === "leader" && !gap) {
        x.fillStyle = this.termColour(role.term, t.nodes[lane]);
        x.fillRect(0, y - 15, 5, 30);
      }
      x.font = "11px system-ui, sans-serif";
      x.fillStyle = c.dim;
      const text = what === "leader" ? Words.get("leader") + (role.term > 0 ? " · " + role.term : "") : what === "follower" ? Words.get("follower") + " n" + role.leader : what ? Words.get(what) : "";
      x.fillText(text, 12, y + 9, Picture.GUTTER - 16);
    }
    if (this.together.length) {
      const y = this.y(this.together[0]), leader = (t.role(this.together[0], i) || {}).leader;
      x.textAlign = "left";
      x.font = "700 13px system-ui, sans-serif";
      x.fillStyle = c.ink;
      x.fillText(Words.get("others", this.together.length), 12, y - 6, Picture.GUTTER - 16);
      x.font = "11px system-ui, sans-serif";
      x.fillStyle = c.dim;
      if (Number.isInteger(leader)) x.fillText(Words.get("follow") + " n" + leader, 12, y + 9, Picture.GUTTER - 16);
    }
  }

}
