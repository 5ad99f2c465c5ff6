package dev.regente.drill;

import dev.regente.drill.BillingDatabase.Invoice;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What the billing table holds for the scheduled runs of a drill.
 *
 * <p>The time of a commit is PostgreSQL's commit timestamp. It includes the 0.5 s of work. Lost runs have none.
 *
 * @param lost the runs without an invoice
 * @param doubled the runs with several invoices, once for each extra one
 * @param delays for each run with an invoice, the time from when it was due to its first commit; sorted
 */
record Tally(int runs, List<Instant> lost, List<Instant> doubled, List<Duration> delays) {
    /** Counts the runs that were due from {@code first} to {@code last}, both included. */
    static Tally of(List<Invoice> invoices, Instant first, Instant last, Duration period) {
        List<Instant> lost = new ArrayList<>();
        List<Instant> doubled = new ArrayList<>();
        List<Duration> delays = new ArrayList<>();
        for (Instant due = first; !due.isAfter(last); due = due.plus(period)) {
            List<Instant> commits = commitsFor(due, invoices);
            if (commits.isEmpty()) {
                lost.add(due);
            } else {
                delays.add(Duration.between(due, Collections.min(commits)));
                doubled.addAll(Collections.nCopies(commits.size() - 1, due));
            }
        }
        Collections.sort(delays);
        return new Tally(lost.size() + delays.size(), lost, doubled, delays);
    }

    private static List<Instant> commitsFor(Instant due, List<Invoice> invoices) {
        return invoices.stream()
                .filter(invoice -> invoice.due().equals(due))
                .map(Invoice::committed)
                .toList();
    }

    Duration medianDelay() {
        return delays.get(delays.size() / 2);
    }

    Duration highestDelay() {
        return delays.get(delays.size() - 1);
    }
}
