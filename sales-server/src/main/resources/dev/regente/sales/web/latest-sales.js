// The list of the latest sales on the manager's page. Each can be voided there.

import { needs, openDialog } from './dialog.js';
import { byId, make, show } from './dom.js';
import { place, period, query } from './filters.js';
import { get, session } from './login.js';
import { hasKnownNames, loadNames, sellerName, storeName } from './names.js';
import { ask } from './nodes.js';
import { paymentName } from './payments.js';
import { typedAt } from './sale-id.js';
import { isUndo } from './undone.js';
import { day, money, say } from './words.js';

const PAGE = 25;
// The server's limit for one request.
const MAX_LINES = 500;

let sales = [];
let next = null;
// The number of sales to show. It is kept when new sales arrive, so that the reader keeps the list.
let limit = PAGE;
let reload = () => {};

const loadPage = (more) => get('/api/sales' + query({ ...period(), ...place(), ...more }));

/** Loads as many sales as the reader has asked for. */
export const loadSales = () => loadPage({ limit });

export function showFirstPage() {
  limit = PAGE;
}

/** Shows more sales. isOutdated: whether another query has replaced the list meanwhile. */
export async function showMore(isOutdated) {
  if (limit + PAGE <= MAX_LINES) {
    limit += PAGE;
    await reload();
    return;
  }
  const page = await loadPage({ limit: PAGE, after: next });
  if (isOutdated()) return;
  if (!hasKnownNames(page.sales)) await loadNames();
  if (!isOutdated()) paintSales({ sales: sales.concat(page.sales), next: page.next });
}

/** Returns what distinguishes a sale from others of the same store, seller and value. */
function details(sale) {
  const texts = isUndo(sale) ? [say('sale.undone')] : [Number(sale.amount) < 0 ? say('sales.return') : '', sale.product, sale.note];
  return [...texts, paymentName(sale.payment)].filter(Boolean).join(' · ');
}

/** Creates a button that shows the sale and asks for a reason before it voids the sale. */
function voidButton(sale) {
  const about = [day(sale.date), typedAt(sale), storeName(sale.store), sellerName(sale.seller), money(sale.amount), details(sale)].filter(Boolean).join(' · ');
  const label = say('void.button');
  const open = () => openDialog({
    title: say('void.title'),
    about,
    fields: [{ id: 'void-reason', name: 'reason', label: say('void.reason'), required: true, maxlength: 200 }],
    confirm: say('void.confirm'),
    keep: say('void.keep'),
    check: needs('void-reason', 'void.why'),
    send: (values) => ask(`/api/sales/${encodeURIComponent(sale.id)}/void`, { method: 'POST', body: { reason: values['void-reason'] }, token: session().token }),
    done: reload,
  });
  return make('button', { type: 'button', class: 'quiet small', 'aria-label': `${label}: ${about}`, onclick: open }, label);
}

/** Shows a page of the server's list; without an argument, the last one again. */
export function paintSales(page = { sales, next }) {
  ({ sales, next } = page);
  show(byId('sales'), ...sales.map((sale) => make('tr', { class: sale.voided ? 'voided' : null },
    make('td', {}, day(sale.date), make('small', {}, typedAt(sale))),
    make('td', {}, storeName(sale.store), make('small', {}, make('bdi', {}, details(sale)))),
    make('td', {}, sellerName(sale.seller)),
    make('td', { class: 'number' }, money(sale.amount)),
    make('td', {}, sale.voided ? say('sales.void', sale.void?.reason ?? '') : voidButton(sale)))));
  if (sales.length === 0) show(byId('sales'), make('tr', {}, make('td', { colspan: 5 }, say('empty'))));
  byId('more').hidden = !next;
}

/** Prepares the list. load: loads the whole page again. */
export function startSales(load) {
  reload = load;
}
