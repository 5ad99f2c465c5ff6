package dev.regente.election.spring.internal.components;

import static dev.regente.election.spring.internal.components.ListenerMethod.readField;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Pauses the consumers of one container after a fencing refusal, because brokers limit the deliveries of a message. A
 * pause ends when the container begins to stop, as it does soon after the leadership is lost. Thread-safe.
 */
final class RefusalPauses {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long LONGEST_RETRY_MILLIS = 3_000;
    private static final int RETRIES_PER_WARNING = 20;
    private static final long FIRST_RETURN_SECONDS = 5;
    private static final long LONGEST_RETURN_SECONDS = 1_280;
    private static final String REMEDY = "Check that the fence belongs to the application's election, and see"
            + " \"Tokens have started again\" in docs/library/troubleshooting.md";

    private final String id;
    private final SmartLifecycle container;
    private volatile long returnSeconds = FIRST_RETURN_SECONDS;

    RefusalPauses(String id, SmartLifecycle container) {
        this.id = id;
        this.container = container;
    }

    /** Holds a delivery before its next attempt, which counts from 1. Returns false if the container begins to stop. */
    boolean pauseBeforeRetry(int retry, Throwable refusal) {
        boolean runs = pause(Duration.ofMillis(Math.min(LONGEST_RETRY_MILLIS, POLL.toMillis() * retry * retry)));
        if (runs && retry % RETRIES_PER_WARNING == 1) {
            LOG.warn(
                    "the listener '{}' holds a message and tries it again every few seconds, because a fence refuses its handler: {}. {}",
                    id,
                    NestedExceptionUtils.getMostSpecificCause(refusal).getMessage(),
                    REMEDY);
        }
        return runs;
    }

    /** Pauses a consumer that returns the message to its broker, twice as long each time until {@link #reset}. */
    void pauseBeforeRedelivery() {
        long seconds = returnSeconds;
        if (!pause(Duration.ofSeconds(seconds))) {
            reset();
            return;
        }
        returnSeconds = Math.min(2 * seconds, LONGEST_RETURN_SECONDS);
        LOG.warn(
                "the listener '{}' can lose a message whose handler a fence refuses: it still runs after a refusal and a"
                        + " pause of {} s, and the broker limits the deliveries of a message. {}",
                id,
                seconds,
                REMEDY);
    }

    void reset() {
        returnSeconds = FIRST_RETURN_SECONDS;
    }

    private boolean pause(Duration time) {
        long began = System.nanoTime();
        if (isStopping()) {
            return false;
        }
        do {
            if (LeaderOnlyComponent.hasElapsed(time, began)) {
                return true;
            }
            LockSupport.parkNanos(POLL.toNanos());
        } while (!isStopping());
        // Let the container cancel its consumer first, or the returned message would come straight back.
        LockSupport.parkNanos(POLL.toNanos());
        return false;
    }

    private boolean isStopping() {
        // During its blocking stop(), a container of RabbitMQ still runs, but is no longer active.
        return !container.isRunning()
                || Boolean.FALSE.equals(readField(container, "active"))
                || Thread.currentThread().isInterrupted();
    }
}
