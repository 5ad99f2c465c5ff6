package dev.regente.sim.stats;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The name that {@link SweepSummary} had in release 0.5.
 *
 * @deprecated use {@link SweepSummary}
 */
@Deprecated
public final class RunSummary {
    private final SweepSummary summary;

    /** Creates a summary of no runs. */
    public RunSummary() {
        this(new SweepSummary());
    }

    private RunSummary(SweepSummary summary) {
        this.summary = summary;
    }

    /** See {@link SweepSummary#of}. */
    public static RunSummary of(Path file) throws IOException {
        return new RunSummary(SweepSummary.of(file));
    }

    /** See {@link SweepSummary#retainPoints}. */
    public void keepOnly(String axis, List<String> wanted) {
        summary.retainPoints(axis, wanted);
    }

    /** See {@link SweepSummary#setDisplayName}. */
    public void rename(String axis, String value, String newName) {
        summary.setDisplayName(axis, value, newName);
    }

    /** See {@link SweepSummary#listMetrics}. */
    public List<String> metrics() {
        return summary.listMetrics();
    }

    /** See {@link SweepSummary#stripQuotes}. */
    public static String withoutQuotes(String value) {
        return SweepSummary.stripQuotes(value);
    }

    /** See {@link SweepSummary#toTable}. */
    public ResultTable table(List<String> metrics) {
        return summary.toTable(metrics);
    }

    /** See {@link SweepSummary#toShortTable}. */
    public ResultTable shortTable(List<String> metrics) {
        return summary.toShortTable(metrics);
    }

    /** See {@link SweepSummary#findMissingValueWarnings}. */
    public List<String> incomplete(List<String> metrics) {
        return summary.findMissingValueWarnings(metrics);
    }

    /** See {@link SweepSummary#createMeanChart}. */
    public Chart chart(String metric, String axis) {
        return summary.createMeanChart(metric, axis);
    }

    /** See {@link SweepSummary#createDistributionChart}. */
    public Chart distribution(String metric) {
        return summary.createDistributionChart(metric);
    }
}
