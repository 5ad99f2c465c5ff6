/** Keeps the reader's work in the present entry of the browser's history, so that Reload, Back and Forward bring it back. */
class WorkHistory {
  /** Browsers limit how often an entry may change, so a new time alone is written only after this many milliseconds. */
  static PAUSE = 1000;

  constructor(page) {
    this.page = page;
    this.source = null; // the hash of what the address opens; null while that is being opened
    this.written = [];
    this.loading = Promise.resolve();
  }

  /** Opens the work of an entry, or else what its address names. If that fails, says why beside a run that works. */
  load(state) {
    this.source = null;
    const loading = this.loading = this.loading.catch(() => {}).then(async () => {
      const {page} = this;
      let problem = null;
      const found = await Sharing.found().catch(error => { problem = error; return null; }), source = Sharing.hash(found);
      const kept = state?.source === source ? state : null; // the author may have changed the page or its scenario since
      try {
        if (document.body.dataset.token && !page.run.course) await page.open(null);
        else if (kept || found && !found.exercise) await page.open(kept?.run ?? found);
        else if (!found && !problem) await page.openOwn();
        if (!page.run.course) await page.openOwn();
        if (kept?.exercise) page.textbook.exercise = kept.exercise;
        if (kept ? kept.inTextbook : found?.exercise || !found && new URLSearchParams(location.search).has("textbook")) await page.openTextbook(kept ?? found);
      } catch (error) {
        problem = error;
      }
      if (!page.run.course) await page.openOwn();
      if (problem) {
        page.leaveTextbook();
        page.fail(problem);
      }
      if (loading === this.loading) this.source = source;
    });
    return loading;
  }

  /** Writes the work if it has changed. */
  keep() {
    const {run, textbook, time} = this.page, now = [run.course, textbook.exercise, textbook.round, textbook.open, this.source, time];
    const changed = now.findIndex((each, i) => each !== this.written[i]);
    if (this.source === null || changed < 0 || changed === now.length - 1 && performance.now() < this.pausedUntil) return;
    this.written = now;
    this.pausedUntil = performance.now() + WorkHistory.PAUSE;
    try {
      history.replaceState({source: this.source, run: run.reopening(time), exercise: textbook.exercise, round: textbook.round, inTextbook: textbook.open}, "");
    } catch { /* the browser refuses an entry that is too large */ }
  }
}
