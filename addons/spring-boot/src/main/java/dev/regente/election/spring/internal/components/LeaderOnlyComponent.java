package dev.regente.election.spring.internal.components;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * Controls one lifecycle bean or listener container that runs only on the leader. In each leadership a dedicated thread
 * starts, watches and stops it, so that a hanging call delays neither the election nor other components. One thread at
 * a time may call {@link #start} and {@link #stop}; any thread may query the health.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
final class LeaderOnlyComponent {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    private final String name;
    /** Supplies the bean. A refresh-scoped bean is a new object after each refresh. */
    private final Supplier<Lifecycle> source;

    private final List<String> dependencies;

    /** The object that was started last, and so must be stopped. */
    private volatile Lifecycle bean;

    private volatile CountDownLatch stopRequest = new CountDownLatch(0);
    private volatile boolean hasStarted;
    private volatile boolean hasEnded;
    private volatile @Nullable String failure;
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);
    /**
     * The thread that is inside the bean's {@code start} and has not been interrupted. This field and {@link
     * #startBegan} are guarded by {@code this}.
     */
    private @Nullable Thread starter;

    private long startBegan;

    LeaderOnlyComponent(String name, Supplier<Lifecycle> source, List<String> dependencies) {
        this.name = name;
        this.source = source;
        this.dependencies = dependencies;
        this.bean = source.get();
    }

    String name() {
        return name;
    }

    int phase() {
        return bean instanceof Phased phased ? phased.getPhase() : 0;
    }

    boolean dependsOn(String beanName) {
        return dependencies.contains(beanName);
    }

    /** Returns whether the bean should be running: its start has been requested, and its stop has not. */
    boolean shouldRun() {
        return stopRequest.getCount() > 0;
    }

    /** Returns whether the bean has started successfully in the current leadership. */
    boolean hasStarted() {
        return shouldRun() && hasStarted;
    }

    /** Returns whether the bean has stopped by itself or was stopped by the application. It is not restarted then. */
    boolean hasEnded() {
        return shouldRun() && hasEnded;
    }

    /** Returns the error that keeps the bean from running although it should. */
    Optional<String> failure() {
        return shouldRun() ? Optional.ofNullable(failure) : Optional.empty();
    }

    /**
     * Returns whether the bean has finished stopping. If the bean's {@code stop} method threw an exception, the bean
     * counts as stopped once its {@code isRunning} returns false.
     */
    boolean hasStopped() {
        return isStopComplete(stopped);
    }

    private boolean isStopComplete(CompletableFuture<Void> stop) {
        return stop.isDone() && !(stop.isCompletedExceptionally() && bean.isRunning());
    }

    /**
     * Starts the bean in the background, and retries after each failure until {@link #stop}. The component must be
     * stopped.
     */
    void start(Runnable onChange) {
        hasStarted = false;
        hasEnded = false;
        failure = null;
        stopRequest = new CountDownLatch(1);
        startControlThread(onChange);
    }

    /** Requests a stop, and returns at once. If the bean is still starting, it is stopped after its start has ended. */
    void stop() {
        stopRequest.countDown();
    }

    /**
     * Stops the bean if it should not be running but other code has started it. That happens, for example, when the
     * application context restarts, because a listener registry then starts all its containers.
     */
    void stopIfStartedByOthers(Runnable onChange) {
        if (hasStopped() && bean.isRunning()) {
            LOG.warn("{} may run only on the leader, but other code has started it. Stopping it again", name);
            startControlThread(onChange);
        }
    }

    synchronized void interruptStart() {
        if (starter != null) {
            starter.interrupt();
            starter = null;
        }
    }

    synchronized void interruptStartIfTimedOut(Duration timeout) {
        if (starter != null && hasElapsed(timeout, startBegan)) {
            failure = name + " has not started within regente.stop-timeout, " + timeout.toMillis() + " ms";
            LOG.error("{}", failure);
            interruptStart();
        }
    }

    private void startControlThread(Runnable onChange) {
        CompletableFuture<Void> launched = new CompletableFuture<>();
        // runUntilStop runs on the new thread below, which completes the future.
        stopped = launched.thenCompose(nothing -> runUntilStop(onChange));
        var unused = stopped.whenComplete((nothing, thrown) -> onChange.run());
        new Thread(() -> launched.complete(null), "regente-component-" + name).start();
    }

    /**
     * Runs the bean until its stop is requested, and restarts it after a failure or after Spring Cloud's refresh scope
     * has replaced it. Returns a future that completes when the bean has finally stopped.
     */
    private CompletableFuture<Void> runUntilStop(Runnable onChange) {
        long pauseSeconds = 0;
        while (shouldRun()) {
            long began = System.nanoTime();
            startAndWatchBean(onChange);
            if (!shouldRun()) {
                break;
            }
            onChange.run();
            boolean isNewFault = pauseSeconds == 0 || (hasStarted && hasElapsed(LONGEST_PAUSE, began));
            pauseSeconds = isNewFault ? 1 : Math.min(2 * pauseSeconds, LONGEST_PAUSE.toSeconds());
            CompletableFuture<Void> stop = stopBean();
            while (!isStopComplete(stop)) {
                hasEnded = true;
                if (awaitStopRequest(POLL)) {
                    return stop;
                }
            }
            if (failure != null) {
                LOG.warn("{}. Starting it again in {} s, if this node is still the leader", failure, pauseSeconds);
                awaitStopRequest(Duration.ofSeconds(pauseSeconds));
            }
        }
        return stopBean();
    }

    /** Starts the bean, and waits until it fails, is refreshed or must stop. */
    private void startAndWatchBean(Runnable onChange) {
        try {
            startBean();
            hasStarted = true;
            onChange.run();
            long began = System.nanoTime();
            while (!awaitStopRequest(POLL) && source.get() == bean && !pollAndRecordFatalError()) {
                // Allow one second, because some beans report isRunning() only shortly after their start.
                recordWhetherEnded(hasElapsed(Duration.ofSeconds(1), began) && !bean.isRunning());
            }
        } catch (Throwable e) {
            LOG.error("the start of {} failed", name, e);
            failure = "the start of " + name + " failed";
        }
    }

    private void startBean() {
        synchronized (this) {
            starter = Thread.currentThread();
            startBegan = System.nanoTime();
        }
        try {
            bean = source.get();
            bean.start();
            failure = null;
            hasEnded = false;
        } finally {
            synchronized (this) {
                starter = null;
                // Clear the interrupt flag: an interrupt was meant to abort the start, and must not affect the stop.
                Thread.interrupted();
            }
        }
    }

    private boolean pollAndRecordFatalError() {
        String error = bean instanceof ListenerContainerAdapter container ? container.pollFatalError() : null;
        if (error != null) {
            failure = name + " has stopped after a fatal error (" + error + ")";
        }
        return error != null;
    }

    private void recordWhetherEnded(boolean ended) {
        if (ended && !hasEnded) {
            LOG.warn(
                    "{} has stopped although this node is the leader. Regente restarts it during this"
                            + " leadership only if it reports a fatal error",
                    name);
        }
        boolean isError =
                ended && bean instanceof ListenerContainerAdapter container && container.hasStoppedAbnormally();
        failure = isError ? name + " was stopped because of an error" : null;
        hasEnded = ended;
    }

    private CompletableFuture<Void> stopBean() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        try {
            if (!bean.isRunning()) {
                result.complete(null);
            } else if (bean instanceof SmartLifecycle smart) {
                smart.stop(() -> result.complete(null));
            } else {
                bean.stop();
                result.complete(null);
            }
        } catch (Throwable e) {
            LOG.error("the @LeaderOnly component {} threw an exception while stopping", name, e);
            result.completeExceptionally(e);
        }
        return result;
    }

    private boolean awaitStopRequest(Duration atMost) {
        try {
            return stopRequest.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            // Only a stop request ends this thread. The interrupt may have come from the bean's own code.
            return !shouldRun();
        }
    }

    static boolean hasElapsed(Duration time, long beganNanos) {
        return System.nanoTime() - beganNanos >= TimeUnit.NANOSECONDS.convert(time);
    }
}
