package dev.regente.support;

import java.lang.reflect.Method;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * One call of a {@link Sweep}, from one first seed. Sweeps use parallel streams, so the current round is that of the whole JVM, and test
 * classes must not run side by side in it. Thread-safe.
 */
public final class Round implements AutoCloseable {
    private static final int ROW_DISTANCE = 1_000_003;
    private static final Deque<Round> OPEN = new ConcurrentLinkedDeque<>();

    private final Tally tally;
    private final String sweep;
    private final int first;
    private final Map<String, Rate> shares = new HashMap<>();
    private final Set<Long> missedSeeds = new HashSet<>();
    private long runs;

    private Round(Tally tally, String sweep, int first) {
        this.tally = tally;
        this.sweep = sweep;
        this.first = first;
    }

    /** Begins a round with a tally of the caller's, for tests of the sweeps themselves. */
    public static Round begin(Tally tally, String sweep, int first) {
        Round round = new Round(tally, sweep, first);
        OPEN.add(round);
        return round;
    }

    /** Each row of a parameterized sweep gets new seeds of its own, because misses with one seed count once. */
    static Round begin(Method sweep, int row) {
        int first = Seeds.readFirst();
        return begin(Tally.OF_THIS_JVM, nameOf(sweep), first == Seeds.FIXED ? first : first + row * ROW_DISTANCE);
    }

    static String nameOf(Method sweep) {
        return sweep.getDeclaringClass().getSimpleName() + "#" + sweep.getName();
    }

    static Optional<Round> current() {
        return Optional.ofNullable(OPEN.peekLast());
    }

    static Round require() {
        return current()
                .orElseThrow(() -> new IllegalStateException(
                        "no sweep is running; annotate the test method with @Sweep, and draw the seeds inside it"));
    }

    public int first() {
        return first;
    }

    boolean hasNewSeeds() {
        return first != Seeds.FIXED;
    }

    synchronized void countRun() {
        runs++;
    }

    synchronized void recordMiss(long seed, String what, Map<String, String> files) {
        missedSeeds.add(seed);
        tally.saveMiss(sweep, first, seed, what, files);
    }

    synchronized void addToShare(String name, Rate more) {
        shares.merge(name, more, Rate::plus);
    }

    /** Ends the round, and throws an {@link AssertionError} if a rate is too high. */
    @Override
    public synchronized void close() {
        OPEN.remove(this);
        if (hasNewSeeds()) {
            tally.addAndJudge(sweep, runs, missedSeeds, shares);
            return;
        }
        shares.forEach((name, share) -> {
            if (share.isAboveLimit()) {
                throw new AssertionError(name + ": " + share);
            }
        });
    }
}
