package dev.regente.election;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Gives a leader time to stop its work after its wall clock has jumped ahead; see {@link ElectionBuilder#onClockJump}.
 */
@FunctionalInterface
public interface ClockJumpHandler {
    /**
     * Is called on the event loop, just before the {@link Lead} becomes invalid, and must not block. A further jump
     * causes a further call, with less time left.
     *
     * @param jump by how much the wall clock has jumped
     * @param leaseLeft what is left of the lease even if the machine was suspended for the whole jump. It is void once
     *     the leadership is revoked
     * @return a stage that completes when the leader's work has stopped
     */
    CompletionStage<?> stopWork(Duration jump, Duration leaseLeft);
}
