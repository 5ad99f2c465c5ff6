package dev.regente.election;

import dev.regente.election.eligibility.EligibilityWatch;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.runtime.NamedElectionHost;
import dev.regente.election.runtime.NodeLoop;
import dev.regente.election.storage.StorageException;
import dev.regente.election.tcp.MeshConfig;
import dev.regente.election.tcp.MeshException;
import dev.regente.election.wire.BundleWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node with many named elections, which share one network channel and one file of votes, and are opened and closed
 * while the node runs.
 *
 * @param <E> the type of the handle that the application gets for each open election
 */
final class NamedElectionsNode<E> extends Node {
    /** The name of the shared channel and of the file of votes. */
    private static final String SHARED = "elections";

    private record Open<E>(LocalElection election, E handle) {}

    private final EligibilityWatch.@Nullable Check sharedCheck;
    /** The open elections by name. Guarded by the monitor. */
    private final Map<String, Open<E>> open = new TreeMap<>();

    NamedElectionsNode(
            ElectionConfig config, EligibilityWatch.@Nullable Check sharedCheck, Consumer<BooleanSupplier> warmUp) {
        super(config, "node", warmUp);
        this.sharedCheck = sharedCheck;
    }

    @Override
    synchronized List<LocalElection> elections() {
        return open.values().stream().map(Open::election).toList();
    }

    synchronized List<E> listElectionHandles() {
        return open.values().stream().map(Open::handle).toList();
    }

    synchronized Optional<E> find(String name) {
        return Optional.ofNullable(open.get(name)).map(Open::handle);
    }

    @Override
    public boolean canRestart() {
        return true;
    }

    @Override
    void prepare(Generation next) throws StorageException, MeshException {
        next.storage.openTable(SHARED);
        MeshConfig network = new NetworkSettings(next.config)
                .createMeshConfig(next.storage.identity(), true, Map.of(SHARED, "many"), null);
        next.listen(
                network,
                List.of(),
                new NodeLoop.Sharing(SHARED, next.config.heartbeat().toNanos()));
        if (sharedCheck != null) {
            next.addSharedCheck(sharedCheck);
        }
    }

    @Override
    void run(Generation next) {
        elections().forEach(election -> run(next, election));
        next.loop.start(() -> {});
    }

    private static void run(Generation generation, LocalElection election) {
        NodeId self = generation.config.self();
        try {
            ElectionDriver driver =
                    election.createDriver(election.name, self, generation.storage.openRow(election.name));
            generation.drivers.add(driver);
            String profile = new NetworkSettings(driver.config).formatProfile(null);
            NamedElectionHost host = generation.loop.createElection(driver.setup, profile);
            generation.bind(election, driver, host, self + " in '" + election.name + "'");
            generation.loop.openElection(host, driver::startChecks);
        } catch (StorageException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /**
     * Takes part in an election, and returns its handle. If the node is restarting after a failure, the election is
     * opened when the restart is complete.
     */
    synchronized E open(LocalElection election, E handle) {
        Generation last = requireGeneration();
        if (!isRunningOrRecovering()) {
            throw new IllegalStateException("the node has stopped");
        } else if (open.containsKey(election.name)) {
            throw new IllegalStateException("the election '" + election.name + "' is open on this node already");
        } else if (open.size() >= BundleWriter.MAX_ELECTIONS) {
            throw new IllegalStateException(open.size() + " elections are open on this node, which is the limit");
        }
        run(last, election);
        open.put(election.name, new Open<>(election, handle));
        return handle;
    }

    @Override
    void close(LocalElection election) {
        Future<?> left;
        synchronized (this) {
            open.computeIfPresent(election.name, (name, now) -> now.election() == election ? null : now);
            election.state.leave("closed");
            ElectionDriver driver = election.driver();
            List<ElectionDriver> running = requireGeneration().drivers;
            // Do this under the monitor. Otherwise the event loop could open a new election with this name before it
            // closes this one.
            left = driver.close(() -> running.remove(driver));
        }
        await(left);
        awaitCallbacks();
        election.state.dropCallbacks();
    }
}
