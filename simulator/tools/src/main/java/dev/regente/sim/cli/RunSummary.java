package dev.regente.sim.cli;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts the report of a run into words, with rounded numbers. The JSON report has the exact values. */
final class RunSummary {
    private static final int MAX_LEADERS = 12;

    private record Row(String key, String words, Function<Object, String> format) {
        static Row plain(String key, String words) {
            return new Row(key, words, RunSummary::formatValue);
        }

        static Row millis(String key, String words) {
            return new Row(key, words, value -> formatValue(value) + " ms");
        }

        static Row percent(String key, String words) {
            return new Row(key, words, share -> formatValue(100 * ((Number) share).doubleValue()) + " %");
        }
    }

    private static final List<Row> ROWS = List.of(
            Row.millis("stoppedAtMillis", "stop ended the run at"),
            Row.millis("electedAtMillis", "first leader elected at"),
            Row.millis("agreedAtMillis", "all nodes first agreed at"),
            Row.plain("leaderChanges", "elections won"),
            new Row("leaders", "leaders, in order", value -> formatLeaders((List<?>) value)),
            Row.plain("finalLeader", "final leader"),
            Row.millis("timeToDetectMillis", "from the leader's crash to a suspicion"),
            Row.millis("timeToElectMillis", "from the leader's crash to a new leader"),
            Row.millis("timeToAgreeMillis", "from the leader's crash to agreement"),
            Row.millis("timeToReplaceMillis", "from the fault to a new leader with a majority"),
            Row.plain("falseSuspicions", "suspicions against running nodes"),
            Row.plain("idsCarried", "ids carried by messages"),
            Row.plain("voters", "voters at the end"),
            Row.percent("availability", "availability"),
            Row.percent("majorityAvailability", "time with a leader that reaches a majority"),
            Row.millis("splitBrainMillis", "time with two leaders"),
            new Row("writes", "writes", RunSummary::formatWrites),
            Row.plain("staleWritesAccepted", "stale writes accepted"));

    private RunSummary() {}

    /** Returns a line for each figure that was measured. One that only another system reports keeps its name. */
    static List<String> describe(Map<String, Object> report) {
        Map<String, Object> rest = new LinkedHashMap<>(report);
        rest.values().removeIf(value -> value == null || (value instanceof Collection<?> all && all.isEmpty()));
        rest.keySet()
                .removeAll(List.of(
                        "unchecked", "reasons", "judged", "metEarly", "excused", "notDue")); // parts of the verdict
        if (Objects.equals(rest.get("timeToReplaceMillis"), rest.get("timeToElectMillis"))) {
            rest.remove("timeToReplaceMillis");
        }
        if (!rest.containsKey("availability")) {
            rest.remove("majorityAvailability");
        }
        List<String> lines = new ArrayList<>();
        rest.remove("stopped");
        for (Row row : ROWS) {
            Object value = rest.remove(row.key());
            if (value != null) {
                lines.add(row.words() + ": " + row.format().apply(value));
            }
        }
        rest.forEach((key, value) -> lines.add(key + ": " + formatValue(value)));
        return lines;
    }

    private static String formatLeaders(List<?> leaders) {
        return leaders.stream()
                        .limit(MAX_LEADERS)
                        .map(each -> each instanceof Map<?, ?> leader
                                ? leader.get("node")
                                        + (leader.get("term") instanceof Number term && term.longValue() != 0
                                                ? " (term " + term + ")"
                                                : "")
                                : formatValue(each))
                        .collect(Collectors.joining(", "))
                + (leaders.size() > MAX_LEADERS ? ", ..." : "");
    }

    private static String formatWrites(Object value) {
        return value instanceof Map<?, ?> writes
                ? writes.get("asked") + " asked, " + writes.get("accepted") + " accepted, " + writes.get("refused")
                        + " refused"
                : formatValue(value);
    }

    private static String formatValue(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .filter(entry -> entry.getValue() != null)
                    .map(entry -> entry.getKey() + " " + formatValue(entry.getValue()))
                    .collect(Collectors.joining(", "));
        } else if (value instanceof Collection<?> entries) {
            return entries.stream().map(RunSummary::formatValue).collect(Collectors.joining(", "));
        } else if (value instanceof Double number && Double.isFinite(number)) {
            // One decimal, or more if that would leave fewer than three digits.
            BigDecimal exact = BigDecimal.valueOf(number);
            int decimals = Math.max(1, 3 - exact.precision() + exact.scale());
            return exact.setScale(decimals, RoundingMode.HALF_UP)
                    .stripTrailingZeros()
                    .toPlainString();
        }
        return String.valueOf(value);
    }
}
