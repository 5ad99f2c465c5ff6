// The page to sell with: a sale is kept on this device when it is typed, and then sent until it is recorded.

import './sell-words.js';
import { byId, make, show } from './dom.js';
import { start } from './frame.js';
import { open as openImport } from './import.js';
import { begin, failed, get, session } from './login.js';
import { learnNodes } from './nodes.js';
import { discard, isFragile, keep, startSending, waiting, waitingOfOthers } from './outbox.js';
import { addOwnSale, clearOwnSales, followToday, loadOwnSales, markOwnSalesFailed, openOwnSales, paintOwnSales, refreshOwnSales, startOwnSales } from './own-sales.js';
import { correct, openForm, paintChoices, paintQuestion, refreshForm, startForm } from './sale-form.js';
import { checkTime, isDayInDoubt, onTime } from './shop-clock.js';
import { device } from './storage.js';
import { learnStores, storeName } from './stores.js';
import { isUndo } from './undone.js';
import { day, hasText, money, problem, say, onLanguage } from './words.js';

const UNDO_MILLIS = 15000;
const NODES = 'regente.nodes';

let sending = null;
// The sale that was typed last: {item, recorded}, the latter as the server has it.
let last = null;
// The refusal of the last attempt, while no server records sales.
let trouble = null;
let undoTimer = null;
let isLoading = false;
let isLoaded = false;

const amountOf = (sale) => (sale.returned ? say(isUndo(sale) ? 'last.undo' : 'last.return', money(sale.amount)) : money(sale.amount));

function lastState() {
  if (!last) return ['', ''];
  const amount = amountOf(last.item.sale);
  if (last.recorded) return ['recorded', isUndo(last.item.sale) ? say('last.undone', money(last.item.sale.amount)) : say('last.recorded', amount)];
  const kept = waiting(last.item.cpf).find((one) => one.sale.id === last.item.sale.id);
  if (kept?.refused) return ['refused', say('last.refused', amount, problem(kept.refused))];
  if (!trouble && navigator.onLine) return ['', say('last.sending', amount)];
  // the server's own sentence would speak of nodes
  const why = trouble && hasText('problem.' + trouble.reason) ? problem(trouble) : say('problem.no-coordinator');
  return ['waits', say('last.waits', amount, why)];
}

/** Shows the sales that are not recorded. The last one is only listed when that takes longer. */
function paintWaiting() {
  const { cpf } = session() ?? {};
  const others = waitingOfOthers(cpf).map(([name, number]) => say(number === 1 ? 'others.one' : 'others.many', name, number));
  byId('others').hidden = others.length === 0;
  byId('others').textContent = others.length > 0 ? [...others, say('others.closed')].join(' ') : '';
  const needsServer = trouble?.status === 0 && !navigator.serviceWorker?.controller;
  byId('fragile').textContent = isFragile() ? say('waiting.fragile') : needsServer ? say('waiting.stay') : '';
  const listed = waiting(cpf).filter((item) => item.refused || trouble || item.sale.id !== last?.item.sale.id);
  byId('waiting').hidden = listed.length === 0;
  show(byId('waiting-sales'), ...listed.map((item) => {
    const { sale, refused } = item;
    const about = [sale.product, sale.note, storeName(sale.store), item.reading && isDayInDoubt() ? '' : day(sale.date)].filter(Boolean).join(' · ');
    return make('li', {}, make('strong', {}, amountOf(sale)), make('span', { class: 'about' }, make('bdi', {}, about),
      refused ? make('span', { class: 'error' }, ' ' + say('waiting.refused', problem(refused))) : make('small', {}, say('waiting.waits'))),
    refused && make('span', { class: 'buttons' },
      sale.original ? null : make('button', { type: 'button', class: 'small', onclick: () => remove(item, () => correct(sale)) }, say('waiting.correct')),
      make('button', { type: 'button', class: 'small', onclick: () => remove(item, () => byId('amount').focus()) }, say('waiting.discard'))));
  }));
}

function paintClock() {
  byId('clock').textContent = isDayInDoubt() ? say('clock.doubt') : '';
}

function paint() {
  const [state, text] = lastState();
  byId('last').className = state;
  if (byId('last').textContent !== text) byId('last').textContent = text;
  byId('undo').hidden = !last || last.item.sale.returned || undoTimer === null || state === 'refused';
  paintWaiting();
  paintClock();
}

function remove(item, next) {
  discard(item);
  if (last?.item.sale.id === item.sale.id) last = null;
  paint();
  next();
}

/** Keeps a sale or a return on this device, and sends it. */
function record(sale, reading) {
  last = { item: keep(session(), sale, reading), recorded: null };
  clearTimeout(undoTimer);
  undoTimer = setTimeout(() => {
    undoTimer = null;
    paint();
  }, UNDO_MILLIS);
  sending.wake();
  if (sale.original) paintOwnSales();
  paint();
}

/** Takes the last sale back, with a return of all of it: the sale itself may be recorded already. */
function undo() {
  const { id, store, amount, payment } = last.item.sale;
  const { date } = last.recorded ?? last.item.sale;
  record({ returned: true, original: id, store, amount, payment, date, note: say('sale.undone') }, last.recorded ? null : last.item.reading);
  byId('amount').focus();
}

async function load() {
  if (isLoading) return;
  isLoading = true;
  try {
    const [{ stores }] = await Promise.all([get('/api/stores'), checkTime()]);
    if (!session()) return;
    learnStores(stores);
    isLoaded = true;
    refreshForm();
    openOwnSales();
  } catch (error) {
    // the next event of a coordinator repeats it
    failed(error, markOwnSalesFailed);
  } finally {
    isLoading = false;
  }
}

function watchClock() {
  if (!session() || document.hidden) return;
  paintClock();
  checkTime().catch((error) => failed(error, () => {}));
}

function enter() {
  openForm(session().cpf);
  clearOwnSales();
  sending = startSending(session(), {
    recorded(item, sale) {
      trouble = null;
      if (last?.item.sale.id === item.sale.id) last.recorded = sale;
      // the answer may come after another person has logged in
      if (item.cpf === session()?.cpf) addOwnSale(sale);
      paint();
    },
    changed(refusal) {
      trouble = refusal;
      // a sale or return was refused for good, perhaps because the list is outdated
      if (!refusal && session()) loadOwnSales().then(paintOwnSales);
      paint();
    },
    ended: (refusal) => failed(refusal, () => {}),
  });
  paint();
  load();
}

function leave() {
  sending?.stop();
  sending = last = trouble = null;
  isLoaded = false;
  paint();
}

// with these two, the page loads and finds another server while its own is down
learnNodes({ nodes: device.get(NODES) });
navigator.serviceWorker?.register('/web/offline.js', { scope: '/sell' }).catch(() => {});
start();
startForm(record);
startOwnSales(record);
byId('undo').addEventListener('click', undo);
begin({
  openImport,
  role: 'seller',
  enter,
  leave,
  onEvent(name, event) {
    if (name !== 'cluster' || !event.leader) return;
    device.set(NODES, event.nodes.map(({ http }) => ({ http })));
    if (trouble) sending.wake();
    if (isLoaded) {
      watchClock();
      refreshOwnSales();
    } else {
      load();
    }
  },
});
onTime(() => {
  if (!session()) return;
  refreshForm();
  followToday();
  paint();
});
document.addEventListener('visibilitychange', watchClock);
// another tab has typed, recorded or discarded a sale
addEventListener('storage', paint);
addEventListener('online', () => sending?.wake());
addEventListener('beforeunload', (event) => {
  if (isFragile()) event.preventDefault();
});
onLanguage(() => {
  paintChoices();
  paintQuestion();
  if (session()) paintOwnSales();
  paint();
});
