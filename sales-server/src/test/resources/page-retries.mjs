// Runs the table of faulty nodes against the pages' requests, in virtual time, and prints the result of each row.
// usage: node page-retries.mjs NODES.JS TABLE
import { readFileSync } from 'node:fs';

const [source, table] = process.argv.slice(2);
const A = 'http://127.0.0.1:1';
const B = 'http://127.0.0.1:2';
const C = 'http://127.0.0.1:3';
const REQUESTS = {
  sale: ['/api/sales', { method: 'POST', body: {} }],
  batch: ['/api/batches', { method: 'POST', body: {}, millis: 60000 }],
  password: ['/api/users/1/password', { method: 'POST', body: {} }],
  upload: ['/api/import-preview', { method: 'POST', body: new Blob(['x']), millis: 60000 }],
};

let now = 0;
let timers = [];
let uploads = 0;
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

/**
 * Sends a body over the shared uplink, in steps of a tenth of a second.
 * @param {number} bytes
 * @param {number} bytesPerSecond
 * @param {number} dropAt when the node gives up
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} whether the body has arrived
 */
async function upload(bytes, bytesPerSecond, dropAt, signal) {
  let rest = bytes;
  uploads++;
  while (rest > 0 && now <= dropAt && !signal.aborted) {
    await new Promise((done) => setTimeout(done, 100));
    rest -= bytesPerSecond / 10 / uploads;
  }
  uploads--;
  return rest <= 0;
}

for (const [index, line] of readFileSync(table, 'utf8').trim().split(/\r?\n/).entries()) {
  if (line.startsWith('#')) continue;
  const [name, request, a, others] = line.split(/ +\| /);
  const [b, c] = others.split(', ');
  const [, isFile, size, rate] = /^(file:)?(\d+)KB@(\d+)$/.exec(request) ?? [];
  const text = 'x'.repeat(size ? size * 1000 - 2 : 0);
  const sized = size && ['/api/batches', { method: 'POST', body: isFile ? new Blob([text]) : text, millis: 60000 }];
  const page = await import(`data:text/javascript;base64,${readFileSync(source, 'base64')}#${index}`);
  if (b !== 'none' && b !== 'proxy') page.learnNodes({ nodes: [{ http: B }] });
  if (c) page.learnNodes({ nodes: [{ http: C }] });
  now = 0;
  timers = [];
  uploads = 0;
  const scripts = { [A]: a, [B]: b, [C]: c ?? 'follower' };
  const sent = { [A]: 0, [B]: 0, [C]: 0 };
  const open = new Set();
  let mostOpen = 0;
  globalThis.fetch = (url, { signal }) => {
    const node = [new URL(url).origin, C, A].find((one) => scripts[one] !== 'follower');
    const script = scripts[node].split(' ');
    if (url.endsWith('/api/cluster')) {
      const state = b === 'proxy' && now < 5000 ? 'paused' : script[0];
      return respond(['paused', 'dead'].includes(state) ? state : '200', signal, () => {});
    }
    if (node === A) mostOpen = Math.max(mostOpen, open.add(signal).size);
    const step = script[sent[node]++] ?? script.at(-1);
    const answer = (word) => respond(word, signal, () => open.delete(signal));
    if (!size || step === 'dead') return answer(step);
    return upload(size * 1000, rate * 1000, step === 'paused' ? Infinity : now + 5000 + size * 1000 / 16, signal).then((hasArrived) => {
      if (hasArrived && !signal.aborted) return answer(step);
      open.delete(signal);
      throw new Error('reset');
    });
  };
  let outcome = null;
  page.ask(...sized ?? REQUESTS[request] ?? [request]).then(() => 200, (error) => error.status || error.reason || error).then((result) => { outcome = result; });
  await new Promise(setImmediate);
  while (outcome === null && now < 3600000) {
    const timer = timers.sort((one, other) => one.at - other.at).shift();
    now = timer.at;
    timer.run();
    await new Promise(setImmediate);
  }
  console.log(`${name}: ${outcome} ${Math.floor(now / 1000)}s ${size ? sent[A] + sent[B] + sent[C] : sent[A]}${mostOpen > 2 || open.size > 0 ? ', too many open' : ''}`);
}
