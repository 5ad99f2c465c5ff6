// Lets the next visitor have the loaded playground. The document and the page's objects are made anew. Only the compiled scripts
// and the simulator's worker stay, which take most of the time of loading; the worker forgets its run when another is opened.
/* global Engine, Playground, Sharing, playground */
window.visits ??= (() => {
  const sharing = {...Sharing}, {call} = playground.page.run.engine, globals = new Set([...Object.keys(window), "visits", "axe"]);

  /** Stops the page, and waits until it has no work left that could reach the next document. */
  async function end() {
    const {page} = playground;
    page.tick = page.frame = () => {};
    do {
      await Promise.allSettled([page.history.loading, page.choosing, page.textbook.loaded, page.run.working, page.run.engine.last]);
      await new Promise(done => setTimeout(done));
    } while (page.run.working || page.changing || page.textbook.busy);
    if (document.fullscreenElement) await document.exitFullscreen();
    localStorage.clear();
    history.replaceState(null, "", location.pathname);
  }

  /** Begins as if the page had been opened with this query. */
  function begin(query) {
    playground.page.$ = () => document.createElement("p"); // its listener for narrow screens cannot be removed
    for (const name of Object.keys(window)) if (!globals.has(name)) delete window[name];
    Object.assign(Sharing, sharing);
    Engine.start = async () => new Engine(call);
    document.open(); // removes all listeners of the document and the window
    document.write(sharing.page.replace("<script>", "<script type=\"text/plain\">"));
    document.close();
    history.replaceState(null, "", location.pathname + query);
    scrollTo(0, 0);
    Playground.begin();
    Sharing.page = sharing.page;
  }

  return {end, begin};
})();
