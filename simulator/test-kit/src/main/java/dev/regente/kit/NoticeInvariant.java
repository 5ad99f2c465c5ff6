package dev.regente.kit;

import dev.regente.election.kernel.Notice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.shrink.DeltaDebugging;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A condition on all notices of one type, as {@link SimulatedCluster#invariant} takes it. Supplies its checkers. */
record NoticeInvariant<N extends Notice>(String name, Class<N> type, Predicate<List<N>> holds)
        implements Supplier<Checker> {

    private static final int MAX_TRIES = 500;

    @Override
    public Checker get() {
        List<N> history = new ArrayList<>();
        return (occurrence, world) -> occurrence.notices().stream()
                .filter(type::isInstance)
                .forEach(notice -> {
                    history.add(type.cast(notice));
                    Invariants.findFailure(holds, Collections.unmodifiableList(history))
                            .ifPresent(thrown -> world.violation(name, occurrence.node(), "after " + notice + thrown));
                });
    }

    /**
     * Returns the few notices of a failed run that are enough to break this invariant, such as both sales of one seat.
     * Returns none if they cannot be found quickly.
     */
    List<Notice> findCulprits(List<Notice> published) {
        List<N> history =
                published.stream().filter(type::isInstance).map(type::cast).toList();
        int last = history.size() - 1;
        // The last event may have published further notices after the one that broke the invariant.
        while (last >= 0 && !isBrokenBy(history.subList(0, last), history.get(last))) {
            last--;
        }
        if (last < 0) {
            return List.of();
        }
        N breaking = history.get(last);
        AtomicInteger tries = new AtomicInteger();
        List<Notice> culprits = new ArrayList<>(DeltaDebugging.minimize(
                history.subList(0, last),
                earlier -> isBrokenBy(earlier, breaking),
                () -> tries.incrementAndGet() <= MAX_TRIES));
        culprits.add(breaking);
        return tries.get() <= MAX_TRIES ? culprits : List.of();
    }

    private boolean isBrokenBy(List<N> earlier, N next) {
        List<N> all = new ArrayList<>(earlier);
        all.add(next);
        try {
            return !passes(all) && (earlier.isEmpty() || passes(earlier));
        } catch (RuntimeException e) {
            return false; // the condition was written for complete histories
        }
    }

    private boolean passes(List<N> history) {
        try {
            return holds.test(history);
        } catch (AssertionError e) {
            return false;
        }
    }
}
