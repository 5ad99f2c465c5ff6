/** Shows what nodes think beside them on a stage, where nothing else is covered. */
class Bubbles {
  /** `others` are elements that may stand on the stage too. */
  constructor(stage, others = []) {
    this.stage = stage;
    this.others = others;
    this.bubbles = new Map(); // by node
  }

  /** Shows these thoughts, the most important one first: [{id, text}]. One without room is left out. */
  show(thoughts) {
    const {stage} = this, key = JSON.stringify([thoughts, stage.noted, stage.w, stage.h, this.others.map(each => each.hidden)]);
    if (key !== this.key) this.place(thoughts);
    this.key = key;
    for (const {id} of stage.picture.nodes) stage.button(id).classList.toggle("thinks", this.below.includes(id));
  }

  place(thoughts) {
    const {stage, bubbles} = this;
    for (const [id, element] of bubbles) if (!thoughts.some(each => each.id === id)) { element.remove(); bubbles.delete(id); }
    this.below = []; // the nodes whose note gives way to a bubble
    const others = this.otherBoxes(), taken = [...others, ...[...stage.places].flatMap(([id, place]) => stage.around(id, place.toX, place.toY))], shown = [...others];
    for (const {id, text} of thoughts) {
      const element = bubbles.get(id) || document.createElement("p");
      if (!bubbles.has(id)) { element.className = "thought"; stage.element.append(element); bubbles.set(id, element); }
      if (element.textContent !== text) element.textContent = text;
      const spots = this.spots(id, element), free = spots.filter(spot => spot.x >= 2 && spot.y >= 2 && spot.x + spot.w <= stage.w - 2 && spot.y + spot.h <= stage.h - 2 && !taken.some(other => !(spot.below && other.note && other.id === id) && Bubbles.meet(spot, other)));
      const [spot] = free;
      element.hidden = !spot;
      if (spot && spot.below) this.below.push(id);
      if (!spot) continue;
      Object.assign(element.style, {left: spot.x + "px", top: spot.y + "px", width: spot.w + "px", maxWidth: "none"});
      element.style.setProperty("--c", stage.button(id).style.getPropertyValue("--c"));
      taken.push(spot);
      shown.push(spot);
    }
    stage.covered = shown;
    stage.draw();
  }

  /** Returns the boxes of the other visible elements, in the coordinates of the stage. */
  otherBoxes() {
    const frame = this.stage.element.getBoundingClientRect();
    return this.others.filter(each => !each.hidden).map(each => each.getBoundingClientRect()).map(({left, top, width, height}) => ({x: left - frame.left, y: top - frame.top, w: width, h: height}));
  }

  static meet(a, b) { return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h; }

  /** Returns the possible places of a bubble, the best one first: outside the ring beside the node, above it, or in place of its note. */
  spots(id, element) {
    const {stage} = this, {toX: x, toY: y} = stage.places.get(id), {r, w} = stage, spots = [], node = stage.picture.nodes.find(each => each.id === id);
    const size = most => {
      Object.assign(element.style, {width: "max-content", maxWidth: Math.max(60, most) + "px"});
      element.hidden = false;
      const text = document.createRange(), {paddingLeft, borderLeftWidth} = getComputedStyle(element);
      text.selectNodeContents(element); // lines of equal length may be shorter than the element
      return {w: Math.ceil(text.getBoundingClientRect().width + 2 * (parseFloat(paddingLeft) + parseFloat(borderLeftWidth))) + 1, h: element.offsetHeight};
    };
    const right = x >= w / 2 - 1, gap = r * 1.35, beside = side => {
      const room = side ? w - x - gap - 6 : x - gap - 6;
      if (room < 84) return;
      const box = size(Math.min(room, 230));
      spots.push({...box, x: side ? x + gap : x - gap - box.w, y: y - box.h * (y < stage.h / 2 ? 0.75 : 0.5)});
    };
    beside(right);
    if (Math.abs(x - w / 2) < r) beside(!right);
    const box = size(Math.min(w * 0.49, 210)), at = Math.max(4, Math.min(w - box.w - 4, x - box.w / 2 + (right ? 1 : -1) * Math.min(box.w / 4, r)));
    spots.push({...box, x: at, y: y - r * (node && node.leads ? 2.15 : 1.3) - box.h}, {...box, x: at, y: y + r * 1.3, below: true});
    return spots;
  }
}
