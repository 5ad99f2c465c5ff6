// The totals of the manager's page: figures, rankings and the chart by day or month.

import { bars, ranking } from './charts.js';
import { byId, make, show } from './dom.js';
import { period, place, query } from './filters.js';
import { get } from './login.js';
import { storeName, stores } from './names.js';
import { money, month, number, say, shortDay } from './words.js';

// A longer period is drawn by month.
const DAYS_DRAWN = 45;
const MAX_BARS = 400;

let data = null;

const isDaily = (from, to) => from !== '' && to !== '' && Date.parse(to) - Date.parse(from) < DAYS_DRAWN * 86400000;

/** Returns the last day of this day's month. */
function monthEnd(iso) {
  const [year, month_] = iso.split('-').map(Number);
  return new Date(Date.UTC(year, month_, 0)).toISOString().slice(0, 10);
}

/** Corrects the first and the last month: the server totals whole months, but only a part may belong to the period. */
async function cutToPeriod(spans, part, where, { from, to }) {
  const edges = [];
  if (from && !from.endsWith('-01')) edges.push({ from, to: monthEnd(from) });
  if (to && to !== monthEnd(to)) edges.push({ from: to.slice(0, 8) + '01', to });
  const totals = await Promise.all(edges.map((edge) => get('/api/reports/' + part + query({ ...where, ...edge }))));
  const months = spans.months.map((one) => {
    const edge = edges.findIndex((other) => other.from.startsWith(one.month));
    return edge < 0 ? one : { month: one.month, total: totals[edge].total, count: totals[edge].count };
  });
  return { months: months.filter((one) => one.count > 0) };
}

/** Loads all totals for the chosen filters. */
export async function loadReports() {
  const days = period();
  const where = place();
  const part = where.store ? 'store' : where.chain ? 'chain' : 'network';
  const report = (name, filter) => get('/api/reports/' + name + query({ ...days, ...filter }));
  const [total, bestStores, bestChains, spans] = await Promise.all([
    report(part, where),
    where.store ? null : report('best-store'),
    part === 'network' ? report('best-chain') : null,
    isDaily(days.from, days.to) ? report('by-day', where) : report('by-month', where).then((whole) => cutToPeriod(whole, part, where, days)),
  ]);
  return { total, bestStores, bestChains, spans, chain: where.chain };
}

function nextSpan(span, byDay) {
  const [year, month_, day_] = span.split('-').map(Number);
  const next = byDay ? new Date(Date.UTC(year, month_ - 1, day_ + 1)) : new Date(Date.UTC(year, month_, 1));
  return next.toISOString().slice(0, byDay ? 10 : 7);
}

/** Adds the days or months without a sale. Returns the server's list if that would be too many. */
function fillGaps(spans, byDay) {
  const key = byDay ? 'date' : 'month';
  if (spans.length < 2) return spans;
  const known = new Map(spans.map((one) => [one[key], one]));
  const all = [];
  const last = spans.at(-1)[key];
  for (let at = spans[0][key]; at <= last && all.length <= MAX_BARS; at = nextSpan(at, byDay)) all.push(known.get(at) ?? { [key]: at, total: '0', count: 0 });
  return all.length > MAX_BARS ? spans : all;
}

/** Shows the first of a ranking, and all with the same total. */
export function paintBest(element, ranked) {
  const names = ranked.filter((one) => one.total === ranked[0].total).map((one) => one.name).join(', ');
  show(element, names ? make('bdi', {}, names) : say('figure.none'), names ? make('small', {}, money(ranked[0].total)) : '');
}

/** Shows the rankings of chains and stores, unless only one of them is chosen. */
function paintRankings() {
  const { bestChains, bestStores, chain } = data;
  byId('chains').parentElement.hidden = !bestChains;
  for (const id of ['best-store', 'stores']) byId(id).parentElement.hidden = !bestStores;
  if (bestChains) ranking(byId('chains'), bestChains.ranking, say('rank.chains'));
  if (!bestStores) return;
  const of = new Map(stores.map((one) => [one.id, one.chain]));
  const ranked = bestStores.ranking.filter((one) => chain === '' || of.get(one.id) === chain)
    .map((one) => (of.has(one.id) ? { ...one, name: storeName(one.id) } : one));
  paintBest(byId('best-store'), ranked);
  ranking(byId('stores'), ranked, say('rank.stores'));
}

/** Shows these totals; without an argument, the last ones again. */
export function paintReports(loaded = data) {
  data = loaded;
  if (!data) return;
  byId('total').textContent = money(data.total.total);
  byId('count').textContent = number(data.total.count);
  const { days, months } = data.spans;
  const title = say(days ? 'chart.days' : 'chart.months');
  byId('spans-title').textContent = title;
  const items = days
    ? fillGaps(days, true).map((one) => ({ label: shortDay(one.date), total: one.total, count: one.count }))
    : fillGaps(months, false).map((one) => ({ label: month(one.month), total: one.total, count: one.count }));
  bars(byId('spans'), items, title);
  paintRankings();
}
