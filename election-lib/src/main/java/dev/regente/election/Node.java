package dev.regente.election;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.net.MeshException;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.LogQueue;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.StorageException;
import dev.regente.election.platform.Threads;
import dev.regente.election.runtime.CallbackThread;
import dev.regente.election.runtime.OperatorCommands;
import dev.regente.election.runtime.RegistrationException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of a node and its elections, behind {@link Election} and {@link ElectionNode}. Each start, and each
 * recovery from a failure such as an {@link OutOfMemoryError}, creates a new {@link Generation}; at most one runs at a
 * time. A subclass knows the elections: {@link SingleElectionNode} has one, and {@link NamedElectionsNode} has many.
 *
 * <pre>{@code
 * NEW, STOPPED --start--> STARTING --> RUNNING <--> RECOVERING
 *                                      RUNNING --> HALTED --stop--> STOPPED
 * STARTING, RUNNING, RECOVERING --stop--> STOPPING --> STOPPED
 * }</pre>
 *
 * <p>Thread-safe. The monitor guards the transitions, and is never held during I/O or a call of the application.
 * Queries take the monitor too, because a new generation's threads may call the application before the transition to
 * {@code RUNNING} is complete.
 */
abstract class Node implements Generation.Owner {
    private static final Log LOG = Log.of(Node.class);
    private static final long FIRST_RESTART_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_RESTART_DELAY_NANOS = TimeUnit.MINUTES.toNanos(1);
    /**
     * How long a single callback may run before the node reports itself as stuck. The limit applies only if the
     * callback keeps the application from learning of a change of leadership.
     */
    private static final long STUCK_CALLBACK_MILLIS = 60_000;

    private enum State {
        NEW,
        /** The thread that called {@link #start} is opening the storage, the lease store and the port. */
        STARTING,
        RUNNING,
        /** The generation has failed, and its thread is starting the next generation. */
        RECOVERING,
        /** The generation has ended by itself, and no new generation will be started. */
        HALTED,
        /** The generation is releasing its resources. Its thread then sets {@link #STOPPED}. */
        STOPPING,
        STOPPED
    }

    /** The callback thread. All generations share it, so that callbacks stay in order across a restart. */
    private final CallbackThread callbacks = new CallbackThread();

    private final ElectionConfig configured;
    private final String noun;
    private final Consumer<BooleanSupplier> warmUp;
    private volatile State state = State.NEW;
    /** Whether {@link #close} was called, after which the node cannot be started again. */
    private volatile boolean closed;
    /** The generation that was started last. */
    private volatile @Nullable Generation generation;
    /** Completes when the node leaves the state {@link State#STOPPING}. */
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

    private long startedNanos;
    private long pauseNanos;

    /**
     * Creates a node that has not started.
     *
     * @param noun the word for this node in messages: "election" or "node"
     * @param warmUp begins the JVM warm-up, which continues only while the supplier passed to it returns true
     */
    Node(ElectionConfig config, String noun, Consumer<BooleanSupplier> warmUp) {
        this.configured = config;
        this.noun = noun;
        this.warmUp = warmUp;
    }

    /** Returns the elections in which this node takes part. */
    abstract List<LocalElection> elections();

    /**
     * Opens the durable stores of the elections, and lets the generation {@linkplain Generation#listen open its port}.
     * May block.
     */
    abstract void prepare(Generation next) throws StorageException, MeshException;

    /**
     * Starts the elections and the event loop of a prepared generation. Must not block, because the caller holds the
     * monitor.
     */
    abstract void startOnEventLoop(Generation next);

    /** Leaves one election, and waits until it has ended and its callbacks have run. */
    abstract void close(LocalElection election);

    /** Returns the configuration, with the number that a lease store has given to this node. */
    synchronized ElectionConfig config() {
        Generation last = generation;
        return last == null ? configured : last.config;
    }

    /** Returns the generation that was started last, which may have ended. */
    synchronized Generation requireGeneration() {
        Generation last = generation;
        if (last == null) {
            throw new IllegalStateException("the " + noun + " was not started");
        }
        return last;
    }

    synchronized boolean isRunning() {
        return state == State.RUNNING && generation.loop.isRunning();
    }

    /**
     * Asks the event loop to describe the node's state, and adds a note if a callback or a task is stuck. Blocks for at most a
     * second.
     */
    Explanation explain(Supplier<Explanation> onLoop, List<LocalElection> concerned) {
        Optional<Explanation> answer =
                isRunning() && !generation.loop.isStalled() ? generation.loop.readOnLoop(onLoop) : Optional.empty();
        if (!isRunning()) {
            return Explanation.of(generation == null && !closed ? Explanation.NOT_STARTED : Explanation.STOPPED);
        }
        Explanation known = addSlowTask(answer.orElse(Explanation.of(Explanation.DOES_NOT_ANSWER)), concerned);
        boolean isLost = callbacks.currentCallbackMillis() > STUCK_CALLBACK_MILLIS
                && concerned.stream().anyMatch(each -> each.state.hasPendingLeadershipCallback());
        return callbacks
                .describeIfStuck()
                .map(why -> (isLost ? Explanation.of(Explanation.CALLBACK_STUCK) : known).with("callbackStuck", why))
                .orElse(known);
    }

    private static Explanation addSlowTask(Explanation known, List<LocalElection> concerned) {
        List<LeaderTaskRunner> tasks =
                concerned.stream().map(each -> each.state.task).toList();
        List<LeaderTaskRunner> stuck =
                tasks.stream().filter(LeaderTaskRunner::isPastLimit).toList();
        return (stuck.isEmpty() ? tasks : stuck)
                .stream()
                        .flatMap(task -> task.describeIfSlow().stream())
                        .findFirst()
                        .map(why -> (stuck.isEmpty() ? known : Explanation.of(Explanation.TASK_STUCK))
                                .with("taskStillRuns", why))
                        .orElse(known);
    }

    /** Returns whether this node is running, or is about to restart after a failure. */
    boolean isRunningOrRecovering() {
        return state == State.RUNNING || state == State.RECOVERING;
    }

    @Override
    public void onLeaderChanged() {
        warmUp.accept(this::isRunning);
    }

    // --- start

    void start() throws ElectionStartException {
        awaitStopped();
        State before = beginStart();
        boolean runs = false;
        try {
            listAdviceAtStart().forEach(line -> LOG.warn("{}: {}", config().self(), line));
            runs = startNextGeneration(false);
        } finally {
            if (!runs) {
                enterIdleState(before);
            }
        }
        if (!runs) {
            throwIfClosed();
        }
    }

    private synchronized State beginStart() {
        throwIfClosed();
        State before = state;
        if (before == State.STOPPING) {
            throw new IllegalStateException("the " + noun + " is still stopping: start it later");
        } else if (before != State.NEW && before != State.STOPPED) {
            throw new IllegalStateException("the " + noun + " was started already");
        } else if (generation != null && !canRestart()) {
            throw new IllegalStateException(
                    "an election with attached kernels (protocols added with attach()) can be started only once: build"
                            + " a new election");
        }
        state = State.STARTING;
        return before;
    }

    private void throwIfClosed() {
        if (closed) {
            throw new IllegalStateException("this " + noun + " was closed: build a new one");
        }
    }

    /**
     * Opens and starts the next generation. Returns false, and leaves nothing open, if the node was stopped meanwhile.
     */
    private boolean startNextGeneration(boolean recovers) throws ElectionStartException {
        Generation next = new Generation(this, config(), callbacks);
        boolean runs = false;
        try {
            next.open(generation, recovers);
            prepare(next);
            runs = startUnlessStopping(next);
            return runs;
        } catch (StorageException e) {
            throw new ElectionStartException(e, commands()::adviseOnDamage);
        } catch (MeshException | RegistrationException e) {
            throw new ElectionStartException(e);
        } finally {
            if (!runs) {
                next.abandon();
            }
        }
    }

    abstract OperatorCommands commands();

    /** Returns the warnings about unwise settings that each start logs. */
    List<String> listAdviceAtStart() {
        return configured.advice();
    }

    private synchronized boolean startUnlessStopping(Generation next) {
        if (state == State.STOPPING) {
            return false;
        }
        callbacks.start(next.config.self());
        startOnEventLoop(next);
        startedNanos = NanoClock.nanos();
        generation = next;
        state = State.RUNNING;
        return true;
    }

    // --- the end of a generation

    /**
     * Starts the next generation after a failure. Called on the thread of the generation that has ended, and called
     * again if it throws.
     */
    @Override
    public void onGenerationEnded(Generation ended, boolean hasFailed) {
        while (hasFailed && canRestart() && awaitRecovery(ended)) {
            try {
                if (startNextGeneration(true)) {
                    LOG.info("{} has restarted after its failure", config().self());
                }
            } catch (ElectionStartException e) {
                LOG.error("{} cannot start again after its failure: {}", config().self(), e.getMessage());
            }
        }
        synchronized (this) {
            if (generation == ended) {
                elections().forEach(each -> each.state.leaveElection("stopped"));
                enterIdleState(State.HALTED);
            }
        }
    }

    /**
     * Waits until the node may restart after a failure. There is no wait if the node had run for more than a minute;
     * otherwise the wait doubles with each repeated failure. Returns false if the node must not restart.
     */
    private synchronized boolean awaitRecovery(Generation failed) {
        if (generation != failed || state == State.STOPPING) {
            return false;
        }
        state = State.RECOVERING;
        long now = NanoClock.nanos();
        long pause = now - startedNanos > MAX_RESTART_DELAY_NANOS ? 0 : pauseNanos;
        startedNanos = now + pause;
        pauseNanos = Math.min(MAX_RESTART_DELAY_NANOS, Math.max(FIRST_RESTART_DELAY_NANOS, 2 * pause));
        if (pause > 0) {
            LOG.warn(
                    "{} has failed repeatedly, and will restart in {}",
                    config().self(),
                    Durations.format(Duration.ofNanos(pause)));
        }
        for (long left = pause; left > 0 && state == State.RECOVERING; left = startedNanos - NanoClock.nanos()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                // Ignore the interrupt: only stop() may end the wait, because no other thread would restart the node.
            }
        }
        return state == State.RECOVERING;
    }

    /** Enters the given idle state, or {@link State#STOPPED} if the node is being stopped. */
    private synchronized void enterIdleState(State idle) {
        callbacks.stop();
        state = state == State.STOPPING ? State.STOPPED : idle;
        stopped.complete(null);
    }

    // --- stop and close

    /** Leaves all elections, and waits until the current generation has ended and the queued callbacks have run. */
    void stop() {
        afterWork(elections(), this::beginStop);
        awaitStopped();
        awaitCallbacks();
        LogQueue.SHARED.flush();
    }

    /** Stops the leader's work in these elections, waits for it, and then runs {@code leave}, which must not block. */
    void afterWork(List<LocalElection> leaving, Runnable leave) {
        Map<LocalElection, WorkPause> pauses = new LinkedHashMap<>();
        leaving.forEach(each -> pauses.put(each, WorkPause.beforeLeaving(each.state)));
        try {
            // The event loop must go on renewing the lease, so it cannot wait.
            if (!isOnLoop() && pauses.values().stream().anyMatch(WorkPause::mayBlock)) {
                // If this node were elected while it waits for a job, no node would run the task or the other jobs.
                for (LocalElection each : leaving) {
                    if (!each.state.jobs.findAwaited().isEmpty()) {
                        each.requireDriver().withdrawCandidacy();
                    }
                }
                awaitWork(pauses);
            }
            leave.run();
        } finally {
            pauses.values().forEach(WorkPause::resume);
        }
    }

    /** Waits for the paused work of the elections that this node is about to leave. */
    void awaitWork(Map<LocalElection, WorkPause> pauses) {
        pauses.values().forEach(WorkPause::awaitBeforeLeaving);
    }

    void close() {
        closed = true;
        stop();
        elections().forEach(each -> each.state.dropCallbacks());
    }

    private synchronized void beginStop() {
        if (state == State.RUNNING) {
            generation.stop();
        }
        if (state != State.NEW || closed) {
            elections().forEach(each -> each.state.leaveElection("closed"));
        }
        switch (state) {
            case STARTING, RUNNING, RECOVERING -> {
                stopped = new CompletableFuture<>();
                state = State.STOPPING;
                notifyAll();
            }
            case HALTED -> state = State.STOPPED;
            case NEW, STOPPING, STOPPED -> {}
        }
    }

    private void awaitStopped() {
        Future<Void> end;
        synchronized (this) {
            end = stopped;
        }
        awaitUnlessOnLoop(end);
    }

    void awaitUnlessOnLoop(Future<?> end) {
        if (!isOnLoop() && !Threads.await(end, Threads.LIMIT_MILLIS)) {
            LOG.alwaysQueued().error("{} did not stop within {} ms", config().self(), Threads.LIMIT_MILLIS);
        }
    }

    void awaitCallbacks() {
        if (!isOnLoop()) {
            callbacks.awaitQueued();
        }
    }

    /**
     * Returns whether the current thread is the event loop. The application's metrics, trace receivers and attached
     * protocols are called on that thread. A caller on the event loop must not wait for the loop, because that would
     * deadlock.
     */
    private synchronized boolean isOnLoop() {
        Generation last = generation;
        return last != null && last.loop.isInEventLoop();
    }
}
