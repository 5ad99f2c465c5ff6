package dev.regente.sim.explore.kernel;

import java.util.Arrays;

/** A state of the cluster. Immutable. */
public final class SystemState {
    private final CachedNode[] nodes;
    final InFlightMessages messages;
    /** The history that the property checks keep; see {@link StateChecks}. */
    final CheckerState checks;
    /** The state of the application. */
    final CheckerState application;
    /** For each bound, how many of the actions that it limits have happened so far. */
    private final byte[] spent;

    final long hash;

    SystemState(
            CachedNode[] nodes,
            InFlightMessages messages,
            CheckerState checks,
            CheckerState application,
            byte... spent) {
        this.nodes = nodes;
        this.messages = messages;
        this.checks = checks;
        this.application = application;
        this.spent = spent;
        long sum = Hash.of(messages.hash, Arrays.hashCode(spent));
        for (CachedNode node : nodes) {
            sum = Hash.of(sum, node.hash);
        }
        this.hash = Hash.of(Hash.of(sum, checks.hash()), application.hash());
    }

    CachedNode node(int place) {
        return nodes[place];
    }

    int spent(int bound) {
        return spent[bound];
    }

    SystemState with(InFlightMessages others) {
        return new SystemState(nodes, others, checks, application, spent);
    }

    /** Returns a copy in which all action counters are zero. */
    SystemState withCountersReset() {
        return new SystemState(nodes, messages, checks, application, new byte[spent.length]);
    }

    CachedNode[] nodesWith(int place, CachedNode node) {
        CachedNode[] changed = nodes.clone();
        changed[place] = node;
        return changed;
    }

    /** Returns a copy of the action counters, with the counter of this bound incremented. */
    byte[] countersAfter(int bound) {
        byte[] more = spent.clone();
        more[bound]++;
        return more;
    }

    byte[] spent() {
        return spent;
    }
}
