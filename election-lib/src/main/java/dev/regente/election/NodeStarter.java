package dev.regente.election;

import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.runtime.Membership;
import dev.regente.election.lease.runtime.RegisterException;
import dev.regente.election.loop.Durations;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.NodeStorage;
import dev.regente.election.storage.StorageException;
import dev.regente.election.tcp.MeshConfig;
import dev.regente.election.tcp.MeshException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the node of an {@link Election} or {@link ElectionNode}, with its storage. After a failure such as a full heap, starts
 * another one in its place from the durable records, exactly as after a restart of the process. Thread-safe.
 */
final class NodeStarter implements NodeLoop.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStarter.class);
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The elections of a node. Called on its event loop, except for {@link #create}. */
    interface Parts {
        /** A register has given a number to the node that is created next. */
        void numbered(ElectionConfig config);

        /**
         * Creates the node, which is then started.
         *
         * @param failed the node whose place it takes, or null
         */
        NodeLoop create(NodeStorage storage, NodeLoop.Owner owner, @Nullable NodeLoop failed)
                throws StorageException, MeshException;

        /** The node has started, and its kernels start next. */
        void started();

        /** The node has failed. Ends all leads, and allocates nothing; may be called again. */
        void suspend();

        /** The node has stopped by itself. May be called again after a failure. */
        void stopped(String reason, boolean startsAgain);

        /** Whether another node can take the place of a failed one. */
        boolean canStartAgain();
    }

    private volatile ElectionConfig config;
    private final Parts parts;
    private @Nullable NodeStorage storage;
    /** This process as a candidate of a register; null without one. */
    private @Nullable Membership membership;

    private volatile @Nullable NodeLoop loop;
    /** Whether {@link #close} was called, even before a start. */
    private boolean closed;
    /** Whether {@link #stop} was called after the last start. */
    private boolean stopped;

    /** Whether the node has failed, and another one is about to take its place. */
    private volatile boolean startsAgain;

    private long startedNanos;
    private long pauseNanos;

    NodeStarter(ElectionConfig config, Parts parts) {
        this.config = config;
        this.parts = parts;
    }

    /**
     * Starts the node for the first time, or after {@link #stop}.
     *
     * @param what is started, for the messages
     * @throws ElectionStartException if that fails; nothing is left running
     */
    synchronized void start(String what) throws ElectionStartException {
        if (closed) {
            throw new IllegalStateException("this " + what + " was closed: build a new one");
        }
        if (loop != null && !stopped) {
            throw new IllegalStateException("the " + what + " was started already");
        }
        if (stopped && !parts.canStartAgain()) {
            throw new IllegalStateException("an election with attached kernels is started once: build a new one");
        }
        ClassLoading.finish();
        stopped = false;
        startsAgain = false;
        loop = null;
        start((NodeLoop) null);
    }

    /** Returns the present node; null before the start, and after one that failed. */
    @Nullable
    NodeLoop loop() {
        return loop;
    }

    /** Prevents any further start. Waits for one that is going on, and returns the node to stop, or null. */
    synchronized @Nullable NodeLoop close() {
        closed = true;
        return stop();
    }

    /** Lets only {@link #start} start a node again. Waits for a start that is going on, and returns the node to stop, or null. */
    synchronized @Nullable NodeLoop stop() {
        stopped = loop != null;
        notifyAll();
        return loop;
    }

    /** Whether the node has failed, and another one is about to take its place. */
    boolean startsAgain() {
        return startsAgain;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    private void start(@Nullable NodeLoop failed) throws ElectionStartException {
        boolean opened = false;
        boolean started = false;
        try {
            if (config.leaseStore() != null) {
                // for a register, each node is a new one
                storage = NodeStorage.inMemory(LeaseRecord.newIdentity(config.lease()));
            } else if (storage == null || config.data().isPresent()) {
                storage = NodeStorage.open(config.data(), config.cluster(), config.self());
            }
            opened = true;
            membership = null;
            if (config.leaseStore() != null) {
                membership = config.join(storage.identity());
                config = config.numbered(membership.id());
                parts.numbered(config);
            }
            NodeLoop created = parts.create(storage, this, failed);
            if (!config.cluster().equals(MeshConfig.REHEARSAL)) {
                created.logLeaders(
                        config.roster(),
                        config.safety() == Safety.LEASED ? config.driftPpm() : 0,
                        config.clockTolerance());
            }
            startedNanos = NanoClock.nanos();
            loop = created;
            created.start(parts::started);
            started = true;
        } catch (StorageException | MeshException | RegisterException e) {
            throw new ElectionStartException(e);
        } finally {
            if (!started) {
                if (opened) {
                    closeStores();
                }
                if (membership != null) {
                    membership.leave();
                }
                loop = failed;
            }
        }
    }

    // --- calls of the node

    @Override
    public @Nullable Membership membership() {
        return membership;
    }

    @Override
    public void suspend() {
        parts.suspend();
    }

    @Override
    public void stopped(String reason, boolean hasFailed) {
        startsAgain = hasFailed && parts.canStartAgain();
        parts.stopped(reason, startsAgain);
    }

    /** Closes the files. A node without a disk keeps its promises in memory, for the node that takes its place. */
    @Override
    public synchronized void closeStores() {
        if (storage != null && config.data().isPresent()) {
            storage.close();
            storage = null;
        }
    }

    @Override
    public synchronized boolean replace() {
        NodeLoop failed = loop;
        while (startsAgain && awaitNextStart(failed)) {
            try {
                start(failed);
                startsAgain = false;
                LOG.warn("{} has started again after its failure", config.self());
                return true;
            } catch (ElectionStartException e) {
                LOG.error("{} cannot start again after its failure: {}", config.self(), e.getMessage());
            }
        }
        startsAgain = false;
        return false;
    }

    /**
     * Waits until the next start is due: at once after a node that worked for long, later after repeated failures. Returns false if
     * none is wanted any more.
     */
    private boolean awaitNextStart(NodeLoop failed) {
        long now = NanoClock.nanos();
        if (now - startedNanos > LONGEST_PAUSE_NANOS) {
            pauseNanos = 0;
        }
        if (pauseNanos > 0) {
            LOG.warn("{} starts again in {}", config.self(), Durations.text(Duration.ofNanos(pauseNanos)));
        }
        long due = now + pauseNanos;
        pauseNanos = Math.min(LONGEST_PAUSE_NANOS, Math.max(FIRST_PAUSE_NANOS, 2 * pauseNanos));
        for (long left = due - now; left > 0 && isWanted(failed); left = due - NanoClock.nanos()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException e) {
                // only stop() ends the wait: nobody else would start the node
            }
        }
        return isWanted(failed);
    }

    /** Whether another node may take the place of this one. */
    private boolean isWanted(NodeLoop failed) {
        return !closed && !stopped && loop == failed;
    }
}
