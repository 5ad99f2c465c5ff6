package dev.regente.sim.core;

import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A simulated machine: its clock, its disk, and the process that runs on it, if any.
 *
 * <p>The process consists of one or more {@linkplain Kernel kernels}, which are also called its parts.
 */
final class SimNode {
    private static final long MIN_ASK_NANOS = 1_000;
    private static final long MAX_ASK_NANOS = 200_000;
    /** Added to the sequence number of a request, so that it comes before all other events that have the same time. */
    private static final long FIRST_OF_INSTANT = -(1L << 48);

    private final SimulationEngine simulation;
    final NodeId id;
    final int index;
    final SimDisk disk;
    final SimLink.Table links = new SimLink.Table();
    final List<QueuedEvent> stalled = new ArrayList<>(0);
    List<SimKernelHost<?>> parts = List.of();
    NodeClock clock = NodeClock.PERFECT;
    private Choices.Stream timerStream;
    private Choices.Stream crashStream;
    private Choices.Stream askStream;
    private Choices.Stream syncStream;
    private Choices.Stream clockStream;
    /**
     * The id under which the node's process runs. This is the node's own id, unless a fault has started the process
     * with the id of another node, as a copied configuration file would.
     */
    NodeId runsAs;

    int incarnation;
    boolean up;
    boolean paused;
    long extraSyncNanos;
    /** The delay that a fault has added to the fsyncs in progress, and the time at which they are complete. */
    private long stalledSyncNanos;

    private long stalledUntil;
    boolean diskFails;
    long serviceNanos;
    long busyUntil;
    Long faultDriftPpb; // the clock's drift, if a fault has set it, and otherwise null; survives restarts
    private String region;
    private int wipes;
    private int copies;
    private boolean hasNewWrites;
    /**
     * Whether the node's state has changed since it was last added to the run's {@linkplain Fingerprint fingerprint}.
     */
    boolean needsHash;

    SimNode(SimulationEngine simulation, NodeId id, int index) {
        this.simulation = simulation;
        this.id = id;
        this.runsAs = id;
        this.index = index;
        disk = new SimDisk(
                simulation.choices.createUncachedStream(streamLabel("disk")).bits());
    }

    /** Returns the name of this node's region, which never changes. */
    String region(Regions regions) {
        if (region == null) {
            region = regions.findRegionOf(id);
        }
        return region;
    }

    private String streamLabel(String what) {
        return "node/" + id.number() + "/" + what;
    }

    // Streams of random choices are created on first use to save memory, because most nodes of a very large
    // cluster need few of them.

    /** Returns the source of random choices for the delays of timers. */
    Choices.Stream timerStream() {
        if (timerStream == null) {
            timerStream = simulation.choices.stream(streamLabel("timer"));
        }
        return timerStream;
    }

    /**
     * Returns the source of random choices that decide which writes survive a crash or disk failure, and in which order
     * a resumed process handles the events that it missed.
     */
    Choices.Stream crashStream() {
        if (crashStream == null) {
            crashStream = simulation.choices.stream(streamLabel("crash"));
        }
        return crashStream;
    }

    private Choices.Stream requestStream() {
        if (askStream == null) {
            askStream = simulation.choices.stream(streamLabel("hop"));
        }
        return askStream;
    }

    private Choices.Stream syncStream() {
        if (syncStream == null) {
            syncStream = simulation.choices.stream(streamLabel("sync"));
        }
        return syncStream;
    }

    /** Returns the nodes with which this node keeps a connection, in the order of configuration. */
    List<SimNode> peers() {
        List<SimNode> peers = new ArrayList<>();
        for (NodeId peer : simulation.program.connections(id, simulation.conditions.nodes())) {
            if (!peer.equals(id)) {
                peers.add(simulation.nodes.getOrThrow(peer));
            }
        }
        return peers;
    }

    private NodeClock newClock() {
        Conditions.Clocks clocks = simulation.conditions.clocks();
        if (clocks.driftPpb() == 0 && clocks.skewNanos() == 0 && faultDriftPpb == null) {
            return NodeClock.PERFECT;
        }
        if (clockStream == null) {
            clockStream = simulation.choices.stream(streamLabel("clock"));
        }
        long drift = clockStream.between(0, 2 * clocks.driftPpb()) - clocks.driftPpb();
        long skew = clockStream.between(0, 2 * clocks.skewNanos()) - clocks.skewNanos();
        return new NodeClock(skew, faultDriftPpb == null ? drift : faultDriftPpb);
    }

    /**
     * Starts a new process that runs under the id {@code as}. The process gets new kernels, and a clock with a newly
     * drawn offset and drift.
     */
    void start(NodeId as) {
        runsAs = as;
        clock = newClock();
        incarnation++;
        up = true;
        paused = false;
        diskFails = false;
        hasNewWrites = false;
        if (incarnation > 1 && !simulation.program.keepsDisk(id)) {
            wipeDisk();
        }
        List<SimKernelHost<?>> started = new ArrayList<>(2);
        for (Program.Part<?> part : simulation.program.parts(as)) {
            started.add(new SimKernelHost<>(simulation, this, part));
        }
        parts = List.copyOf(started);
    }

    @SuppressWarnings("ReferenceEquality") // called for every message, so it must be fast
    boolean runsUnderOwnId() {
        return runsAs == id;
    }

    /**
     * Stops the process and discards its timers and queued events; unsynced writes may be lost. Returns a text for the
     * trace that lists the writes that the stop left half-written (torn), or an empty string if there are none.
     */
    String stop() {
        String torn = disk.simulateCrash(simulation.conditions.storage(), this::crashStream);
        up = false;
        paused = false;
        for (QueuedEvent item : stalled) {
            if (item instanceof QueuedEvent.Message message) {
                message.count.dropped++;
            }
        }
        stalled.clear();
        stalledUntil = 0;
        parts.forEach(SimKernelHost::discardTimers);
        return torn;
    }

    void wipeDisk() {
        disk.wipe(simulation
                .choices
                .createUncachedStream(streamLabel("disk/" + ++wipes))
                .bits());
    }

    void restoreDiskFromBackup(long nanos, boolean silent) {
        long number = simulation
                                .choices
                                .createUncachedStream(streamLabel("copy/" + ++copies))
                                .bits()
                        >>> 1
                | 1;
        disk.restoreStateAt(nanos, silent ? 0 : number);
    }

    /**
     * Replaces the clock, and reschedules the running timers so that each still fires when the node's clock shows the
     * timer's due time.
     */
    void setClock(NodeClock other) {
        clock = other;
        parts.forEach(SimKernelHost::rescheduleTimers);
    }

    /** Subtracts {@code nanos} from all stored times, because the simulation redefines that moment as time zero. */
    void shiftTimesBack(long nanos) {
        clock = clock.withTimeZeroAt(nanos);
        busyUntil -= nanos;
        needsHash = false;
        links.forEach(link -> link.lastArrival -= nanos);
        parts.forEach(part -> part.shiftTimesBack(nanos));
    }

    SimKernelHost<?> findKernelHost(String name) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).name.equals(name)) {
                return parts.get(i);
            }
        }
        return null;
    }

    /**
     * Delivers a request to one of the node's kernels after a short delay and in order, as a queue between two threads
     * would.
     */
    void deliverRequest(Program.Routed routed) {
        deliverRequest(routed, requestStream().between(MIN_ASK_NANOS, MAX_ASK_NANOS));
    }

    void deliverRequest(Program.Routed routed, long delayNanos) {
        SimKernelHost<?> part = getReceiver(routed);
        part.lastAskNanos = Math.max(part.lastAskNanos, simulation.now + delayNanos);
        simulation.queue.add(createRequestStep(part, routed.ask(), false), part.lastAskNanos);
    }

    /** See {@link Simulation#askAtomically}. */
    void deliverRequestAtomically(Program.Routed routed) {
        QueuedEvent step = createRequestStep(getReceiver(routed), routed.ask(), true);
        step.served = true;
        simulation.queue.add(step, simulation.now, FIRST_OF_INSTANT + simulation.queue.allocateSequenceNumber());
    }

    private SimKernelHost<?> getReceiver(Program.Routed routed) {
        SimKernelHost<?> part = findKernelHost(routed.part());
        if (part == null) {
            throw new IllegalArgumentException("no part " + routed.part() + " on " + id + " for " + routed.ask());
        }
        return part;
    }

    private QueuedEvent createRequestStep(SimKernelHost<?> part, Ask ask, boolean isAtomic) {
        Event<?> event = new Event.Asked<>(ask);
        return new QueuedEvent.Step(QueuedEvent.Kind.ASK, this, ask, simulation.currentEvent, cause -> {
            simulation.isInAtomicRequest = isAtomic;
            try {
                simulation.dispatchToKernel(part, this, Occurrence.Kind.ASKED, event, StableHash.of(ask), cause);
            } finally {
                simulation.isInAtomicRequest = false;
            }
        });
    }

    void addUnsyncedWrite(SimKernelHost<?> part, String name, long ticket, Value record) {
        disk.getOrCreateStore(part.name, name, simulation.program)
                .unsynced
                .add(new SimDisk.Write(ticket, record, simulation.currentEvent));
        hasNewWrites = true;
    }

    /**
     * Starts an fsync for each store (file) of the given kernel that has unsynced writes and no fsync in progress. Does
     * nothing unless the current event wrote something.
     */
    void startFsync(SimKernelHost<?> part) {
        if (!hasNewWrites) {
            return;
        }
        hasNewWrites = false;
        for (SimDisk.Store store : disk.storesOfKernel(part.name)) {
            if (!store.syncing && !store.unsynced.isEmpty()) {
                startFsync(part, store);
            }
        }
    }

    private void startFsync(SimKernelHost<?> part, SimDisk.Store store) {
        store.syncing = true;
        store.batch = store.unsynced.size();
        long latency = simulation.conditions.storage().sync().draw(syncStream());
        long end = simulation.now + latency + extraSyncNanos;
        if (extraSyncNanos > 0) {
            stalledSyncNanos = impairment().writeNanos();
            stalledUntil = Math.max(stalledUntil, end);
        }
        simulation.schedule(QueuedEvent.Kind.SYNC, this, end, () -> onFsyncFinished(part, store));
    }

    Simulation.Impairment impairment() {
        return new Simulation.Impairment(
                Math.max(serviceNanos, busyUntil - simulation.now),
                Math.max(extraSyncNanos, simulation.now < stalledUntil ? stalledSyncNanos : 0),
                diskFails);
    }

    /**
     * Completes an fsync: tells the kernel whether each write became durable or failed. After a successful fsync,
     * starts the next fsync if more writes are waiting.
     */
    private void onFsyncFinished(SimKernelHost<?> part, SimDisk.Store store) {
        store.syncing = false;
        if (diskFails || store.failed) {
            List<SimDisk.Write> refused = List.copyOf(store.unsynced);
            store.makeDurable(store.drawSurvivingWriteCount(true, this::crashStream));
            store.unsynced.clear();
            store.failed = true;
            refused.forEach(write -> reportWrite(true, part, write));
            return;
        }
        store.makeDurable(store.batch).forEach(write -> reportWrite(false, part, write));
        if (!store.unsynced.isEmpty()) {
            startFsync(part, store);
        }
    }

    private void reportWrite(boolean failed, SimKernelHost<?> part, SimDisk.Write write) {
        long ticket = write.ticket();
        QueuedEvent.Kind kind = failed ? QueuedEvent.Kind.PERSIST_FAILED : QueuedEvent.Kind.DURABLE;
        Occurrence.Kind seen = failed ? Occurrence.Kind.PERSIST_FAILED : Occurrence.Kind.DURABLE;
        Event<?> event =
                failed ? new Event.PersistFailed<>(ticket, "simulated disk failure") : new Event.Durable<>(ticket);
        LongConsumer report = cause -> simulation.dispatchToKernel(part, this, seen, event, ticket, cause);
        simulation.queue.add(new QueuedEvent.Step(kind, this, null, write.cause(), report), simulation.now);
    }
}
