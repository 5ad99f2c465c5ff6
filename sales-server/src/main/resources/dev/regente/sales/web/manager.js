// The manager's page: totals of a period, rankings, the latest sales, export, accounts and stores.

import './manager-words.js';
import { paintAccounts, paintStores, startAccounts } from './accounts.js';
import { loadBreakdowns, paintBreakdowns } from './breakdowns.js';
import { byId, make } from './dom.js';
import { fillChoices, followCalendar, namedPeriod, period, periodError, periodName, place, placeName, query, rememberFilters, startFilters } from './filters.js';
import { awaitFigures, markStalled, start } from './frame.js';
import { open as openImport } from './import.js';
import { loadSales, paintSales, showFirstPage, showMore, startSales } from './latest-sales.js';
import { begin, failed, session } from './login.js';
import { hasKnownNames, loadNames, stores } from './names.js';
import { ask, onChange } from './nodes.js';
import { loadReports, paintReports } from './reports.js';
import { checkTime, today } from './shop-clock.js';
import { problem, say, tell, onLanguage, currentLanguage } from './words.js';

const RELOAD_MILLIS = 700;

let reloadTimer = null;
let generation = 0;
let isLoading = false;
// Whether the last request for figures failed. It is repeated when there is a coordinator.
let reloadNeeded = false;
// The filters of the figures on the page.
let shown = null;
let shownPeriod = null;
let shownPlace = null;
// The day of the last load. At midnight, a period such as "today" moves.
let loadedOn = null;

function noteFailure(error) {
  reloadNeeded ||= error.reason !== 'timeout' && (error.status === 0 || error.status >= 500);
}

function paintFilterNames() {
  if (shownPeriod) byId('period-name').textContent = [placeName(shownPlace), periodName(shownPeriod)].filter(Boolean).join(' · ');
}

const report = (error) => failed(error, () => {
  tell(byId('work-error'), () => problem(error));
  byId('busy').textContent = '';
  noteFailure(error);
});

async function loadNamesAgain() {
  await loadNames();
  fillChoices();
  paintStores();
}

async function load() {
  const mine = ++generation;
  await Promise.all([checkTime(), stores.length === 0 ? loadNamesAgain() : null]);
  followCalendar();
  loadedOn = today();
  const asked = JSON.stringify([period(), place()]);
  // figures of another period or store must not stand below the new choice
  if (asked !== shown) {
    byId('work').classList.add('outdated');
    tell(byId('busy'), () => say('busy'));
  }
  const days = namedPeriod();
  const where = place();
  const [reports, page] = await Promise.all([loadReports(), loadSales()]);
  if (mine !== generation) return;
  if (!hasKnownNames(page.sales)) {
    await loadNamesAgain();
    if (mine !== generation) return;
  }
  reloadNeeded = false;
  shown = asked;
  byId('work').classList.remove('outdated');
  for (const id of ['work-error', 'busy']) byId(id).textContent = '';
  rememberFilters();
  shownPeriod = days;
  shownPlace = where;
  paintFilterNames();
  loadBreakdowns({ from: days.from, to: days.to, ...where }, noteFailure);
  paintReports(reports);
  paintSales(page);
}

/** Loads the figures. Errors are of no interest once another load has begun. */
async function reload() {
  const mine = generation + 1;
  isLoading = true;
  try {
    await awaitFigures('totals', load());
  } catch (error) {
    if (mine !== generation) return;
    // unlike the breakdowns, these figures cost the server little
    reloadNeeded ||= error.reason === 'timeout';
    report(error);
  } finally {
    if (mine === generation) isLoading = false;
  }
}

/** Loads the figures again after a short delay, once for many sales in a row; not while the reader types a date. */
function reloadSoon() {
  reloadTimer ??= setTimeout(() => {
    reloadTimer = null;
    // a slow answer is awaited: otherwise steady sales would replace each load before it ends
    if (isLoading) reloadSoon();
    else if (session() && !periodError()) reload();
  }, RELOAD_MILLIS);
}

function showChosen() {
  showFirstPage();
  const error = periodError();
  tell(byId('work-error'), () => periodError() ?? '');
  byId('work').classList.toggle('outdated', error !== null);
  if (!error) reload();
}

async function exportCsv() {
  const error = periodError();
  tell(byId('work-error'), () => periodError() ?? '');
  if (error) return;
  const button = byId('export');
  button.disabled = true;
  try {
    const filters = { ...period(), ...place(), for: currentLanguage() === 'pt' ? 'spreadsheet' : '' };
    const parts = await ask('/api/sales.csv' + query(filters), { token: session().token, text: true });
    // without this byte order mark, spreadsheets assume another encoding
    const url = URL.createObjectURL(new Blob(['\uFEFF', ...parts], { type: 'text/csv' }));
    make('a', { href: url, download: 'sales.csv' }).click();
    setTimeout(() => URL.revokeObjectURL(url), 10000);
  } finally {
    button.disabled = false;
  }
}

start();
startFilters(showChosen);
startSales(reload);
startAccounts(() => loadNamesAgain().catch(report));
byId('export').addEventListener('click', () => exportCsv().catch(report));
byId('more').addEventListener('click', () => {
  const mine = generation;
  showMore(() => mine !== generation).catch(report);
});
// after an import was taken back, there is no event for each of its sales
document.addEventListener('sales-changed', reloadSoon);
// a new stream does not replay every step in which an import was voided or restored
let wasLive = true;
onChange((url, live) => {
  if (live && !wasLive) reloadSoon();
  wasLive = live;
});
begin({
  openImport,
  role: 'manager',
  enter: reload,
  leave() {
    generation++;
    markStalled(false);
    isLoading = false;
    shown = null;
    reloadNeeded = false;
    byId('accounts').open = false;
    byId('work').classList.add('outdated');
  },
  onEvent(name, event) {
    if (name === 'cluster') markStalled(!event.leader);
    if (name === 'sale' || name === 'skipped' || name === 'refused') reloadSoon();
    else if (name === 'cluster' && event.leader && (reloadNeeded || (loadedOn && loadedOn !== today()))) reloadSoon();
  },
});
onLanguage(() => {
  if (!session()) return;
  fillChoices();
  paintAccounts();
  paintStores();
  paintFilterNames();
  paintReports();
  paintBreakdowns();
  paintSales();
});
