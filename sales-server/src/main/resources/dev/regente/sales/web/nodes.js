// Requests to the nodes of the cluster, and their events. If a node fails, both continue with another one.

// After this time without an answer a request is sent once more: to the same node if that is alive and knows a coordinator, because
// only the connection may be dead, and otherwise to the next node.
const ATTEMPT_MILLIS = 4000;
// The requests that read each sale. A second attempt is costly, so the silence before it is several times as long.
const READS_EACH_SALE = /^\/api\/(sales\.csv|reports\/(payments|customers|best-seller.*[?&](store|chain)=))/;
const SLOW_REPORT_FACTOR = 4;
// A server allows this time for a body, and a second more for each of these bytes. Until then a large body may still be on its way, and
// a copy would take half of a slow line.
const MIN_UPLOAD_MILLIS = 5000;
const BYTES_PER_SECOND = 16000;
// A request is given up only after this time, so the answer of a slow node is still used.
const PATIENCE_MILLIS = 30000;
// The same for a report that reads each sale. It applies only while its node is alive.
const REPORT_PATIENCE_MILLIS = 600000;
// Many times the duration of an election. After this time the reader gets an error, unless a node may still answer.
const DEADLINE_MILLIS = 10000;
const PAUSE_MILLIS = 250;
// A node sends its state each second; one that is silent for longer than this is frozen or down.
const SILENCE_MILLIS = 4000;
const RECONNECT_MILLIS = 300;
const POLL_MILLIS = 10000;
const REPOLL_MILLIS = 1000;

const known = [location.origin];
let current = location.origin;
const watchers = [];

/** Resolves to undefined after a time. */
export const pause = (millis) => new Promise((done) => setTimeout(done, millis));
// localhost and 127.0.0.1 are the same address.
const normalize = (url) => url.replace('//localhost:', '//127.0.0.1:');

/** The error response of a server; status 0 means that no server answered. */
export class Refusal extends Error {
  constructor(status, problem) {
    super(problem.detail ?? problem.title ?? String(status));
    this.status = status;
    this.reason = problem.reason ?? '';
    this.problem = problem;
  }
}

export function learnNodes(cluster) {
  for (const node of cluster.nodes ?? []) {
    if (node.http && !known.some((url) => normalize(url) === normalize(node.http))) known.push(node.http);
  }
}

export const serving = () => current;

/** Calls the watcher with (url, true) when another node begins to serve this page, and with (url, false) when one is lost. */
export function onChange(watcher) {
  watchers.push(watcher);
}

let currencyWatcher = () => {};

/** Calls the watcher with the shop's currency after each answer; with null if the node is too old to name it. */
export function onCurrency(watcher) {
  currencyWatcher = watcher;
}

function notifyWatchers(live) {
  for (const watcher of watchers) watcher(current, live);
}

function switchNode(failed) {
  if (failed !== current) return;
  current = known[(known.indexOf(current) + 1) % known.length];
}

/** Sends one request. The time limit applies to each part of the answer, not to the whole: a long answer may take longer. */
async function attempt(base, path, options, millis, controller = new AbortController(), onPart = () => {}) {
  let timer = setTimeout(() => controller.abort(), millis);
  try {
    const answer = await fetch(base + path, { ...options, signal: controller.signal, cache: 'no-store', redirect: 'follow' });
    const wait = Number(answer.headers.get('Retry-After')) || 0;
    currencyWatcher(answer.headers.get('Regente-Currency'));
    onPart();
    const parts = [];
    const reader = answer.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let next = await reader?.read(); next && !next.done; next = await reader.read()) {
      parts.push(next.value);
      onPart();
      clearTimeout(timer);
      timer = setTimeout(() => controller.abort(), millis);
    }
    return { status: answer.status, parts, wait };
  } finally {
    clearTimeout(timer);
  }
}

function parsed(...parts) {
  try {
    return JSON.parse(parts.join(''));
  } catch {
    return {};
  }
}

/** Asks one node once; throws if it does not answer. */
export async function askNode(base, path, options = {}) {
  const answer = await attempt(base, path, options, PATIENCE_MILLIS);
  if (answer.status >= 300) throw new Refusal(answer.status, parsed(...answer.parts));
  return parsed(...answer.parts);
}

/** Resolves to whether a node answers within this time and knows a coordinator. Any other node would only pass the request to the same one. */
const hasCoordinator = (base, millis) => attempt(base, '/api/cluster', {}, millis).then(({ parts }) => Boolean(parsed(...parts).leader), () => false);

/** The attempts of one request that have no answer so far. */
class OpenAttempts {
  /**
   * @param {(base: string, controller: AbortController, onPart: () => void) => Promise<object>} start sends one attempt
   * @param {number} uploadMillis how long an attempt may need to send its body
   */
  constructor(start, uploadMillis) {
    this.start = start;
    this.uploadMillis = uploadMillis;
    this.attempts = [];
    this.sentAt = new Map();
    this.heardAt = -Infinity;
  }

  get size() {
    return this.attempts.length;
  }

  /** How much longer an attempt may be sending its body; 0 if none may. */
  get remainingUploadMillis() {
    return Math.max(0, ...this.attempts.map((one) => one.uploadedAt - performance.now()));
  }

  at(base) {
    return this.attempts.filter((one) => one.base === base);
  }

  /**
   * Sends a node its first attempt, or its second one after a silence. `isReachable`: whether the node has just answered. If not, the browser
   * may have more dead connections in its pool, so such a second attempt is replaced once the node is reachable.
   */
  sendIfDue(base, silenceMillis, isReachable) {
    if (this.remainingUploadMillis > 0) return;
    const [first, second] = this.at(base);
    if (first && performance.now() - Math.max(this.sentAt.get(base), this.heardAt) < silenceMillis) return;
    if (second && (second.isReachable || !isReachable)) return;
    second?.controller.abort();
    this.remove(second);
    const sent = { base, isReachable, isSecond: Boolean(first), uploadedAt: performance.now() + this.uploadMillis, controller: new AbortController() };
    sent.ended = this.start(base, sent.controller, () => { this.heardAt = performance.now(); }).then((answer) => Object.assign(sent, { answer }), () => sent);
    this.sentAt.set(base, performance.now());
    this.attempts.push(sent);
  }

  /** Resolves to an attempt that has ended, with its `answer` if it got one; to undefined after this time. */
  next(millis) {
    return Promise.race([...this.attempts.map((one) => one.ended), pause(millis)]);
  }

  remove(sent) {
    this.attempts = this.attempts.filter((one) => one !== sent);
  }

  abortAll() {
    for (const { controller } of this.attempts) controller.abort();
  }
}

/**
 * Repeats a request until there is a final answer, at other nodes too. Only for idempotent ones. The body is an object, or a Blob that is
 * sent as it is, and not again once its answer was lost: it may be what stopped the node. With `text` the answer is a list of texts. `millis`: how long
 * a node may need. At most two attempts are open at a node. `signal` ends the request, and with it the work of the server.
 */
export async function ask(path, { method = 'GET', token = null, body = null, text = false, millis = ATTEMPT_MILLIS, signal = null } = {}) {
  const headers = {};
  if (token) headers.Authorization = 'Bearer ' + token;
  const isFile = body instanceof Blob;
  if (body) headers['Content-Type'] = isFile ? body.type || 'application/octet-stream' : 'application/json';
  const options = { method, headers, body: body && !isFile ? JSON.stringify(body) : body };
  const url = path + (path.includes('?') ? '&' : '?') + 'forward=true';
  const bytes = body ? new Blob([options.body]).size : 0;
  const uploadMillis = bytes > BYTES_PER_SECOND ? MIN_UPLOAD_MILLIS + bytes * 1000 / BYTES_PER_SECOND : 0;
  const patience = Math.max(PATIENCE_MILLIS, millis) + uploadMillis;
  const isCostly = READS_EACH_SALE.test(path);
  const limit = isCostly && path.startsWith('/api/reports/') ? REPORT_PATIENCE_MILLIS : patience;
  const round = isFile ? millis : Math.min(millis, ATTEMPT_MILLIS);
  // A little less than whole rounds, because a timer may fire early.
  const repeatAfter = isFile || path.endsWith('/password') ? Infinity : round * ((isCostly ? SLOW_REPORT_FACTOR : 1) - 0.01);
  const began = performance.now();
  // When a node last showed that it works on the request. If it then fails, the others still get their time.
  let aliveAt = began;
  const end = () => Math.min(began + limit, aliveAt + Math.max(DEADLINE_MILLIS, millis));
  // With this key, a wrong password counts once. Other origins do not allow the header.
  const key = method === 'POST' && path === '/api/session' && crypto.getRandomValues(new Uint32Array(4)).join('-');
  const optionsAt = (base) => (key && base === location.origin ? { ...options, headers: { ...headers, 'Idempotency-Key': key } } : options);
  const open = new OpenAttempts((base, controller, onPart) => attempt(base, url, optionsAt(base), limit, controller, onPart), uploadMillis);
  signal?.addEventListener('abort', () => open.abortAll());
  let last = new Refusal(0, { reason: 'no-node' });
  // A refusal that the node's other attempt may have caused, while that attempt is awaited.
  let held = null;
  // The node that works on the request. It may differ from the one to which other requests have moved.
  let working = null;
  try {
    while ((performance.now() < end() || open.size > 0) && !signal?.aborted) {
      const asked = working ?? current;
      const hasTime = performance.now() < Math.min(began + limit, aliveAt + patience);
      if (hasTime && !held && !(isFile && open.size > 0)) open.sendIfDue(asked, repeatAfter, working !== null);
      working = null;
      let first = await open.next(open.remainingUploadMillis + round / 2);
      const isAlive = !first && hasCoordinator(asked, round / 2);
      first ??= await open.next(round / 2);
      if (signal?.aborted) break;
      if (!first) {
        // While a long answer arrives, no other node is needed either.
        if (performance.now() - open.heardAt < round || (open.at(asked).length > 0 && await isAlive)) {
          aliveAt = performance.now();
          working = asked;
        } else {
          switchNode(asked);
          if (limit > patience && performance.now() > aliveAt + patience) break;
        }
        continue;
      }
      const { base, answer, isSecond } = first;
      const timedOut = first.controller.signal.aborted;
      open.remove(first);
      if (!answer && isFile) throw new Refusal(0, { reason: 'answer-lost' });
      if (!answer && timedOut && held) throw held;
      if (!answer && timedOut && aliveAt > began && open.size === 0) throw new Refusal(0, { reason: 'timeout' });
      if (answer?.status < 300) return text ? answer.parts : parsed(...answer.parts);
      last = answer ? new Refusal(answer.status, parsed(...answer.parts)) : new Refusal(0, { reason: 'no-node' });
      held = null;
      const hasOther = open.at(base).length > 0;
      if (last.reason === 'too-many-requests' && performance.now() + answer.wait * 1000 < end()) {
        await open.next(Math.max(PAUSE_MILLIS, answer.wait * 1000));
      } else if (answer?.status < 500 || (isFile && last.problem.outcome === 'unknown')) {
        // Either attempt of a change can overtake the other. For a read, "not found" is an answer like any other.
        if (!hasOther || (method === 'GET' && (!isSecond || answer.status === 404))) throw last;
        held = last;
        working = base;
      } else if (!(timedOut && hasOther)) {
        switchNode(base);
        await pause(PAUSE_MILLIS);
      }
    }
  } finally {
    open.abortAll();
  }
  throw last;
}

/** Reads one event stream until it ends, fails or is silent for too long. `startMillis`: how long it may take to begin. */
async function readStream(base, headers, startMillis, onEvent) {
  const controller = new AbortController();
  let timer = setTimeout(() => controller.abort(), startMillis);
  const alive = () => {
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), SILENCE_MILLIS);
  };
  try {
    const answer = await fetch(base + '/api/events', { headers, signal: controller.signal, cache: 'no-store' });
    if (!answer.ok) throw new Refusal(answer.status, parsed(await answer.text()));
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      alive();
      const blocks = (rest + value).split('\n\n');
      rest = blocks.pop();
      for (const block of blocks) {
        const event = { id: null, name: 'message', data: '' };
        for (const line of block.split('\n')) {
          const colon = line.indexOf(':');
          const field = colon < 0 ? line : line.slice(0, colon);
          const text = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '');
          if (field === 'event') event.name = text;
          else if (field === 'data') event.data += text;
          else if (field === 'id') event.id = text;
        }
        if (event.data) onEvent(event.name, parsed(event.data), event.id, base);
      }
    }
  } finally {
    clearTimeout(timer);
    controller.abort();
  }
}

/**
 * Receives events for ever, from this node or another one. Missed sales, or those since the event with this id, come first. Returns
 * a function that ends it. Without a token there are only events of the cluster and its elections.
 */
export function follow(token, onEvent, since = null) {
  let ended = false;
  let lastId = since;
  let startMillis = SILENCE_MILLIS;
  (async () => {
    while (!ended) {
      const base = current;
      const headers = {};
      if (token) headers.Authorization = 'Bearer ' + token;
      if (lastId) headers['Last-Event-ID'] = lastId;
      let refused = false;
      let first = true;
      try {
        await readStream(base, headers, startMillis, (name, data, id, from) => {
          if (ended) return;
          startMillis = SILENCE_MILLIS;
          if (id) lastId = id;
          if (name === 'cluster') learnNodes(data);
          if (first) notifyWatchers(true);
          first = false;
          onEvent(name, data, from, id);
        });
      } catch (failure) {
        refused = failure instanceof Refusal && failure.status === 401 && token;
        // The nodes may be slow rather than frozen, so the next stream gets more time.
        if (first && failure.name === 'AbortError') startMillis = Math.min(2 * startMillis, PATIENCE_MILLIS);
      }
      if (ended) return;
      if (refused) {
        // A follower may not know a new session yet. If the session has ended, the next request reports that.
        notifyWatchers(true);
        onEvent('refused', {}, base);
      } else {
        switchNode(base);
        notifyWatchers(false);
      }
      await pause(RECONNECT_MILLIS);
    }
  })();
  return () => {
    ended = true;
  };
}

/** Asks a node about the cluster now and then. A node has room for few streams, and a chain has many sellers. Returns a function that ends it. */
export function poll(onEvent) {
  let ended = false;
  (async () => {
    let limit = ATTEMPT_MILLIS;
    while (!ended) {
      const base = current;
      const began = performance.now();
      // An answer that comes too late for this round is used all the same, and the next round waits longer.
      const answered = askNode(base, '/api/cluster').then((answer) => {
        if (ended) return null;
        limit = Math.max(ATTEMPT_MILLIS, 2 * (performance.now() - began));
        learnNodes(answer);
        notifyWatchers(true);
        onEvent('cluster', answer);
        return answer;
      }).catch(() => null);
      const cluster = await Promise.race([answered, pause(limit)]);
      if (ended) return;
      if (!cluster) {
        switchNode(base);
        notifyWatchers(false);
      }
      // without a coordinator, the next one is expected soon
      await pause(cluster?.leader ? POLL_MILLIS : REPOLL_MILLIS);
    }
  })();
  return () => {
    ended = true;
  };
}

/** Like {@link follow}, over one stream for all tabs of this browser; over its own stream if the browser has no shared workers. */
export function listen(token, onEvent) {
  let end = () => {};
  let ended = false;
  const followAlone = () => {
    if (!ended) end = follow(token, onEvent);
  };
  if (typeof SharedWorker === 'undefined') {
    followAlone();
    return () => end();
  }
  const worker = new SharedWorker('/web/events.js', { type: 'module' });
  const join = () => worker.port.postMessage({ token });
  const leave = () => worker.port.postMessage({ leaves: true });
  const back = ({ persisted }) => persisted && join();
  end = () => {
    leave();
    removeEventListener('pagehide', leave);
    removeEventListener('pageshow', back);
  };
  worker.onerror = () => {
    end();
    followAlone();
  };
  worker.port.onmessage = ({ data: { link, name, data, from } }) => {
    if (ended) return;
    if (link) {
      current = link.url;
      notifyWatchers(link.live);
      return;
    }
    if (name === 'cluster') learnNodes(data);
    onEvent(name, data, from);
  };
  addEventListener('pagehide', leave);
  addEventListener('pageshow', back);
  join();
  return () => {
    ended = true;
    end();
  };
}
