// Finds the changes of coordinator in the events of all nodes.

const ELECTED = 'elected';
// Events within this time after an election still belong to it.
const SETTLE_MILLIS = 600;
const MAX_STEPS = 14;
/** Reasons for a planned end of a lead. */
export const PLANNED = new Set(['handed-off', 'stepped-down', 'closed', 'released', 'renewed']);
/** Explanations that describe the course of an election; the others only help to find faults. */
const RELEVANT = new Set([
  'promise-counted', 'asks-for-the-lead', 'cannot-stand', 'campaign-failed', 'refused-vote', 'waits-for-barrier',
  'passed-over', 'lead-begins', 'opening',
]);

/** Returns the elected node of each term and the best event about it: the node's own, or else the first of another node. */
function elections(events) {
  const found = new Map();
  for (const event of events) {
    const node = event.kind === ELECTED ? event.observer : event.kind === 'leader' ? event.node : null;
    if (node && (event.kind === ELECTED || !found.has(event.term))) found.set(event.term, { node, term: event.term, event });
  }
  return [...found.values()].sort((a, b) => b.term - a.term);
}

/** Returns the event by which the observer of an election noticed the loss of the leader: the same clock times both. */
function findLoss(events, election) {
  let found = null;
  for (const event of events) {
    if (event === election) break;
    if (event.observer !== election.observer) continue;
    if (event.kind === ELECTED || event.kind === 'started' || (event.kind === 'leader' && event.node)) found = null;
    else if (event.kind === 'suspect' || event.kind === 'leader') found ??= event;
  }
  return found;
}

/** Whether no other election came between these two. A node that was restarted has forgotten those that it saw before. */
function isNextElection(events, earlier, later) {
  if (later.term === earlier.term + 1) return true;
  const witnesses = new Set();
  for (const { kind, observer, node, term } of events) {
    if (kind === 'started') witnesses.delete(observer);
    if (kind !== ELECTED && !(kind === 'leader' && node)) continue;
    if (term === earlier.term) witnesses.add(observer);
    if (term === later.term && witnesses.has(observer)) return true;
  }
  return false;
}

/**
 * Returns the changes of coordinator, the latest first. Each: {token, node, was, planned, reason, at, from, millis, steps}. `was`,
 * the previous coordinator, is null if it is not known; `millis` is null if no node reported the loss.
 *
 * @param events the oldest first
 */
export function changes(events) {
  const all = elections(events);
  return all.map(({ node, term, event }, i) => {
    const was = all[i + 1] && isNextElection(events, all[i + 1], all[i]) ? all[i + 1] : null;
    const loss = findLoss(events, event);
    const end = was && events.find((other) => other.kind === 'revoked' && other.observer === was.node && other.term === was.term);
    const reason = end?.text || loss?.text || '';
    const from = loss?.millis ?? event.millis;
    const steps = events.filter((other) =>
      other.millis >= Math.min(from, end?.millis ?? from) && other.millis <= event.millis + SETTLE_MILLIS
        && (other.kind !== 'explain' || RELEVANT.has(other.text.split(',')[0])));
    return {
      token: term,
      node,
      was: was?.node ?? null,
      planned: PLANNED.has(reason),
      reason,
      at: event.millis,
      from,
      millis: loss ? event.millis - loss.millis : null,
      steps: steps.slice(0, MAX_STEPS),
    };
  });
}

/**
 * Returns all leads: {node, token, from, to, planned}, the oldest first. `to` is null for the present lead; `planned` is true if it
 * ended with a planned hand-over.
 *
 * @param known the changes of coordinator, the latest first
 */
export function leads(events, known) {
  return known.map((change, i) => {
    const next = known[i - 1] ?? null;
    const end = events.find((event) => event.millis >= change.at
      && ((event.kind === 'revoked' && event.observer === change.node && event.term === change.token)
        || (event.kind === 'suspect' && event.node === change.node)));
    const to = Math.min(end?.millis ?? Infinity, next?.at ?? Infinity);
    return { node: change.node, token: change.token, from: change.at, to: to === Infinity ? null : to, planned: next?.planned ?? false };
  }).reverse();
}
