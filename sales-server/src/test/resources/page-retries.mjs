// Runs the table of faulty nodes against the pages' requests, in virtual time, and prints the result of each row.
// usage: node page-retries.mjs NODES.JS TABLE
import { readFileSync } from 'node:fs';

const [source, table] = process.argv.slice(2);
const A = 'http://127.0.0.1:1';
const B = 'http://127.0.0.1:2';
const REQUESTS = {
  sale: ['/api/sales', { method: 'POST', body: {} }],
  batch: ['/api/batches', { method: 'POST', body: {}, millis: 60000 }],
  password: ['/api/users/1/password', { method: 'POST', body: {} }],
  upload: ['/api/import-preview', { method: 'POST', body: new Blob(['x']), millis: 60000 }],
};

let now = 0;
let timers = [];
globalThis.location = { origin: A };
performance.now = () => now;
globalThis.setTimeout = (run, millis) => timers[timers.push({ run, at: now + millis }) - 1];
globalThis.clearTimeout = (timer) => { timers = timers.filter((other) => other !== timer); };

/**
 * @param {string} step a word of the table
 * @param {AbortSignal} signal
 * @param {() => void} onEnd
 * @returns {Promise<object>} what `fetch` would return
 */
function respond(step, signal, onEnd) {
  const [kind, seconds = 0] = step.split('@');
  return new Promise((answer, fail) => {
    let stream;
    const body = new ReadableStream({ start(controller) { stream = controller; } });
    const after = (time, run) => setTimeout(() => signal.aborted || run(), time * 1000);
    const write = (text) => {
      answer({ status: Number(kind) || 200, headers: new Map([['Retry-After', '5']]), body });
      stream.enqueue(Buffer.from(text));
    };
    const reset = () => {
      onEnd();
      fail(new Error('reset'));
      stream.error(new Error('reset'));
    };
    signal.addEventListener('abort', reset);
    if (kind === 'stall') write(' ');
    if (kind === 'dead' || kind === 'reset') after(seconds, reset);
    for (let second = 0; kind === 'drip' && second < seconds; second++) after(second, () => write(' '));
    if (kind === 'drip' || Number(kind)) {
      after(seconds, () => {
        write('{"leader": 1}');
        stream.close();
        onEnd();
      });
    }
  });
}

for (const [index, line] of readFileSync(table, 'utf8').trim().split(/\r?\n/).entries()) {
  if (line.startsWith('#')) continue;
  const [name, request, a, b] = line.split(/ +\| /);
  const page = await import(`data:text/javascript;base64,${readFileSync(source, 'base64')}#${index}`);
  if (b !== 'none' && b !== 'proxy') page.learnNodes({ nodes: [{ http: B }] });
  now = 0;
  timers = [];
  const sent = { [A]: 0, [B]: 0 };
  const open = new Set();
  let mostOpen = 0;
  globalThis.fetch = (url, { signal }) => {
    const node = url.startsWith(A) || b === 'follower' ? A : B;
    const script = (node === A ? a : b).split(' ');
    if (url.endsWith('/api/cluster')) {
      const state = b === 'proxy' && now < 5000 ? 'paused' : script[0];
      return respond(['paused', 'dead'].includes(state) ? state : '200', signal, () => {});
    }
    if (node === A) mostOpen = Math.max(mostOpen, open.add(signal).size);
    return respond(script[sent[node]++] ?? script.at(-1), signal, () => open.delete(signal));
  };
  let outcome = null;
  page.ask(...REQUESTS[request] ?? [request]).then(() => 200, (error) => error.status || error.reason || error).then((result) => { outcome = result; });
  await new Promise(setImmediate);
  while (outcome === null && now < 3600000) {
    const timer = timers.sort((one, other) => one.at - other.at).shift();
    now = timer.at;
    timer.run();
    await new Promise(setImmediate);
  }
  console.log(`${name}: ${outcome} ${Math.floor(now / 1000)}s ${sent[A]}${mostOpen > 2 || open.size > 0 ? ', too many open' : ''}`);
}
