// The totals by payment method and by seller on the manager's page. The server may read each sale for them, so the other figures do not wait.

import { ranking } from './charts.js';
import { byId, make, show } from './dom.js';
import { query } from './filters.js';
import { awaitFigures } from './frame.js';
import { failed, get, session } from './login.js';
import { paymentLines } from './payments.js';
import { paintBest } from './reports.js';
import { problem, say } from './words.js';

/** Returns a report that is loaded with one request at a time. ids: the elements that `paintReport` fills. */
function breakdown(name, ids, paintReport) {
  // The query of the filters on the page, and its report if that has arrived.
  let wanted = null;
  let report = null;
  let refusal = null;
  let isLoading = false;
  let isOutdated = false;
  let request = null;

  const showText = (text, kind) => ids.forEach((id) => show(byId(id), make('small', { class: kind }, text)));
  function paint() {
    if (refusal) showText(problem(refusal), 'error');
    else if (report) paintReport(report);
    else showText(say('busy'), null);
  }

  async function load(filters, onError) {
    if (wanted !== query(filters)) {
      wanted = query(filters);
      report = refusal = null;
      // nobody waits for the report of the previous filters any more
      request?.abort();
      paint();
    }
    isOutdated = true;
    if (isLoading) return;
    isLoading = true;
    while (isOutdated && session()) {
      isOutdated = false;
      const asked = wanted;
      request = new AbortController();
      try {
        const loaded = await awaitFigures(name, get('/api/reports/' + name + asked, request.signal));
        if (asked === wanted) {
          report = loaded;
          refusal = null;
          paint();
        }
      } catch (error) {
        if (request.signal.aborted) continue;
        failed(error, () => {
          if (asked === wanted) {
            refusal = error;
            paint();
          }
          onError(error);
        });
      }
    }
    isLoading = false;
  }

  return { paint, load };
}

const ALL = [
  breakdown('payments', ['payments'], (report) => ranking(byId('payments'), paymentLines(report), say('rank.payments'))),
  breakdown('best-seller', ['sellers', 'best-seller'], (report) => {
    paintBest(byId('best-seller'), report.ranking);
    ranking(byId('sellers'), report.ranking, say('rank.sellers'));
  }),
];

export const paintBreakdowns = () => ALL.forEach((one) => one.paint());

/** Loads and shows the totals for {from, to, chain, store}. onError: gets each refusal, after it is shown. */
export const loadBreakdowns = (filters, onError) => ALL.forEach((one) => one.load(filters, onError));
