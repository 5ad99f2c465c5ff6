package dev.regente.sim.sales.history;

import dev.regente.sim.sales.history.LinearizationSearch.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Records all requests to one sales service, and checks that the history is linearizable. That means that one
 * sequential order of the requests explains every answer, and respects the order of requests that did not overlap. In a
 * linearizable history no acknowledged sale is lost or duplicated.
 *
 * <p>Sales are independent, so the history is checked one sale at a time. A request for the total reads all sales at
 * one moment, so a history with such requests is also checked as a whole. That check is too expensive for a long
 * history. In that case, the caller should add each total with only its number of sales, and with {@link
 * SaleCall#UNKNOWN_AMOUNT} as its sum. {@link SaleCountCheck} checks these numbers cheaply.
 *
 * <p>This class is thread-safe. Each check has a budget that limits its time and memory, and reports {@link
 * Outcome#UNKNOWN} if the budget was not enough.
 */
public final class SalesHistory {
    /**
     * The default budget of a check. A check builds a sequential order one request at a time, and the budget is the
     * maximum number of such incomplete orders that it may try. The budget applies separately to each sale and to the
     * whole history.
     */
    public static final int BUDGET = 200_000;

    private static final int MAX_NAMED = 12;

    private final Map<String, List<SaleCall>> bySale = new TreeMap<>();
    private final List<SaleCall> totals = new ArrayList<>();
    private final List<SaleCall> counts = new ArrayList<>();

    /**
     * The result of a check, with details.
     *
     * @param faults one line for each violation, and for each search that exceeded the budget, with the requests
     *     involved
     * @param tried the number of incomplete sequential orders that the check tried
     */
    public record Judgement(Outcome outcome, List<String> faults, long tried) {
        public Judgement {
            faults = List.copyOf(faults);
        }
    }

    /** The state of one sale. */
    private record SaleState(boolean exists, long cents, boolean voided) {
        static final SaleState ABSENT = new SaleState(false, 0, false);

        /** Returns the state after the request, or null if the request's answer is impossible in this state. */
        SaleState apply(SaleCall call) {
            boolean fits = switch (call.answer()) {
                case DONE -> call.request() == SaleCall.Request.RECORD ? !exists : exists && !voided;
                case REPEAT -> exists && (call.request() == SaleCall.Request.RECORD ? cents == call.cents() : voided);
                case OTHER_CONTENT -> exists && cents != call.cents();
                case STANDS -> exists && !voided && amountMatches(call);
                case VOIDED -> exists && voided && amountMatches(call);
                case ABSENT -> !exists;
                case SUM, NONE -> true;
            };
            if (!fits) {
                return null;
            }
            return switch (call.request()) {
                case RECORD -> exists ? this : new SaleState(true, call.cents(), false);
                case VOID -> exists ? new SaleState(true, cents, true) : this;
                case LOOK, TOTAL -> this;
            };
        }

        private boolean amountMatches(SaleCall call) {
            return call.cents() == SaleCall.UNKNOWN_AMOUNT || call.cents() == cents;
        }
    }

    /** The state of all sales. The map is never changed. */
    private record AllSalesState(Map<String, SaleState> sales, long count, long cents) {
        AllSalesState apply(SaleCall call) {
            if (call.request() == SaleCall.Request.TOTAL) {
                return call.count() == count && call.cents() == cents ? this : null;
            }
            SaleState before = sales.getOrDefault(call.sale(), SaleState.ABSENT);
            SaleState after = before.apply(call);
            if (after == null || after.equals(before)) {
                return after == null ? null : this;
            }
            Map<String, SaleState> changed = new HashMap<>(sales);
            changed.put(call.sale(), after);
            int sign = after.voided() ? -1 : 1;
            return new AllSalesState(changed, count + sign, cents + sign * after.cents());
        }

        @Override
        public String toString() {
            return count + " sales, " + cents + " cents";
        }
    }

    /** Adds a request. Requests may be added in any order. */
    public synchronized void add(SaleCall call) {
        if (call.request() == SaleCall.Request.TOTAL) {
            (call.cents() == SaleCall.UNKNOWN_AMOUNT ? counts : totals).add(call);
        } else {
            bySale.computeIfAbsent(call.sale(), id -> new ArrayList<>()).add(call);
        }
    }

    /** Returns all requests, in no particular order. */
    public synchronized List<SaleCall> calls() {
        List<SaleCall> all = new ArrayList<>(totals);
        all.addAll(counts);
        bySale.values().forEach(all::addAll);
        return all;
    }

    /** Returns the ids of all sales that occur in at least one request. */
    public synchronized List<String> saleIds() {
        return List.copyOf(bySale.keySet());
    }

    /** Returns the number of sales for which at least one answer proves that they were recorded. */
    public synchronized long countRecordedSales() {
        return bySale.values().stream()
                .filter(calls -> calls.stream().anyMatch(SaleCall::provesRecorded))
                .count();
    }

    /** Checks the history with the default budget. */
    public Judgement checkLinearizability() {
        return checkLinearizability(BUDGET);
    }

    /**
     * Checks whether the history is linearizable.
     *
     * @param budget the maximum number of incomplete sequential orders to try for each sale, and for the whole history
     */
    public synchronized Judgement checkLinearizability(int budget) {
        ResultCollector verdicts = new ResultCollector();
        bySale.forEach((sale, calls) -> verdicts.addSearchResult(
                "sale " + sale,
                calls,
                LinearizationSearch.findLinearization(
                        calls.stream()
                                .map(call -> SalesHistory.<SaleState>toSearchCall(call, entry -> entry.apply(call)))
                                .toList(),
                        SaleState.ABSENT,
                        budget)));
        if (!totals.isEmpty() && verdicts.worst == Outcome.OK) {
            List<Call<AllSalesState>> all = new ArrayList<>();
            bySale.values()
                    .forEach(calls -> calls.forEach(call -> all.add(toSearchCall(call, book -> book.apply(call)))));
            totals.forEach(call -> all.add(toSearchCall(call, book -> book.apply(call))));
            verdicts.addSearchResult(
                    "all sales",
                    List.of(),
                    LinearizationSearch.findLinearization(all, new AllSalesState(Map.of(), 0, 0), budget));
        }
        new SaleCountCheck(bySale.values()).findViolations(counts).forEach(verdicts::addViolation);
        return new Judgement(verdicts.worst, verdicts.faults, verdicts.tried);
    }

    private static <S> Call<S> toSearchCall(SaleCall call, UnaryOperator<S> effect) {
        boolean answered = call.answer() != SaleCall.Answer.NONE;
        return new Call<>(call, call.startNanos(), answered ? call.endNanos() : LinearizationSearch.NEVER, effect);
    }

    /** Combines the results of several searches into the worst outcome and a list of messages. */
    private static final class ResultCollector {
        private Outcome worst = Outcome.OK;
        private final List<String> faults = new ArrayList<>();
        private long tried;

        void addViolation(String fault) {
            worst = Outcome.VIOLATED;
            faults.add(fault);
        }

        void addSearchResult(String what, List<SaleCall> calls, LinearizationSearch.Result<?> result) {
            tried += result.tried();
            if (result.outcome() == Outcome.OK) {
                return;
            }
            boolean violated = result.outcome() == Outcome.VIOLATED;
            worst = violated || worst == Outcome.VIOLATED ? Outcome.VIOLATED : Outcome.UNKNOWN;
            StringBuilder line = new StringBuilder(what)
                    .append(
                            violated
                                    ? ": no sequential order of the requests explains the answers that the clients"
                                            + " got (not linearizable)"
                                    : ": linearizability was not decided within the budget of search steps")
                    .append("; the longest valid order leads to the state ")
                    .append(result.state())
                    .append("; requests that had to come next but do not fit that state:");
            result.stuck().stream()
                    .limit(MAX_NAMED)
                    .forEach(call -> line.append(" <").append(call.what()).append('>'));
            if (!calls.isEmpty()) {
                line.append("; all requests for this sale:");
                calls.stream()
                        .limit(MAX_NAMED)
                        .forEach(call -> line.append(" <").append(call).append('>'));
                line.append(calls.size() > MAX_NAMED ? " and " + (calls.size() - MAX_NAMED) + " more" : "");
            }
            faults.add(line.toString());
        }
    }
}
