package dev.regente.sim.sales.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Searches for a linearization: a sequential order of concurrent requests that explains every answer. The algorithm is
 * Wing and Gong's, with Lowe's cache of visited states. A request takes effect at one moment between its start and its
 * answer. A request without an answer takes effect at any moment after its start, or never. If one request is answered
 * at the same instant at which another starts, the two count as concurrent.
 *
 * <p>The search builds a prefix of a possible linearization, one request at a time, and backtracks when no request can
 * follow. Its budget is the maximum number of prefixes that it may visit. If the budget is exceeded, the outcome is
 * {@code UNKNOWN}; otherwise the result is exact. Time and memory grow with the budget. The search runs on one thread,
 * and depends only on its input.
 *
 * @param <S> the state of the system that the requests act on; an immutable value with {@code equals}
 */
final class LinearizationSearch<S> {
    /** The value of {@code endNanos} for a request that was never answered. */
    static final long NEVER = Long.MAX_VALUE;

    /**
     * A request.
     *
     * @param what the caller's description of the request, which the search does not use
     * @param startNanos the time when it was sent
     * @param endNanos the time of its answer; {@link #NEVER} if there was none
     * @param effect returns the state after the request, or null if the request's answer is impossible in the given
     *     state
     */
    record Call<S>(Object what, long startNanos, long endNanos, UnaryOperator<S> effect) {
        boolean isAnswered() {
            return endNanos != NEVER;
        }
    }

    /**
     * The result of a search.
     *
     * @param tried the number of prefixes visited
     * @param stuck if there is no linearization, the requests that had to come next after the longest prefix but whose
     *     answers were impossible at that point
     * @param state the state after the longest prefix
     */
    record Result<S>(Outcome outcome, int tried, List<Call<S>> stuck, S state) {}

    private record VisitedState<S>(BitSet done, S state) {}

    /** A prefix of a possible linearization: its last request, the state after it, and the requests that may follow. */
    private static final class Prefix<S> {
        final S state;
        final int call;
        final List<Integer> candidates;
        int position;

        Prefix(S state, int call, List<Integer> candidates) {
            this.state = state;
            this.call = call;
            this.candidates = candidates;
        }
    }

    private final List<Call<S>> calls;
    private final BitSet done = new BitSet();
    private final Set<VisitedState<S>> tried = new HashSet<>();
    private int unplaced;
    private int fewestUnplaced = Integer.MAX_VALUE;
    private Prefix<S> longest;

    private LinearizationSearch(List<Call<S>> history) {
        calls = new ArrayList<>(history);
        calls.sort(Comparator.<Call<S>>comparingLong(Call::startNanos).thenComparingLong(Call::endNanos));
        unplaced = (int) calls.stream().filter(Call::isAnswered).count();
    }

    /**
     * Searches for a linearization.
     *
     * @param budget the maximum number of prefixes to visit
     */
    static <S> Result<S> findLinearization(List<Call<S>> history, S initial, int budget) {
        return new LinearizationSearch<S>(history).search(initial, budget);
    }

    private Result<S> search(S initial, int budget) {
        Deque<Prefix<S>> path = new ArrayDeque<>();
        path.push(new Prefix<>(initial, -1, findCandidates()));
        while (!path.isEmpty()) {
            Prefix<S> top = path.peek();
            if (unplaced < fewestUnplaced) {
                fewestUnplaced = unplaced;
                longest = top;
            }
            if (unplaced == 0) {
                return createResult(Outcome.OK);
            }
            if (tried.size() >= budget) {
                return createResult(Outcome.UNKNOWN);
            }
            if (top.position == top.candidates.size()) {
                path.pop();
                removeRequestFromPrefix(top.call);
            } else {
                Prefix<S> extended = tryAppendRequest(top, top.candidates.get(top.position++));
                if (extended != null) {
                    path.push(extended);
                }
            }
        }
        return createResult(Outcome.VIOLATED);
    }

    private Result<S> createResult(Outcome outcome) {
        List<Call<S>> stuck = outcome == Outcome.OK
                ? List.of()
                : longest.candidates.stream()
                        .map(calls::get)
                        .filter(Call::isAnswered)
                        .toList();
        return new Result<>(outcome, tried.size(), stuck, longest.state);
    }

    /**
     * Appends a request to a prefix, and returns the longer prefix. Returns null if the request's answer is impossible
     * at that point, or if the longer prefix need not be explored, for example because its state was visited before.
     */
    private Prefix<S> tryAppendRequest(Prefix<S> from, int index) {
        Call<S> call = calls.get(index);
        S after = call.effect().apply(from.state);
        // A request without an answer and without an effect may as well be left out.
        if (after == null || (!call.isAnswered() && after.equals(from.state))) {
            return null;
        }
        done.set(index);
        if (!tried.add(new VisitedState<>((BitSet) done.clone(), after))) {
            done.clear(index);
            return null;
        }
        unplaced -= call.isAnswered() ? 1 : 0;
        return new Prefix<>(after, index, findCandidates());
    }

    private void removeRequestFromPrefix(int index) {
        if (index >= 0) {
            done.clear(index);
            unplaced += calls.get(index).isAnswered() ? 1 : 0;
        }
    }

    /**
     * Returns the requests that can come next: those that started before any remaining request was answered. Requests
     * without an answer are sorted last.
     */
    private List<Integer> findCandidates() {
        List<Integer> candidates = new ArrayList<>();
        long firstAnswer = NEVER;
        for (int i = done.nextClearBit(0); i < calls.size(); i = done.nextClearBit(i + 1)) {
            Call<S> call = calls.get(i);
            if (call.startNanos() > firstAnswer) {
                break;
            }
            firstAnswer = Math.min(firstAnswer, call.endNanos());
            candidates.add(i);
        }
        candidates.sort(Comparator.comparingLong(i -> calls.get(i).endNanos()));
        return candidates;
    }
}
