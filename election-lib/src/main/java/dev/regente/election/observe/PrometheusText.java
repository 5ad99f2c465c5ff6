package dev.regente.election.observe;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Builds a page in the Prometheus text format. */
final class PrometheusText {
    private final String labels;
    private final StringBuilder out = new StringBuilder(8192);

    /** Creates a page on which every line has these labels. */
    PrometheusText(Map<String, String> labels) {
        StringBuilder all = new StringBuilder();
        new TreeMap<>(labels).forEach((name, value) -> {
            if (!name.matches("[a-zA-Z_][a-zA-Z0-9_]*")) {
                throw new IllegalArgumentException("'" + name
                        + "' is not the name of a label: use only letters, digits and _, and no leading digit");
            }
            all.append(formatLabel(name, value));
        });
        this.labels = all.toString();
    }

    /** Formats one label and a comma; {@link #writeLine} removes the last comma. */
    private static String formatLabel(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\",";
    }

    private void writeHeader(String name, String help, String type) {
        out.append("# HELP ").append(name).append(' ').append(help).append('\n');
        out.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    private void writeLine(String name, String itsLabels, Number value) {
        out.append(name);
        if (!itsLabels.isEmpty()) {
            out.append('{').append(itsLabels, 0, itsLabels.length() - 1).append('}');
        }
        out.append(' ')
                .append(value instanceof Double exact ? formatNumber(exact) : value)
                .append('\n');
    }

    private static String formatNumber(double value) {
        return String.format(Locale.ROOT, "%.9f", value).replaceAll("\\.?0+$", "");
    }

    void writeCounter(String name, String help, long value) {
        writeHeader(name, help, "counter");
        writeLine(name, labels, value);
    }

    void writeCounters(String name, String help, String label, Map<String, Long> values) {
        writeHeader(name, help, "counter");
        values.forEach((key, value) -> writeLine(name, labels + formatLabel(label, key), value));
    }

    /**
     * Writes a gauge with one line for each election. The keys of {@code values} are election names; if a name is
     * empty, the label {@code election} is omitted.
     */
    void writeGauge(String name, String help, Map<String, ? extends Number> values) {
        writeGauge(name, help, "election", values);
    }

    /**
     * Writes a gauge with one line for each entry of {@code values}. The entry's key becomes the value of
     * {@code label}; if the key is empty, the label is omitted.
     */
    void writeGauge(String name, String help, String label, Map<String, ? extends Number> values) {
        writeHeader(name, help, "gauge");
        values.forEach(
                (key, value) -> writeLine(name, key.isEmpty() ? labels : labels + formatLabel(label, key), value));
    }

    void writeHistogram(String name, String help, Histogram histogram) {
        writeHeader(name, help, "histogram");
        writeBuckets(name, labels, histogram);
    }

    void writeHistograms(String name, String help, String label, Map<String, Histogram> all) {
        writeHeader(name, help, "histogram");
        all.forEach((key, histogram) -> writeBuckets(name, labels + formatLabel(label, key), histogram));
    }

    /**
     * Writes the lines of a histogram. The total count is taken from the last cumulative bucket, so that the two agree
     * even while other threads record.
     */
    private void writeBuckets(String name, String itsLabels, Histogram histogram) {
        double[] bounds = histogram.boundsSeconds;
        long all = 0;
        for (int i = 0; i <= bounds.length; i++) {
            all += histogram.count(i);
            writeLine(
                    name + "_bucket",
                    itsLabels + formatLabel("le", i < bounds.length ? formatNumber(bounds[i]) : "+Inf"),
                    all);
        }
        writeLine(name + "_sum", itsLabels, histogram.sumSeconds());
        writeLine(name + "_count", itsLabels, all);
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
