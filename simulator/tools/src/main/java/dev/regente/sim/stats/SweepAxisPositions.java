package dev.regente.sim.stats;

import dev.regente.sim.scenario.Units;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Maps the values of one parameter that is varied in a {@linkplain dev.regente.sim.sweep sweep} to positions on a chart
 * axis. Values with a common unit become numbers in that unit. Other values are treated as categories and numbered from
 * 1.
 *
 * @param name the name of the parameter, such as {@code network.loss}
 * @param unit the unit of all values; {@code NONE} for plain numbers and categories
 * @param places the position of each value
 * @param names the categories at the positions 1, 2, ...; empty if the values are numbers
 */
public record SweepAxisPositions(String name, Unit unit, Map<String, Double> places, List<String> names) {
    private static final Pattern CAPITAL = Pattern.compile("(?<=[a-z])[A-Z]");
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double PPB_PER_PERCENT = 1e7;

    /** The units that a parameter's values can have. */
    public enum Unit {
        /** A number without a unit, or a category. */
        NONE("", "", text -> new BigDecimal(text).doubleValue()),
        /** A duration. */
        MILLIS(" (ms)", "Millis", text -> Units.parseNanos(text) / NANOS_PER_MILLI),
        /** A percentage. */
        PERCENT(" (%)", "Percent", text -> Units.parsePpb(text) / PPB_PER_PERCENT),
        /** A rate per second. */
        PER_SECOND(" (1/s)", "PerSecond", text -> new BigDecimal(text.replaceFirst("/s$", "")).doubleValue());

        private final String label;
        private final String suffix;
        private final ToDoubleFunction<String> read;

        Unit(String label, String suffix, ToDoubleFunction<String> read) {
            this.label = label;
            this.suffix = suffix;
            this.read = read;
        }

        /** Returns the suffix of a column name in this unit, such as {@code Millis}. */
        public String suffix() {
            return suffix;
        }
    }

    /** Creates an axis in the common unit of the values, or a categorical axis if they have none. */
    public static SweepAxisPositions of(String name, Collection<String> values) {
        for (Unit unit : Unit.values()) {
            try {
                Map<String, Double> places = new LinkedHashMap<>();
                values.forEach(value -> places.put(value, unit.read.applyAsDouble(value)));
                return new SweepAxisPositions(name, unit, places, List.of());
            } catch (IllegalArgumentException e) {
                // At least one value is not in this unit, so try the next unit.
            }
        }
        Map<String, Double> places = new LinkedHashMap<>();
        values.forEach(value -> places.putIfAbsent(value, places.size() + 1.0));
        return new SweepAxisPositions(name, Unit.NONE, places, List.copyOf(places.keySet()));
    }

    /** Returns the label of the axis in a chart, with its unit. */
    String formatLabel() {
        return splitIntoWords(name) + unit.label;
    }

    /**
     * Returns the chart label for a metric. A unit at the end of the name is moved into parentheses, so {@code
     * electedAtMillis} becomes {@code elected at (ms)}.
     */
    static String formatMetricLabel(String metric) {
        String suffix = Unit.MILLIS.suffix;
        return metric.endsWith(suffix)
                ? splitIntoWords(metric.substring(0, metric.length() - suffix.length())) + Unit.MILLIS.label
                : splitIntoWords(metric);
    }

    /** Splits a name like {@code electionMessages.sent} into words. */
    private static String splitIntoWords(String name) {
        return CAPITAL.matcher(name.replace('.', ' '))
                .replaceAll(capital -> " " + capital.group().toLowerCase(Locale.ROOT));
    }
}
