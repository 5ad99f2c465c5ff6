// The state of the nodes and of the election, collected from their answers and events.

import { askNode, learnNodes, pause } from './nodes.js';
import { say } from './words.js';

const POLL_MILLIS = 1000;
const POLL_LIMIT_MILLIS = 1500;
const MAX_EVENTS = 400;
// A node that has not answered this long after the page opened counts as silent.
const START_MILLIS = 8000;
// A node that was heard within this time is not silent, even if this browser cannot reach its address.
const HEARD_MILLIS = 2000;
// The same limit if all nodes share one address, behind which they answer in turn.
const HEARD_IN_TURN_MILLIS = 10000;
const LATE_MILLIS = 2000;

const opened = Date.now();
/** The configuration and the last report of each node, by number. */
const members = new Map();
const eventsByKey = new Map();

/** Returns all nodes, in the order of their numbers: {id, role, http, view, silent, asked, wish}. */
export const nodes = () => [...members.values()].sort((a, b) => a.id - b.id);

/** Returns all known events: {observer, number, at, kind, node, term, text}, the oldest first. */
export const events = () =>
  [...eventsByKey.values()].sort((a, b) => a.millis - b.millis || a.observer - b.observer || a.number - b.number);

function member(id) {
  if (!members.has(id)) members.set(id, { id, view: null, silent: false, asked: false, wish: null });
  return members.get(id);
}

export function updateCluster(cluster) {
  learnNodes(cluster);
  // the members may have changed: the coordinator of the newest term knows them
  const newest = Math.max(0, ...[...members.values()].map((one) => one.view?.term ?? 0));
  if (cluster.serving && cluster.term >= newest) {
    for (const id of members.keys()) if (!cluster.nodes.some((one) => one.id === id)) members.delete(id);
  }
  for (const one of cluster.nodes) {
    const { role, principal, address, lastIndex, lag } = one;
    Object.assign(member(one.id), { role, principal: principal ?? member(one.id).principal, address, lastIndex, lag, http: one.http ?? member(one.id).http });
  }
  // a node that was removed still answers
  const self = members.get(cluster.self) ?? {};
  Object.assign(self, { view: { noVote: self.view?.noVote, hearsay: self.view?.hearsay, ...cluster }, silent: false, asked: true, heardAt: Date.now() });
  if (self.wish?.gone) self.wish = null;
  for (const line of cluster.explanations ?? []) addEvent(cluster.self, line);
}

/** Stores an event that a node reported, and drops the oldest events if there are too many. */
export function addEvent(observer, line) {
  eventsByKey.set(`${observer}/${line.number}/${line.at}`, { observer, millis: Date.parse(line.at), ...line });
  if (eventsByKey.size > MAX_EVENTS * 2) {
    const oldest = [...eventsByKey.entries()].sort((a, b) => a[1].millis - b[1].millis).slice(0, MAX_EVENTS);
    for (const [key] of oldest) eventsByKey.delete(key);
  }
}

/** Whether it is too early to say that no node answers. */
export const isAsking = () => Date.now() - opened < START_MILLIS || [...members.values()].some((one) => !one.asked);

/** Returns the serving node; of two that claim to serve, the one with the later term; null if there is none. */
export function coordinator() {
  const serve = [...members.values()].filter((one) => !one.silent && one.view?.serving);
  return serve.sort((a, b) => b.view.term - a.view.term)[0] ?? null;
}

const sharesAddress = (one) => [...members.values()].some((other) => other !== one && other.http === one.http);

async function poll(one) {
  if (!one.http) return;
  // A round does not wait for a slow node, but its answer is used when it arrives.
  one.polling ??= askNode(one.http, '/api/cluster').then(updateCluster).catch((failure) => {
    // a refused connection: nobody is there. After a time-out, its events may still arrive
    one.asked ||= failure instanceof TypeError;
  }).finally(() => { one.polling = null; });
  await Promise.race([one.polling, pause(POLL_LIMIT_MILLIS)]);
  const limit = sharesAddress(one) ? HEARD_IN_TURN_MILLIS : HEARD_MILLIS;
  one.asked ||= Date.now() - opened > START_MILLIS;
  one.silent = one.asked && !(Date.now() - one.heardAt < limit);
  if (one.silent && one.wish) one.wish.gone = true;
  if (one.wish && Date.now() > one.wish.until) one.wish = null;
}

/** Marks a node that this page has just killed or paused: its last report is outdated, unless it is back already. */
export function markDown(one) {
  if (!one.wish) return;
  one.heardAt = 0;
  one.silent = true;
  one.wish.gone = true;
}

/** Polls all nodes for ever, and calls `changed` after each round. */
export async function pollAll(changed) {
  if (members.size === 0) {
    try {
      updateCluster(await askNode(location.origin, '/api/cluster'));
    } catch {
      // It is asked again below; meanwhile the page says that it is asking.
    }
  }
  await Promise.all([...members.values()].map(poll));
  changed();
  setTimeout(() => pollAll(changed), POLL_MILLIS);
}

/** Returns the state of a node: a word that selects its colour, and a text for the reader. */
export function state(one) {
  if (one.silent) {
    if (one.wish?.kind === 'restart') return { word: 'starting', text: say('node.starting') };
    const told = [...members.values()].some(
      (other) => !other.silent && other.view?.leader === one.id && other.view.ageMillis < LATE_MILLIS,
    );
    if (told) return { word: 'leads', text: say('node.told') };
    const why = { kill: 'node.killed', pause: 'node.paused' }[one.wish?.kind] ?? 'node.silent';
    return { word: 'silent', text: say(why) };
  }
  if (!one.view) return { word: 'idle', text: say(one.asked ? 'node.silent' : 'node.asking') };
  // It claims to serve, or did so in its last report.
  if (one.view.serving && coordinator() !== one) return { word: 'idle', text: say('node.replaced') };
  if (one.view.serving) return { word: 'leads', text: say('node.leads') };
  if (one.view.trouble) return { word: 'idle', text: say('node.no-database') };
  if (one.view.leader === one.id) return { word: 'idle', text: say('node.taking-over') };
  if (one.view.leader !== null) return { word: 'follows', text: say('node.follows', one.view.leader) };
  return { word: 'idle', text: say('node.leaderless') };
}

/** Returns the time since a node's last contact with the coordinator, and whether that is late. */
export function lastContact(view) {
  const age = view.serving ? 0 : view.ageMillis ?? 0;
  return { millis: age, late: age > LATE_MILLIS };
}
