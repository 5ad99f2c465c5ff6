// The period, chain and store for which the manager's page shows sales. The address contains them, for *Back* and bookmarks.

import { byId, make, show } from './dom.js';
import { chains, storeName, stores } from './names.js';
import { today } from './shop-clock.js';
import { day, say } from './words.js';

const DEFAULT_PERIOD = 'this-month';

const asked = new URLSearchParams(location.search);
// The name of the chosen period, which moves with the calendar; null if the reader has typed dates.
let named = null;
// The dates that the page last filled in for it.
let filled = ['', ''];

/** Shows the chains, and the stores of the chosen one. */
export function fillChoices() {
  const fill = (id, first, all) => {
    const choice = byId(id);
    const chosen = choice.options.length > 0 ? choice.value : asked.get(id);
    show(choice, make('option', { value: '' }, first), ...all.map((one) => make('option', { value: one.id }, one.label ?? one.name)));
    choice.value = all.some((one) => one.id === chosen) ? chosen : '';
  };
  if (stores.length === 0) return;
  fill('chain', say('chain.all'), chains);
  fill('store', say('store.all'), stores.filter((one) => ['', one.chain].includes(byId('chain').value)));
}

export const period = () => ({ from: byId('from').value, to: byId('to').value });

/** Returns the chosen store; without one, the chosen chain. */
export const place = () => ({ chain: byId('store').value ? '' : byId('chain').value, store: byId('store').value });

/** Returns the name of a result of `place`; undefined for all chains. */
export const placeName = ({ chain, store }) => (store ? storeName(store) : chains.find((one) => one.id === chain)?.name);

/** Returns the query of an address with these parameters, without the empty ones. */
export function query(parameters) {
  const text = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)).toString();
  return text ? '?' + text : '';
}

export function rememberFilters() {
  const { from, to } = period();
  const name = named ?? (from || to ? null : 'all');
  const days = name ? { period: name === DEFAULT_PERIOD ? '' : name } : { from, to };
  history.replaceState(null, '', location.pathname + query({ ...days, chain: byId('chain').value, store: byId('store').value }));
}

/** Returns the chosen period with its name, if it has one: {from, to, name}. */
export const namedPeriod = () => ({ ...period(), name: named });

/** Returns a result of `namedPeriod` in words. */
export function periodName({ from, to, name }) {
  if (!from && !to) return say('period.ever');
  const days = from === to ? day(from) : !to ? say('period.since', day(from)) : !from ? say('period.until', day(to)) : say('period.between', day(from), day(to));
  return name ? `${say('period.' + name)}: ${days}` : days;
}

/** Returns the error of the period; null if it is valid. */
export function periodError() {
  // an incomplete date would count as empty, which means no limit
  for (const id of ['from', 'to']) if (byId(id).validity.badInput) return say('problem.bad-' + id);
  const { from, to } = period();
  return from && to && to < from ? say('period.wrong') : null;
}

/** Returns a day of the shop's calendar, this number of months from now; day 0 is the last day of the month before. */
function calendar(months, date) {
  const now = new Date(today());
  return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() + months, date ?? now.getUTCDate())).toISOString().slice(0, 10);
}

const PERIODS = {
  today: () => [calendar(0), calendar(0)],
  'this-month': () => [calendar(0, 1), calendar(0)],
  'last-month': () => [calendar(-1, 1), calendar(0, 0)],
  all: () => ['', ''],
};

function fillPeriod(name) {
  named = name;
  [byId('from').value, byId('to').value] = filled = PERIODS[name]();
}

/** Moves a named period to the present date, unless the reader has typed other dates. */
export function followCalendar() {
  if (String(Object.values(period())) !== String(filled)) named = null;
  if (named && String(PERIODS[named]()) !== String(filled)) fillPeriod(named);
}

/** Prepares the filters. changed: called when others are chosen. */
export function startFilters(changed) {
  if (asked.has('from') || asked.has('to')) for (const id of ['from', 'to']) byId(id).value = asked.get(id) ?? '';
  else fillPeriod(Object.hasOwn(PERIODS, asked.get('period')) ? asked.get('period') : DEFAULT_PERIOD);
  byId('period').addEventListener('submit', (event) => {
    event.preventDefault();
    changed();
  });
  byId('chain').addEventListener('change', () => {
    fillChoices();
    changed();
  });
  byId('store').addEventListener('change', changed);
  for (const id of Object.keys(PERIODS)) {
    byId(id).addEventListener('click', () => {
      fillPeriod(id);
      if (id === 'all') {
        byId('chain').value = byId('store').value = '';
        fillChoices();
      }
      changed();
    });
  }
}
