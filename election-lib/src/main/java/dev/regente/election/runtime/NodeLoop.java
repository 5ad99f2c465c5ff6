package dev.regente.election.runtime;

import dev.regente.election.clocks.ClockComparison;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;
import dev.regente.election.lease.runtime.Membership;
import dev.regente.election.loop.EventLoop;
import dev.regente.election.loop.Timers;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.tcp.Address;
import dev.regente.election.tcp.MeshConfig;
import dev.regente.election.tcp.MeshException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node: its kernels and the network on one event loop, the disk on a second thread, and the application's callbacks on a third.
 * Starts and stops the node, and passes requests to the loop. Thread-safe, except for methods that belong on the loop.
 *
 * <p>A broken invariant stops the node: no kernel gets another event. After any other failure of the event loop or the disk thread,
 * such as a full heap, the state of the node may be half changed: the node ends at once, as in a crash of the process, and its owner
 * may start another one with the same stores.
 */
public final class NodeLoop {
    /**
     * How long a leader that stops keeps its connections open, so that the others can elect a leader before they have to handle
     * closed connections.
     */
    public static final long LINGER_NANOS = 20_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);
    private static final long QUERY_MILLIS = 1_000;
    /** The longest time that a thread waits for a node or a callback to end. */
    static final long MAX_WAIT_MILLIS = 5_000;

    /**
     * A channel that many elections share.
     *
     * @param channel its name, the same on all nodes
     * @param periodNanos timers with exactly this delay may fire together, up to an eighth of it late
     */
    public record Sharing(String channel, long periodNanos) {}

    /**
     * Owns a node and its stores. Called on the event loop. After a failure of one of these methods, mostly because there is no
     * memory, it is called again.
     */
    public interface Owner {
        /** Returns this process as a candidate of a register; null if a majority of the nodes confirms leaders. */
        default Membership membership() {
            return null;
        }

        /** The node has failed and does not lead any more. Must allocate nothing. */
        default void suspend() {}

        /**
         * The node has stopped by itself. Must not block.
         *
         * @param hasFailed whether {@link #replace} follows; otherwise an invariant is broken or a limit is exceeded
         */
        void stopped(String reason, boolean hasFailed);

        /** Closes the kernels' stores, after the last write. */
        void closeStores();

        /** The failed node has ended. May block. Returns false if no other node takes its place. */
        default boolean replace() {
            return false;
        }
    }

    private final MeshConfig config;
    private final EventLoop loop;
    private final RunningNode node;
    private final CallbackThread callbacks;
    private final boolean hasOwnCallbacks;
    private final Owner owner;
    /** A channel without messages: who has it can follow a change of the members. */
    private static final String MEMBERS = "regente-members";
    /** A channel without messages: who has it understands the history of the members. */
    static final String HISTORY = "regente-history";

    private final NodeEnd end;
    private final Set<Runnable> endTasks = ConcurrentHashMap.newKeySet();
    private volatile boolean started;

    /**
     * Creates a node that has not started.
     *
     * @param config the network configuration; its channels are replaced, by one for each kernel and one to compare clocks
     * @param kernels started in this order
     * @param sharing one more channel, for elections that are opened and closed while the node runs; null if there are none
     * @param failed the node whose place this one takes, and whose callbacks it continues; null for the first one
     * @throws MeshException if the system cannot open a selector
     */
    public NodeLoop(MeshConfig config, List<KernelSetup<?>> kernels, Sharing sharing, Owner owner, NodeLoop failed)
            throws MeshException {
        List<String> channels =
                new ArrayList<>(kernels.stream().map(KernelSetup::name).toList());
        if (sharing != null) {
            channels.add(sharing.channel());
        }
        channels.add(PeerClocks.CHANNEL);
        channels.add(MEMBERS);
        channels.add(HISTORY);
        // the system may have chosen the port, and the peers know it by now
        MeshConfig samePort = failed == null ? config : config.withPort(failed.port());
        Membership membership = owner.membership();
        this.config = (membership == null
                        ? samePort
                        : membership.key().map(samePort::withKey).orElse(samePort))
                .withChannels(channels);
        this.owner = owner;
        try {
            this.loop = new EventLoop("regente-" + config.self() + "-loop", new LoopOwner());
        } catch (IOException e) {
            throw new MeshException("cannot open a selector: " + e.getMessage());
        }
        this.hasOwnCallbacks = failed == null;
        this.callbacks = failed == null ? new CallbackThread(config.self()) : failed.callbacks;
        this.node = new RunningNode(this.config, loop, kernels, sharing, membership, this::fail);
        this.end = new NodeEnd(this.config.logName(), owner, node, callbacks, this::markEnded);
    }

    /** Passes the end of the event loop on. */
    private final class LoopOwner implements EventLoop.Owner {
        @Override
        public void failed(Throwable e) {
            end.failed(e);
        }

        @Override
        public void ended() {
            end.finish();
        }
    }

    /**
     * Logs leaders, and the reason when there is none. Call it before the start.
     *
     * @param driftPpm the permitted drift of a clock in parts per million; 0 if nothing depends on clocks
     * @param tolerance larger differences of wall clocks are logged too
     */
    public void logLeaders(Roster roster, long driftPpm, Duration tolerance) {
        node.watch.logLeaders(roster, driftPpm, tolerance);
    }

    /**
     * Opens the port and starts the kernels in order. Can be called once.
     *
     * @param first called on the loop before the kernels start
     * @throws MeshException if the network cannot be started; the node is then stopped
     */
    public void start(Runnable first) throws MeshException {
        if (started) {
            throw new IllegalStateException("a node is started once");
        }
        started = true;
        boolean begun = false;
        try {
            if (node.register == null || node.register.hasPort()) {
                node.mesh.open();
            } else {
                node.mesh.openWithoutPort();
            }
            node.disk.start();
            node.startRegister();
            callbacks.start();
            loop.execute(() -> {
                first.run();
                node.start();
                node.mesh.start();
            });
            loop.start();
            begun = true;
        } finally {
            if (!begun) {
                node.disk.abandon();
                node.abandonRegister();
                closeQuietly(loop);
                owner.closeStores();
                markEnded();
                if (hasOwnCallbacks) {
                    callbacks.stop();
                }
            }
        }
    }

    private static void closeQuietly(EventLoop loop) {
        try {
            loop.close();
        } catch (IOException e) {
            LOG.warn("cannot close a selector: {}", e.getMessage());
        }
    }

    /** Whether the node was started and has not ended. */
    public boolean isRunning() {
        return started && !node.ended.isDone();
    }

    /** Returns timers that fire on the loop. Start and stop them there. */
    public Timers timers() {
        return loop;
    }

    /** Returns the host of a kernel that this node was created with. */
    public <M> KernelHost<M> host(KernelSetup<M> kernel) {
        return node.host(kernel);
    }

    EventLoop loop() {
        return loop;
    }

    /** Returns the port at which this node listens. */
    public int port() {
        return node.mesh.port();
    }

    // --- tasks

    /** The members of the cluster are others from now on. On the loop. */
    public void changeMembers(Roster members, Map<NodeId, Address> peers, boolean isMember) {
        node.mesh.changeMembers(peers);
        node.watch.changeMembers(members, isMember);
    }

    /** Returns the connected nodes whose version cannot follow a change of the members. On the loop. */
    public List<NodeId> cannotFollow() {
        return node.mesh.connectedWithout(MEMBERS);
    }

    /** Whether this connected peer compares the history of the members with its own. On the loop. */
    public boolean comparesHistory(NodeId peer) {
        return node.mesh.hasChannel(peer, HISTORY);
    }

    /** Returns the identity of the disk with which this peer is connected; 0 if it is not connected. On the loop. */
    public long connectedDisk(NodeId peer) {
        return node.mesh.connectedDisk(peer);
    }

    /** Lets this node call every peer that it misses, as one whose members can change must. Call it before the start. */
    public void callAllPeers() {
        node.mesh.callAllPeers();
    }

    /** Runs a task on the loop. Returns false if the node is not running. */
    public boolean run(Runnable work) {
        if (!isRunning()) {
            return false;
        }
        loop.execute(work);
        return true;
    }

    /** Runs a task on the loop, or {@code otherwise}, on any thread, if the node ends before the task does. */
    public void runOr(Runnable work, Runnable otherwise) {
        whenEnded(otherwise);
        run(() -> {
            work.run();
            endTasks.remove(otherwise);
        });
    }

    /** Reads state that belongs to the loop. Returns empty if the node is not running or does not answer within a second. */
    public <T> Optional<T> query(Supplier<T> state) {
        if (!isRunning()) {
            return Optional.empty();
        }
        if (loop.inLoop()) {
            return Optional.of(state.get());
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.execute(() -> answer.complete(state.get()));
        return await(answer, QUERY_MILLIS) ? Optional.of(answer.join()) : Optional.empty();
    }

    /** Returns the link state of each peer: {@code connected}, or in a few words why not. Empty if the node is not running. */
    public Map<NodeId, String> links() {
        return query(node.mesh::describe).orElse(Map.of());
    }

    /** Returns the time at which this node's certificate expires; empty if it has none. */
    public Optional<Instant> certificateEnd() {
        return node.mesh.certificateEnd();
    }

    /** Returns {@link #links()} for one kernel: an election on the shared channel must be open on the peer too. */
    public Map<NodeId, String> links(KernelHost<?> kernel) {
        return query(kernel::links).orElse(Map.of());
    }

    /** Adds to an explanation what the register does, and what missing connections mean. */
    public Explanation explainRegister(Explanation state, String election, Map<NodeId, String> links) {
        return node.register.explain(state, election, !links.isEmpty() && !links.containsValue(LeaderLog.CONNECTED));
    }

    /**
     * Compares the wall clocks of the cluster at this moment.
     *
     * @param tolerance differences up to this are normal
     */
    public ClockComparison compareClocks(Duration tolerance) {
        return node.watch.compareClocks(tolerance);
    }

    /** Cuts the connections of this node, like a pulled cable, or restores them. For tests and demonstrations. */
    public void isolate(boolean isolated) {
        loop.execute(() -> node.mesh.isolate(isolated));
    }

    // --- callbacks

    /**
     * Queues a callback of the application. Stops the node if the queue is overloaded. Call it on the event loop only.
     *
     * @param name such as {@code onElected}, for the log
     */
    public void callback(String name, Runnable callback) {
        if (!callbacks.add(name, callback)) {
            fail("a callback of the application has not returned for too long");
        }
    }

    /** Returns a task that queues a callback of the application once, and allocates nothing. */
    public Runnable preparedCallback(String name, Runnable callback) {
        return callbacks.prepare(name, callback);
    }

    /** Queues a callback of the application, or drops it if many are queued. Call it on the event loop only. */
    public void optionalCallback(String name, Runnable callback) {
        callbacks.addOptional(name, callback);
    }

    /** Whether the caller is a callback of the application. */
    public boolean inCallback() {
        return callbacks.isCurrent();
    }

    // --- elections that share a channel

    /**
     * Creates an election for the shared channel, which {@link #open} opens.
     *
     * @param profile describes this node's role in the election to the peers
     */
    public NamedElectionHost createElection(KernelSetup<ElectionMessage> election, String profile) {
        return new NamedElectionHost(node, election, profile);
    }

    /**
     * Opens an election on the shared channel, unless its name is in use. Returns false if the node is not running.
     *
     * @param first called on the loop; its requests are the first that the election gets
     */
    public boolean open(NamedElectionHost election, Runnable first) {
        return run(() -> {
            if (node.isRunning() && !node.shared.isNameUsed(election.name())) {
                node.shared.open(election);
                first.run();
            }
        });
    }

    /**
     * Closes an election on the shared channel.
     *
     * @param lastRequest sent to the election before it is closed
     * @param last called on the loop after that, or when the node ends; perhaps twice
     * @return completes when all callbacks of the election have returned
     */
    public Future<Void> close(NamedElectionHost election, Ask lastRequest, Runnable last) {
        CompletableFuture<Void> callbacksDone = new CompletableFuture<>();
        Runnable ifNodeEnds = () -> {
            last.run();
            callbacksDone.complete(null);
        };
        whenEnded(ifNodeEnds);
        run(() -> {
            if (node.isRunning() && node.shared.isOpen(election)) {
                election.requestNow(lastRequest);
                node.shared.close(election);
            }
            last.run();
            callback("the end of an election", () -> {
                endTasks.remove(ifNodeEnds);
                callbacksDone.complete(null);
            });
        });
        return callbacksDone;
    }

    /** Waits for callbacks, unless the caller is a callback or the loop: that would be a deadlock. */
    public void awaitCallbacks(Future<Void> callbacksDone) {
        if (!loop.inLoop() && !callbacks.waitWouldDeadlock() && !await(callbacksDone, MAX_WAIT_MILLIS)) {
            Exception stuck = callbacks.describeStuck(MAX_WAIT_MILLIS);
            LOG.error("{}", stuck.getMessage(), stuck);
        }
    }

    /**
     * Returns false after the time-out. An interrupt does not end the wait, but stays set: most likely the process is about to end,
     * and without this node's last messages the others would have to wait for its lease to expire.
     */
    private static boolean await(Future<?> future, long millis) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    future.get(millis, TimeUnit.MILLISECONDS);
                    return true;
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException | TimeoutException e) {
                    return false;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    // --- the end

    /**
     * Runs a task when the node has ended, or at once if it has. Requests that are queued at the end are dropped. The task may run
     * twice.
     */
    public void whenEnded(Runnable work) {
        endTasks.add(work);
        if (node.ended.isDone()) {
            runEndTasks();
        }
    }

    private void markEnded() {
        node.ended.complete(null);
        runEndTasks();
    }

    private void runEndTasks() {
        for (Runnable work : List.copyOf(endTasks)) {
            work.run();
            endTasks.remove(work);
        }
    }

    /**
     * Stops the node gracefully: the last requests, their messages, then the connections, the disk and the callbacks. Blocks until
     * all of that is done, unless called from a callback. Can be called more than once, but not on the loop.
     *
     * @param last called on the loop before the end; may send requests to kernels
     * @param lingerNanos how long the connections stay open after that
     */
    public void stop(Runnable last, long lingerNanos) {
        run(() -> {
            if (node.isRunning()) {
                last.run();
                // in an event of its own, so that the messages of the last requests leave first
                loop.execute(() -> end(lingerNanos));
            }
        });
        if (callbacks.isStarted() && !loop.inLoop() && !callbacks.isCurrent()) {
            if (await(node.ended, MAX_WAIT_MILLIS)) {
                awaitCallbacks(callbacks.ended());
            } else {
                LOG.error("{} did not stop within {} ms", config.logName(), MAX_WAIT_MILLIS);
            }
        }
    }

    private void end(long lingerNanos) {
        if (node.isRunning()) {
            node.stop();
            loop.timer(end::closeAll).start(lingerNanos);
        }
    }

    private void fail(String reason) {
        end.stop(reason);
    }
}
