package dev.regente.sim.sales.history;

import dev.regente.sim.sales.history.SaleCall.Answer;
import dev.regente.sim.sales.history.SaleCall.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Checks the sale counts that clients received, in a history in which no sale is voided. A count must include every
 * sale that was recorded before the client asked for the count. It must exclude sales submitted after the client
 * received the count, and must not be lower than an earlier count. This check is cheap but incomplete: only a full
 * linearizability search finds every wrong count.
 */
final class SaleCountCheck {
    /** For each sale, the earliest time at which a response proved that the sale was recorded. The array is sorted. */
    private final long[] recorded;

    /** For each sale, the start time of the first request that may have recorded the sale. The array is sorted. */
    private final long[] requested;

    SaleCountCheck(Collection<List<SaleCall>> sales) {
        recorded = findEarliestTimes(sales, SaleCall::provesRecorded, SaleCall::endNanos);
        // A request with the answer REPEAT is left out, because an earlier request had already recorded the sale.
        requested = findEarliestTimes(
                sales,
                call -> call.request() == Request.RECORD
                        && (call.answer() == Answer.DONE || call.answer() == Answer.NONE),
                SaleCall::startNanos);
    }

    private static long[] findEarliestTimes(
            Collection<List<SaleCall>> sales, Predicate<SaleCall> which, ToLongFunction<SaleCall> when) {
        return sales.stream()
                .mapToLong(calls ->
                        calls.stream().filter(which).mapToLong(when).min().orElse(Long.MAX_VALUE))
                .sorted()
                .toArray();
    }

    /** Checks the counts in the given answered requests, and returns a message for each count that cannot be right. */
    List<String> findViolations(List<SaleCall> counts) {
        List<String> faults = new ArrayList<>();
        List<SaleCall> byAnswer = counts.stream()
                .sorted(Comparator.comparingLong(SaleCall::endNanos))
                .toList();
        long highest = 0;
        int answered = 0;
        for (SaleCall count : counts.stream()
                .sorted(Comparator.comparingLong(SaleCall::startNanos))
                .toList()) {
            while (byAnswer.get(answered).endNanos() < count.startNanos()) {
                highest = Math.max(highest, byAnswer.get(answered++).count());
            }
            long least = countBelow(recorded, count.startNanos());
            long most = countBelow(requested, count.endNanos());
            if (count.count() < least) {
                faults.add("a client was told that there are " + count.count() + " sales, but " + least
                        + " were already recorded before it asked");
            } else if (count.count() > most) {
                faults.add("a client was told that there are " + count.count() + " sales, but only " + most
                        + " had been submitted by then");
            } else if (count.count() < highest) {
                faults.add("a client was told that there are " + count.count()
                        + " sales, but an earlier answer had already counted " + highest);
            }
        }
        return faults;
    }

    /** Returns how many of these sorted numbers are less than the limit. */
    private static int countBelow(long[] sorted, long limit) {
        int from = 0;
        int to = sorted.length;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (sorted[middle] < limit) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }
}
