// The seller's own sales of a day, with search and returns.

import { readAmount } from './amount.js';
import { openDialog } from './dialog.js';
import { byId, make, show } from './dom.js';
import { awaitFigures } from './frame.js';
import { failed, get, session } from './login.js';
import { waiting } from './outbox.js';
import { paymentName } from './payments.js';
import { typedAt } from './sale-id.js';
import { readingInDoubt, today } from './shop-clock.js';
import { storeName } from './stores.js';
import { isUndo } from './undone.js';
import { day, money, problem, say, tell } from './words.js';

// The server's limit for one request.
const PAGE = 500;
const FIRST_ROWS = 30;
// A list of this age is loaded again: a manager may have voided a sale.
const FRESH_MILLIS = 8000;

let sales = [];
// Those that were recorded since the last load began: its answer may be without them.
let added = [];
// Whether a server has sent the sales of the chosen day, and whether the last attempt to load them has failed.
let isKnown = false;
let hasFailed = false;
// The returns that this page has recorded since the list was loaded, whatever their day.
let returns = [];
let loadedAt = Infinity;
let rows = FIRST_ROWS;
let generation = 0;
let shownToday = '';
let record = () => {};

const cents = (amount) => Math.round(Number(amount) * 100);

const sumOf = (entries) => entries.reduce((sum, one) => sum + Math.abs(cents(one.amount)), 0);

/** Returns the cents of a sale that can still come back. A return that waits on this device has been paid too. */
function left(sale) {
  const isOfSale = (one) => one.original === sale.id && !one.voided;
  const seen = new Map([...returns, ...sales].filter(isOfSale).map((one) => [one.id, one]));
  const unsent = waiting(session()?.cpf).filter((item) => !item.refused && isOfSale(item.sale) && !seen.has(item.sale.id)).map((item) => item.sale);
  return cents(sale.amount) - Math.max(cents(sale.refunded ?? 0), sumOf([...seen.values()])) - sumOf(unsent);
}

const texts = (sale) => [sale.product, isUndo(sale) ? '' : sale.note, storeName(sale.store), paymentName(sale.payment), typedAt(sale)].filter(Boolean);

function askForReturn(sale) {
  openDialog({
    title: say('return.title'),
    about: [day(sale.date), money(sale.amount), ...texts(sale)].join(' · '),
    fields: [
      { id: 'return-amount', label: say('return.amount'), value: money(left(sale) / 100), inputmode: 'decimal', maxlength: 32, autocomplete: 'off' },
      { id: 'return-note', label: say('sell.note'), maxlength: 200, autocomplete: 'off' },
    ],
    confirm: say('return.confirm'),
    keep: say('return.keep'),
    check(values) {
      const amount = readAmount(values['return-amount']);
      if (!amount) return ['return-amount', say('sell.bad-amount', values['return-amount'])];
      return cents(amount) > left(sale) ? ['return-amount', say('problem.return-too-large')] : null;
    },
    send(values) {
      const amount = readAmount(values['return-amount']);
      const { id, store, payment } = sale;
      record({ returned: true, original: id, store, payment, date: today(), amount, note: values['return-note'] }, readingInDoubt());
    },
    done: () => byId('amount').focus(),
  });
}

/** Returns what has become of a sale, in words; null if its goods can still come back. */
function stateOf(sale) {
  if (sale.voided) return say('own.void', sale.void?.reason ?? '');
  if (isUndo(sale) || sales.some((one) => one.original === sale.id && !one.voided && isUndo(one))) return say('sale.undone');
  if (Number(sale.amount) < 0) return say('own.return');
  return left(sale) <= 0 ? say('own.returned') : null;
}

function row(sale) {
  const state = stateOf(sale);
  const button = say('return.button');
  return make('li', { class: sale.voided ? 'voided' : null }, make('strong', {}, money(sale.amount)),
    make('span', { class: 'about' }, make('span', {}, make('bdi', {}, texts(sale)[0])), make('small', {}, make('bdi', {}, texts(sale).slice(1).join(' · ')))),
    state ? make('span', {}, state)
      : make('button', { type: 'button', class: 'quiet small', 'aria-label': [button, money(sale.amount), ...texts(sale)].join(' '), onclick: () => askForReturn(sale) }, button));
}

const plain = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** Returns the key of the text that says why the list is not known. */
function whyUnknown() {
  if (byId('day').value === '') return 'own.no-day';
  return hasFailed || !navigator.onLine ? 'own.unknown' : 'busy';
}

export function paintOwnSales() {
  const wanted = plain(byId('search').value.trim());
  const found = sales.filter((sale) => plain([money(sale.amount), sale.amount, ...texts(sale)].join(' ')).includes(wanted));
  const valid = found.filter((sale) => !sale.voided);
  byId('own-title').textContent = byId('day').value === today() ? say('own.today') : say('own.title');
  byId('own-total').textContent = !isKnown ? '' : say(valid.length === 1 ? 'own.one' : 'own.many', valid.length, money(valid.reduce((sum, sale) => sum + cents(sale.amount), 0) / 100));
  const remark = !isKnown ? whyUnknown() : found.length === 0 ? 'own.none' : null;
  show(byId('own-sales'), ...found.slice(0, rows).map(row), ...(remark ? [make('li', {}, say(remark))] : []));
  byId('own-more').hidden = found.length <= rows;
}

/** Loads the sales of the chosen day. */
export async function loadOwnSales() {
  const mine = ++generation;
  added = [];
  loadedAt = Infinity;
  const earlierReturns = returns;
  const date = byId('day').value;
  if (date === '') return;
  const cpf = session().cpf;
  const loaded = [];
  let after = '';
  try {
    do {
      const page = await awaitFigures('own-sales', get(`/api/sales?from=${date}&to=${date}&limit=${PAGE}${after}`));
      loaded.push(...page.sales);
      after = page.next ? '&after=' + encodeURIComponent(page.next) : null;
    } while (after && mine === generation);
    if (mine !== generation || session()?.cpf !== cpf) return;
    byId('own-error').textContent = '';
    const before = JSON.stringify([isKnown, sales, returns]);
    isKnown = true;
    hasFailed = false;
    loadedAt = performance.now();
    const ids = new Set(loaded.map((sale) => sale.id));
    sales = added.filter((sale) => !ids.has(sale.id)).concat(loaded);
    returns = returns.filter((one) => !earlierReturns.includes(one));
    // an unchanged list keeps the focus
    if (JSON.stringify([isKnown, sales, returns]) !== before) paintOwnSales();
  } catch (error) {
    failed(error, () => {
      if (mine !== generation) return;
      tell(byId('own-error'), () => problem(error));
      markOwnSalesFailed();
    });
  }
}

/** Notes that no server has answered. */
export function markOwnSalesFailed() {
  hasFailed = true;
  paintOwnSales();
}

/** Loads the sales again if the last attempt has failed, or if the list is old and somebody sees it. */
export function refreshOwnSales() {
  if (!hasFailed && (document.hidden || performance.now() - loadedAt < FRESH_MILLIS)) return;
  hasFailed = false;
  loadOwnSales();
}

function forget() {
  sales = [];
  returns = [];
  isKnown = hasFailed = false;
  rows = FIRST_ROWS;
  byId('own-error').textContent = '';
  paintOwnSales();
}

function changeDay() {
  forget();
  loadOwnSales();
}

/** Whether the list shows a day that was today when it was opened. */
const isYesterday = () => byId('day').value === shownToday && shownToday !== today();

/** Moves the list on to the new day, unless the seller has chosen another one. */
export function followToday() {
  if (isYesterday()) openOwnSales();
}

/** Adds a sale that was just recorded, if it belongs to the chosen day. */
export function addOwnSale(sale) {
  if (sale.original) {
    returns = [sale, ...returns];
    paintOwnSales();
    loadOwnSales();
  }
  if (isYesterday()) openOwnSales();
  else if (sale.date === byId('day').value) {
    added.unshift(sale);
    sales = [sale, ...sales.filter((one) => one.id !== sale.id)];
    paintOwnSales();
  }
}

/** Shows today's list as not known yet, and nothing of the person who used this tab before. */
export function clearOwnSales() {
  byId('day').value = shownToday = today();
  byId('search').value = '';
  forget();
}

/** Shows today's sales of the person who has logged in. */
export function openOwnSales() {
  clearOwnSales();
  loadOwnSales();
}

/** Prepares the list. returned: gets each return. */
export function startOwnSales(returned) {
  record = returned;
  byId('day').addEventListener('change', changeDay);
  byId('search').addEventListener('input', paintOwnSales);
  byId('own-more').addEventListener('click', () => {
    rows = Infinity;
    paintOwnSales();
  });
  document.addEventListener('sales-changed', loadOwnSales);
  // another tab or device may have recorded sales
  document.addEventListener('visibilitychange', () => {
    if (session() && !document.hidden) (isYesterday() ? openOwnSales : loadOwnSales)();
  });
}
