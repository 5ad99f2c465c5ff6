package dev.regente.election;

import dev.regente.election.eligibility.EligibilityWatch;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.LogQueue;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.loop.Waits;
import dev.regente.election.runtime.CallbackThread;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle of a node and its elections, behind {@link Election} and {@link ElectionNode}. Each start, and each recovery from a
 * failure such as an {@link OutOfMemoryError}, creates a new {@link Generation}; at most one runs at a time.
 *
 * <pre>{@code
 * NEW, STOPPED --start--> STARTING --> RUNNING <--> RECOVERING
 *                                      RUNNING --> HALTED --stop--> STOPPED
 * STARTING, RUNNING, RECOVERING --stop--> STOPPING --> STOPPED
 * }</pre>
 *
 * <p>Thread-safe. The monitor guards the transitions, and is never held during I/O or a call of the application. Queries take it
 * too, because the threads of a generation call the application before its transition is complete.
 */
final class Node {
    private static final Log LOG = Log.of(Node.class);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** After this time in one callback, a node whose application has missed a change of the leadership counts as dead. */
    private static final long LOST_MILLIS = 60_000;

    private enum State {
        NEW,
        /** The caller of {@link #start} opens the storage, the lease store and the port. */
        STARTING,
        RUNNING,
        /** The generation has failed, and its thread opens the next one. */
        RECOVERING,
        /** The generation has ended by itself, and none follows. */
        HALTED,
        /** The thread that works for the generation releases what it holds, and then sets {@link #STOPPED}. */
        STOPPING,
        STOPPED
    }

    /** Outlives the generations, so that callbacks stay in order across a restart. */
    final CallbackThread callbacks = new CallbackThread();
    /** The only election, which has a channel and a record file of its own; null on a node with named elections. */
    final @Nullable LocalElection single;
    /** The eligibility check for all named elections. */
    final EligibilityWatch.@Nullable Check sharedCheck;

    final boolean warmsUp;

    private final ElectionConfig configured;
    private final Map<String, Election> elections = new TreeMap<>();
    private volatile State state = State.NEW;
    /** Whether {@link #close} was called: no start follows. */
    private volatile boolean closed;
    /** The generation that was started last. */
    private volatile @Nullable Generation generation;
    /** Completes when the state is {@link State#STOPPING} no longer. */
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

    private long startedNanos;
    private long pauseNanos;

    Node(
            ElectionConfig config,
            @Nullable LocalElection single,
            EligibilityWatch.@Nullable Check sharedCheck,
            boolean warmsUp) {
        this.configured = config;
        this.single = single;
        this.sharedCheck = sharedCheck;
        this.warmsUp = warmsUp;
    }

    /** Returns the configuration, with the number that a lease store has given to this node. */
    synchronized ElectionConfig config() {
        Generation last = generation;
        return last == null ? configured : last.config;
    }

    /** Returns the generation that was started last, which may have ended. */
    synchronized Generation started() {
        Generation last = generation;
        if (last == null) {
            throw new IllegalStateException("the " + noun() + " was not started");
        }
        return last;
    }

    synchronized boolean isRunning() {
        return state == State.RUNNING && generation.loop.isRunning();
    }

    /** Asks the event loop for an explanation, and adds what is wrong with the callbacks. Blocks for at most a second. */
    Explanation explain(Supplier<Explanation> onLoop, List<LocalElection> concerned) {
        Optional<Explanation> answer = isRunning() ? generation.loop.query(onLoop) : Optional.empty();
        if (!isRunning()) {
            return Explanation.of(generation == null && !closed ? "not-started" : "stopped");
        }
        Explanation known = answer.orElse(Explanation.of("does-not-answer"));
        boolean isLost = callbacks.stuckMillis() > LOST_MILLIS
                && concerned.stream().anyMatch(each -> each.state.isApplicationBehind());
        return callbacks
                .whyStuck()
                .map(why -> (isLost ? Explanation.of("callback-stuck") : known).with("callbackStuck", why))
                .orElse(known);
    }

    /** An attached kernel cannot be created anew: the application must build another election, or exit. */
    boolean canRestart() {
        return single == null || single.attachments.isEmpty();
    }

    private String noun() {
        return single == null ? "node" : "election";
    }

    List<LocalElection> participants() {
        return single != null
                ? List.of(single)
                : elections().stream().map(Election::participant).toList();
    }

    // --- start

    void start() throws ElectionStartException {
        awaitStopped();
        State before = beginStart();
        boolean runs = false;
        try {
            configured.advice().forEach(line -> LOG.warn("{}: {}", config().self(), line));
            runs = launch(false);
        } finally {
            if (!runs) {
                settle(before);
            }
        }
        if (!runs) {
            refuseIfClosed();
        }
    }

    private synchronized State beginStart() {
        refuseIfClosed();
        State before = state;
        if (before == State.STOPPING) {
            throw new IllegalStateException("the " + noun() + " is still stopping: start it later");
        } else if (before != State.NEW && before != State.STOPPED) {
            throw new IllegalStateException("the " + noun() + " was started already");
        } else if (generation != null && !canRestart()) {
            throw new IllegalStateException("an election with attached kernels is started once: build a new one");
        }
        state = State.STARTING;
        return before;
    }

    private void refuseIfClosed() {
        if (closed) {
            throw new IllegalStateException("this " + noun() + " was closed: build a new one");
        }
    }

    /** Opens and starts the next generation. Returns false, and leaves nothing open, if the node was stopped meanwhile. */
    private boolean launch(boolean recovers) throws ElectionStartException {
        Generation next = new Generation(this, config());
        boolean runs = false;
        try {
            next.open(generation, recovers);
            runs = commit(next);
            return runs;
        } finally {
            if (!runs) {
                next.abandon();
            }
        }
    }

    private synchronized boolean commit(Generation next) {
        if (state == State.STOPPING) {
            return false;
        }
        callbacks.start(next.config.self());
        next.start(participants());
        startedNanos = NanoClock.nanos();
        generation = next;
        state = State.RUNNING;
        return true;
    }

    // --- the end of a generation

    /** Starts the next generation after a failure. Called on the thread of the one that has ended, and again if it throws. */
    void ended(Generation ended, boolean hasFailed) {
        while (hasFailed && canRestart() && awaitRecovery(ended)) {
            try {
                if (launch(true)) {
                    LOG.warn("{} has started again after its failure", config().self());
                }
            } catch (ElectionStartException e) {
                LOG.error("{} cannot start again after its failure: {}", config().self(), e.getMessage());
            }
        }
        synchronized (this) {
            if (generation == ended) {
                participants().forEach(each -> each.state.leave("stopped"));
                settle(State.HALTED);
            }
        }
    }

    /** Waits until the next start is due: at once after a long run, later after repeated failures. Returns false if none is wanted. */
    private synchronized boolean awaitRecovery(Generation failed) {
        if (generation != failed || state == State.STOPPING) {
            return false;
        }
        state = State.RECOVERING;
        long now = NanoClock.nanos();
        long pause = now - startedNanos > LONGEST_PAUSE_NANOS ? 0 : pauseNanos;
        startedNanos = now + pause;
        pauseNanos = Math.min(LONGEST_PAUSE_NANOS, Math.max(FIRST_PAUSE_NANOS, 2 * pause));
        if (pause > 0) {
            LOG.warn("{} starts again in {}", config().self(), Durations.text(Duration.ofNanos(pause)));
        }
        for (long left = pause; left > 0 && state == State.RECOVERING; left = startedNanos - NanoClock.nanos()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                // only stop() ends the wait: nobody else would start the node
            }
        }
        return state == State.RECOVERING;
    }

    /** Enters a state in which nothing runs: this one, unless the node is being stopped. */
    private synchronized void settle(State idle) {
        callbacks.stop();
        state = state == State.STOPPING ? State.STOPPED : idle;
        stopped.complete(null);
    }

    // --- stop and close

    /** Leaves all elections, and waits for the generation and the callbacks. */
    void stop() {
        beginStop();
        awaitStopped();
        awaitCallbacks();
        LogQueue.SHARED.flush();
    }

    void close() {
        closed = true;
        stop();
        participants().forEach(each -> each.state.dropCallbacks());
    }

    private synchronized void beginStop() {
        if (state == State.RUNNING) {
            generation.stop();
        }
        if (state != State.NEW || closed) {
            participants().forEach(each -> each.state.leave("closed"));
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
        await(end);
    }

    private void await(Future<?> end) {
        if (!isOnLoop() && !Waits.await(end, Waits.LIMIT_MILLIS)) {
            LOG.queued().error("{} did not stop within {} ms", config().self(), Waits.LIMIT_MILLIS);
        }
    }

    private void awaitCallbacks() {
        if (!isOnLoop()) {
            callbacks.awaitQueued();
        }
    }

    /** Metrics, traces and attachments are called on the event loop, which cannot wait for itself. */
    private synchronized boolean isOnLoop() {
        Generation last = generation;
        return last != null && last.loop.inLoop();
    }

    // --- named elections

    /** Takes part in an election. During a recovery, the next generation opens it. */
    synchronized Election open(LocalElection participant) {
        Generation last = started();
        if (state != State.RUNNING && state != State.RECOVERING) {
            throw new IllegalStateException("the node has stopped");
        } else if (elections.containsKey(participant.name)) {
            throw new IllegalStateException("the election '" + participant.name + "' is open on this node already");
        } else if (elections.size() >= ElectionNode.MOST_ELECTIONS) {
            throw new IllegalStateException(
                    ElectionNode.MOST_ELECTIONS + " elections are open on this node, which is the most");
        }
        last.open(participant);
        Election election = new Election(this, participant);
        elections.put(participant.name, election);
        return election;
    }

    /** Leaves one election, and waits for that and for the callbacks. The single election takes its node along. */
    void close(Election election) {
        LocalElection participant = election.participant();
        if (participant == single) {
            close();
            return;
        }
        Future<?> left;
        synchronized (this) {
            elections.remove(participant.name, election);
            participant.state.leave("closed");
            // under the monitor: else the loop could open a new election of this name before it closes this one
            left = participant.run().close();
        }
        await(left);
        awaitCallbacks();
        participant.state.dropCallbacks();
    }

    synchronized Optional<Election> find(String name) {
        return Optional.ofNullable(elections.get(name));
    }

    synchronized List<Election> elections() {
        return List.copyOf(elections.values());
    }
}
