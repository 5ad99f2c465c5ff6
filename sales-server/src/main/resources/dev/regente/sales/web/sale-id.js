// Ids of the sales that are typed on a page: UUIDs of version 7, which begin with the time.

import { dayAndHour, hour } from './words.js';

const TIMED = /^([0-9a-f]{8})-([0-9a-f]{4})-7[0-9a-f]{3}-[89ab]/;

/** Returns a new id for a sale at this time. crypto.randomUUID is missing on pages without HTTPS. */
export function newSaleId(millis) {
  const time = millis.toString(16).padStart(12, '0');
  const random = [...crypto.getRandomValues(new Uint8Array(9))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${random.slice(0, 3)}-8${random.slice(3, 6)}-${random.slice(6)}`;
}

/** Returns when a sale was typed, with the day if that is not the day of the sale; '' for sales from elsewhere. */
export function typedAt({ id, date }) {
  const [, high, low] = TIMED.exec(id) ?? [];
  if (!high) return '';
  const at = new Date(parseInt(high + low, 16));
  const typedOn = new Date(at - at.getTimezoneOffset() * 60000).toISOString().slice(0, 10);
  return typedOn === date ? hour(at) : dayAndHour(at);
}
