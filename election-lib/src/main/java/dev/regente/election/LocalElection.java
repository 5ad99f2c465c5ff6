package dev.regente.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.lease.kernel.LeaseKernel;
import dev.regente.election.storage.Store;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one election on this node that survives restarts, that is, from one {@link Generation} to the next.
 * Thread-safe.
 *
 * <p>A generation is one run of the node, from a start to the next stop or failure. It has its own kernel (the
 * election's state machine) and its own driver, which connects that kernel to the application.
 */
final class LocalElection {
    /** The name of the election; empty if it is the only election of its node. */
    final String name;

    final List<Attachment<?>> attachments;
    final ElectionState state;
    /** The driver of the most recent generation; null before the first start. */
    volatile @Nullable ElectionDriver last;

    private final ElectionConfig configured;

    LocalElection(String name, ElectionConfig config, Callbacks callbacks, List<Attachment<?>> attachments) {
        callbacks.checkSupportedAtSafetyLevel(config.safety());
        this.name = name;
        this.configured = config;
        this.attachments = attachments;
        this.state = new ElectionState(callbacks, (lead, pause) -> driver().stepDownAfterFailedCallback(lead, pause));
    }

    ElectionConfig config() {
        ElectionDriver driver = last;
        return driver == null ? configured : driver.config;
    }

    /**
     * Creates the kernel (the protocol's state machine) for the next generation, and its driver. The configuration
     * decides whether a lease store, a majority or nothing confirms the leader.
     *
     * @param self the number of this node, which a lease store (a database or Kubernetes) assigns again at each restart
     */
    ElectionDriver createDriver(String kernelName, NodeId self, Store term) {
        LeaseStore store = configured.leaseStore();
        ElectionConfig config = store == null ? configured : configured.withNodeId(self);
        ElectionDriver.Dependencies parts =
                new ElectionDriver.Dependencies(kernelName, config, state, attachments, term);
        Algorithm algorithm = config.algorithm();
        if (store != null) {
            long renewalNanos = store.renewalInterval(config.lease()).toNanos();
            LeaseKernel kernel = new LeaseKernel(
                    config.createSettings(), store.settings().name(), renewalNanos, algorithm.nominatorFactory());
            return new ElectionDriver(parts, kernel, kernel::explainState, null);
        } else if (config.safety() == Safety.CLASSIC) {
            return new ElectionDriver(
                    parts, algorithm.createClassicKernel(config.createSettings()), now -> explainClassic(), null);
        }
        return new MajorityDriver(parts, new ElectionKernel(config.createSettings(), algorithm.nominatorFactory()));
    }

    private Explanation explainClassic() {
        String leader = state.leadership().leader().map(NodeId::toString).orElse("none");
        return Explanation.of("classic", "leader", leader, "promise", "none");
    }

    /** Returns the driver in the generation that was started last, which may have ended. */
    ElectionDriver driver() {
        ElectionDriver driver = last;
        if (driver == null) {
            throw new IllegalStateException("the election was not started: call start() first");
        }
        return driver;
    }

    /** Returns the advertised application addresses of this node and of the peers that have connected. */
    Map<NodeId, Service> services() {
        ElectionDriver driver = last;
        Map<NodeId, Service> services = new TreeMap<>(driver == null ? Map.of() : driver.services);
        if (state.callbacks.service != null) {
            services.put(config().self(), state.callbacks.service);
        }
        return services;
    }
}
