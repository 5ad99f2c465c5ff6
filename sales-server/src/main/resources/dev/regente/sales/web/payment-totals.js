// The totals by payment method on the manager's page. The server reads each sale for them, so the other figures do not wait.

import { ranking } from './charts.js';
import { byId, make, show } from './dom.js';
import { query } from './filters.js';
import { failed, get, session } from './login.js';
import { paymentLines } from './payments.js';
import { say } from './words.js';

// The query of the period on the page, and its report if that has arrived.
let wanted = null;
let report = null;
let isLoading = false;
let isOutdated = false;

export function paintPayments() {
  if (report) ranking(byId('payments'), paymentLines(report), say('rank.payments'));
  else show(byId('payments'), make('p', {}, say('busy')));
}

/** Loads and shows the totals of a period, with one request at a time. */
export async function loadPayments({ from, to }) {
  if (wanted !== query({ from, to })) {
    wanted = query({ from, to });
    report = null;
    paintPayments();
  }
  isOutdated = true;
  if (isLoading) return;
  isLoading = true;
  while (isOutdated && session()) {
    isOutdated = false;
    const asked = wanted;
    try {
      const loaded = await get('/api/reports/payments' + asked);
      if (asked === wanted) {
        report = loaded;
        paintPayments();
      }
    } catch (error) {
      failed(error, (text) => show(byId('payments'), make('p', { class: 'error' }, text)));
    }
  }
  isLoading = false;
}
