/** Draws the visible messages and events, with less detail when zoomed out. */
class Marks extends Layout {
  drawMessages(x, c) {
    const t = this.trace, m = t.m;
    const a = RunTrace.lower(m.first, Math.max(0, this.lo - RunTrace.LONG)), b = RunTrace.lower(m.first, this.hi + 1);
    const many = b - a;
    const density = (this.hi - this.lo) / this.width();
    const groups = new Map();
    const add = k => {
      const type = m.type[k];
      const fate = m.fate[k];
      const lost = RunTrace.LOST.has(fate) || fate === "dropped";
      const key = (t.quiet[type] ? 0 : 1 + type) * 3 + (lost ? 1 : m.receive[k] < 0 ? 2 : 0);
      let group = groups.get(key);
      if (!group) groups.set(key, group = []);
      group.push(k);
    };
    const coarse = density > 0.55 || this.together.length > 0;
    const seen = coarse ? new Set() : null;
    const cell = density > 4 ? 9 : 5;
    let budget = 4200;
    for (let p = a; p < b && budget > 0; p++) {
      const k = m.order[p];
      if (m.receive[k] >= 0 && m.receive[k] < this.lo) continue;
      if (!this.passes(k) || this.causes && !this.missed.has(k) && !(m.receive[k] >= 0 && this.causes[m.receive[k]])) continue;
      if (coarse) { // zoomed out: one arrow for all equal messages that begin at the same place
        const column = Math.round((this.pos[Math.max(0, m.first[p])] - this.left) * this.scale / (t.quiet[m.type[k]] ? cell * 2.5 : cell));
        const lanes = t.nodes.length, key = ((column * lanes + this.row[m.from[k]]) * lanes + this.row[m.to[k]]) * 64 + (t.quiet[m.type[k]] ? 0 : 1 + (m.type[k] & 31)) * 2 + (m.receive[k] < 0 ? 1 : 0);
        if (seen.has(key)) continue;
        seen.add(key);
      }
      budget--;
      add(k);
    }
    for (const k of m.long) if (m.send[k] < this.lo - RunTrace.LONG && m.receive[k] > this.lo && this.passes(k)) add(k);
    const keys = [...groups.keys()].sort((p, q) => p - q);
    const heads = density < 0.35, labels = this.scale > 22 && this.mode === "steps" && many < 900 || this.hi - this.lo < 60;
    this.drawn = 0;
    const named = []; // positions of labels, which must not overlap
    for (const key of keys) {
      const quiet = key < 3, lost = key % 3 === 1, open = key % 3 === 2; // open: in transit, or held back
      const colour = quiet ? c.quiet : lost ? c.lost : c.ink;
      const group = groups.get(key);
      x.strokeStyle = lost ? c.lost : colour;
      x.fillStyle = colour;
      x.globalAlpha = quiet ? (coarse || lost ? 0.4 : 0.75) : coarse ? 0.75 : 1;
      x.lineWidth = quiet ? 0.9 : coarse ? 1.1 : 1.7;
      if (lost || open) x.setLineDash(open ? [2, 3] : [4, 3]);
      x.beginPath();
      for (const k of group) {
        const line = this.line(k);
        x.moveTo(line[0], line[1]);
        x.lineTo(line[2], line[3]);
        this.drawn++;
      }
      x.stroke();
      x.setLineDash([]);
      if (lost) {
        x.lineWidth = coarse ? 1.2 : 2;
        x.beginPath();
        const s = coarse ? 2.5 : 4;
        for (const k of group) {
          const l = this.line(k);
          x.moveTo(l[2] - s, l[3] - s); x.lineTo(l[2] + s, l[3] + s); x.moveTo(l[2] - s, l[3] + s); x.lineTo(l[2] + s, l[3] - s);
        }
        x.stroke();
      } else if (heads && !open) {
        x.beginPath();
        for (const k of group) {
          const l = this.line(k), angle = Math.atan2(l[3] - l[1], l[2] - l[0]), size = quiet ? 5 : 8;
          const tx = l[2] - 4.2 * Math.cos(angle), ty = l[3] - 4.2 * Math.sin(angle);
          x.moveTo(tx, ty);
          x.lineTo(tx - size * Math.cos(angle - 0.36), ty - size * Math.sin(angle - 0.36));
          x.lineTo(tx - size * Math.cos(angle + 0.36), ty - size * Math.sin(angle + 0.36));
        }
        x.fill();
      }
      x.globalAlpha = 1;
      if (labels && !quiet) {
        x.font = "10.5px system-ui, sans-serif";
        x.textAlign = "center";
        for (const k of group.slice(0, 160)) {
          const l = this.line(k), dx = l[2] - l[0], dy = l[3] - l[1];
          if (dx * dx + dy * dy < 2300) continue;
          let angle = Math.atan2(dy, dx);
          if (Math.abs(angle) > 1.25) angle = 0;
          const text = t.types[m.type[k]] + (lost ? " " + Words.get("lost") : ""), at = 0.36, left = l[0] + dx * at, top = l[1] + dy * at;
          if (named.some(([other, above]) => Math.abs(left - other) < 6 * text.length && Math.abs(top - above) < 13)) continue;
          named.push([left, top]);
          x.save();
          x.translate(left, top);
          x.rotate(angle);
          x.lineWidth = 3;
          x.strokeStyle = c.paper;
          x.strokeText(text, 0, angle === 0 ? 0 : -6);
          x.fillStyle = colour;
          x.fillText(text, 0, angle === 0 ? 0 : -6);
          x.restore();
        }
      }
    }
  }

  drawEvents(x, c) {
    const t = this.trace;
    const density = (this.hi - this.lo) / this.width();
    const size = density > 0.4 ? 1.6 : density > 0.12 ? 2.6 : 3.8;
    if (density > 1.2) { // zoomed out: one tick for each column with events
      const columns = new Map();
      const step = Math.max(1, Math.floor((this.hi - this.lo) / 60000));
      x.fillStyle = c.ink;
      x.globalAlpha = 0.35;
      for (let i = this.lo; i < this.hi; i += step) {
        if (t.lane[i] < 0 || this.row[t.lane[i]] < 0 || !t.loud[i] || !this.eventPasses(i) || this.folded.has(t.lane[i]) || this.causes && !this.causes[i]) continue;
        const key = Math.round(this.px(this.pos[i])) * 1024 + this.row[t.lane[i]];
        if (!columns.has(key)) columns.set(key, i);
      }
      for (const i of columns.values()) x.fillRect(this.px(this.pos[i]), this.y(t.lane[i]) - 5, 1, 10);
      x.globalAlpha = 1;
    } else {
      const {causes} = this;
      for (let i = this.lo; i < this.hi; i++) {
        const lane = t.lane[i];
        if (lane < 0 || this.row[lane] < 0 || this.folded.has(lane)) continue;
        const px = this.px(this.pos[i]), y = this.y(lane), kind = t.kinds[t.kind[i]];
        const on = this.eventPasses(i) && (!causes || causes[i]);
        x.globalAlpha = on ? 1 : 0.12;
        x.fillStyle = x.strokeStyle = c.ink;
        if (kind === "timer" || kind === "durable" || kind === "persist-failed") {
          x.fillStyle = kind === "timer" ? c.paper : c.dim;
          x.lineWidth = 1.2;
          x.beginPath(); x.moveTo(px, y - size - 0.5); x.lineTo(px + size + 0.5, y); x.lineTo(px, y + size + 0.5); x.lineTo(px - size - 0.5, y); x.closePath();
          x.fill();
          if (kind === "timer" && size > 2) x.stroke();
        } else if (kind === "started") {
          x.beginPath(); x.moveTo(px - size, y - size - 1.5); x.lineTo(px + size + 2.5, y); x.lineTo(px - size, y + size + 1.5); x.closePath(); x.fill();
        } else if (kind === "crashed") {
          x.lineWidth = 2.4;
          const s = size + 1.5;
          x.beginPath(); x.moveTo(px - s, y - s); x.lineTo(px + s, y + s); x.moveTo(px - s, y + s); x.lineTo(px + s, y - s); x.stroke();
        } else if (kind === "dropped" || kind === "paused" || kind === "resumed" || kind === "node" || kind === "disk") {
          x.fillRect(px - 1, y - size - 1, 2, 2 * size + 2);
        } else {
          x.beginPath(); x.arc(px, y, kind === "link-up" || kind === "link-down" ? size * 0.65 : size, 0, 6.2832); x.fill();
        }
      }
      x.globalAlpha = 1;
      if (density < 0.25) {
        x.font = "600 12px system-ui, sans-serif";
        x.textAlign = "center";
        for (let p = RunTrace.lower(t.told, this.lo); p < t.told.length && t.told[p] < this.hi; p++) {
          const lane = t.lane[t.told[p]];
          if (lane < 0 || this.row[lane] < 0 || this.folded.has(lane) || this.causes && !this.causes[t.told[p]]) continue;
          const px = this.px(this.pos[t.told[p]]), y = this.y(lane) - 16;
          x.fillStyle = "#e69f00";
          x.beginPath(); x.arc(px, y, 6, 0, 6.2832); x.fill();
          x.fillStyle = "#1d232b";
          x.font = "700 9.5px system-ui, sans-serif";
          x.fillText("?", px, y + 0.5);
        }
      }
    }
    for (const [text, from, y, room] of this.causes ? [] : this.leads || []) {
      x.font = "600 11px system-ui, sans-serif";
      x.textAlign = "left";
      const wide = x.measureText(text).width;
      if (wide > room) continue;
      x.fillStyle = c.paper;
      x.globalAlpha = 0.88;
      x.fillRect(from - 4, y - 27, wide + 8, 15);
      x.globalAlpha = 1;
      x.fillStyle = c.ink;
      x.fillText(text, from, y - 19);
    }
    this.leads = null;
    if (this.found && this.hi - this.lo < 4000) {
      x.strokeStyle = c.select;
      x.lineWidth = 2;
      for (let p = RunTrace.lower(this.found, this.lo); p < this.found.length && this.found[p] < this.hi; p++) {
        const lane = t.lane[this.found[p]];
        if (lane < 0 || this.row[lane] < 0) continue;
        x.beginPath(); x.arc(this.px(this.pos[this.found[p]]), this.y(lane), 6.5, 0, 6.2832); x.stroke();
      }
    }
    x.fillStyle = c.ink;
    const stars = t.elections;
    for (let p = RunTrace.lower(stars, this.lo); p < stars.length && stars[p] < this.hi; p++) {
      const lane = t.lane[stars[p]];
      if (lane < 0 || this.row[lane] < 0 || this.causes && !this.causes[stars[p]]) continue;
      this.star(x, this.px(this.pos[stars[p]]), this.y(lane), density > 1.2 ? 5 : 8, c);
    }
  }

  star(x, px, y, size, c) {
    x.beginPath();
    for (let k = 0; k < 10; k++) {
      const r = k % 2 ? size * 0.45 : size, angle = -Math.PI / 2 + k * Math.PI / 5;
      if (k) x.lineTo(px + r * Math.cos(angle), y + r * Math.sin(angle)); else x.moveTo(px + r * Math.cos(angle), y + r * Math.sin(angle));
    }
    x.closePath();
    x.fillStyle = "#f0e442";
    x.fill();
    x.strokeStyle = "#1d232b";
    x.lineWidth = 1;
    x.stroke();
  }
}
