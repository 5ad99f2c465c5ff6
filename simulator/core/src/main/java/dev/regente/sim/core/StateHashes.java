package dev.regente.sim.core;

import dev.regente.election.kernel.Value;
import dev.regente.election.lease.kernel.LeaseKernel;
import dev.regente.election.protocol.Deadlines;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds the kernels' states to the run's fingerprint. To save time it does so only at intervals, and only for nodes that
 * have handled events since.
 */
final class StateHashes {
    private static final int EVERY = 1024;
    private static final int MAX_AT_ONCE = 128;
    /** The state fields that were added after earlier releases recorded their runs, by the name of the state. */
    private static final Map<String, Set<String>> LATER_FIELDS = Map.of(
            "election",
            Set.of(Deadlines.FIELD),
            "register",
            Set.of(LeaseKernel.LATE_ANSWERS, LeaseKernel.AWAITS_SUCCESSOR));

    private final Engine engine;
    private final Deque<SimNode> marked = new ArrayDeque<>();
    int every = EVERY;

    StateHashes(Engine engine) {
        this.engine = engine;
    }

    /** Marks a node that handles an event, so that its state is hashed again. */
    void mark(SimNode node) {
        if (!node.needsHash) {
            node.needsHash = true;
            marked.add(node);
        }
    }

    /** Adds a node whose {@code needsHash} is already set. */
    void add(SimNode node) {
        marked.add(node);
    }

    /** Called after each event, with the number of events so far. */
    void after(long events) {
        if (events % every == 0) {
            for (int i = 0; i < MAX_AT_ONCE && !marked.isEmpty(); i++) {
                mix(marked.remove());
            }
        }
    }

    void clear() {
        marked.clear();
    }

    /** Hashes all nodes, marked or not. */
    void hashAll() {
        marked.clear();
        engine.nodes.all.forEach(this::mix);
    }

    private void mix(SimNode node) {
        node.needsHash = false;
        if (!node.up || !engine.fingerprint.includes(Fingerprint.STATE)) {
            return;
        }
        for (PartHost<?> part : node.parts) {
            try {
                engine.fingerprint.mixHashOf(Fingerprint.STATE, asRecorded(part.kernel.save()));
            } catch (RuntimeException e) {
                engine.violation("kernel-threw", node.id, "save() of " + part.name + ": " + e);
            }
        }
    }

    /**
     * Removes the fields that earlier releases did not have, so that their recorded fingerprints still match. These
     * fields follow from the events, which are hashed anyway.
     */
    private static Value asRecorded(Value state) {
        if (!(state instanceof Value.Rec rec) || !LATER_FIELDS.containsKey(rec.name())) {
            return state;
        }
        Map<String, Value> fields = new TreeMap<>(rec.fields());
        fields.keySet().removeAll(LATER_FIELDS.get(rec.name()));
        return new Value.Rec(rec.name(), fields);
    }
}
