package dev.regente.election;

import dev.regente.election.LeaderTaskRunner.Ending;
import dev.regente.election.loop.Log;
import java.util.List;
import java.util.Optional;

/**
 * Holds all work of one election while its node gives up the leadership: the {@link LeaderTask} and each {@link
 * PausableWork}. The pause begins with the constructor, which does not block, and ends with {@link #resume}.
 */
final class WorkPause {
    /** The reason for a transfer that was refused because the leader's task has not returned. */
    static final String TASK_RUNS = "the-task-has-not-returned";

    private static final Log LOG = Log.of("dev.regente.election.Election");

    private final ElectionState state;
    private final List<PausableWork> others;
    private final Thread requester;

    /** Pauses the work. That of {@code requester} is not awaited, because it may wait for the result. */
    WorkPause(ElectionState state, Thread requester) {
        this.state = state;
        this.others = List.copyOf(state.pausableWork);
        this.requester = requester;
        state.task.pause(requester);
        others.forEach(PausableWork::pause);
    }

    /** Returns whether there may be work to wait for. */
    boolean mayBlock() {
        return state.task.isRunning() || (!others.isEmpty() && state.holdsLeadership());
    }

    /** Waits for the work, and returns why the transfer must be refused if it has not ended in time. */
    Optional<String> awaitBeforeTransfer() {
        return await(Ending.TRANSFER);
    }

    /** Waits for the stop hooks even if the task is the requester. */
    void awaitBeforeStepDown() {
        state.task.stopForStepDown();
        await(Ending.STEP_DOWN);
    }

    /** Waits for the task even without a lease, because an exit of the process would cut its clean-up short. */
    void awaitBeforeLeaving() {
        await(Ending.LEAVE);
    }

    private Optional<String> await(Ending ending) {
        Optional<String> refusal = Optional.empty();
        for (PausableWork work : others) {
            Optional<String> running = work.awaitEnd(requester, state::holdsLeadership);
            if (running.isPresent()) {
                LOG.warn("The wait for the leader's work is over, so {}: {}", ending.outcomeAtLimit, running.get());
                refusal = running;
            }
        }
        return state.task.awaitReturn(requester, ending) ? refusal : Optional.of(TASK_RUNS);
    }

    void resume() {
        others.forEach(PausableWork::resume);
        state.task.resume();
    }
}
