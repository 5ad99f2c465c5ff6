package dev.regente.election.runtime;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.AdminRequest;
import dev.regente.election.net.LeaseTimes;
import dev.regente.election.net.Mesh;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.protocol.ElectionMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds the components of a running node: the hosts that run its {@linkplain Kernel kernels}, and the network, disk
 * thread and {@linkplain LeaseStore lease store} that they share. Forwards network events to the kernels. Once the node
 * runs, it is used on the event loop only.
 */
final class RunningNode implements Mesh.Listener {
    final NodeId self;
    final EventLoop loop;
    final Mesh mesh;
    final DiskThread disk;
    final DiskHealthMonitor diskWatch;
    final LeaseStoreLink store;

    final SplittableRandom random = new SplittableRandom();
    final KernelEventQueue events;
    final NodeWatch watch;
    /**
     * The channel that the node's named elections share; null if there is none. Its channel number follows those of the
     * kernels in {@link #hosts}.
     */
    final SharedChannel shared;
    /** Completes when the node has ended. */
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Runs the kernel that chooses the node's voters; null if no majority confirms the node's leaders. */
    FoundingHost founding;

    /** When the event loop has last run the periodic checks. */
    volatile long lastTickNanos = NanoClock.nanos();
    /** The connected peers. Thread-safe. */
    final Set<NodeId> connected = ConcurrentHashMap.newKeySet();

    final KnownNames names;

    private final MeshConfig config;
    private final CallbackThread callbacks;
    private final Consumer<String> onBroken;
    /** The kernels with a channel of their own. The index is the channel number minus 1. */
    private final List<KernelHost<?>> hosts = new ArrayList<>();
    /** The times of the peers whose lease or drift bound differed from this node's when they last connected. */
    private final Map<NodeId, LeaseTimes> otherLeases = new HashMap<>();

    private final List<Runnable> earlyTasks = new ArrayList<>();
    private boolean isStarted;

    /**
     * Creates the hosts of the kernels, and starts nothing.
     *
     * @param config the network configuration. It must list the channels of {@code kernels} in order, then the shared
     *     channel, if any, then {@link PeerClocks#CHANNEL}
     * @param sharing the settings of the channel that elections share, or null
     * @param deletedFile returns a file of the data directory that was deleted or replaced, or empty if there is none
     * @param onBroken called with the reason when the node must stop
     */
    RunningNode(
            MeshConfig config,
            EventLoop loop,
            List<KernelSetup<?>> kernels,
            NodeLoop.SharedChannelSettings sharing,
            LeaseStoreLink store,
            CallbackThread callbacks,
            Supplier<Optional<Path>> deletedFile,
            Consumer<String> onBroken) {
        this.self = config.self();
        this.config = config;
        this.loop = loop;
        this.callbacks = callbacks;
        this.onBroken = onBroken;
        this.mesh = new Mesh(loop, config, random.split(), this);
        this.disk = new DiskThread("regente-" + self + "-disk", loop, deletedFile);
        this.diskWatch = new DiskHealthMonitor(config, disk, this::reportDiskProblem);
        this.store = store;
        this.names = new KnownNames(self, InstanceNames.findInProfile(config.profile()), connected::contains);
        this.watch = new NodeWatch(this, config);
        this.events = new KernelEventQueue(loop, watch::detectAndReportClockStop);
        for (KernelSetup<?> kernel : kernels) {
            KernelHost<?> host = new KernelHost<>(this, kernel, hosts.size() + 1, kernel.name());
            hosts.add(host);
            mesh.setReceiver(kernel.name(), host);
        }
        this.shared = sharing == null ? null : new SharedChannel(this, hosts.size() + 1, sharing.periodNanos(), config);
        if (shared != null) {
            mesh.setReceiver(sharing.channel(), shared);
        }
    }

    /** Starts the kernels in order. */
    void start() {
        lastTickNanos = loop.now();
        watch.onStarted();
        hosts.forEach(host -> host.start(config.identity()));
        // No election can vote before its first write is durable, so the first decision reaches it in time.
        if (founding != null) {
            founding.start(config.identity());
        }
        isStarted = true;
        earlyTasks.forEach(Runnable::run);
        earlyTasks.clear();
    }

    /**
     * Runs a task now, or directly after the start of the kernels. Another thread can queue a request while the node is
     * starting, but the start must be a kernel's first event.
     */
    void runWhenStarted(Runnable task) {
        if (isStarted) {
            task.run();
        } else {
            earlyTasks.add(task);
        }
    }

    boolean isRunning() {
        return !events.isShutDown();
    }

    /** Stops all kernels, so that none of them receives another event. */
    void stop() {
        events.shutDown();
        hosts.forEach(KernelHost::stopTimers);
        if (founding != null) {
            founding.stopTimers();
        }
        if (shared != null) {
            shared.stop();
        }
        watch.stop();
    }

    /** Stops the node permanently, because an invariant is broken or a limit is exceeded. */
    void stopWithError(String reason) {
        onBroken.accept(reason);
    }

    /**
     * Returns the hosts of the open named elections if this node has a shared channel. Otherwise returns the hosts of
     * the kernels that were passed to the constructor.
     */
    Collection<? extends KernelHost<?>> hosts() {
        return shared == null ? hosts : shared.elections();
    }

    /**
     * Returns the host that runs the given kernel.
     *
     * @throws IllegalArgumentException if the kernel was not passed to this node's constructor
     */
    @SuppressWarnings("unchecked") // the host was created for this kernel
    <M> KernelHost<M> findHost(KernelSetup<M> kernel) {
        return (KernelHost<M>) hosts.stream()
                .filter(host -> host.setup().equals(kernel))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the kernel '" + kernel.name() + "' is not running on this node"));
    }

    private void reportDiskProblem(String reason) {
        List.copyOf(hosts()).forEach(host -> host.setup().listener().onDiskProblem(reason));
    }

    // --- the network

    /** Adds the sender's lease to an acknowledgement, if the greeting of its connection stated another one. */
    ElectionMessage addSenderLease(NodeId from, ElectionMessage message) {
        LeaseTimes theirs = otherLeases.get(from);
        return theirs == null ? message : message.withSenderLease(theirs.leaseNanos(), theirs.driftPpm());
    }

    private void recordLease(NodeId peer, String profile) {
        otherLeases.remove(peer);
        LeaseTimes.parse(config.profile())
                .flatMap(own -> LeaseTimes.parse(profile).filter(theirs -> !theirs.hasSameLeaseAs(own)))
                .ifPresent(theirs -> otherLeases.put(peer, theirs));
    }

    @Override
    public void onCloneDetected(NodeId toldBy) {
        List.copyOf(hosts()).forEach(host -> host.setup().listener().onCloneDetected(toldBy));
    }

    /**
     * Returns whether an attached kernel must not talk to this peer, because the node's election ignores the peer. See
     * {@link ElectionKernel#ignores}.
     */
    boolean mustIgnorePeer(KernelHost<?> kernel, NodeId peer) {
        if (kernel.setup().election() != null) {
            return false;
        }
        for (KernelHost<?> host : hosts) {
            ElectionKernel election = host.setup().election();
            if (election != null && election.ignores(peer)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Compares the identity of a peer's data directory with the recorded ones. Returns KNOWN if any election has
     * recorded this identity, UNKNOWN if elections have recorded only other identities, and FIRST if none is recorded.
     */
    @Override
    public Mesh.Disk compareDataDirectory(NodeId peer, long identity) {
        Mesh.Disk disk = Mesh.Disk.FIRST;
        for (KernelHost<?> host : hosts()) {
            ElectionKernel election = host.setup().election();
            long known = election == null ? 0 : election.findAcceptedDiskIdentity(peer);
            if (known == identity) {
                return Mesh.Disk.KNOWN;
            }
            // A node without a data directory gets a new negative identity at each start, which does not count as a
            // replaced directory.
            if (known != 0 && (known > 0 || identity > 0)) {
                disk = Mesh.Disk.UNKNOWN;
            }
        }
        return disk;
    }

    /** Runs the periodic checks of the disk, the clocks and the application's callbacks. Called about once a second. */
    @Override
    public void tick() {
        lastTickNanos = loop.now();
        if (isRunning()) {
            diskWatch.checkDisk();
        }
        watch.runPeriodicChecks();
        callbacks.logIfStuck();
        if (callbacks.isOverloaded()) {
            stopWithError("a callback of the application has not returned for too long");
        }
    }

    @Override
    public void onLinkUp(NodeId peer, String profile) {
        connected.add(peer);
        names.setStated(peer, InstanceNames.findInProfile(profile));
        if (isRunning()) {
            recordLease(peer, profile);
            // Compare clocks first, so that this node knows whether its clock is wrong before the peer's vote can make
            // it the leader.
            watch.onLinkUp(peer);
            hosts.forEach(host -> host.setup().listener().onPeerConnected(peer, profile));
            hosts.forEach(host -> host.onLinkUp(peer));
            if (founding != null) {
                loop.execute(() -> founding.onLinkUp(peer));
            }
            if (shared != null) {
                shared.onLinkUp(peer, profile);
            }
        }
    }

    @Override
    public String answerAdminRequest(String question, AdminRequest.AdminClientIdentity asker) {
        if (question.startsWith(FoundingHost.REQUEST)) {
            return founding != null && isRunning() ? founding.answerReport(question, asker) : FoundingHost.NO_REPORT;
        }
        for (KernelHost<?> host : List.copyOf(hosts())) {
            String answer = isRunning() ? host.setup().listener().answerAdminRequest(question, asker) : "";
            if (!answer.isEmpty()) {
                return answer;
            }
        }
        if (shared != null && config.facts().containsKey("voters")) {
            return "refused the members of a cluster with named elections (buildNode()) are fixed by its list of peers: to"
                    + " change them, stop all nodes, and start them with the new list";
        }
        return "refused " + self + " does not support this admin request, or is shutting down";
    }

    @Override
    public void onLinkDown(NodeId peer) {
        connected.remove(peer);
        if (isRunning()) {
            // Tell the kernels first, because a leader may have to be replaced.
            for (KernelHost<?> host : hosts) {
                host.onLinkDown(peer);
            }
            if (shared != null) {
                shared.onLinkDown(peer);
            }
            watch.onLinkDown(peer);
            if (founding != null) {
                loop.execute(() -> founding.onLinkDown(peer));
            }
        }
    }
}
