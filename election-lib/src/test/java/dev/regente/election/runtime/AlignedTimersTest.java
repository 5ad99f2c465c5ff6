package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.ManualTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests timers with the same period, which align with each other, on a manual clock. */
class AlignedTimersTest {
    private static final long PERIOD = 800;
    private static final long LATEST = PERIOD + PERIOD / 8;

    private final ManualTimers timers = new ManualTimers();
    /** Each round that ran: whether it was the main one, and the timers that fired in it. */
    private final List<String> rounds = new ArrayList<>();

    private final List<String> firedNow = new ArrayList<>();
    private final AlignedTimers aligned = new AlignedTimers(timers, PERIOD, (main, work) -> {
        firedNow.clear();
        work.run();
        rounds.add((main ? "main" : "other") + " at " + timers.now() + " " + firedNow);
    });

    /** A timer that starts again whenever it fires, as the heartbeat timer of a leader does. */
    private final class RepeatingTimer {
        final String name;
        final List<Long> firedNanos = new ArrayList<>();
        final AlignedTimers.Timer beat;

        RepeatingTimer(String name) {
            this.name = name;
            this.beat = aligned.createTimer(this::fire);
        }

        private void fire() {
            firedNanos.add(timers.now());
            firedNow.add(name);
            beat.start();
        }

        RepeatingTimer start() {
            beat.start();
            return this;
        }
    }

    @Test
    void singleTimerKeepsItsPeriod() {
        RepeatingTimer one = new RepeatingTimer("a").start();
        timers.advance(4 * PERIOD);
        assertThat(one.firedNanos).containsExactly(800L, 1600L, 2400L, 3200L);
        assertThat(rounds).allMatch(round -> round.startsWith("main"));
    }

    @Test
    void timerStartedBetweenRoundsIsDelayedUntilItAligns() {
        RepeatingTimer first = new RepeatingTimer("a").start();
        timers.advance(300);
        RepeatingTimer second = new RepeatingTimer("b").start();
        timers.advance(8 * PERIOD);
        // it starts 300 after a round; each of its periods is 900 long until it meets a main round
        assertThat(second.firedNanos).startsWith(1200L, 2100L, 3000L, 3900L, 4800L, 5600L, 6400L);
        assertThat(first.firedNanos).containsExactly(800L, 1600L, 2400L, 3200L, 4000L, 4800L, 5600L, 6400L);
        assertThat(rounds).endsWith("main at 5600 [b, a]", "main at 6400 [b, a]");
    }

    @Test
    void timerStartedJustBeforeRoundWaitsForNextOne() {
        new RepeatingTimer("a").start();
        timers.advance(PERIOD - 50);
        RepeatingTimer late = new RepeatingTimer("b").start();
        timers.advance(3 * PERIOD);
        // the next round, 50 later, would be too early; the one after it is 50 late
        assertThat(late.firedNanos).startsWith(1600L, 2400L);
    }

    @Test
    void timersStartedTogetherFireTogetherWhileAligning() {
        new RepeatingTimer("a").start();
        timers.advance(200);
        new RepeatingTimer("b").start();
        new RepeatingTimer("c").start();
        timers.advance(PERIOD + 200);
        assertThat(rounds).containsExactly("main at 800 [a]", "other at 1100 [b, c]");
    }

    @Test
    void stoppedTimerDoesNotFireEvenInCurrentRound() {
        RepeatingTimer first = new RepeatingTimer("a");
        RepeatingTimer second = new RepeatingTimer("b");
        AlignedTimers.Timer stops = aligned.createTimer(second.beat::stop);
        first.start();
        stops.start();
        second.start();
        timers.advance(PERIOD);
        assertThat(first.firedNanos).containsExactly(800L);
        assertThat(second.firedNanos).isEmpty();
        first.beat.stop();
        timers.advance(5 * PERIOD);
        assertThat(first.firedNanos).hasSize(1);
        assertThat(timers.nextNanos()).as("nothing is left running").isEqualTo(-1);
    }

    @Test
    void restartReplacesPreviousStart() {
        RepeatingTimer one = new RepeatingTimer("a").start();
        timers.advance(500);
        one.start();
        timers.advance(PERIOD);
        assertThat(one.firedNanos).containsExactly(1300L);
    }

    /** In any sequence of starts and stops, a timer is never early, and at most an eighth of its period late. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void timersAreNeverEarlyOrTooLate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Long> dueAfter = new ArrayList<>();
        List<AlignedTimers.Timer> all = new ArrayList<>();
        List<Long> started = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            int which = i;
            started.add(-1L);
            all.add(aligned.createTimer(() -> {
                dueAfter.add(timers.now() - started.get(which));
                if (random.nextInt(8) > 0) {
                    started.set(which, timers.now());
                    all.get(which).start();
                } else {
                    started.set(which, -1L);
                }
            }));
        }
        for (int step = 0; step < 2_000; step++) {
            int which = random.nextInt(all.size());
            if (random.nextInt(10) == 0) {
                all.get(which).stop();
                started.set(which, -1L);
            } else if (started.get(which) < 0) {
                started.set(which, timers.now());
                all.get(which).start();
            }
            timers.advance(random.nextInt(200));
        }
        assertThat(dueAfter).hasSizeGreaterThan(500).allMatch(after -> after >= PERIOD && after <= LATEST);
        timers.advance(2 * LATEST);
        for (int which = 0; which < all.size(); which++) {
            assertThat(started.get(which)).as("none is forgotten").matches(at -> at < 0 || timers.now() - at <= LATEST);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 800", "1, 901", "699, 1599", "700, 1600"})
    void timerJoinsTheMainRoundOnlyIfThatIsWithinItsBounds(long started, long fired) {
        new RepeatingTimer("a").start();
        timers.advance(started);
        RepeatingTimer second = new RepeatingTimer("b").start();
        timers.advance(LATEST);
        assertThat(second.firedNanos).containsExactly(fired);
    }

    @ParameterizedTest
    @CsvSource({"100, 1100", "101, 1201"})
    void timerJoinsAnotherRoundUnlessThatIsTooEarly(long after, long fired) {
        new RepeatingTimer("a").start();
        timers.advance(200);
        new RepeatingTimer("b").start();
        timers.advance(after);
        RepeatingTimer third = new RepeatingTimer("c").start();
        timers.advance(LATEST);
        assertThat(third.firedNanos).containsExactly(fired);
    }

    @Test
    void roundWithoutTimersDoesNotRun() {
        aligned.createTimer(() -> {}).start();
        timers.advance(200);
        new RepeatingTimer("b").start().beat.stop();
        timers.advance(3 * PERIOD);
        assertThat(rounds).containsExactly("main at 800 []");
    }
}
