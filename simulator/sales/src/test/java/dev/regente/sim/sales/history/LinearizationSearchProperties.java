package dev.regente.sim.sales.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sim.sales.history.LinearizationSearch.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

/** Compares the search with the definition, which tries every order of every subset of the unanswered calls. */
class LinearizationSearchProperties {
    private static final int MAX_CALLS = 6;

    /**
     * A call that adds to a counter and returns its new value. Random results would seldom have an order, so most
     * calls return what a counter does, and only their overlaps and a few wrong results decide.
     */
    private static Call<Integer> call(Random random, int place, int step, int counter) {
        long startNanos = Math.max(0, 2 * place - random.nextInt(5));
        long endNanos = random.nextInt(4) == 0 ? LinearizationSearch.NEVER : startNanos + random.nextInt(6);
        int result = random.nextInt(5) == 0 ? random.nextInt(counter + 2) : counter;
        boolean answered = endNanos != LinearizationSearch.NEVER;
        return new Call<>(
                "+" + step + "=" + result,
                startNanos,
                endNanos,
                before -> answered && before + step != result ? null : before + step);
    }

    @Property(tries = 2_000)
    void findsOrderIfAndOnlyIfOneExists(@ForAll long seed) {
        Random random = new Random(seed);
        List<Call<Integer>> calls = new ArrayList<>();
        int count = 1 + random.nextInt(MAX_CALLS);
        int counter = 0;
        for (int i = 0; i < count; i++) {
            int step = random.nextInt(3);
            counter += step;
            calls.add(call(random, i, step, counter));
        }
        Collections.shuffle(calls, random);
        boolean exists = hasValidOrder(calls, 0, new ArrayList<>());
        Statistics.label("three calls or more have an order")
                .collect(exists && count >= 3)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 15));

        Statistics.label("no order")
                .collect(!exists)
                .coverage(tries -> tries.check(true).percentage(share -> share >= 15));

        assertThat(LinearizationSearch.findLinearization(calls, 0, 1_000_000).outcome())
                .as("%s", calls)
                .isEqualTo(exists ? Outcome.OK : Outcome.VIOLATED);
    }

    private static boolean hasValidOrder(List<Call<Integer>> left, int state, List<Call<Integer>> before) {
        if (left.stream().noneMatch(Call::isAnswered)) {
            return true;
        }
        for (Call<Integer> next : left) {
            boolean late = before.stream().anyMatch(earlier -> next.endNanos() < earlier.startNanos());
            Integer after = late ? null : next.effect().apply(state);
            if (after != null) {
                List<Call<Integer>> rest = new ArrayList<>(left);
                rest.remove(next);
                List<Call<Integer>> order = new ArrayList<>(before);
                order.add(next);
                if (hasValidOrder(rest, after, order)) {
                    return true;
                }
            }
        }
        return false;
    }
}
