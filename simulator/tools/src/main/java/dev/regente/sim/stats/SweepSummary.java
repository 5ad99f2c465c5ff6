package dev.regente.sim.stats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;

/**
 * Computes statistics over the results of a {@linkplain dev.regente.sim.sweep sweep}.
 * {@link dev.regente.sim.sweep.SweepPlan} defines its axes and points. The input has one JSON object (a row) per run,
 * whose field {@code point} holds that run's parameter values. Statistics are computed separately for each point.
 */
public final class SweepSummary {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The prefix of the metrics that count messages by type. A row contains only the types that its run sent. */
    private static final String COUNTS = "messages.";

    private static final int LONGEST_ROW = 10_000_000;

    private final Map<Map<String, String>, PointMeasurements> groups = new LinkedHashMap<>();
    private final Set<String> booleans = new HashSet<>(); // only used for lookups
    private final Set<String> programs = new TreeSet<>();
    private final Map<Map.Entry<String, String>, String> names = new HashMap<>(); // only used for lookups

    /** The measurements of all runs at one point. */
    private static final class PointMeasurements {
        final Map<String, Sample> metrics = new TreeMap<>();
        int rows;
    }

    /**
     * The values of one metric at one point.
     *
     * @param runs the number of runs at this point, including those without a value for the metric
     * @param isShare true if the metric is boolean, so that its mean is a proportion
     */
    private record MetricAtPoint(Map<String, String> point, String metric, Sample sample, int runs, boolean isShare) {
        ConfidenceInterval computeMean() {
            return isShare && sample.size() > 0
                    ? new Proportion(Math.round(sample.mean() * sample.size()), sample.size()).confidenceInterval()
                    : sample.meanWithConfidenceInterval();
        }

        /**
         * Returns whether there are enough values for a confidence interval: a proportion needs one value, and any
         * other mean needs two.
         */
        boolean hasInterval() {
            return sample.size() > (isShare ? 0 : 1);
        }

        boolean hasDistribution() {
            return sample.size() > 0 && !isShare;
        }

        int countRunsWithoutValue() {
            return runs - sample.size();
        }
    }

    /**
     * Reads all rows of a file.
     *
     * @throws IllegalArgumentException if a line is not a JSON object
     */
    public static SweepSummary of(Path file) throws IOException {
        if (file.toString().endsWith(".shard")) {
            throw new IllegalArgumentException(
                    file + " is a part of a sweep: join all parts first, with regente sim merge");
        }
        SweepSummary summary = new SweepSummary();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.length() > LONGEST_ROW) {
                    throw new IllegalArgumentException(file + " has a row of more than " + LONGEST_ROW + " characters");
                }
                summary.addRow(line);
            }
        }
        return summary;
    }

    private void addRow(String line) {
        Map<?, ?> row;
        try {
            row = JSON.readValue(line, Map.class);
        } catch (JsonProcessingException e) {
            String begin = line.length() > 80 ? line.substring(0, 80) + "..." : line;
            throw new IllegalArgumentException(
                    "not a row of JSON: " + begin + "; give the .jsonl file that a sweep has written", e);
        }
        Map<String, String> point = new LinkedHashMap<>();
        if (row.get("point") instanceof Map<?, ?> axes) {
            axes.values().removeIf(Objects::isNull);
            axes.forEach((axis, value) -> point.put("" + axis, stripQuotes("" + value)));
        }
        PointMeasurements group = groups.computeIfAbsent(point, key -> new PointMeasurements());
        group.rows++;
        if (row.get("regente") instanceof String program) {
            programs.add(program);
        }
        RunReport.extractMetrics(row).forEach((name, value) -> {
            group.metrics.computeIfAbsent(name, key -> new Sample()).add(value);
            if (row.get(name) instanceof Boolean) {
                booleans.add(name);
            }
        });
    }

    /**
     * Removes all points except those at which the axis has one of the wanted values.
     *
     * @throws IllegalArgumentException if a wanted value does not occur in the sweep
     */
    public void retainPoints(String axis, List<String> wanted) {
        wanted.forEach(value -> requireAxisValue(axis, value));
        groups.keySet().removeIf(point -> !wanted.contains(point.get(axis)));
    }

    /**
     * Gives a value of an axis another name in tables and charts.
     *
     * @throws IllegalArgumentException if no point has this value
     */
    public void setDisplayName(String axis, String value, String newName) {
        requireAxisValue(axis, value);
        names.put(Map.entry(axis, value), newName);
    }

    private void requireAxisValue(String axis, String value) {
        List<String> values = listAxisValues(axis);
        if (!values.contains(value)) {
            Set<String> axes = new TreeSet<>();
            groups.keySet().forEach(point -> axes.addAll(point.keySet()));
            throw new IllegalArgumentException("no run has " + axis + "=" + value + ": "
                    + (values.isEmpty() ? "the axes are " + axes : "the values are " + String.join(", ", values)));
        }
    }

    /** Returns the names of all metrics, sorted. */
    public List<String> listMetrics() {
        return groups.values().stream()
                .flatMap(group -> group.metrics.keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the values of an axis, in the order of the rows. */
    private List<String> listAxisValues(String axis) {
        return groups.keySet().stream()
                .map(point -> point.get(axis))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /**
     * Removes the enclosing quotes and escapes from a parameter value. Some values, such as class names, must be quoted
     * in a scenario file.
     */
    public static String stripQuotes(String value) {
        return value.length() > 1 && value.startsWith("\"") && value.endsWith("\"")
                ? value.substring(1, value.length() - 1).replaceAll("\\\\(.)", "$1")
                : value;
    }

    /**
     * Returns the measured values for each combination of point and metric, even if no run at that point has a value.
     * If a run sent no message of some type, a zero is added to that type's counts, so that the mean covers all runs.
     *
     * @param wanted the metrics to include; all if empty
     */
    private List<MetricAtPoint> computeCells(List<String> wanted) {
        List<String> included = listMetrics().stream()
                .filter(name -> wanted.isEmpty() || wanted.contains(name))
                .toList();
        List<MetricAtPoint> cells = new ArrayList<>();
        groups.forEach((point, group) -> {
            for (String name : included) {
                Sample sample = group.metrics.computeIfAbsent(name, key -> new Sample());
                while (name.startsWith(COUNTS) && sample.size() < group.rows) {
                    sample.add(0);
                }
                cells.add(new MetricAtPoint(point, name, sample, group.rows, booleans.contains(name)));
            }
        });
        return cells;
    }

    /**
     * Returns a table of statistics with a row for each point and metric. The mean of a boolean metric is the
     * proportion of runs in which it is true, with a Wilson confidence interval.
     *
     * @param metrics the metrics to include; all if empty
     */
    public ResultTable toTable(List<String> metrics) {
        ResultTable table = new ResultTable(
                "point", "metric", "runs", "mean", "low", "high", "deviation", "median", "p95", "p99", "min", "max");
        for (MetricAtPoint cell : computeCells(metrics)) {
            int size = cell.sample.size();
            ConfidenceInterval mean = cell.computeMean();
            List<Object> row = new ArrayList<>(
                    List.of(cell.point.isEmpty() ? "-" : formatPointLabel(cell.point), cell.metric, size));
            row.add(size > 0 ? mean.estimate() : null);
            row.addAll(cell.hasInterval() ? List.of(mean.low(), mean.high()) : Arrays.asList(new Object[2]));
            row.addAll(cell.hasDistribution() ? computeSpreadColumns(cell.sample) : Arrays.asList(new Object[6]));
            table.addRow(row.toArray());
        }
        return table.withColumn("regente", formatProgramVersions());
    }

    /**
     * Returns a table with only a few columns, narrow enough for a printed paper. It has a row for each point and
     * metric.
     *
     * @param metrics the metrics to include; all if empty
     */
    public ResultTable toShortTable(List<String> metrics) {
        List<MetricAtPoint> cells = computeCells(metrics);
        String metric = metrics.size() == 1 ? SweepAxisPositions.formatMetricLabel(metrics.get(0)) : "";
        ResultTable table = new ResultTable(metric, "runs", "mean", "95 % interval", "median", "99 %");
        // All rows of a metric use the number of decimal places that its narrowest confidence interval justifies.
        Map<String, Integer> decimals = new HashMap<>();
        cells.forEach(cell -> decimals.merge(
                cell.metric, cell.hasInterval() ? cell.computeMean().chooseDecimalPlaces() : -1, Math::max));
        for (MetricAtPoint cell : cells) {
            ConfidenceInterval mean = cell.computeMean();
            DoubleFunction<String> text = value -> NumberFormatting.formatFixed(value, decimals.get(cell.metric));
            table.addRow(
                    formatSeriesName(cell.point) + (metrics.size() == 1 ? "" : " " + cell.metric),
                    cell.sample.size() + (cell.countRunsWithoutValue() == 0 ? "" : " of " + cell.runs),
                    text.apply(mean.estimate()),
                    cell.hasInterval() ? text.apply(mean.low()) + " to " + text.apply(mean.high()) : "-",
                    cell.hasDistribution() ? text.apply(cell.sample.median()) : "-",
                    cell.hasDistribution() ? text.apply(cell.sample.quantile(0.99)) : "-");
        }
        return table;
    }

    /** Returns the Regente versions that computed the rows, or null if they are unknown. */
    private String formatProgramVersions() {
        return programs.isEmpty() ? null : String.join(" ", programs);
    }

    private static List<Double> computeSpreadColumns(Sample sample) {
        return Arrays.asList(
                sample.size() > 1 ? sample.standardDeviation() : null,
                sample.median(),
                sample.quantile(0.95),
                sample.quantile(0.99),
                sample.min(),
                sample.max());
    }

    /**
     * Returns a warning for each metric that has no value in some runs, such as the time of the election in a run that
     * elected no leader. The mean of such a metric is biased, because it leaves out those runs.
     *
     * @param metrics the metrics to check; all if empty
     */
    public List<String> findMissingValueWarnings(List<String> metrics) {
        return computeCells(metrics).stream()
                .filter(cell -> cell.countRunsWithoutValue() > 0)
                .map(cell -> cell.countRunsWithoutValue() + " of " + cell.runs + " runs have no " + cell.metric
                        + (cell.point.isEmpty() ? "" : " at " + formatPointLabel(cell.point))
                        + (cell.sample.size() == 0 ? "" : ": the mean of the others is biased"))
                .toList();
    }

    private String formatPointLabel(Map<String, String> point) {
        return point.entrySet().stream()
                .map(each -> names.getOrDefault(each, each.toString()))
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the name of the chart series for {@code point}, such as {@code loss=1%, nodes=5}. A value that was
     * renamed with {@link #setDisplayName} is shown by its new name. Axes with only one value are left out.
     */
    private String formatSeriesName(Map<String, String> point) {
        List<String> words = new ArrayList<>();
        point.forEach((axis, value) -> {
            if (listAxisValues(axis).size() > 1) {
                String last = axis.substring(axis.lastIndexOf('.') + 1);
                boolean clear =
                        point.keySet().stream().noneMatch(other -> !other.equals(axis) && other.endsWith("." + last));
                words.add(names.getOrDefault(Map.entry(axis, value), (clear ? last : axis) + "=" + value));
            }
        });
        return String.join(", ", words);
    }

    /**
     * Creates a chart of a metric's mean along one axis, with one series for each combination of values of the other
     * axes.
     *
     * @throws IllegalArgumentException if no row has both the metric and the axis
     */
    public Chart createMeanChart(String metric, String axis) {
        SweepAxisPositions places = SweepAxisPositions.of(axis, listAxisValues(axis));
        Map<String, List<Chart.Point>> series = new LinkedHashMap<>();
        long missing = 0;
        for (MetricAtPoint cell : computeCells(List.of(metric))) {
            Map<String, String> others = new LinkedHashMap<>(cell.point);
            String place = others.remove(axis);
            missing += place == null ? 0 : cell.countRunsWithoutValue();
            if (place != null && cell.sample.size() > 0) {
                series.computeIfAbsent(formatSeriesName(others), key -> new ArrayList<>())
                        .add(Chart.Point.of(places.places().get(place), cell.computeMean()));
            }
        }
        if (series.isEmpty()) {
            throw new IllegalArgumentException("no run has the metric " + metric + " and the axis " + axis);
        }
        Chart chart = new Chart(
                        missing == 0 ? "" : missing + " runs without this metric are left out",
                        places.formatLabel(),
                        SweepAxisPositions.formatMetricLabel(metric))
                .withProgramVersion(formatProgramVersions())
                .withCategories(places.names().stream()
                        .map(value -> names.getOrDefault(Map.entry(axis, value), value))
                        .toList());
        series.forEach((name, points) -> {
            points.sort(Comparator.comparingDouble(Chart.Point::x));
            if (places.names().isEmpty()) {
                chart.addJoinedPoints(name, points);
            } else {
                chart.addPoints(name, points);
            }
        });
        return chart;
    }

    /**
     * Creates a chart of a metric's cumulative distribution, with one curve for each point.
     *
     * @throws IllegalArgumentException if no row has the metric
     */
    public Chart createDistributionChart(String metric) {
        List<MetricAtPoint> cells = computeCells(List.of(metric));
        cells.removeIf(cell -> cell.sample.size() == 0);
        if (cells.isEmpty()) {
            throw new IllegalArgumentException("no run has the metric " + metric);
        }
        Chart chart = new Chart("", SweepAxisPositions.formatMetricLabel(metric), "share of all runs")
                .withProgramVersion(formatProgramVersions());
        for (MetricAtPoint cell : cells) {
            double[] values = cell.sample.sortedValues();
            List<Chart.Point> steps = new ArrayList<>();
            // The curve steps up at each value and then stays level until the next value.
            for (int i = 0; i < 2 * values.length - 1; i++) {
                int counted = i / 2 + 1;
                // Divide by the number of all runs, so that the curve ends below 1 if some runs have no value.
                steps.add(new Chart.Point(values[(i + 1) / 2], (double) counted / cell.runs));
            }
            chart.addLine(formatSeriesName(cell.point), steps);
        }
        return chart;
    }
}
