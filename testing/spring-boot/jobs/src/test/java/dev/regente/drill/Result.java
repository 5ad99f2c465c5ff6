package dev.regente.drill;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The figures of one tool in a drill. */
record Result(Tool tool, Tally tally, Traffic traffic, List<Hit> hits) {
    /** The statements of all instances together; not numbers if no period was counted. */
    record Traffic(double perRun, double idlePerSecond) {}

    /** A fault that began while the transaction of a run was open, and how that transaction ended. */
    record Hit(Fault.Kind kind, boolean wasCommitted) {}

    /** Returns the table of docs/benchmarks/README.md, with a column for each result. */
    static String markdown(List<Result> results) {
        StringBuilder table = new StringBuilder()
                .append(row("", results, it -> it.tool.title))
                .append("|---" + "|---:".repeat(results.size()) + "|\n")
                .append(row("scheduled runs", results, it -> it.tally.runs()))
                .append(row("lost", results, it -> it.tally.lost().size()))
                .append(row("doubled", results, it -> it.tally.doubled().size()))
                .append(row("median delay", results, it -> seconds(it.tally.medianDelay())))
                .append(row("highest delay", results, it -> seconds(it.tally.highestDelay())))
                .append(row("statements per run", results, it -> decimal(it.traffic.perRun())))
                .append(row("statements per idle second", results, it -> decimal(it.traffic.idlePerSecond())));
        for (Fault.Kind kind : Fault.Kind.values()) {
            if (kind.isInRun) {
                table.append(row("the transaction hit by a " + kind.title, results, it -> it.outcomesOf(kind)));
            }
        }
        return table.toString();
    }

    private String outcomesOf(Fault.Kind kind) {
        return hits.stream()
                .filter(hit -> hit.kind() == kind)
                .map(hit -> hit.wasCommitted() ? "committed" : "rolled back")
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    private static String row(String title, List<Result> results, Function<Result, Object> cell) {
        return results.stream()
                .map(cell.andThen(String::valueOf))
                .collect(Collectors.joining(" | ", "| " + title + " | ", " |\n"));
    }

    private static String seconds(Duration time) {
        return decimal(time.toMillis() / 1000.0) + " s";
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
