// Payment methods. A sale stores a text; commands and files may have any, in any spelling.

import { addWords, hasText, say } from './words.js';

addWords({
  'payment': ['Payment', 'Pagamento'],
  'payment.none': ['Not stated', 'Não informado'],
  'payment.rest': ['Other, or not stated', 'Outro, ou não informado'],
  'method.dinheiro': ['Cash', 'Dinheiro'],
  'method.pix': ['Pix', 'Pix'],
  'method.debito': ['Debit card', 'Débito'],
  'method.credito': ['Credit card', 'Crédito'],
  'method.vale': ['Voucher', 'Vale'],
  'method.boleto': ['Boleto', 'Boleto'],
});

/** The texts that the page stores, in both languages. */
export const METHODS = ['dinheiro', 'pix', 'debito', 'credito', 'vale', 'boleto'];

// The server's report ends after this many methods.
const MAX_LINES = 100;

const keyOf = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** Returns a method in the reader's language; an unknown one as it is, and '' for none. */
export const paymentName = (text = '') => (hasText('method.' + keyOf(text)) ? say('method.' + keyOf(text)) : text);

/** Returns the lines of the server's report, with "PIX" and "pix" as one, and a line for the rest of its total. */
export function paymentLines(report) {
  const cents = (line) => Math.round(Number(line.total) * 100);
  const rest = { name: say(report.payments.length < MAX_LINES ? 'payment.none' : 'payment.rest'), cents: cents(report), count: report.count };
  const sums = new Map();
  for (const line of report.payments) {
    const sum = sums.get(keyOf(line.name)) ?? { name: paymentName(line.name), cents: 0, count: 0 };
    sums.set(keyOf(line.name), { name: sum.name, cents: sum.cents + cents(line), count: sum.count + line.count });
    rest.cents -= cents(line);
    rest.count -= line.count;
  }
  return [...sums.values()].concat(rest.count > 0 ? [rest] : []).sort((one, other) => other.cents - one.cents)
    .map((sum) => ({ name: sum.name, total: (sum.cents / 100).toFixed(2), count: sum.count }));
}
