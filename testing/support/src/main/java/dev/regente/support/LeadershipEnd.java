package dev.regente.support;

import static dev.regente.support.LeadershipEnd.Work.FAKE;
import static dev.regente.support.LeadershipEnd.Work.PROGRAM;
import static dev.regente.support.LeadershipEnd.Work.SIMULATED;
import static dev.regente.support.LeadershipEnd.Work.SPRING;
import static dev.regente.support.LeadershipEnd.Work.TASK;

import java.util.List;
import java.util.stream.Stream;

/**
 * The table of each cause that ends the leader's work, what must follow, and the kinds of work that can meet it. The
 * classes named {@code LeadershipEndIT} run its columns, in the modules that have them.
 */
public enum LeadershipEnd {
    CLOSE(Outcome.SUCCESSOR_WAITS, TASK, SPRING, PROGRAM, FAKE),
    TRANSFER(Outcome.SUCCESSOR_WAITS, TASK, SPRING, FAKE, SIMULATED),
    REMOVAL(Outcome.SUCCESSOR_WAITS, TASK, SPRING, PROGRAM, SIMULATED),
    PREEMPTION(Outcome.SUCCESSOR_WAITS, TASK, SPRING, SIMULATED),
    ELIGIBILITY(Outcome.SUCCESSOR_WAITS, TASK, SPRING, FAKE),
    LOST_LEASE(Outcome.NOBODY_WAITS, TASK, SPRING, PROGRAM, FAKE, SIMULATED),
    BLOCKED_EVENT_LOOP(Outcome.NOBODY_WAITS, TASK, SPRING),
    REFUSED_TRANSFER(Outcome.STARTS_AGAIN, TASK, SPRING, PROGRAM, SIMULATED);

    /** {@code whileLeader}, a Spring component, {@code regente run}, {@code FakeElection} and {@code SimulatedApplication}. */
    public enum Work {
        TASK,
        SPRING,
        PROGRAM,
        FAKE,
        SIMULATED
    }

    /** What follows after the work was asked to stop. */
    public enum Outcome {
        /** The leadership lasts until the work has ended, and then moves. */
        SUCCESSOR_WAITS,
        /** The leadership ends without waiting for the work. */
        NOBODY_WAITS,
        /** The leadership stays, and the work starts again once it has ended. */
        STARTS_AGAIN
    }

    private final Outcome outcome;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Work> kinds;

    LeadershipEnd(Outcome outcome, Work... kinds) {
        this.outcome = outcome;
        this.kinds = List.of(kinds);
    }

    /** Returns what must follow. */
    public Outcome outcome() {
        return outcome;
    }

    /** Returns the causes that this kind of work can meet. */
    public static Stream<LeadershipEnd> of(Work kind) {
        return Stream.of(values()).filter(end -> end.kinds.contains(kind));
    }
}
