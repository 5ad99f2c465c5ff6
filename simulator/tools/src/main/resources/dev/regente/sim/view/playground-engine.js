/**
 * The simulator of the page: compiled into it, or on its server, with the same interface. Requests run one after the other, because
 * each depends on the state after the one before.
 */
class Engine {
  constructor(call) {
    this.call = call;
    this.length = 0; // of the trace
    this.version = undefined;
    this.last = Promise.resolve();
  }

  /** Connects to the server if there is one, otherwise starts the simulator in the page. */
  static async start() {
    const token = document.body.dataset.token, packed = document.getElementById("engine");
    if (token) return new Engine((what, request) => Engine.ask(token, what, request));
    if (!packed.textContent.trim()) throw new Error(Words.get("playground").noEngine);
    if (typeof DecompressionStream === "undefined") throw new Error(Words.get("oldBrowser"));
    return new Engine(Engine.worker(await RunTrace.unpack(packed)));
  }

  static async ask(token, what, request) {
    const [method, path] = what === "run" ? ["GET", "/run"] : ["POST", what === "act" ? "/do" : "/" + what];
    const answer = await fetch(path, {method, headers: {"X-Regente-Token": token, "Content-Type": "application/json"}, body: method === "GET" ? undefined : JSON.stringify(request)});
    const text = await answer.text();
    if (answer.ok) return JSON.parse(text);
    throw Object.assign(new Error(text.trim()), {elsewhere: answer.status === 409});
  }

  /** Starts a worker, so that the page stays responsive during long computations. */
  static worker(script) {
    const listen = `
      main([]);
      onmessage = ({data}) => {
        let answer;
        try { answer = self.regenteEngine[data.what](data.request); } catch (error) { answer = JSON.stringify({problem: String(error && error.message || error)}); }
        postMessage({id: data.id, answer});
      };`;
    const worker = new Worker(URL.createObjectURL(new Blob([script, listen], {type: "text/javascript"})));
    const waiting = new Map();
    let count = 0;
    worker.onmessage = ({data}) => { waiting.get(data.id).done(JSON.parse(data.answer)); waiting.delete(data.id); };
    worker.onerror = event => { for (const {failed} of waiting.values()) failed(new Error(event.message)); waiting.clear(); };
    return (what, request) => new Promise((done, failed) => {
      waiting.set(++count, {done, failed});
      worker.postMessage({id: count, what, request: what === "describe" ? request : JSON.stringify(request)});
    });
  }

  /** Opens another run and returns its state. */
  open(request) { return this.inTurn(() => this.call("open", request), true); }

  /** Returns the state of the run with which the server was started. */
  run() { return this.inTurn(() => this.call("run", {}), true); }

  /** Executes one action, or several as one. */
  act(...actions) {
    return this.inTurn(() => this.call("act", {...(actions.length > 1 ? {all: actions} : actions[0]), have: this.length, version: this.version}), false);
  }

  /** Parses a scenario that the reader typed: {yaml, name} or {problem}. */
  describe(yaml) { return this.last = this.last.catch(() => {}).then(() => this.call("describe", yaml)); }

  /** Runs an exercise of the textbook mode, which does not touch the open run: {rounds, answer}, {figure} or {problem}. */
  exercise(request) { return this.call("act", {do: "exercise", ...request}); }

  inTurn(call, anew) {
    return this.last = this.last.catch(() => {}).then(async () => {
      const state = await call();
      if (state.problem) throw new Error(state.problem);
      this.version = state.version;
      state.from = anew ? 0 : state.from || 0;
      this.length = state.from + state.trace.length;
      return state;
    });
  }
}
