package dev.regente.election;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** This node's part in one election, as far as it outlives a {@link Generation}. Thread-safe. */
final class LocalElection {
    /** The name of the kernel of a single election. */
    static final String SINGLE = "election";

    static final String TERM_STORE = SINGLE + "-" + TermRecord.STORE;

    /** Empty for a single election. */
    final String name;

    final Callbacks callbacks;
    final List<Attachment<?>> attachments;
    final ElectionState state;
    /** The run in the generation that was started last. */
    volatile @Nullable ElectionDriver last;

    private final ElectionConfig configured;

    LocalElection(String name, ElectionConfig config, Callbacks callbacks, List<Attachment<?>> attachments) {
        callbacks.checkLevel(config.safety());
        this.name = name;
        this.configured = config;
        this.callbacks = callbacks;
        this.attachments = attachments;
        this.state = new ElectionState(callbacks, (lead, pause) -> run().giveUp(lead, pause));
    }

    ElectionConfig config() {
        ElectionDriver run = last;
        return run == null ? configured : run.config;
    }

    /** Returns the run in the generation that was started last, which may have ended. */
    ElectionDriver run() {
        ElectionDriver run = last;
        if (run == null) {
            throw new IllegalStateException("the election was not started");
        }
        return run;
    }

    /** Returns the advertised services of this node and of the peers that have connected. */
    Map<NodeId, Service> services() {
        ElectionDriver run = last;
        Map<NodeId, Service> services = new TreeMap<>(run == null ? Map.of() : run.services);
        if (callbacks.service != null) {
            services.put(config().self(), callbacks.service);
        }
        return services;
    }
}
