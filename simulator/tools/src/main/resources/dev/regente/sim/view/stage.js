/**
 * The picture of a cluster: nodes in a ring, or in a star around their leader; messages in transit; cut links. It does not depend
 * on the simulator: a page calls `show` for each frame, and gets callbacks for the reader's choices.
 */
class Stage {
  /** One colour for each lead; red is used only for losses. */
  static COLOURS = ["#0072b2", "#00795a", "#7a4fb0", "#8a6400", "#a8447a", "#3b6f86"];
  static LOST = "#d1350f";
  /** Up to this many nodes there is room for texts, and for a line between every two. */
  static FEW = 12;
  static SWARM = 800;
  /** On a narrower stage, long notes have several lines. */
  static NARROW = 480;
  /** Nodes do not shrink below this radius to make room for their notes. */
  static SMALL = 17;

  /**
   * Options: `layout` "ring" or "star"; `links` "all" or "ring", the links that are drawn; `arcs`, whether to leave room for arcs; `label`, the name of the picture for
   * screen readers. Callbacks: `onNode(id)`, `onMessage(id, {x, y})`, `onLink(a, b, {x, y})`, and `onCut([[a, b], ...])` for a line
   * drawn across links; things without a callback cannot be chosen.
   */
  constructor(element, options = {}) {
    this.element = element;
    this.options = options;
    this.layout = options.layout || "ring";
    this.picture = {nodes: [], cuts: [], messages: []};
    this.buttons = new Map();
    this.places = new Map(); // by id: the present position and the target of a node
    this.notes = new Map(); // by id: the box of a note that is shown, relative to its node
    this.covered = []; // what a page shows on the stage, as boxes {x, y, w, h}: no text is written there
    this.labels = []; // the types of the messages in transit
    this.drawn = null; // the line that the reader draws
    if (!Stage.style) {
      Stage.style = new CSSStyleSheet();
      Stage.style.replaceSync(Stage.CSS);
      document.adoptedStyleSheets = [...document.adoptedStyleSheets, Stage.style];
    }
    element.classList.add("stage");
    element.classList.toggle("arcs", !!options.arcs);
    element.setAttribute("role", "group");
    if (options.label) element.setAttribute("aria-label", options.label);
    this.canvas = document.createElement("canvas"); // links, below the nodes
    this.front = document.createElement("canvas"); // messages, above them
    this.front.className = "front";
    for (const canvas of [this.canvas, this.front]) canvas.setAttribute("aria-hidden", "true");
    element.append(this.canvas, this.front);
    new ResizeObserver(() => this.resize()).observe(element);
    new MutationObserver(() => this.recolour()).observe(document.documentElement, {attributes: true});
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.recolour());
    this.listen();
    this.resize();
  }

  /** Changes the layout to "ring" or "star"; the nodes move to their new places. */
  arrange(layout) {
    this.layout = layout;
    this.arranged = "anew";
    this.show(this.picture);
  }

  /**
   * Shows one frame: `nodes` [{id, label, up, paused, leads, follows, term, votes, note, database, arcs}] (`note` is a short text below the node;
   * `arcs` [{lease, share}] show the share of a lease or timeout that is left;
   * `votes` is false for one that only observes), `cuts` [{a, b, oneWay}], `messages` [{id, from, to, kind: "election"|"heartbeat"|"lost", type, progress, quiet}] . The type of a
   * `quiet` message is not shown. A lost one fades half-way, or at `progress` if `broken`, 0 to 1, says how far it has faded.
   */
  show(picture) {
    this.picture = picture;
    this.arrangeNodes();
    this.showNodes();
    this.placeNotes();
    this.draw();
  }

  // ---- where the nodes stand

  resize() {
    const {clientWidth: w, clientHeight: h} = this.element, sharp = Math.min(2, window.devicePixelRatio || 1);
    this.w = w;
    this.h = h;
    this.narrow = w < Stage.NARROW;
    this.element.classList.toggle("narrow-stage", this.narrow);
    for (const canvas of [this.canvas, this.front]) {
      canvas.width = Math.round(w * sharp);
      canvas.height = Math.round(h * sharp);
      canvas.getContext("2d").setTransform(sharp, 0, 0, sharp, 0, 0);
    }
    this.back = this.canvas.getContext("2d");
    this.pen = this.front.getContext("2d");
    this.moved = true;
    this.arranged = "";
    this.recolour();
  }

  /** Computes the places of the nodes if the size, the nodes, the leaders of a star or the cuts have changed. */
  arrangeNodes() {
    const {nodes, cuts = []} = this.picture;
    const leaders = this.layout === "star" ? nodes.filter(node => node.leads && node.up !== false) : [];
    const key = [this.w, this.h, this.layout, nodes.map(node => [node.id, node.database]), leaders.map(node => node.id), cuts.map(cut => cut.a + ">" + cut.b)].join("|");
    if (key === this.arranged || !this.w || !nodes.length) return;
    const first = !this.arranged;
    this.arranged = key;
    const around = nodes.filter(node => !leaders.includes(node));
    const rows = around.length <= 36 ? 1 : [2, 3].find(count => around.length % count !== 1) || 2; // of many nodes, every second or third is nearer to the middle
    const few = nodes.length <= Stage.FEW;
    let ring = this.ring(around.length, rows, Math.min(this.w, this.h) * (few ? this.layout === "star" ? 0.095 : 0.115 : 0.07));
    while (few && ring.r > Stage.SMALL && !this.hasRoom(around, ring)) ring = this.ring(around.length, rows, ring.r * 0.96);
    const {r, wide, high, edge, above, below} = ring, middle = this.middle = {x: this.w / 2, y: (this.h + above - below) / 2};
    this.r = r;
    const put = (node, x, y) => {
      const place = this.places.get(node.id) || {x: middle.x + x, y: middle.y + y};
      place.toX = middle.x + x;
      place.toY = middle.y + y;
      place.shown = false;
      if (first) { place.x = place.toX; place.y = place.toY; }
      this.places.set(node.id, place);
    };
    around.forEach((node, i) => {
      const nearer = 1 - (i % rows) * 2.6 * r / Math.min(wide, high);
      put(node, edge.points[i].x * nearer, edge.points[i].y * nearer);
    });
    leaders.forEach((node, i) => { // in the middle; several leaders are each on the side of their followers
      const angle = 2 * Math.PI * i / leaders.length, far = leaders.length > 1 ? Math.max(r * 1.6, Math.min(wide, high) * 0.3) : 0;
      const own = around.filter(each => each.follows === node.id).map(each => this.places.get(each.id));
      const x = own.reduce((sum, place) => sum + place.toX - middle.x, 0), y = own.reduce((sum, place) => sum + place.toY - middle.y, 0), long = Math.hypot(x, y);
      if (long > 1) put(node, far * x / long, far * y / long); else put(node, far * Math.cos(angle), far * Math.sin(angle));
    });
    this.separateGroups(nodes, cuts, middle, ring);
    this.element.style.setProperty("--r", r.toFixed(1) + "px");
    this.element.classList.toggle("many", !few);
  }

  /** Returns the largest ring of nodes with a radius of at most `most`, and the room that it leaves above and below their centres. */
  ring(count, rows, most) {
    const few = this.picture.nodes.length <= Stage.FEW, {arcs} = this.options;
    let ring = {r: most};
    // the size of the ring depends on the radius of the nodes, and that on the ring: a few iterations converge
    for (let i = 0; i < 6; i++) {
      const {r} = ring, below = few ? r * (arcs ? 1.4 : 1.2) + Stage.em(r) * (this.narrow ? 3 : 1.7) : r * 1.5;
      const above = !few || this.layout === "star" ? below : r * (arcs ? 2.1 : 1.9);
      const tall = Math.max(20, (this.h - above - below) / 2), wide = Math.max(20, Math.min(this.w / 2 - r * (few ? 1.7 : 1.3), tall * (few ? 2.1 : 1.7)));
      const high = Math.min(tall, wide * 1.45), edge = Stage.ellipse(wide, high, Math.max(1, count));
      ring = {wide, high, edge, above, below, r: Math.max(6, Math.min(most, edge.apart * rows * (few ? 0.3 : 0.42) * (1 - (rows - 1) * 2.6 * r / Math.min(wide, high))))};
    }
    return ring;
  }

  /** Returns the font size of notes. */
  static em(r) { return Math.max(12, Math.min(40, r * 0.34)); }

  /** Whether usual notes stay clear of the other nodes of a ring, whichever of them leads. */
  hasRoom(nodes, {r, edge}) {
    const em = Stage.em(r), star = this.layout === "star", all = nodes.map((node, i) => ({...edge.points[i], database: node.database}));
    if (star) all.push({x: 0, y: 0, leads: true});
    const note = (node, [wide, lines]) => this.noteBox(node, wide * em + 4, lines * 1.1 * em + 2, r, node.y < -r);
    const [row, leader] = this.narrow ? [[7, 3], [6.2, 2]] : [[13, 2], [10, 1]];
    return all.every(one => all.every(other => other === one
      || !this.touches(note(one, one.database ? row : [5.5, 1]), {...other, leads: star ? other.leads : !other.database}, r)
      && (one.database || star && !one.leads || !this.touches(note(one, leader), {...other, leads: false}, r))));
  }

  /** Returns the box of a note: below its node, but away from the leader for one in the upper half of a star. */
  noteBox({x, y, database, leads}, w, h, r, upper) {
    const gap = r * (this.options.arcs && !database ? 1.3 : 1.08);
    return {x: x - w / 2, y: upper && !leads && this.layout === "star" ? y - gap - h : y + gap, w, h};
  }

  /** Whether a box touches a node at a point, or its crown. */
  touches(box, {x, y, leads, database}, r) {
    const near = (cy, radius) => Math.hypot(Math.max(box.x - x, 0, x - box.x - box.w), Math.max(box.y - cy, 0, cy - box.y - box.h)) < radius;
    return near(y, r * (database ? 1.25 : 1.05)) || !!leads && near(y - r * (this.options.arcs ? 1.55 : 1.3), r * 0.68);
  }

  /** Returns equidistant points on an ellipse, beginning at the top. */
  static ellipse(wide, high, count) {
    const steps = 720, way = [0];
    const at = i => { const angle = 2 * Math.PI * i / steps - Math.PI / 2; return {x: wide * Math.cos(angle), y: high * Math.sin(angle)}; };
    for (let i = 1, last = at(0); i <= steps; i++) {
      const next = at(i);
      way.push(way[i - 1] + Math.hypot(next.x - last.x, next.y - last.y));
      last = next;
    }
    const points = [];
    for (let i = 0, k = 0; i < count; i++) {
      while (way[k] < way[steps] * i / count) k++;
      points.push(at(k));
    }
    return {points, apart: count > 1 ? way[steps] / count : Infinity};
  }

  /** Moves the groups of a partitioned network a little apart. */
  separateGroups(nodes, cuts, middle, {above, below}) {
    const groups = cuts.length ? Stage.groups(nodes, cuts) : [];
    if (groups.length < 2) return;
    for (const group of groups) {
      const places = group.map(id => this.places.get(id));
      const x = places.reduce((sum, place) => sum + place.toX, 0) / places.length - middle.x;
      const y = places.reduce((sum, place) => sum + place.toY, 0) / places.length - middle.y;
      const far = Math.hypot(x, y) || 1, step = Math.min(far, this.r * 0.45);
      const within = (move, all, least, most) => Math.max(Math.min(0, least - Math.min(...all)), Math.min(move, Math.max(0, most - Math.max(...all))));
      const dx = within(x / far * step, places.map(place => place.toX), this.r * 1.3, this.w - this.r * 1.3);
      const dy = within(y / far * step, places.map(place => place.toY), above, this.h - below);
      for (const place of places) {
        place.toX += dx;
        place.toY += dy;
      }
    }
  }

  /** Returns the groups of nodes that can still reach each other, in at least one direction. */
  static groups(nodes, cuts) {
    const cut = new Set();
    for (const {a, b, oneWay} of cuts) { cut.add(a + ">" + b); if (!oneWay) cut.add(b + ">" + a); }
    const left = new Set(nodes.map(node => node.id)), groups = [];
    for (const {id} of nodes) {
      if (!left.delete(id)) continue;
      const group = [id];
      for (const one of group) for (const other of left) if (!cut.has(one + ">" + other) || !cut.has(other + ">" + one)) { left.delete(other); group.push(other); }
      groups.push(group);
    }
    return groups;
  }

  // ---- the nodes, which are buttons

  showNodes() {
    const {nodes} = this.picture;
    if (String(nodes.map(node => node.id)) !== String([...this.buttons.keys()])) this.makeButtons();
    nodes.forEach((node, place) => {
      const button = this.buttons.get(node.id);
      const up = node.up !== false;
      const state = !up ? "down" : node.paused ? "paused" : node.database ? "stores" : node.leads ? "leads" : node.follows !== undefined && node.follows !== null ? "follows" : "seeks";
      const leader = node.leads ? place : nodes.findIndex(each => each.id === node.follows);
      const term = leader >= 0 && nodes[leader].leads ? nodes[leader].term : node.term; // some followers know no term
      const colour = state === "down" || state === "seeks" || node.database ? "" : Stage.colour(term, leader);
      const look = [state, node.leads && up, colour, node.label, node.note, node.votes].join("|");
      if (button.look === look) return;
      button.look = look;
      button.className = "node " + state + (node.leads && up ? " crowned" : "") + (node.votes === false ? " observes" : "") + (node.database ? " database" : "");
      button.style.setProperty("--c", colour || "var(--faint)");
      button.firstChild.textContent = node.label ?? node.id;
      button.lastChild.textContent = node.note || "";
    });
  }

  /** Keeps the notes on the stage. One that has no room is left to screen readers; those of a database and of leaders go first. */
  placeNotes() {
    const {nodes} = this.picture, {r, notes} = this;
    if (!this.w || nodes.length > Stage.FEW) return;
    const key = [this.arranged, ...nodes.map(node => this.buttons.get(node.id).look)].join();
    if (key === this.noted) return;
    this.noted = key;
    const rank = node => node.database ? 2 : node.leads ? 1 : 0, taken = [];
    const all = nodes.map(node => {
      const {toX: x, toY: y} = this.places.get(node.id), note = this.buttons.get(node.id).lastChild;
      const box = this.noteBox({...node, x, y}, note.offsetWidth, note.offsetHeight, r, y < this.middle.y - r);
      box.x = Math.max(1, Math.min(this.w - box.w - 1, box.x));
      return {...node, x, y, note, box};
    });
    notes.clear();
    for (const {id, x, y, note, box} of all.sort((a, b) => rank(b) - rank(a))) {
      const fits = box.w > 0 && box.y >= 0 && box.y + box.h <= this.h && !all.some(other => other.id !== id && this.touches(box, other, r)) && !taken.some(other => Stage.apart(box, other) < 0.8);
      note.classList.toggle("crowded", !fits);
      note.style.translate = `${(box.x - x).toFixed(1)}px ${(box.y - y).toFixed(1)}px`;
      if (!fits) continue;
      taken.push(box);
      notes.set(id, {...box, x: box.x - x, y: box.y - y});
    }
  }

  /** Returns the colour of a lead: by its term, or by the leader's index if the algorithm has no terms. */
  static colour(term, place) {
    const count = Stage.COLOURS.length, number = term > 0 ? term - 1 : Math.max(0, place);
    return Stage.COLOURS[number % count];
  }

  makeButtons() {
    this.buttons.forEach(button => button.remove());
    this.buttons.clear();
    for (const id of [...this.places.keys()]) if (!this.picture.nodes.some(node => node.id === id)) this.places.delete(id);
    this.picture.nodes.forEach((node, i) => {
      const button = document.createElement("button");
      button.type = "button";
      button.dataset.node = node.id;
      button.tabIndex = i === 0 ? 0 : -1; // one tab stop; the arrow keys move between the nodes
      button.append(document.createElement("b"), document.createElement("span"));
      if (!this.options.onNode) button.disabled = true;
      this.buttons.set(node.id, button);
      this.element.append(button);
    });
    this.moved = true;
    this.noted = "";
  }

  // ---- the canvas: links, cuts, messages

  recolour() {
    const style = getComputedStyle(this.element);
    this.ink = style.getPropertyValue("--ink-on-stage").trim();
    this.faint = style.getPropertyValue("--faint").trim();
    this.paper = style.getPropertyValue("--paper-on-stage").trim();
    this.gold = style.getPropertyValue("--gold").trim();
    this.lost = style.getPropertyValue("--lost").trim();
    if (this.picture.nodes.length) this.show(this.picture);
  }

  draw() {
    const {pen, back, picture} = this;
    if (!this.w || !picture.nodes.length) return;
    const settled = this.moveNodes();
    back.clearRect(0, 0, this.w, this.h);
    pen.clearRect(0, 0, this.w, this.h);
    this.drawLinks();
    this.drawArcs();
    const messages = picture.messages || [];
    this.labels = [];
    if (messages.length > Stage.SWARM) this.drawDots(messages);
    else for (const kind of ["heartbeat", "election", "lost"]) for (const message of messages) if (message.kind === kind) this.drawMessage(message);
    this.drawLabels();
    if (this.drawn) this.drawCutLine();
    if (!settled && !this.walking) {
      this.walking = requestAnimationFrame(() => { this.walking = 0; this.draw(); });
    }
  }

  /** Moves each node one step towards its place. Returns whether all have arrived. */
  moveNodes() {
    const now = performance.now(), calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const share = calm ? 1 : 1 - Math.exp(-Math.min(100, now - (this.walkedAt || now)) / 140);
    this.walkedAt = now;
    let settled = true;
    for (const [id, place] of this.places) {
      const dx = place.toX - place.x, dy = place.toY - place.y, there = Math.abs(dx) + Math.abs(dy) < 0.5;
      if (there && place.shown && !this.moved) continue;
      place.x = there ? place.toX : place.x + dx * share;
      place.y = there ? place.toY : place.y + dy * share;
      place.shown = there;
      settled = settled && there;
      const button = this.buttons.get(id);
      if (button) button.style.translate = `${place.x.toFixed(1)}px ${place.y.toFixed(1)}px`;
    }
    this.moved = false;
    if (settled) this.walkedAt = 0;
    return settled;
  }

  /** Returns the visible links: [a, b]. */
  links() {
    const {nodes} = this.picture, few = nodes.length <= Stage.FEW;
    const pairs = [];
    if (this.options.links === "ring") nodes.forEach((node, i) => { if (nodes.length > 1 && (i > 0 || nodes.length > 2)) pairs.push([nodes[(i || nodes.length) - 1].id, node.id]); });
    else if (few) nodes.forEach((a, i) => nodes.slice(i + 1).forEach(b => pairs.push([a.id, b.id])));
    return pairs;
  }

  drawLinks() {
    const {back: pen, places, picture} = this, cuts = picture.cuts || [];
    const isCut = new Set(cuts.flatMap(({a, b}) => [a + " " + b, b + " " + a]));
    pen.lineWidth = 1.5;
    pen.strokeStyle = this.faint;
    pen.globalAlpha = 0.5;
    pen.beginPath();
    for (const [a, b] of this.links()) {
      if (isCut.has(a + " " + b)) continue;
      const one = places.get(a), other = places.get(b);
      pen.moveTo(one.x, one.y);
      pen.lineTo(other.x, other.y);
    }
    pen.stroke();
    // of a cut link only its two ends are drawn, and very faintly if there are many
    pen.strokeStyle = this.lost;
    pen.lineWidth = Math.max(1.5, this.r * 0.06);
    pen.globalAlpha = cuts.length > 40 ? 0.12 : 0.6;
    pen.beginPath();
    for (const {a, b} of cuts) {
      const one = places.get(a), other = places.get(b);
      if (!one || !other) continue;
      const far = Math.hypot(other.x - one.x, other.y - one.y) || 1, x = (other.x - one.x) / far, y = (other.y - one.y) / far;
      const stub = Math.min(far * 0.4, this.r * 1.75), begin = this.r * 1.15;
      if (stub <= begin) continue;
      pen.moveTo(one.x + x * begin, one.y + y * begin);
      pen.lineTo(one.x + x * stub, one.y + y * stub);
      pen.moveTo(other.x - x * begin, other.y - y * begin);
      pen.lineTo(other.x - x * stub, other.y - y * stub);
    }
    pen.stroke();
    pen.globalAlpha = 1;
  }

  /** Draws what is left of each lease and timeout round its node, from the top. */
  drawArcs() {
    const {back: pen, r} = this;
    pen.lineCap = "butt";
    for (const {id, arcs = []} of this.picture.nodes) {
      const {x, y} = this.places.get(id);
      arcs.forEach(({lease, share}, i) => {
        pen.strokeStyle = lease ? this.gold : this.ink;
        pen.globalAlpha = lease ? 1 : 0.45;
        pen.lineWidth = Math.max(2, r * (lease ? 0.11 : 0.07));
        pen.beginPath();
        pen.arc(x, y, r * (1.11 + 0.12 * i), -Math.PI / 2, 2 * Math.PI * share - Math.PI / 2);
        pen.stroke();
      });
    }
    pen.globalAlpha = 1;
  }

  /** Returns the position of a message. Each direction of a link has its own side of the line. */
  position(message) {
    const from = this.places.get(message.from), to = this.places.get(message.to);
    if (!from || !to) return null;
    const dx = to.x - from.x, dy = to.y - from.y, far = Math.hypot(dx, dy) || 1;
    const rim = this.r * 1.05, way = Math.max(0, far - 2 * rim), side = Math.min(this.r * 0.22, 9);
    const gone = rim + way * Math.max(0, Math.min(1, message.kind === "lost" && message.broken === undefined ? Math.min(message.progress, 0.55) : message.progress));
    return {x: from.x + dx / far * gone - dy / far * side, y: from.y + dy / far * gone + dx / far * side, dx: dx / far, dy: dy / far, gone: gone - rim};
  }

  drawMessage(message) {
    const {pen} = this, spot = this.position(message);
    if (!spot) return;
    const few = this.picture.nodes.length <= Stage.FEW, beat = message.kind === "heartbeat", lost = message.kind === "lost";
    const size = beat || message.quiet ? Math.max(2.5, this.r * 0.09) : Math.max(3.5, this.r * 0.15);
    const broken = lost ? message.broken ?? Math.max(0, (message.progress - 0.55) / 0.45) : 0;
    pen.globalAlpha = beat ? 0.75 : 1 - broken * broken;
    pen.strokeStyle = pen.fillStyle = lost ? this.lost : beat ? this.faint : this.ink;
    const tail = Math.min(spot.gone, size * (beat ? 5 : 7));
    pen.lineWidth = size * 0.7;
    pen.lineCap = "round";
    pen.beginPath();
    pen.moveTo(spot.x - spot.dx * tail, spot.y - spot.dy * tail);
    pen.lineTo(spot.x, spot.y);
    if (tail > 1 && !broken) { pen.globalAlpha *= 0.35; pen.stroke(); pen.globalAlpha /= 0.35; }
    if (broken) this.drawCross(spot.x, spot.y, size * (1.3 + broken));
    else { pen.beginPath(); pen.arc(spot.x, spot.y, size, 0, 7); pen.fill(); }
    // hides the label at first, while messages that were sent together overlap
    const visible = pen.globalAlpha * Math.max(0, Math.min(1, (spot.gone - this.r * 0.25) / (this.r * 0.5)));
    if (few && !beat && !message.quiet && message.type && visible) this.labels.push({text: message.label ?? message.type, x: spot.x, y: spot.y + size * (broken ? 3 + 2 * broken : 2.6), lost, visible});
    pen.globalAlpha = 1;
  }

  /** Draws very many messages as dots only, all of one kind at once. */
  drawDots(messages) {
    const {pen} = this, size = Math.max(2, this.r * 0.16);
    for (const [kind, colour] of [["heartbeat", this.faint], ["election", this.ink], ["lost", this.lost]]) {
      pen.fillStyle = colour;
      pen.globalAlpha = 0.6;
      pen.beginPath();
      for (const message of messages) {
        const spot = message.kind === kind && this.position(message);
        if (spot) pen.rect(spot.x - size / 2, spot.y - size / 2, size, size);
      }
      pen.fill();
    }
    pen.globalAlpha = 1;
  }

  drawCross(x, y, size) {
    const {pen} = this;
    pen.lineWidth = Math.max(2, size * 0.5);
    pen.beginPath();
    pen.moveTo(x - size, y - size);
    pen.lineTo(x + size, y + size);
    pen.moveTo(x + size, y - size);
    pen.lineTo(x - size, y + size);
    pen.stroke();
  }

  /** Writes the types of the messages, the oldest first. One fades while it would cover a node, a text or another type. */
  drawLabels() {
    const {pen, places} = this, size = Math.max(11, Math.min(22, this.r * 0.3));
    if (!this.labels.length) return;
    const taken = [...this.covered, ...[...places].flatMap(([id, place]) => this.around(id, place.x, place.y))];
    pen.font = `650 ${size}px system-ui, "Segoe UI", "Helvetica Neue", Arial, sans-serif`;
    pen.textAlign = "center";
    pen.textBaseline = "middle";
    pen.lineWidth = size * 0.35; // an outline in the colour of the background, so that lines do not cross the text
    pen.lineJoin = "round";
    pen.strokeStyle = this.paper;
    for (const {text, x, y, lost, visible} of this.labels.reverse().sort((a, b) => b.lost - a.lost)) {
      const w = pen.measureText(text).width, box = {x: x - w / 2, y: y - size * 0.15, w, h: size};
      box.visible = taken.reduce((least, other) => Math.min(least, 1 - (other.visible ?? 1) * (1 - Stage.apart(box, other))), visible);
      if (box.visible < 0.05) continue;
      taken.push(box);
      pen.globalAlpha = box.visible;
      pen.strokeText(text, x, y + size * 0.35);
      pen.fillStyle = lost ? this.lost : this.ink;
      pen.fillText(text, x, y + size * 0.35);
    }
    pen.globalAlpha = 1;
  }

  /** Returns 1 for boxes that are apart, 0 for boxes that overlap, and a share for those that only touch. */
  static apart(a, b) {
    const gap = Math.max(a.x - b.x - b.w, b.x - a.x - a.w, a.y - b.y - b.h, b.y - a.y - a.h);
    return Math.max(0, Math.min(1, (gap + 5) / 6));
  }

  /** Returns the boxes of a node at a point: the node with its crown, and the note below it. */
  around(id, x, y) {
    const {r} = this, node = this.picture.nodes.find(each => each.id === id) || {}, out = this.options.arcs ? 0.25 : 0, above = node.leads ? 1.8 + out : 1;
    const note = this.notes.get(id);
    return [{id, x: x - r, y: y - r * above, w: 2 * r, h: r * (above + 1)}, ...note ? [{...note, id, note: true, x: x + note.x, y: y + note.y}] : []];
  }

  drawCutLine() {
    const {pen, drawn} = this;
    pen.strokeStyle = this.lost;
    pen.lineWidth = 4;
    pen.lineCap = pen.lineJoin = "round";
    pen.beginPath();
    drawn.forEach((point, i) => i ? pen.lineTo(point.x, point.y) : pen.moveTo(point.x, point.y));
    pen.stroke();
    for (const [a, b] of this.crossedLinks()) {
      const one = this.places.get(a), other = this.places.get(b);
      pen.globalAlpha = this.picture.nodes.length <= Stage.FEW ? 0.5 : 0.05;
      pen.lineWidth = 2;
      pen.beginPath();
      pen.moveTo(one.x, one.y);
      pen.lineTo(other.x, other.y);
      pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  /** Returns the pairs of nodes whose links the drawn line crosses. */
  crossedLinks() {
    const {nodes} = this.picture, line = this.drawn, pairs = [];
    const left = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x) > 0;
    const meet = (a, b, c, d) => left(a, b, c) !== left(a, b, d) && left(c, d, a) !== left(c, d, b);
    for (let i = 0; i < nodes.length; i++) {
      for (let k = i + 1; k < nodes.length; k++) {
        const one = this.places.get(nodes[i].id), other = this.places.get(nodes[k].id);
        if (line.some((point, p) => p && meet(line[p - 1], point, one, other))) pairs.push([nodes[i].id, nodes[k].id]);
      }
    }
    return pairs;
  }

  // ---- mouse, finger, keys

  listen() {
    const {element, canvas, options} = this;
    element.addEventListener("click", event => {
      const button = event.target.closest("[data-node]");
      if (button && options.onNode) options.onNode(this.idOf(button));
    });
    element.addEventListener("focusin", event => {
      const chosen = event.target.closest("[data-node]");
      if (chosen) this.buttons.forEach(button => { button.tabIndex = button === chosen ? 0 : -1; });
    });
    element.addEventListener("keydown", event => {
      const button = event.target.closest("[data-node]"), step = {ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1}[event.key];
      if (!button || !step || event.ctrlKey || event.altKey || event.metaKey) return;
      const all = [...this.buttons.values()];
      all[(all.indexOf(button) + step + all.length) % all.length].focus();
      event.preventDefault();
      event.stopPropagation();
    });
    const point = event => { const box = canvas.getBoundingClientRect(); return {x: event.clientX - box.left, y: event.clientY - box.top}; };
    canvas.addEventListener("pointerdown", event => {
      if (event.button || this.drawn) return;
      canvas.setPointerCapture(event.pointerId);
      this.drawn = [point(event)];
      this.caught = this.hit(this.drawn[0]); // remembered at once, because messages move
    });
    canvas.addEventListener("pointermove", event => {
      const at = point(event);
      if (!this.drawn) { canvas.style.cursor = this.hit(at) ? "pointer" : options.onCut ? "crosshair" : ""; return; }
      const last = this.drawn[this.drawn.length - 1];
      if (options.onCut && this.drawn.length < 200 && Math.hypot(at.x - last.x, at.y - last.y) > 6) { this.drawn.push(at); this.draw(); }
    });
    canvas.addEventListener("pointercancel", () => { this.drawn = null; this.draw(); });
    canvas.addEventListener("pointerup", event => {
      const {drawn, caught} = this;
      if (!drawn) return;
      const long = Math.hypot(drawn[0].x - point(event).x, drawn[0].y - point(event).y) > 12 || drawn.length > 5;
      const pairs = long ? this.crossedLinks() : [];
      this.drawn = null;
      if (pairs.length) options.onCut(pairs);
      else if (!long && caught) caught();
      this.draw();
    });
  }

  idOf(button) { for (const [id, each] of this.buttons) if (each === button) return id; return undefined; }

  /** Returns the callback for the message or link at a point, or null. Messages take precedence. */
  hit(at) {
    const {options, picture} = this;
    let near = 20, found = null;
    if (options.onMessage) {
      for (const message of picture.messages || []) {
        const spot = this.position(message), far = spot && message.kind !== "lost" ? Math.hypot(spot.x - at.x, spot.y - at.y) * (message.kind === "heartbeat" ? 1.4 : 1) : Infinity;
        if (far < near) { near = far; found = () => options.onMessage(message.id, at); }
      }
    }
    if (found || !options.onLink) return found;
    near = 9;
    for (const [a, b] of [...this.links(), ...(picture.cuts || []).map(cut => [cut.a, cut.b])]) {
      const one = this.places.get(a), other = this.places.get(b);
      if (!one || !other) continue;
      const dx = other.x - one.x, dy = other.y - one.y, along = ((at.x - one.x) * dx + (at.y - one.y) * dy) / (dx * dx + dy * dy || 1);
      const far = along > 0 && along < 1 ? Math.hypot(one.x + along * dx - at.x, one.y + along * dy - at.y) : Infinity;
      if (far < near) { near = far; found = () => options.onLink(a, b, at); }
    }
    return found;
  }

  /** Returns the button of a node, so that a page can place something beside it. */
  button(id) { return this.buttons.get(id); }

  static CSS = `
.stage { position: relative; overflow: hidden; --r: 40px; --ink-on-stage: #1d232b; --paper-on-stage: #fcfcfa; --faint: #8d97a0; --lost: #d1350f; --gold: #e2a100; }
:root[data-theme="dark"] .stage { --ink-on-stage: #f0f2f4; --paper-on-stage: #14181d; --faint: #7c8792; --lost: #ff7a52; --gold: #ffc533; }
@media (prefers-color-scheme: dark) { :root:not([data-theme]) .stage { --ink-on-stage: #f0f2f4; --paper-on-stage: #14181d; --faint: #7c8792; --lost: #ff7a52; --gold: #ffc533; } }
.stage canvas { position: absolute; inset: 0; width: 100%; height: 100%; touch-action: none; }
.stage .front { z-index: 2; pointer-events: none; }
.stage .node { position: absolute; left: 0; top: 0; width: calc(2 * var(--r)); height: calc(2 * var(--r)); margin: calc(-1 * var(--r)) 0 0 calc(-1 * var(--r)); padding: 0; min-width: 0; min-height: 0;
  border-radius: 50%; border: max(2px, calc(.13 * var(--r))) solid var(--c); background: var(--paper-on-stage); color: var(--ink-on-stage); cursor: pointer; opacity: 1;
  font: 700 calc(.86 * var(--r)) / 1 system-ui, "Segoe UI", "Helvetica Neue", Arial, sans-serif; -webkit-tap-highlight-color: transparent; }
.stage .node:disabled { cursor: default; }
.stage .node b { font-weight: 700; }
.stage .node span { position: absolute; top: 50%; left: 50%; white-space: nowrap; color: var(--ink-on-stage);
  font: 500 clamp(12px, calc(.34 * var(--r)), 40px) / 1.1 system-ui, "Segoe UI", "Helvetica Neue", Arial, sans-serif; background: var(--paper-on-stage); border-radius: .4em; padding: 0 .25em; }
.stage .node span:empty { display: none; }
.stage .node span.crowded { clip-path: inset(50%); }
.stage.many .node span { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.stage .node:hover { box-shadow: 0 0 0 max(3px, calc(.12 * var(--r))) color-mix(in srgb, var(--c) 35%, transparent); }
.stage .node:focus-visible { outline: 3px solid var(--ink-on-stage); outline-offset: max(3px, calc(.12 * var(--r))); }
.stage .leads, .stage .crowned { background: var(--c); color: #fff; z-index: 1; }
.stage .crowned::before { content: ""; position: absolute; left: 50%; bottom: calc(100% + .06 * var(--r)); width: max(16px, calc(1.1 * var(--r))); height: max(11px, calc(.72 * var(--r))); transform: translateX(-50%); background: var(--gold);
  clip-path: polygon(0 18%, 26% 55%, 50% 0, 74% 55%, 100% 18%, 91% 100%, 9% 100%); }
.stage.many .crowned { scale: 1.5; }
.stage .seeks { border-style: dotted; }
.stage .observes { border-style: dashed; border-width: max(1.5px, calc(.07 * var(--r))); }
.stage .down { border: max(1.5px, calc(.06 * var(--r))) dashed var(--faint); color: var(--faint); background: linear-gradient(45deg, transparent 48.5%, var(--faint) 48.5%, var(--faint) 51.5%, transparent 51.5%), var(--paper-on-stage); }
.stage .paused { border-style: double; border-width: max(3px, calc(.2 * var(--r))); }
.stage .paused::after { content: ""; position: absolute; right: -8%; top: -8%; width: calc(.36 * var(--r)); height: calc(.56 * var(--r)); border: solid var(--ink-on-stage); border-width: 0 calc(.12 * var(--r)); }
.stage.arcs .crowned::before { bottom: calc(100% + .32 * var(--r)); }
.stage .node.database { border-radius: 50% / 20%; border-width: max(2px, calc(.06 * var(--r))); padding-top: calc(.5 * var(--r)); font-size: calc(.6 * var(--r)); }
.stage .node.stores { border-color: var(--ink-on-stage); background: color-mix(in srgb, var(--faint) 22%, var(--paper-on-stage)); }
.stage .database::before { content: ""; position: absolute; inset: calc(-.06 * var(--r)) calc(-.06 * var(--r)) auto; height: 38%; border: inherit; border-radius: 50%; }
.stage .node.database span { white-space: pre; text-align: center; font-variant-numeric: tabular-nums; }
.stage.narrow-stage:not(.many) .node span { width: max-content; max-width: 7em; white-space: pre-line; text-align: center; }
.stage .stores span { outline: 1px solid var(--faint); }
@media (forced-colors: active) { .stage .node { forced-color-adjust: none; } }
`;
}
