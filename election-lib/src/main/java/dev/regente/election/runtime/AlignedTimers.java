package dev.regente.election.runtime;

import dev.regente.election.platform.LoopTimer;
import dev.regente.election.platform.Timers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Timers that have the same period and fire together, so that the heartbeats of many elections can be sent in one
 * network frame. A set of timers that fire together is a <em>round</em>. All timers eventually join one round, the
 * <em>main round</em>. To get there, a timer may fire up to an eighth of the period late each time; once it has joined,
 * it keeps its period exactly. A timer never fires early. Used on the event loop only.
 */
final class AlignedTimers {
    private static final int STEPS = 8;

    /** Runs the timers of one round. */
    interface RoundRunner {
        /**
         * Runs the task while the loop's clock is frozen. {@code main} is true for the main round, which all timers
         * join eventually.
         */
        void run(boolean main, Runnable work);
    }

    private final Timers timers;
    private final long period;
    private final RoundRunner roundRunner;
    private final Round main;
    private final List<Round> otherRounds = new ArrayList<>();
    private Round firingRound;

    AlignedTimers(Timers timers, long periodNanos, RoundRunner roundRunner) {
        this.timers = timers;
        this.period = periodNanos;
        this.roundRunner = roundRunner;
        this.main = new Round();
    }

    long periodNanos() {
        return period;
    }

    /** Creates a stopped timer. */
    Timer createTimer(Runnable action) {
        return new Timer(action);
    }

    /** A set of timers that fire together. */
    private final class Round {
        private final Set<Timer> members = new LinkedHashSet<>();
        private final LoopTimer timer = timers.createTimer(this::fire);

        private void fire() {
            firingRound = this;
            try {
                roundRunner.run(this == main, this::fireAll);
            } finally {
                firingRound = null;
            }
        }

        private void fireAll() {
            if (this != main) {
                otherRounds.remove(this);
            }
            for (Timer each : List.copyOf(members)) {
                if (each.round != this) {
                    // An earlier timer of this round has stopped this timer.
                    continue;
                }
                if (each.skipsNextFiring) {
                    each.skipsNextFiring = false;
                } else {
                    each.stop();
                    each.action.run();
                }
            }
            if (this == main && !members.isEmpty()) {
                timer.start(period);
            }
        }

        private boolean isDueBetween(long least, long most) {
            long left = timer.dueNanos() - timers.now();
            return left >= least && left <= most;
        }
    }

    /** A reusable timer with the common period. */
    final class Timer {
        private final Runnable action;
        private Round round;
        private boolean skipsNextFiring;

        private Timer(Runnable action) {
            this.action = action;
        }

        /**
         * Starts this timer, so that it fires once, one period from now or up to an eighth of a period later. If the
         * timer is already running, it is restarted.
         */
        void start() {
            stop();
            if (firingRound == main) {
                join(main);
            } else if (main.members.isEmpty()) {
                main.timer.start(period);
                join(main);
            } else if (main.isDueBetween(Long.MIN_VALUE, period / STEPS)) {
                // The main round is about to fire, which is too early for this timer. Skip that firing, and fire with
                // the following one.
                skipsNextFiring = true;
                join(main);
            } else if (main.isDueBetween(period, period + period / STEPS)) {
                join(main);
            } else {
                join(findOrCreateOtherRound());
            }
        }

        /**
         * Returns a round that fires as late as allowed, so that each restart moves the timer closer to the main
         * round.
         */
        private Round findOrCreateOtherRound() {
            for (Round other : otherRounds) {
                if (other.isDueBetween(period, period + period / STEPS)) {
                    return other;
                }
            }
            Round created = new Round();
            created.timer.start(period + period / STEPS);
            otherRounds.add(created);
            return created;
        }

        private void join(Round joined) {
            round = joined;
            joined.members.add(this);
        }

        void stop() {
            if (round != null) {
                round.members.remove(this);
                if (round.members.isEmpty() && round != firingRound) {
                    round.timer.stop();
                    otherRounds.remove(round);
                }
                round = null;
            }
            skipsNextFiring = false;
        }
    }
}
