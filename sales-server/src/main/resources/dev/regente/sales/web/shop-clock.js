// The time in the shop. The servers' clock and time zone count, not the device's.
//
// A device has two clocks, and either can be wrong: its wall clock can be set, and its monotonic clock stops while it sleeps. The
// time of the last answer of a server is trusted only while both have advanced alike since then.

import { get } from './login.js';
import { device } from './storage.js';

const KEY = 'regente.clock';
const JUMP_MILLIS = 5000;
// The shop's offset from UTC can change, too.
const TRUSTED_MILLIS = 3600000;

const stored = device.get(KEY);
// The shop's offset from UTC; the device's until a server has answered.
let zone = stored?.zone ?? -new Date().getTimezoneOffset() * 60000;
// The true time and the device's two clocks at one moment. A guess from the last visit until a server has answered.
let anchor = { time: Math.max(Date.now() + (stored?.ahead ?? 0), stored?.time ?? 0), wall: Date.now(), monotonic: performance.now(), confirmed: false };
let asking = null;
const listeners = [];

const elapsed = () => performance.now() - anchor.monotonic;

const byWallClock = (wall = Date.now()) => anchor.time + wall - anchor.wall;

const dayOf = (time) => new Date(time + zone).toISOString().slice(0, 10);

/** Returns the present time in milliseconds since 1970; it lags after a sleep, until a server has answered. */
export const now = () => Math.floor(anchor.time + elapsed());

/** Returns the date of today, like 2026-12-22. */
export const today = () => dayOf(now());

export const isTrusted = () => anchor.confirmed && elapsed() < TRUSTED_MILLIS && Math.abs(byWallClock() - now()) < JUMP_MILLIS;

/** Whether the device's two clocks disagree about the date. */
export const isDayInDoubt = () => !isTrusted() && dayOf(byWallClock()) !== today();

/** Calls the listener whenever a server has told the time. */
export const onTime = (listener) => listeners.push(listener);

/** Learns the time from a server, like 2026-12-22T10:33:25-03:00. */
function learn(text) {
  const time = Date.parse(text);
  zone = Date.parse(text.slice(0, 19) + 'Z') - time;
  anchor = { time, wall: Date.now(), monotonic: performance.now(), confirmed: true };
  device.set(KEY, { zone, time, ahead: time - anchor.wall });
  for (const listener of listeners) listener();
}

/** Asks a server for the time unless it is trusted. Throws the refusal. */
export async function checkTime() {
  if (isTrusted()) return;
  asking ??= get('/api/session').then((answer) => learn(answer.now)).finally(() => {
    asking = null;
  });
  await asking;
}

const PAGE_LOAD = Math.random();

/** Returns what the device's clocks show now, for `dayOfReading`; null if `today` is trusted. */
export function readingInDoubt() {
  if (isTrusted()) return null;
  return { earliest: anchor.confirmed ? now() : stored?.time ?? 0, wall: Date.now(), monotonic: performance.now(), page: PAGE_LOAD };
}

/** Returns the date of an earlier reading, after `checkTime`. The monotonic clock, which never gains, bounds it on both sides. */
export function dayOfReading({ earliest, wall, monotonic, page }) {
  const latest = now() - (page === PAGE_LOAD ? performance.now() - monotonic : 0);
  return dayOf(Math.min(Math.max(byWallClock(wall), earliest), latest));
}
