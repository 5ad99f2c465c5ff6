package dev.regente.election;

import dev.regente.election.eligibility.CheckThreads;
import dev.regente.election.eligibility.EligibilityWatch;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.runtime.CandidateRegistration;
import dev.regente.election.lease.runtime.RegistrationException;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.NodeStorage;
import dev.regente.election.storage.StorageException;
import dev.regente.election.tcp.MeshConfig;
import dev.regente.election.tcp.MeshException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * One life of a {@link Node}: its storage, its place in the lease store, its event loop and its kernels. It begins from the durable
 * records, as a new process would, and its fields do not change after {@link #open}.
 */
final class Generation implements NodeLoop.Owner {
    /** The channel and the record file of named elections. */
    private static final String NAMED = "elections";

    final Node node;
    /** The elections whose kernels run. Elements are removed on the loop only. */
    final List<ElectionDriver> runs = new CopyOnWriteArrayList<>();

    ElectionConfig config;
    NodeLoop loop;
    NodeStorage storage;

    private @Nullable CandidateRegistration registration;
    private CheckThreads checkThreads;
    private @Nullable EligibilityWatch sharedCheck;

    Generation(Node node, ElectionConfig config) {
        this.node = node;
        this.config = config;
    }

    /**
     * Does all of a start that may block or fail, and starts no thread. {@link #start} or {@link #abandon} must follow.
     *
     * @param keepsPort whether to listen where the previous generation did: the system may have chosen the port, and peers know it
     */
    void open(@Nullable Generation previous, boolean keepsPort) throws ElectionStartException {
        try {
            if (config.leaseStore() != null) {
                // for a lease store, each generation is a new candidate
                storage = NodeStorage.inMemory(LeaseRecord.newIdentity(config.lease()));
                registration = config.join(storage.identity());
                config = config.numbered(registration.id());
            } else if (previous != null && config.data().isEmpty()) {
                storage = previous.storage; // its votes are in memory
            } else {
                storage = NodeStorage.open(config.data(), config.cluster(), config.self());
            }
            checkThreads = new CheckThreads("regente-" + config.self() + "-eligibility");
            createLoop(keepsPort ? previous.loop.port() : 0);
            if (!config.cluster().equals(MeshConfig.WARM_UP)) {
                long driftPpm = config.safety() == Safety.LEASED ? config.driftPpm() : 0;
                loop.logLeaders(config.roster(), driftPpm, config.clockTolerance());
            }
            loop.listen();
        } catch (StorageException | MeshException | RegistrationException e) {
            throw new ElectionStartException(e);
        }
    }

    /** The two kinds of nodes differ in their files and on the wire. */
    private void createLoop(int port) throws StorageException, MeshException {
        LocalElection single = node.single;
        List<KernelSetup<?>> kernels = new ArrayList<>();
        NodeLoop.Sharing sharing = null;
        MeshConfig network;
        if (single == null) {
            storage.openTable(NAMED);
            sharing = new NodeLoop.Sharing(NAMED, config.heartbeat().toNanos());
            network = config.network(storage.identity(), true, Map.of(NAMED, "many"), null);
        } else {
            ElectionDriver run = new ElectionDriver(this, single, storage.records(LocalElection.TERM_STORE));
            runs.add(run);
            for (Attachment<?> attachment : single.attachments) {
                kernels.add(attachment.open(storage, run));
            }
            // last, so that the attached kernels are ready for the first event of the election
            kernels.add(run.setup);
            network = config.network(
                    storage.identity(), single.attachments.isEmpty(), Map.of(), single.callbacks.service);
        }
        loop = new NodeLoop(port == 0 ? network : network.withPort(port), kernels, sharing, this, node.callbacks);
        if (node.sharedCheck != null) {
            sharedCheck = watch(config.self().toString(), node.sharedCheck);
        }
    }

    /** Starts the threads and the elections. Does not block. */
    void start(List<LocalElection> participants) {
        if (node.single == null) {
            participants.forEach(this::open);
            loop.start(() -> {});
        } else {
            ElectionDriver run = runs.get(0);
            run.bind(loop.host(run.setup));
            loop.start(run::started);
        }
    }

    /** Opens a named election. */
    void open(LocalElection participant) {
        try {
            ElectionDriver run = new ElectionDriver(this, participant, storage.row(participant.name));
            runs.add(run);
            run.openNamed();
        } catch (StorageException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Returns the eligibility checks of an election: that of the node, and its own. */
    List<EligibilityWatch> checks(String logName, EligibilityWatch.@Nullable Check own) {
        List<EligibilityWatch> checks = new ArrayList<>();
        if (sharedCheck != null) {
            checks.add(sharedCheck);
        }
        if (own != null) {
            checks.add(watch(logName, own));
        }
        return checks;
    }

    private EligibilityWatch watch(String logName, EligibilityWatch.Check check) {
        return new EligibilityWatch(logName, check, loop.timers(), checkThreads.forCheck(), loop::run);
    }

    /** Releases what {@link #open} has acquired, if the generation does not start. */
    void abandon() {
        if (loop != null) {
            loop.abandon();
        }
        closeStores();
        if (registration != null) {
            registration.leave();
        }
    }

    /** Begins a graceful stop, which releases all leaderships. {@link Node#ended} follows. */
    void stop() {
        boolean leads = runs.stream().anyMatch(run -> run.state.validLead() != null);
        loop.stop(() -> runs.forEach(ElectionDriver::end), leads ? NodeLoop.LINGER_NANOS : 0);
    }

    // --- calls of the loop

    @Override
    public @Nullable CandidateRegistration registration() {
        return registration;
    }

    @Override
    public void suspend() {
        // an iterator would need memory
        for (int i = 0; i < runs.size(); i++) {
            runs.get(i).state.suspend();
        }
    }

    @Override
    public void stopped(String reason, boolean hasFailed) {
        runs.forEach(run -> run.state.broken(reason, hasFailed && node.canRestart(), NanoClock.nanos()));
    }

    @Override
    public void closeStores() {
        if (storage != null) {
            storage.close();
        }
    }

    @Override
    public void ended(boolean hasFailed) {
        // from here on the elections belong to the next generation, whatever fails on this thread
        runs.clear();
        checkThreads.shutDown();
        node.ended(this, hasFailed);
    }
}
