package dev.regente.sim.experiment;

import dev.regente.sim.stats.ConfidenceInterval;
import dev.regente.sim.stats.NumberFormatting;
import dev.regente.sim.stats.ResultTable;
import dev.regente.sim.stats.Sample;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A table that compares theoretical values with values measured in the simulator, and records whether they agree. */
final class TheoryComparisonTable {
    /** The largest accepted distance, in standard errors, between a measured mean and its theoretical value. */
    private static final double MAX_STANDARD_ERRORS = 4;

    private final List<Row> rows = new ArrayList<>();
    private String section = "";

    /**
     * One row of the table: a theoretical value and the corresponding measurement.
     *
     * @param what the description of the quantity that is compared
     * @param runs the number of runs that were measured; 1 for an exact value
     * @param agrees whether the measurement is close enough to the theoretical value
     */
    record Row(
            String section,
            String algorithm,
            int nodes,
            String what,
            double theory,
            ConfidenceInterval measured,
            int runs,
            boolean agrees) {
        @Override
        public String toString() {
            return algorithm + ", " + nodes + " nodes, " + what + ": " + NumberFormatting.formatPlain(theory)
                    + "; simulated " + measured + (runs > 1 ? " (" + runs + ")" : "");
        }
    }

    /** Starts a new section. All rows that are added from now on belong to this section. */
    void startSection(String title) {
        section = title;
    }

    /** Returns an object that adds rows for the given algorithm and number of nodes. */
    RowWriter forAlgorithm(String algorithm, int nodes) {
        return new RowWriter(rows, section, algorithm, nodes);
    }

    /** Adds rows for one algorithm and number of nodes. */
    record RowWriter(List<Row> rows, String section, String algorithm, int nodes) {

        /** Adds a row for an exact theoretical value, which the measurement must equal. */
        void addExactValue(String what, double theory, double measured) {
            boolean agrees = Math.abs(theory - measured) <= 1e-6 * Math.max(1, Math.abs(theory));
            add(what, theory, new ConfidenceInterval(measured, measured, measured), 1, agrees);
        }

        /**
         * Adds a row for a measured mean. It agrees with theory if it is at most {@code MAX_STANDARD_ERRORS} standard
         * errors away from the theoretical value.
         */
        void addMean(String what, double theory, Sample sample) {
            addMean(what, theory, 0, sample);
        }

        /**
         * Adds a row for a measured mean whose theoretical value is itself an estimate, with the standard error {@code
         * theoryError}.
         */
        void addMean(String what, double theory, double theoryError, Sample sample) {
            double error = Math.hypot(sample.standardError(), theoryError);
            boolean agrees = Math.abs(sample.mean() - theory) <= MAX_STANDARD_ERRORS * error + 1e-9 * Math.abs(theory);
            add(what, theory, sample.meanWithConfidenceInterval(), sample.size(), agrees);
        }

        /**
         * Adds a row for a statistic such as a probability. Theory and measurement agree if the theoretical value lies
         * in the measured confidence interval, widened by the factor {@code times}.
         */
        void addStatistic(double times, String what, double theory, ConfidenceInterval measured, int runs) {
            double low = measured.estimate() - times * (measured.estimate() - measured.low());
            double high = measured.estimate() + times * (measured.high() - measured.estimate());
            add(what, theory, measured, runs, new ConfidenceInterval(measured.estimate(), low, high).contains(theory));
        }

        /**
         * Adds a row for a theoretical value that is only an approximation. Theory and measurement agree if the
         * theoretical value lies in the measured confidence interval, or misses the interval by at most {@code share}
         * times the theoretical value. For example, a share of 0.05 tolerates 5 %.
         */
        void addApproximation(double share, String what, double theory, ConfidenceInterval measured, int runs) {
            double slack = share * theory;
            boolean agrees = theory >= measured.low() - slack && theory <= measured.high() + slack;
            add(what, theory, measured, runs, agrees);
        }

        private void add(String what, double theory, ConfidenceInterval measured, int runs, boolean agrees) {
            rows.add(new Row(section, algorithm, nodes, what, theory, measured, runs, agrees));
        }
    }

    List<Row> rows() {
        return rows;
    }

    List<Row> findMismatches() {
        return rows.stream().filter(row -> !row.agrees()).toList();
    }

    ResultTable toTable() {
        ResultTable table = new ResultTable(
                "section", "algorithm", "n", "what", "theory", "measured", "low", "high", "runs", "agrees");
        for (Row row : rows) {
            ConfidenceInterval found = row.measured();
            table.addRow(
                    row.section(),
                    row.algorithm(),
                    row.nodes(),
                    row.what(),
                    row.theory(),
                    found.estimate(),
                    found.low(),
                    found.high(),
                    row.runs(),
                    row.agrees());
        }
        return table;
    }

    /**
     * Returns a Markdown table with one line per section, which shows the section's last row as an example. The rows in
     * which theory and measurement disagree follow the table.
     */
    String toMarkdown() {
        Map<String, List<Row>> sections =
                rows.stream().collect(Collectors.groupingBy(Row::section, LinkedHashMap::new, Collectors.toList()));
        ResultTable table = new ResultTable("section", "algorithms", "nodes", "rows", "for example");
        sections.forEach((title, section) -> table.addRow(
                title,
                section.stream().map(Row::algorithm).distinct().collect(Collectors.joining(", ")),
                formatClusterSizes(section),
                section.size(),
                section.get(section.size() - 1)));
        return table.toMarkdown()
                + findMismatches().stream()
                        .map(row -> "\nDIFFERS: " + row + "\n")
                        .collect(Collectors.joining());
    }

    private static String formatClusterSizes(List<Row> section) {
        IntSummaryStatistics nodes = section.stream().mapToInt(Row::nodes).summaryStatistics();
        return nodes.getMin() == nodes.getMax() ? "" + nodes.getMin() : nodes.getMin() + " to " + nodes.getMax();
    }
}
