// Puts clusters of all small sizes on the playground's stage. Returns the notes that are covered, cut off or left out.
window.coveredNotes = () => {
  const {page} = window.playground, {stage, words} = page, found = [], row = page.run.film.countdowns;
  const box = element => element.getBoundingClientRect();
  const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5;
  const meetsDisc = (a, {left, top, width}) => {
    const r = width / 2, x = left + r, y = top + r;
    return Math.hypot(Math.max(a.left - x, 0, x - a.right), Math.max(a.top - y, 0, y - a.bottom)) < r - 1;
  };
  const crown = button => {
    const style = getComputedStyle(button, "::before"), {left, top, width} = box(button), w = parseFloat(style.width), y = top + button.clientTop + parseFloat(style.top);
    return {left: left + (width - w) / 2, right: left + (width + w) / 2, top: y, bottom: y + parseFloat(style.height)};
  };
  const rowText = Object.create(row, {row: {value: () => ({holder: 4, term: 1, left: 700})}}).rowText(0);

  function check(name, count) {
    const buttons = [...stage.buttons.values()], frame = box(stage.element), shown = buttons.map(each => each.lastChild).filter(note => !note.matches(".crowded"));
    if (count <= 5 && (stage.layout === "ring" || stage.h > 300) && shown.length < count) found.push(name + ": a note is left out");
    for (const note of shown) {
      const at = box(note), others = buttons.filter(each => each !== note.parentElement);
      const outside = at.left < frame.left || at.right > frame.right || at.bottom > frame.bottom + 1;
      const covered = others.some(each => meetsDisc(at, box(each)) || each.matches(".crowned") && meet(at, crown(each))) || shown.some(each => each !== note && meet(at, box(each)));
      if (outside || covered) found.push(`${name}: "${note.textContent}" is ${outside ? "cut off" : "covered"}`);
    }
  }

  stage.resize();
  for (const layout of ["ring", "star"]) for (const count of [2, 3, 4, 5, 7, 12]) for (const database of [0, count]) for (const split of [false, true]) {
    const ids = Array.from({length: count}, (_, i) => i + 1), cuts = split ? ids.slice(2).flatMap(b => [{a: 1, b}, {a: 2, b}]) : [];
    for (const leader of ids.filter(id => id !== database && (count < 12 || id % 3 === 2))) {
      const note = id => id === database ? rowText : id === leader ? words.note.term.replace("{0}", 2) : words.note.follows.replace("{0}", leader);
      stage.layout = layout;
      stage.show({nodes: ids.map(id => ({id, database: id === database, leads: id === leader, follows: leader, term: 2, note: note(id)})), cuts});
      check(`${layout} of ${count}${database ? " with a database" : ""}${split ? ", split" : ""}, ${leader} leads`, count);
    }
  }
  return found;
};
