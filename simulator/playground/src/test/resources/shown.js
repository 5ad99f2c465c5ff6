// Reads what the playground shows, so that two tabs can be compared.
window.shown = (() => {
  const {page} = window.playground, all = css => [...document.querySelectorAll(css)], text = css => document.querySelector(css).textContent;
  const settings = form => Object.fromEntries([...document.querySelector(form).elements].filter(each => each.name && each.checkVisibility()).map(each => [each.name, each.value]));

  function free() {
    const {stage, run: {film}, time} = page;
    return {
      title: text("h1"), settings: settings("#setup"), rule: text("#rule"), legend: text("#legend"), says: text("#says"), said: text("#said"),
      links: String(stage.links()), cuts: JSON.stringify(stage.picture.cuts), isChallenge: !!page.run.challenge,
      // Where a thought stands, and whether it has room, depends on the window: "thinks" marks a node with one below it.
      marks: all("#stage [data-node]").map(node => [...node.classList].filter(mark => mark !== "thinks") + " " + node.textContent),
      thoughts: [...page.bubbles.bubbles].map(([id, bubble]) => id + ": " + bubble.textContent).sort(),
      arcs: stage.picture.nodes.map(node => JSON.stringify(node.arcs ?? [])),
      result: page.nodesAt(Math.min(time + 2000, film.end)).map(node => node.note),
    };
  }

  function textbook() {
    return {settings: settings("#book-setup"), panel: document.getElementById("book-panel").innerHTML, notes: text("#book-notes"), place: text("#book-place"), result: page.textbook.result.answer};
  }

  function unexplainedOnStage() {
    const same = {crowned: "leads", stores: "database"}, known = ["node", "thinks", ...all("#legend span").map(each => each.className)];
    const arcs = page.stage.picture.nodes.flatMap(node => node.arcs ?? []).map(arc => arc.lease ? "lease" : "timeout");
    return [...all("#stage [data-node]").flatMap(node => [...node.classList]), ...arcs].filter(mark => !known.includes(same[mark] ?? mark));
  }

  /** The legend is the part of the drawing below the panel. A node without a mark needs no entry. */
  function unexplainedInRounds() {
    const look = shape => [shape.tagName, shape.getAttribute("fill"), shape.getAttribute("stroke"), shape.getAttribute("stroke-dasharray")].join();
    return page.textbook.result.rounds.flatMap((_, round) => {
      page.textbook.go(round);
      const legend = all("#book-panel :is(circle, path, text)").filter(shape => shape.getBBox().y > 375 && !shape.closest("[data-node], .message"));
      const isPlain = shape => shape.matches("circle") && /^#f+$/.test(shape.getAttribute("fill"));
      const shapes = all("#book-panel :is([data-node], .message) :is(circle, path)").filter(shape => !isPlain(shape) && !legend.some(each => look(each) === look(shape)));
      const tags = all("#book-panel text").filter(each => /^→\d/.test(each.textContent) && !legend.some(entry => entry.textContent === "→n"));
      return [...shapes, ...tags].map(each => `round ${round}: ${each.outerHTML}`);
    });
  }

  return {
    view: () => page.textbook.open ? textbook() : free(),
    unexplained: () => page.textbook.open ? unexplainedInRounds() : unexplainedOnStage(),
  };
})();
