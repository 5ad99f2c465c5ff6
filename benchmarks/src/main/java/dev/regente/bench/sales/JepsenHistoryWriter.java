package dev.regente.bench.sales;

import dev.regente.sim.sales.history.SaleCall;
import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SaleCall.Request;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a history of client requests to a file, in the EDN text format of the testing tool Jepsen, so that external
 * linearizability checkers can verify the history. Each request produces two lines, one for its start and one for its
 * end, and all lines are in time order.
 *
 * <p>Each sale is modelled as a register (a single value that clients read and write) that is 0 until the sale is
 * recorded, and then 1. Recording a sale is a compare-and-set.
 *
 * <p>{@code :time} is in nanoseconds, on one clock.
 *
 * <ul>
 *   <li>Recording a sale is {@code :cas [0 1]}, or {@code :cas [1 1]} if an earlier request had recorded it.
 *   <li>An unknown outcome ends with {@code :info}, and its client continues as another {@code :process}.
 *   <li>A request that was refused as {@code not-done} is left out, so that it cannot explain why the sale exists.
 *   <li>Looking up a sale is {@code :read}. The operation {@code :count} has no {@code :sale}, and returns the number
 *       of new sales.
 * </ul>
 */
final class JepsenHistoryWriter {
    /**
     * One line of the file, with the time of its event. If one request starts at the same time as another request ends,
     * the start is written first, so that checkers treat the two requests as concurrent.
     */
    private record Line(long nanos, boolean end, String text) {}

    private final List<Line> lines = new ArrayList<>();
    /**
     * The number by which the file identifies each client; Jepsen calls it the process. A client gets a new number
     * after a request that received no answer, because the checkers expect that.
     */
    private final Map<String, Integer> processes = new HashMap<>();

    private final long began;
    private int nextProcess;

    private JepsenHistoryWriter(long began) {
        this.began = began;
    }

    /**
     * Writes {@code calls} to {@code file}. The calls may be in any order, but those of one client must not overlap in
     * time.
     */
    static void write(Path file, List<SaleCall> calls) throws IOException {
        List<SaleCall> sorted = calls.stream()
                .sorted(Comparator.comparingLong(SaleCall::startNanos))
                .toList();
        JepsenHistoryWriter history =
                new JepsenHistoryWriter(sorted.isEmpty() ? 0 : sorted.get(0).startNanos());
        sorted.forEach(history::add);
        history.lines.sort(Comparator.comparingLong(Line::nanos).thenComparing(Line::end));
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (Line line : history.lines) {
                out.write(line.text());
                out.write('\n');
            }
        }
    }

    private void add(SaleCall call) {
        int process = processes.computeIfAbsent(call.client(), client -> nextProcess++);
        String function = call.request() == Request.RECORD ? "cas" : call.request() == Request.LOOK ? "read" : "count";
        String value = switch (call.answer()) {
            case DONE, NONE -> "[0 1]";
            case REPEAT -> "[1 1]";
            case STANDS -> "1";
            case ABSENT -> "0";
            case SUM -> Long.toString(call.count());
            case VOIDED, OTHER_CONTENT ->
                throw new IllegalArgumentException(
                        "cannot write the history file: its format cannot represent the response to the request "
                                + call);
        };
        boolean answered = call.answer() != Answer.NONE;
        add(call, false, process, "invoke", function, function.equals("cas") ? value : "nil");
        add(call, true, process, answered ? "ok" : "info", function, value);
        if (!answered) {
            processes.remove(call.client());
        }
    }

    private void add(SaleCall call, boolean end, int process, String type, String function, String value) {
        long nanos = end ? call.endNanos() : call.startNanos();
        String sale = call.sale().isEmpty() ? "" : ", :sale \"" + call.sale() + "\"";
        lines.add(new Line(
                nanos,
                end,
                "{:process " + process + ", :type :" + type + ", :f :" + function + ", :value " + value + sale
                        + ", :time " + (nanos - began) + "}"));
    }
}
