package dev.regente.election.runtime;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.platform.LoopTimer;
import dev.regente.election.platform.Timers;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node from being a candidate after its {@code onElected} or its task has failed. The wait only gives the other
 * nodes precedence, so it ends early if they do not lead either. Used on the event loop only.
 */
public final class FailureBackOff {
    /**
     * The wait ends once nobody has led for this long. The times are added up, because another node that keeps failing
     * would otherwise keep this one out.
     */
    public static final Duration MAX_LEADERLESS = Duration.ofSeconds(4);

    /**
     * A failure of the application.
     *
     * @param callback the name of the builder's method that was given the failed code
     * @param exception one line that describes the exception
     * @param pause the longest wait
     */
    public record Failure(String callback, String exception, Duration pause) {
        private static final int MAX_TEXT = 300;

        public static String describe(Throwable thrown) {
            String text = thrown.toString().lines().findFirst().orElse("");
            return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
        }
    }

    private final Timers timers;
    private final Consumer<@Nullable String> objection;
    private final LoopTimer end;
    private final LoopTimer leaderlessEnd;
    private @Nullable Failure failure;
    private long leaderlessLeftNanos;

    /** Creates a back-off that does not wait yet. {@code objection} gets why the node is no candidate, or null. */
    public FailureBackOff(Timers timers, Consumer<@Nullable String> objection) {
        this.timers = timers;
        this.objection = objection;
        this.end = timers.createTimer(this::endWait);
        this.leaderlessEnd = timers.createTimer(this::endWait);
    }

    /** Makes this leader no candidate. The time counts from the end of its leadership, which waits for its other work. */
    public void begin(Failure next) {
        failure = next;
        leaderlessLeftNanos = MAX_LEADERLESS.toNanos();
        end.stop();
        leaderlessEnd.stop();
        objection.accept(next.callback() + " has failed");
    }

    public void onLeaderChanged(boolean hasLeader) {
        if (failure == null) {
            return;
        }
        if (!end.isStarted()) {
            end.start(failure.pause().toNanos());
        }
        if (hasLeader && leaderlessEnd.isStarted()) {
            leaderlessLeftNanos = leaderlessEnd.dueNanos() - timers.now();
            leaderlessEnd.stop();
        } else if (!hasLeader && !leaderlessEnd.isStarted()) {
            leaderlessEnd.start(leaderlessLeftNanos);
        }
    }

    private void endWait() {
        stop();
        objection.accept(null);
    }

    public void stop() {
        failure = null;
        end.stop();
        leaderlessEnd.stop();
    }

    /** Adds the exception and the time that is left, while this node waits. */
    public Explanation addDetails(Explanation state) {
        if (failure == null) {
            return state;
        }
        long left = end.isStarted()
                ? end.dueNanos() - timers.now()
                : failure.pause().toNanos();
        if (leaderlessEnd.isStarted()) {
            left = Math.min(left, leaderlessEnd.dueNanos() - timers.now());
        }
        String detail = failure.callback() + "Failed";
        return (state.detail(detail).isPresent() ? state : state.with(detail, failure.exception()))
                .with("backOffMillis", Math.max(0, left / 1_000_000));
    }
}
