package dev.regente.sim.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the runs of each point of a sweep that failed or need a remark, and the runs that judged each guarantee. */
final class SweepTotals {
    private static final int NAMED_POINTS = 50;

    /** A run reports this guarantee only if it has not judged it. */
    private static final String STABILITY = "L2";

    private record Remark(String words, Predicate<JsonNode> applies) {}

    private static final List<Remark> REMARKS = List.of(
            new Remark(
                    "in which a planned fault did not happen (missedFaults)",
                    row -> row.path("missedFaults").asInt() > 0),
            new Remark(
                    "with no election won and no agreed leader at the end",
                    row -> row.path("system").asText().equals("election")
                            && row.path("leaders").asInt() == 0
                            && !row.path("finalLeader").isNumber()),
            new Remark(
                    "with an expectation NOT CHECKED (unchecked)",
                    row -> row.path("unchecked").asInt() > 0),
            new Remark(
                    "passed with a finding (firstFinding)",
                    row -> row.path("findings").asInt() > 0 && row.get("held").asBoolean()),
            new Remark(
                    "without the event of stop (stopped)",
                    row -> !row.path("stopped").asBoolean(true)));

    private static final class Counts {
        final int[] remarks = new int[REMARKS.size()];
        int runs;
        int failed;
    }

    private final Map<String, Counts> points = new LinkedHashMap<>();
    private final Map<String, Integer> judged = new TreeMap<>();
    private int unjudgedStability;
    private int runs;

    void add(JsonNode row) {
        String point = row.get("point").properties().stream()
                .filter(each -> !each.getValue().isNull())
                .map(each -> each.getKey() + "=" + each.getValue().asText())
                .collect(Collectors.joining(" "));
        Counts counts = points.computeIfAbsent(point.isEmpty() ? "all" : point, any -> new Counts());
        runs++;
        counts.runs++;
        counts.failed += row.get("held").asBoolean() ? 0 : 1;
        for (int i = 0; i < REMARKS.size(); i++) {
            counts.remarks[i] += REMARKS.get(i).applies().test(row) ? 1 : 0;
        }
        for (Map.Entry<String, JsonNode> each : row.path("judged").properties()) {
            if (each.getKey().equals(STABILITY)) {
                unjudgedStability++;
            } else {
                judged.merge(each.getKey(), each.getValue().asBoolean() ? 1 : 0, Integer::sum);
            }
        }
    }

    List<String> describe() {
        List<String> lines = new ArrayList<>();
        if (points.size() > NAMED_POINTS) {
            lines.add(points.size() + " points; the first " + NAMED_POINTS + ":");
        }
        points.entrySet().stream()
                .limit(NAMED_POINTS)
                .forEach(each -> lines.add(each.getKey() + ": " + describe(each.getValue())));
        if (!judged.isEmpty()) {
            lines.add(judged.entrySet().stream()
                            .map(each -> each.getKey() + " in " + each.getValue())
                            .collect(Collectors.joining(", ", "judged: ", " of " + runs + " runs"))
                    + (unjudgedStability == 0 ? "" : "; not judged: " + STABILITY + " in " + unjudgedStability));
        }
        return lines;
    }

    private static String describe(Counts counts) {
        StringBuilder text = new StringBuilder(counts.runs + " runs, " + counts.failed + " failed");
        for (int i = 0; i < REMARKS.size(); i++) {
            if (counts.remarks[i] > 0) {
                text.append(", " + counts.remarks[i] + " " + REMARKS.get(i).words());
            }
        }
        return text.toString();
    }
}
