/**
 * The leaders over time, as a coloured band; below it the old courses of the run, from before the reader changed its past. The band
 * is a range input, so keys and screen readers can use it.
 */
class Timeline {
  static BAND = 30;
  static OLD = 18;
  static TOP = 20;

  /** Callbacks: `onSeek(time)`, and `onReturn(course)` when the reader restores an old course. */
  constructor(element, {onSeek, onReturn}) {
    this.element = element;
    this.onReturn = onReturn;
    this.canvas = document.createElement("canvas");
    this.canvas.setAttribute("aria-hidden", "true");
    this.slider = document.createElement("input");
    this.slider.type = "range";
    this.slider.min = 0;
    this.slider.step = "any";
    this.slider.addEventListener("input", () => onSeek(Number(this.slider.value)));
    this.returns = document.createElement("div");
    element.append(this.canvas, this.slider, this.returns);
    this.pen = this.canvas.getContext("2d");
    new ResizeObserver(() => { this.drawn = ""; }).observe(element);
  }

  /** `courses`: the present one first, each {film, seen, split}; `marks`: the times of the captions. */
  show({courses, time, marks, says}) {
    const [{film, seen}] = courses;
    const far = Math.max(...courses.map(course => course.seen));
    // the scale grows in steps, otherwise the band would always move
    let span = this.span && this.span >= far && this.span < far * 4 ? this.span : 8000;
    while (span < far) span *= 1.5;
    if (film.whole) span = Math.max(far, 1);
    const dark = document.documentElement.dataset.theme, width = this.element.clientWidth;
    const key = [span, width, dark, Words.language, marks.length, ...courses.map(course => course.film.reigns.length + " " + course.split + " " + Math.round(course.seen * width / span))].join("|");
    if (key !== this.drawn && width) {
      this.span = span;
      this.resize(courses.length);
      this.draw(courses, marks);
      this.drawn = key;
    }
    this.slider.max = span;
    if (document.activeElement !== this.slider || Math.abs(this.slider.value - time) > 1) this.slider.value = time;
    this.slider.setAttribute("aria-valuetext", says);
    this.slider.style.setProperty("--at", (100 * time / span).toFixed(3) + "%");
    void seen;
  }

  resize(rows) {
    const sharp = Math.min(2, window.devicePixelRatio || 1);
    this.w = this.element.clientWidth;
    this.h = Timeline.TOP + Timeline.BAND + (rows - 1) * (Timeline.OLD + 6) + 4;
    this.element.style.height = this.canvas.style.height = this.h + "px";
    this.canvas.width = Math.round(this.w * sharp);
    this.canvas.height = Math.round(this.h * sharp);
    this.pen.setTransform(sharp, 0, 0, sharp, 0, 0);
  }

  x(time) { return time / this.span * this.w; }

  draw(courses, marks) {
    const {pen} = this, style = getComputedStyle(this.element);
    const colour = name => style.getPropertyValue(name).trim();
    this.ink = colour("--ink");
    this.dim = colour("--dim");
    this.line = colour("--line");
    pen.clearRect(0, 0, this.w, this.h);
    this.drawScale();
    pen.fillStyle = this.line;
    pen.fillRect(0, Timeline.TOP, this.w, Timeline.BAND);
    this.drawBand(courses[0], 0, Timeline.TOP, Timeline.BAND);
    pen.fillStyle = this.ink;
    for (const mark of marks) {
      if (mark > courses[0].seen) break;
      pen.beginPath();
      pen.arc(this.x(mark), Timeline.TOP - 4, 2.5, 0, 7);
      pen.fill();
    }
    this.returns.replaceChildren();
    courses.slice(1).forEach((course, row) => this.drawOldCourse(course, Timeline.TOP + Timeline.BAND + 6 + row * (Timeline.OLD + 6)));
  }

  /** Draws the seconds, with as many labels as fit. */
  drawScale() {
    const {pen} = this;
    const step = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600].find(each => this.x(each * 1000) > 60) || 1200 * Math.ceil(60 / this.x(1200e3));
    pen.font = "12px system-ui, sans-serif";
    pen.fillStyle = this.dim;
    pen.textBaseline = "alphabetic";
    for (let at = 0; at * 1000 <= this.span; at += step) {
      const x = this.x(at * 1000), text = Words.number(Math.round(at * 100) / 100) + " s";
      pen.textAlign = at === 0 ? "left" : "center";
      if (x < this.w - 14) pen.fillText(text, x, 11);
    }
  }

  /** Draws the leads of a course from a time on; simultaneous leaders share the height. */
  drawBand({film, seen}, from, top, high) {
    const {pen} = this;
    const reigns = film.reigns.map(reign => ({...reign, until: Math.min(reign.until, seen)})).filter(reign => reign.until > Math.max(from, reign.from));
    const edges = [...new Set([from, ...reigns.flatMap(reign => [Math.max(from, reign.from), reign.until])])].sort((a, b) => a - b);
    pen.textBaseline = "middle";
    for (let i = 0; i + 1 < edges.length; i++) {
      const now = reigns.filter(reign => reign.from <= edges[i] && reign.until > edges[i]);
      now.forEach((reign, k) => {
        pen.fillStyle = Stage.colour(reign.term, film.nodes.indexOf(reign.node));
        pen.fillRect(this.x(edges[i]), top + k * high / now.length, Math.max(1, this.x(edges[i + 1]) - this.x(edges[i])), high / now.length - (now.length > 1 ? 1 : 0));
      });
    }
    // the node's number once for each lead, in the first part that is wide enough
    pen.fillStyle = "#fff";
    pen.textAlign = "left";
    const told = new Map();
    for (let i = 0; i + 1 < edges.length; i++) {
      const now = reigns.filter(reign => reign.from <= edges[i] && reign.until > edges[i]);
      now.forEach((reign, k) => {
        const size = Math.min(15, high / now.length - 3), id = reign.node + " " + reign.term, x = Math.max(this.x(edges[i]), told.get(id) || 0);
        pen.font = `700 ${size}px system-ui, sans-serif`;
        const text = "♛ " + reign.node, wide = pen.measureText(text).width;
        if (size < 8 || x + wide + 10 > this.x(edges[i + 1])) return;
        pen.fillText(text, x + 6, top + (k + 0.5) * high / now.length);
        told.set(id, this.x(edges[i + 1]) + 200);
      });
    }
  }

  /** Draws an old course, which branches off where the reader changed the run. */
  drawOldCourse(course, top) {
    const {pen} = this, x = this.x(course.split), end = Math.max(x + 2, this.x(course.seen));
    pen.globalAlpha = 0.55;
    pen.fillStyle = this.line;
    pen.fillRect(x, top, end - x, Timeline.OLD);
    this.drawBand(course, course.split, top, Timeline.OLD);
    pen.globalAlpha = 1;
    pen.strokeStyle = this.dim;
    pen.lineWidth = 2;
    pen.beginPath();
    pen.moveTo(x, Timeline.TOP - 2);
    pen.lineTo(x, top + Timeline.OLD);
    pen.stroke();
    const button = document.createElement("button");
    button.type = "button";
    button.textContent = "↶ " + Words.get("playground").was;
    button.title = Words.get("playground").goThere;
    button.style.top = top + "px";
    button.style.height = Timeline.OLD + "px";
    if (x > this.w * 0.7) button.style.right = this.w - x + 6 + "px"; else button.style.left = Math.min(end + 6, this.w - 110) + "px";
    button.addEventListener("click", () => this.onReturn(course));
    this.returns.append(button);
  }
}
