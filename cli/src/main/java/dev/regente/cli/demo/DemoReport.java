package dev.regente.cli.demo;

import dev.regente.sim.stats.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result of the automatic failover demonstration: the kills and leader changes, and whether all checks passed. The
 * components are the fields of the JSON report. Times are in milliseconds, and null if unknown. A gap is a period in
 * which no client received an acknowledgement of a sale.
 *
 * @param held whether all checks passed
 * @param returns the events in which the preferred leader became the coordinator again
 * @param calmGapMillis the typical gap in normal operation. The time without failures is divided into periods of two
 *     seconds, and the longest gap of each period is measured; this value is the median of those gaps
 * @param coordinators all coordinators that were observed, in order
 * @param failures all reasons why the demonstration failed
 */
record DemoReport(
        boolean held,
        String algorithm,
        int nodes,
        int seconds,
        List<Kill> kills,
        List<PrincipalReturn> returns,
        Double calmGapMillis,
        List<ObservedCoordinator> coordinators,
        SaleCounts sales,
        int logins,
        LatencyPercentiles latencyMillis,
        List<String> failures) {
    /**
     * An event in which the demonstration killed the coordinator.
     *
     * @param role {@code principal} if the killed node was the preferred leader, otherwise {@code temporary}
     * @param gapMillis how long clients received no acknowledgement
     * @param changeMillis the time from the killed coordinator's last acknowledgement to the next coordinator's first
     *     acknowledgement
     */
    record Kill(double atMillis, int node, long pid, String role, Double gapMillis, Double changeMillis) {}

    /** An event in which the principal became coordinator again. */
    record PrincipalReturn(double atMillis, long term, Double gapMillis, Double changeMillis) {}

    /** The first time that a node was seen to be the coordinator in a term. */
    record ObservedCoordinator(double atMillis, int node, long term) {}

    /**
     * The number of sales with each outcome.
     *
     * @param repeated sales that were acknowledged only after a retry
     * @param lost acknowledged sales that are missing on some node
     * @param doubled the largest number of surplus sales on any node
     * @param refused sales that were certainly not recorded
     * @param unresolved sales whose outcome was still unknown at the end
     */
    record SaleCounts(
            int attempted, int acknowledged, int repeated, int lost, long doubled, int refused, int unresolved) {}

    /** The time from sending a sale to its acknowledgement: the 50th, 90th and 99th percentiles, and the maximum. */
    record LatencyPercentiles(Double p50, Double p90, Double p99, Double max) {}

    /**
     * Builds the report from the recorded events and sales.
     *
     * @param startNanos the time from which all times are counted
     */
    static DemoReport of(
            DemoLauncher.Settings settings,
            long startNanos,
            List<KillScript.Kill> kills,
            List<KillScript.Return> returns,
            List<ClusterStatusPoller.ObservedLeader> leads,
            SaleLedger ledger,
            SalesCheckResult verdict,
            List<String> problems) {
        List<SaleLedger.Acknowledged> sold = ledger.acknowledged();
        OutageCalculator timing = new OutageCalculator(sold.stream()
                .map(sale -> new OutageCalculator.Answer(sale.acknowledgedNanos(), sale.node()))
                .sorted(Comparator.comparingLong(OutageCalculator.Answer::atNanos))
                .toList());
        long[] events = Stream.of(
                        kills.stream().map(KillScript.Kill::atNanos),
                        returns.stream().map(KillScript.Return::atNanos),
                        leads.stream().map(ClusterStatusPoller.ObservedLeader::atNanos))
                .flatMap(Function.identity())
                .mapToLong(Long::longValue)
                .toArray();
        Sample latencies = new Sample();
        sold.forEach(sale -> latencies.add((sale.acknowledgedNanos() - sale.sentNanos()) / 1e6));
        Sample baseline = new Sample();
        timing.findBaselineGaps(events).forEach(nanos -> baseline.add(nanos / 1e6));
        List<String> failures = listFailures(returns, sold.isEmpty(), verdict, problems);
        return new DemoReport(
                failures.isEmpty(),
                settings.algorithm(),
                settings.nodes(),
                settings.seconds(),
                kills.stream()
                        .map(kill -> new Kill(
                                toRoundedMillis(kill.atNanos() - startNanos),
                                kill.node(),
                                kill.pid(),
                                kill.principal() ? "principal" : "temporary",
                                toMillisOrNull(timing.findOutageAfter(kill.atNanos())),
                                toMillisOrNull(timing.findCoordinatorChangeNear(kill.atNanos()))))
                        .toList(),
                returns.stream()
                        .map(back -> new PrincipalReturn(
                                toRoundedMillis(back.atNanos() - startNanos),
                                back.term(),
                                toMillisOrNull(timing.findOutageAround(back.atNanos())),
                                toMillisOrNull(timing.findCoordinatorChangeNear(back.atNanos()))))
                        .toList(),
                roundedQuantile(baseline, 0.5),
                leads.stream()
                        .map(lead -> new ObservedCoordinator(
                                toRoundedMillis(Math.max(0, lead.atNanos() - startNanos)), lead.node(), lead.term()))
                        .toList(),
                new SaleCounts(
                        sold.size()
                                + ledger.refused().size()
                                + ledger.unresolved().size(),
                        sold.size(),
                        (int) sold.stream()
                                .filter(SaleLedger.Acknowledged::repeated)
                                .count(),
                        verdict.lost(),
                        verdict.doubled(),
                        ledger.refused().size(),
                        ledger.unresolved().size()),
                settings.clients() + 1,
                new LatencyPercentiles(
                        roundedQuantile(latencies, 0.5),
                        roundedQuantile(latencies, 0.9),
                        roundedQuantile(latencies, 0.99),
                        roundedQuantile(latencies, 1)),
                failures);
    }

    private static List<String> listFailures(
            List<KillScript.Return> returns, boolean noSale, SalesCheckResult verdict, List<String> problems) {
        List<String> failures = new ArrayList<>(problems);
        failures.addAll(verdict.faults());
        if (returns.isEmpty()) {
            failures.add("the principal never returned: the preferred coordinator did not take over again after it"
                    + " was killed");
        }
        if (noSale) {
            failures.add("no sale was acknowledged by the servers, so there was nothing to check");
        }
        return failures;
    }

    private static double toRoundedMillis(long nanos) {
        return Math.round(nanos / 1e5) / 10.0;
    }

    /**
     * Converts nanoseconds to milliseconds with two decimals. Returns null for a negative value, which means that
     * nothing was measured.
     */
    private static Double toMillisOrNull(long nanos) {
        return nanos < 0 ? null : Math.round(nanos / 1e4) / 100.0;
    }

    private static Double roundedQuantile(Sample times, double part) {
        return times.size() == 0 ? null : Math.round(times.quantile(part) * 100) / 100.0;
    }

    /** Formats the report for the terminal. */
    String toText() {
        List<String> lines = new ArrayList<>();
        lines.add("\nKills (SIGKILL) and how long the clients got no acknowledgement:");
        kills.forEach(kill -> lines.add(format(
                "  %6.1f s  node %d, pid %d, %-21s  %s",
                kill.atMillis / 1000,
                kill.node,
                kill.pid,
                kill.role.equals("principal") ? kill.role : "temporary coordinator",
                formatOutage(kill.gapMillis))));
        lines.add("Returns of the principal:");
        returns.forEach(back -> lines.add(
                format("  %6.1f s  term %d  %s", back.atMillis / 1000, back.term, formatOutage(back.gapMillis))));
        lines.add("Median time without an acknowledgement: " + formatMedian(kills, Kill::gapMillis) + " when the"
                + " coordinator was killed, "
                + formatMedian(returns, PrincipalReturn::gapMillis)
                + " when the principal (the preferred coordinator) took over"
                + " again; in normal operation "
                + formatMedian(List.of(this), DemoReport::calmGapMillis));
        lines.add("Median time from the old coordinator's last sale to the new one's first: "
                + formatMedian(kills, Kill::changeMillis) + " when the coordinator was killed, "
                + formatMedian(returns, PrincipalReturn::changeMillis)
                + " when the principal took over again");
        lines.add("Coordinators seen, by term:");
        coordinators.forEach(
                lead -> lines.add(format("  %6.1f s  node %d, term %d", lead.atMillis / 1000, lead.node, lead.term)));
        lines.add(format(
                "Sales: %d acknowledged of %d, %d needed a retry",
                sales.acknowledged, sales.attempted, sales.repeated));
        lines.add("  lost     " + sales.lost);
        lines.add("  doubled  " + sales.doubled);
        lines.add("  logins   " + logins + ", none after a failover");
        lines.add(format(
                "Latency: median %.1f ms, 90%% %.1f ms, 99%% %.1f ms, longest %.1f ms",
                latencyMillis.p50, latencyMillis.p90, latencyMillis.p99, latencyMillis.max));
        if (held && kills.stream().allMatch(kill -> kill.role.equals("principal"))) {
            lines.add("Note: this machine was too busy to kill a temporary coordinator before the principal returned.");
        }
        lines.add(held ? "Every acknowledged sale is on every node, exactly once." : "FAILED:");
        failures.forEach(failure -> lines.add("  " + failure));
        return String.join(System.lineSeparator(), lines);
    }

    private static <T> String formatMedian(List<T> all, Function<T, Double> millis) {
        Sample known = new Sample();
        all.stream().map(millis).filter(value -> value != null).forEach(known::add);
        return known.size() == 0 ? "none" : format("%.0f ms", known.quantile(0.5));
    }

    private static String formatOutage(Double millis) {
        return millis == null ? "service did not resume" : format("%.0f ms", millis);
    }

    private static String format(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
