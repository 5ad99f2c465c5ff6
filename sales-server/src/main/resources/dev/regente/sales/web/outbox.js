// Sales that were typed and are not recorded yet. They stay on this device until a server has recorded them.
//
// Each has its own entry in the storage, so that tabs do not overwrite each other's, and its own id from the beginning: tabs may send the
// same sale, and repeat it after a lost answer, and it is still recorded once.

import { ask, Refusal } from './nodes.js';
import { newSaleId } from './sale-id.js';
import { checkTime, dayOfReading, now } from './shop-clock.js';
import { device } from './storage.js';

const PREFIX = 'regente.sale.';
const PAUSE_MILLIS = 2000;
const LONGEST_PAUSE_MILLIS = 30000;

const keyOf = (item) => PREFIX + item.cpf + '.' + item.sale.id;

const all = () => device.keys().filter((key) => key.startsWith(PREFIX)).map(device.get).filter((item) => item?.sale?.id)
  .sort((one, other) => one.at - other.at);

/** Returns the unrecorded sales of a person, the oldest first: {cpf, name, at, sale, reading, refused: {reason, message}}. */
export const waiting = (cpf) => all().filter((item) => item.cpf === cpf);

/** Returns the number of unrecorded sales of each other person who used this device: [[name, number]...]. */
export function waitingOfOthers(cpf) {
  const people = new Map();
  for (const item of all()) if (item.cpf !== cpf) people.set(item.cpf, [item.name, (people.get(item.cpf)?.[1] ?? 0) + 1]);
  return [...people.values()];
}

/** Whether unrecorded sales would be lost with this page, because the browser does not keep them. */
export const isFragile = () => device.isLosing(PREFIX);

/** Keeps a sale until it is recorded, and returns it with its id. With a reading of the clocks, its date is provisional. */
export function keep({ cpf, name }, sale, reading) {
  const item = { cpf, name, at: now(), sale: { id: newSaleId(now()), ...sale }, reading };
  device.set(keyOf(item), item);
  return item;
}

export const discard = (item) => device.remove(keyOf(item));

/** Settles a provisional date before the first attempt, as all attempts must be equal. Returns null if the sale waits no more. */
async function dated(item) {
  if (!item.reading) return item;
  await checkTime();
  // another tab may have settled or sent it meanwhile
  const kept = device.get(keyOf(item));
  if (!kept?.reading) return kept;
  const settled = { ...kept, sale: { ...kept.sale, date: dayOfReading(kept.reading) }, reading: null };
  device.set(keyOf(item), settled);
  return settled;
}

/** Returns the refusal in plainer terms: for the server, a void sale is one of which nothing is left to return. */
async function explain(refusal, { original }, token) {
  if (refusal.reason !== 'return-too-large') return refusal;
  const sale = await ask('/api/sales/' + encodeURIComponent(original), { token }).catch(() => null);
  return sale?.voided ? { reason: 'already-void', message: refusal.message } : refusal;
}

/** Marks a sale as refused for good, unless it was undone or discarded meanwhile. */
function refuse(item, { reason, message }) {
  const kept = device.get(keyOf(item));
  if (!kept) return;
  const undone = waiting(item.cpf).filter((other) => other.sale.original === item.sale.id);
  if (undone.length > 0) [item, ...undone].forEach(discard);
  else device.set(keyOf(item), { ...kept, refused: { reason, message } });
}

/**
 * Sends the sales of one session, again and again until each is recorded or refused.
 *
 * recorded: gets the item and the recorded sale. changed: called after any other news, with the refusal if no server could record.
 * ended: gets the refusal when the session has ended; the sales wait for the next login of this person.
 */
export function startSending(session, { recorded, changed, ended }) {
  let stopped = false;
  let wake = () => {};

  /** Sends all that can be sent now. Returns the last refusal that a later attempt may not meet; null if there was none. */
  async function sendAll() {
    let trouble = null;
    for (const item of waiting(session.cpf).filter((one) => !one.refused)) {
      // the return of a sale that is not recorded yet has to wait for it
      if (waiting(session.cpf).some((other) => other.sale.id === item.sale.original)) continue;
      try {
        const ready = await dated(item);
        if (!ready) continue;
        const sale = await ask('/api/sales', { method: 'POST', body: ready.sale, token: session.token });
        discard(item);
        recorded(item, sale);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        if (stopped) return null;
        if (error.status === 401) {
          stopped = true;
          ended(error);
          return null;
        }
        if (error.status === 0 || error.status === 429 || error.status >= 500) {
          trouble = error;
          changed(trouble);
          if (error.status === 0) return trouble;
        } else {
          refuse(item, await explain(error, item.sale, session.token));
          changed(null);
        }
      }
      if (stopped) return null;
    }
    return trouble;
  }

  (async () => {
    let pause = PAUSE_MILLIS;
    while (!stopped) {
      // set before the sales are read: a sale that is added meanwhile is not overlooked
      const woken = new Promise((done) => {
        wake = done;
      });
      const trouble = await sendAll();
      pause = trouble ? Math.min(pause * 2, LONGEST_PAUSE_MILLIS) : PAUSE_MILLIS;
      // even without trouble: another tab may have been closed before it could send
      const later = trouble ? pause : LONGEST_PAUSE_MILLIS;
      await Promise.race([woken, new Promise((done) => setTimeout(done, later))]);
    }
  })();

  return {
    /** Sends at once: there is a new sale, or a server again. */
    wake: () => wake(),
    stop() {
      stopped = true;
      wake();
    },
  };
}
