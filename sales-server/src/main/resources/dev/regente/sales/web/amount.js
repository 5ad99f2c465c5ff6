// Reads an amount as somebody types it, by the rule of the sales client: what is not clear is asked, never guessed.

const CURRENCY = '(?:r\\$|brl|reais|real|\\$)';
const TYPED = new RegExp(`^${CURRENCY}?\\s*([\\d.,' ]+?)\\s*${CURRENCY}?$`, 'i');
const CENTS = /^(\d*)[.,](\d{1,2}|\d{2}0{2,})$/;
const GROUPED = /^(\d{1,3}(?:([., '])\d{3})(?:\2\d{3})*)(?:([.,])(\d{1,2}))?$/;
const MAX_DIGITS = 8;

function digitsOf(text) {
  const plain = text.normalize('NFKC').replace(/’/g, "'").trim();
  return TYPED.exec(plain)?.[1].trim() ?? null;
}

function value(whole, cents) {
  const digits = whole.replace(/\D/g, '').replace(/^0+(?=\d)/, '') || '0';
  const amount = digits + '.' + cents.slice(0, 2).padEnd(2, '0');
  return digits.length > MAX_DIGITS || Number(amount) === 0 ? null : amount;
}

/** Returns the amount as the servers take it, like 1234.50; null if the text is no amount above zero or could mean several. */
export function readAmount(text) {
  const digits = digitsOf(text);
  if (digits === null) return null;
  if (/^\d+$/.test(digits)) return value(digits, '0');
  const cents = CENTS.exec(digits);
  if (cents) return value(cents[1], cents[2]);
  const [, whole, group, decimal, rest] = GROUPED.exec(digits) ?? [];
  if (!whole || group === decimal) return null;
  if (decimal) return value(whole, rest);
  // 1.234 is a thousand in Brazil, and little more than one elsewhere
  const certain = digits.length > 7 || group === ' ' || group === "'";
  return certain && !digits.startsWith('0') ? value(whole, '0') : null;
}

/** Whether a text is a code and no amount: it has leading zeros, or more digits than any amount. */
export const isCode = (text) => /^(0\d|\d{9,}$)/.test(digitsOf(text) ?? '');

/** Whether a text may be a product's code as well as an amount: four digits or more, and nothing else. */
export const mayBeCode = (text) => /^\d{4,}$/.test(text.normalize('NFKC').trim());

/** Returns the amounts that an unclear text may mean; none if it is no amount at all. */
export function possibleAmounts(text) {
  const parts = digitsOf(text)?.split(/\D+/).filter(Boolean) ?? [];
  if (parts.length === 0) return [];
  const last = parts.at(-1);
  const whole = parts.length > 1 && parts[0].startsWith('0') ? null : value(parts.join(''), '0');
  const withCents = parts.length > 1 && last.length < 3 ? value(parts.slice(0, -1).join(''), last) : null;
  return [withCents, whole].filter(Boolean);
}
