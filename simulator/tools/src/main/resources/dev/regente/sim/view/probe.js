/** The interface for tests of a page: `regente.size`, `regente.event(3)`. */
const Probe = {
  of(view) {
    return {
      ready: true,
      get size() { return view.trace.size; },
      get nodes() { return view.trace.nodes; },
      get selected() { return view.selected; },
      get visible() { return view.list.length; },
      get language() { return Words.language; },
      event: (i = view.selected) => view.trace.event(i),
      sentence: (i = view.selected) => Inspector.sentence(view.trace.event(i)),
      state: (node, i = view.selected) => { const s = view.trace.stateAt(view.trace.laneOf.get(node), i); return Object.fromEntries([...s.parts].map(([part, values]) => [part, Object.fromEntries(values)])); },
      changes: (node, i = view.selected) => Object.fromEntries(view.trace.stateAt(view.trace.laneOf.get(node), i).changes),
      vector: (i = view.selected) => Array.from(view.trace.vector(i)),
      explained: why => Explained.text(why),
      unexplained: () => view.trace.told.flatMap(i => view.trace.event(i).explained.map(why => why.key)).filter((key, k, all) => !Explained.sentences[key] && all.indexOf(key) === k),
      elections: () => view.trace.elections,
      named: () => view.picture.named,
      violations: () => view.trace.violations.map(v => ({property: v.violation, index: v.index})),
      messages: () => ({sent: view.trace.m.send.length, arrived: Array.from(view.trace.m.receive).filter(r => r >= 0).length}),
      do: name => view.commands[name](),
      view: name => view.view(name),
      story: () => view.storyPlayer.captions,
      get player() { return view.storyPlayer; },
      get caption() { return view.storyPlayer.at; },
      select: i => view.select(i),
      search: text => { view.$("search").value = text; view.filter(); return view.list.length; },
      found: place => view.list[place],
      setLanguage: language => view.language(language),
      zoomTo: (eventsInSight, i = 0) => { const p = view.picture; p.scale = p.width() / Math.max(1e-9, p.pos[Math.min(view.trace.size - 1, i + eventsInSight)] - p.pos[i]); p.left = p.pos[i]; p.clamp(); view.draw(); },
      frames: view.frames,
      /** Scrolls for this number of frames and returns the time of each: drawing, and from one frame to the next. */
      scroll: (count, px) => new Promise(done => {
        const drawing = [], between = [];
        let last = 0;
        const frame = now => {
          if (last) between.push(now - last);
          last = now;
          const before = performance.now();
          view.picture.scrollBy(px);
          view.picture.draw();
          drawing.push(performance.now() - before);
          if (drawing.length < count) requestAnimationFrame(frame); else done({drawing, between, lines: view.picture.drawn});
        };
        requestAnimationFrame(frame);
      }),
    };
  },
};
