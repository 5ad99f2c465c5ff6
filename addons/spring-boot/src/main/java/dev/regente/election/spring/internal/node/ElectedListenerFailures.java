package dev.regente.election.spring.internal.node;

import dev.regente.election.Lead;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.LeadershipEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Decides what follows when a listener of {@link LeadershipEvent.Elected} throws. The first time, the instance steps down
 * at once. After that it leads for a growing time first, because the listener may fail on every instance: no other work
 * would run then, and each stop of a listener container would return its prefetched messages.
 *
 * <p>Used on the callback thread, but any thread may call {@link #describeFailure}.
 */
public final class ElectedListenerFailures {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    private static final Delays SHORT = new Delays(Duration.ofSeconds(2), Duration.ofMinutes(1));
    /** The delays of an instance with components, which protect the queues of its listener containers. */
    private static final Delays LONG = new Delays(Duration.ofMinutes(1), Duration.ofDays(1));

    private static final int MAX_TEXT = 300;

    private record Delays(Duration first, Duration longest) {
        Duration after(@Nullable Duration previous) {
            return previous == null ? first : Collections.min(List.of(previous.multipliedBy(2), longest));
        }
    }

    private final Runnable stepDown;
    private final BooleanSupplier hasComponents;
    private final Runnable countFailure;
    private final Function<Duration, CompletableFuture<?>> timers;
    /** The last delay that has run out since the listeners last succeeded, or null. */
    private volatile @Nullable Duration lastDelay;

    private @Nullable CompletableFuture<?> timer;
    private volatile @Nullable String failure;

    /** Creates the rule. {@code countFailure} counts in the metrics a failure that the election does not see. */
    public ElectedListenerFailures(Runnable stepDown, BooleanSupplier hasComponents, Runnable countFailure) {
        this(
                stepDown,
                hasComponents,
                countFailure,
                time -> new CompletableFuture<>().completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS));
    }

    ElectedListenerFailures(
            Runnable stepDown,
            BooleanSupplier hasComponents,
            Runnable countFailure,
            Function<Duration, CompletableFuture<?>> timers) {
        this.hasComponents = hasComponents;
        this.stepDown = stepDown;
        this.countFailure = countFailure;
        this.timers = timers;
    }

    /** Calls the listeners. Rethrows their first failure since a success, so that the election steps down. */
    public void callListeners(Lead lead, Runnable listeners) {
        try {
            listeners.run();
            failure = null;
            lastDelay = null;
        } catch (Throwable e) {
            boolean isFirst = failure == null;
            failure = NestedExceptionUtils.getMostSpecificCause(e).toString();
            if (isFirst) {
                throw e;
            }
            stepDownLater(lead, e);
        }
    }

    private void stepDownLater(Lead lead, Throwable thrown) {
        Duration delay = (hasComponents.getAsBoolean() ? LONG : SHORT).after(lastDelay);
        LOG.error(
                "a listener of LeadershipEvent.Elected has failed again. This instance runs its other work, and steps"
                        + " down in {} to let another instance try",
                delay.toMinutes() == 0 ? delay.toSeconds() + " s" : delay.toMinutes() + " min",
                thrown);
        timer = timers.apply(delay);
        var unused = timer.thenRun(() -> {
            if (lead.isValid()) {
                lastDelay = delay;
                LOG.warn("this instance steps down, because its listener of LeadershipEvent.Elected has failed");
                stepDown.run();
            }
        });
        countFailure.run();
    }

    /** Releases the timer, which would keep a closed application context in memory. */
    public void onRevoked() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    /** Returns the exception of the listeners in one line, unless they succeeded at this instance's last election. */
    public Optional<String> describeFailure() {
        return Optional.ofNullable(failure)
                .flatMap(text -> text.lines().findFirst())
                .map(line -> line.substring(0, Math.min(line.length(), MAX_TEXT)));
    }
}
