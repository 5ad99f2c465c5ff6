// The form for a new sale. What is typed survives a reload and a new login of the same person.

import { isCode, mayBeCode, possibleAmounts, readAmount } from './amount.js';
import { byId, make, retype, show } from './dom.js';
import { METHODS, paymentName } from './payments.js';
import { isDayInDoubt, readingInDoubt, today } from './shop-clock.js';
import { device, tab } from './storage.js';
import { allStores } from './stores.js';
import { money, say } from './words.js';

const STORE = 'regente.store';
const DRAFT = 'regente.draft';
const USUAL = 'regente.usual';
const TEXTS = ['amount', 'product', 'note', 'payment'];
const DOUBLE_CLICK_MILLIS = 1000;
const BELOW_ZERO = /^\s*[-−–]/;
// The amounts that were recorded last on this device, and how many are needed to know what is usual.
const MAX_KNOWN = 25;
const MIN_KNOWN = 3;
// An amount this many times the usual one is asked about.
const FAR_ABOVE = 20;
// While no amount is usual yet, one from this size on is asked about.
const HIGH = 10000;

let seller = null;
// The date that the form showed by itself: unless the seller changes it, it moves on at midnight.
let shownToday = '';
let soldAt = -Infinity;
// The text of an amount that the seller has confirmed: a return, or an implausible amount.
let confirmed = null;
// Returns the open question or error in the present language: [text, answers]. null if there is none.
let question = null;

const usualAmounts = () => device.get(USUAL) ?? [];

/** Returns a function that words the question about an implausible amount; null for a plausible one. */
function doubtAbout(written, amount) {
  if (mayBeCode(written)) return () => say('sell.may-be-code', written.trim());
  const known = usualAmounts().sort((one, other) => one - other);
  if (known.length < MIN_KNOWN) return Number(amount) >= HIGH ? () => say('sell.high', money(amount)) : null;
  return Number(amount) > FAR_ABOVE * known[known.length >> 1] ? () => say('sell.far-above', money(amount)) : null;
}

function markReturn(returned) {
  byId('returned').checked = returned;
  byId('record').textContent = say(returned ? 'sell.record-return' : 'sell.record');
}

function moveToToday() {
  const date = byId('date');
  if (date.value === shownToday && !date.validity.badInput) date.value = today();
  shownToday = today();
}

/** Lets the style shrink a long amount, so that all its digits are seen. */
const fitAmount = () => byId('amount').style.setProperty('--length', Math.max(1, byId('amount').value.length));

function saveDraft() {
  fitAmount();
  tab.set(DRAFT, { seller, returned: byId('returned').checked, ...Object.fromEntries(TEXTS.map((id) => [id, byId(id).value])) });
}

export function paintQuestion() {
  const [text, answers = []] = question?.() ?? [''];
  byId('question').hidden = !question;
  byId('sale-error').textContent = text;
  show(byId('possible'), ...answers.map(([label, amount]) => make('button', { type: 'button', onclick: () => choose(amount) }, label)));
}

/** Shows what is wrong with a field, or nothing. words: returns the text, and the possible answers as [text, amount to write]. */
function showError(id, words = null) {
  question = words;
  paintQuestion();
  byId('amount').setAttribute('aria-invalid', String(id === 'amount' && words !== null));
  if (id) retype(byId(id));
}

function choose(amount) {
  byId('amount').value = confirmed = amount;
  byId('sale').requestSubmit();
}

/** Returns the sale that the form shows; without one, says what is missing and returns null. */
function readSale() {
  moveToToday();
  const written = byId('amount').value;
  const unsigned = written.replace(BELOW_ZERO, '');
  const marked = byId('returned').checked;
  const returned = marked || unsigned !== written;
  const amount = readAmount(unsigned);
  const doubt = amount && confirmed !== written ? doubtAbout(unsigned, amount) : null;
  const answer = (one) => (returned ? say('last.return', money(one)) : money(one));
  const date = byId('date');
  // the second click of a double click finds the form empty, which is no error
  if (written.trim() === '') showError('amount', performance.now() - soldAt < DOUBLE_CLICK_MILLIS ? null : () => [say('sell.no-amount')]);
  else if (isCode(unsigned)) showError('amount', () => [say('sell.code', written)]);
  else if (!amount) {
    const possible = unsigned === written ? possibleAmounts(written) : [];
    showError('amount', () => [say(possible.length > 0 ? 'sell.unclear' : 'sell.bad-amount', written), possible.map((one) => [answer(one), one])]);
  } else if (returned && !marked && confirmed !== written) showError('amount', () => [say('sell.is-return'), [[answer(amount), written]]]);
  else if (doubt) showError('amount', () => [doubt(), [[answer(amount), written]]]);
  else if (byId('store').value === '') showError('store', () => [say('sell.no-store')]);
  else if (date.validity.badInput || date.value === '') showError('date', () => [say('problem.bad-date')]);
  else if (date.value > today() && !isDayInDoubt()) showError('date', () => [say('problem.future-date')]);
  else {
    showError(null);
    const [store, product, note, payment] = ['store', 'product', 'note', 'payment'].map((id) => byId(id).value);
    return { amount, returned, store, date: date.value, product, note, payment };
  }
  return null;
}

/** Shows the stores and the date as the servers have told them meanwhile. */
export function refreshForm() {
  moveToToday();
  fitAmount();
  paintChoices();
}

/** Shows a sale that was refused, to be corrected. */
export function correct(sale) {
  for (const id of [...TEXTS, 'store', 'date']) byId(id).value = sale[id] ?? '';
  fitAmount();
  markReturn(sale.returned === true);
  saveDraft();
  retype(byId('amount'));
}

export function paintChoices() {
  const payment = byId('payment').value;
  show(byId('payment'), make('option', { value: '' }, say('payment.none')), ...METHODS.map((one) => make('option', { value: one }, paymentName(one))));
  byId('payment').value = payment;
  markReturn(byId('returned').checked);
  const stores = allStores();
  const chosen = byId('store').value || device.get(STORE);
  show(byId('store'), make('option', { value: '' }, say('sell.choose')), ...stores.map((one) => make('option', { value: one.id }, one.name)));
  if (stores.length === 1) byId('store').value = stores[0].id;
  else byId('store').value = stores.some((one) => one.id === chosen) ? chosen : '';
}

/** Shows the form to a seller, with what this person had typed before. */
export function openForm(cpf) {
  const draft = tab.get(DRAFT);
  seller = cpf;
  paintChoices();
  for (const id of TEXTS) byId(id).value = draft?.seller === cpf ? draft[id] ?? '' : '';
  markReturn(draft?.seller === cpf && draft.returned === true);
  byId('date').value = shownToday = today();
  showError(null);
  retype(byId('amount'));
}

/** Prepares the form. record: gets each sale that is typed, and a reading of the clocks if its date is provisional. */
export function startForm(record) {
  byId('sale').addEventListener('input', saveDraft);
  byId('store').addEventListener('change', () => device.set(STORE, byId('store').value));
  byId('returned').addEventListener('change', () => {
    markReturn(byId('returned').checked);
    // an open question was about the other kind of entry
    showError('amount');
  });
  document.addEventListener('visibilitychange', moveToToday);
  byId('sale').addEventListener('submit', (event) => {
    event.preventDefault();
    const sale = readSale();
    if (!sale) return;
    const reading = sale.date === shownToday ? readingInDoubt() : null;
    soldAt = performance.now();
    confirmed = null;
    device.set(USUAL, [...usualAmounts(), Number(sale.amount)].slice(-MAX_KNOWN));
    for (const id of TEXTS) byId(id).value = '';
    markReturn(false);
    byId('date').value = shownToday = today();
    saveDraft();
    byId('amount').focus();
    record(sale, reading);
  });
}
