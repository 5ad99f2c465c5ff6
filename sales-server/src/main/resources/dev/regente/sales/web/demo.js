// Functions of the demonstration: faults on demand, and a client whose sales are counted.

import { byId } from './dom.js';
import { markDown, nodes } from './model.js';
import { askNode, Refusal } from './nodes.js';
import { currentLanguage, number, problem, say, tell } from './words.js';

export const COMMANDS = ['pause', 'kill', 'restart'];

const PAUSE_SECONDS = 10;
const START_MILLIS = 60000;
// A node executes a command shortly after it has answered.
const COMMAND_MILLIS = 250;
const FIGURES_MILLIS = 500;
// The sales are counted every three seconds.
const COUNTED_MILLIS = 8000;

let demo = null;
let figures = null;
let repaint = () => {};

/** Whether this page may kill, pause and restart nodes. */
export const canControl = () => demo?.controls ?? false;

/** Whether the server has reported what this page may do. */
export const isKnown = () => demo !== null;

/** The address of a page that replays an election message by message; null if there is none. */
export const replayAddress = (token) => (demo?.address ? `${demo.address}election?token=${token}&lang=${currentLanguage()}` : null);

/** Returns how long the demonstration's client waited for its slowest sale between two times; null if none was slow. */
export function longestWait(from, to) {
  const slow = (figures?.waits ?? []).filter((wait) => wait.atMillis <= to && wait.atMillis + wait.millis >= from);
  return slow.length ? Math.max(...slow.map((wait) => wait.millis)) : null;
}

const askDemo = (path, method = 'GET') => askNode(demo.address.slice(0, -1), path, { method });

/**
 * Sends a command. The program that started the nodes kills and starts them, if it can be asked: a Java process that ends itself
 * stands still for some tenths of a second before, and its clients wait.
 */
async function send(kind, one) {
  if (kind !== 'pause' && demo.address) return askDemo(`/${kind === 'kill' ? 'kill' : 'start'}?node=${one.id}`, 'POST');
  const asked = kind === 'restart' ? nodes().find((other) => !other.silent && other.http) : one;
  if (!asked) throw new Refusal(0, { reason: 'nobody-left' });
  const body = kind === 'pause' ? { seconds: PAUSE_SECONDS } : {};
  return askNode(asked.http, `/api/demo/${kind}?node=${one.id}`, {
    method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body),
  });
}

/** Kills, pauses or restarts a node. */
export async function sendCommand(kind, one) {
  byId('demo-error').textContent = '';
  try {
    await send(kind, one);
    one.wish = { kind, gone: one.silent, until: kind === 'kill' ? Infinity : Date.now() + START_MILLIS };
    if (kind !== 'restart') setTimeout(() => { markDown(one); repaint(); }, COMMAND_MILLIS);
    repaint();
  } catch (failure) {
    tell(byId('demo-error'), () => say('demo.failed', failure instanceof Refusal ? problem(failure) : say('node.silent')));
  }
}

/** Returns the messages of an election: {from, to, type, sent, arrived}, in milliseconds from the first; empty if they are unknown. */
export async function messages(token) {
  if (!demo?.address) return [];
  try {
    return await askDemo(`/messages?token=${token}`);
  } catch {
    return [];
  }
}

async function loadFigures(method = 'GET', query = '') {
  try {
    figures = await askDemo('/sales' + query, method);
  } catch {
    figures = null;
  }
  repaint();
}

/** Shows the counted sales. A count that is old, or from before the last change of coordinator, is ignored. */
export function paintSales(lastChange) {
  byId('sales').hidden = figures === null;
  if (figures === null) return;
  const { sells, acknowledged, count } = figures;
  const counted = count !== null && count.atMillis >= lastChange && Date.now() - count.atMillis < COUNTED_MILLIS;
  const wrong = counted && count.lost + count.doubled > 0;
  byId('acknowledged').textContent = number(acknowledged);
  byId('lost').textContent = counted ? number(count.lost) : '…';
  byId('sales').classList.toggle('wrong', wrong);
  byId('sales').classList.toggle('idle', acknowledged === 0);
  const doubled = wrong && count.doubled > 0 ? say('sales.doubled', number(count.doubled)) + ' ' : '';
  byId('counted').textContent = acknowledged === 0 ? say('sales.try') : doubled + say(counted ? 'sales.counted' : 'sales.counting');
  byId('sell').textContent = say(sells ? 'sales.stop' : 'sales.start');
  byId('sell').setAttribute('aria-pressed', String(sells));
}

/** Asks whether this is a demonstration. Calls `changed` when there is something new to show. */
export async function startDemo(changed) {
  repaint = changed;
  try {
    demo = await askNode(location.origin, '/api/demo');
  } catch {
    demo = { controls: false };
  }
  changed();
  if (!demo.address) return;
  byId('sell').addEventListener('click', () => loadFigures('POST', '?sells=' + !figures?.sells));
  for (;;) {
    await loadFigures();
    await new Promise((done) => setTimeout(done, FIGURES_MILLIS));
  }
}
