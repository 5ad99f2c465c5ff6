package dev.regente.sim.sales;

import dev.regente.sales.replica.ReplicaRule;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Explorable;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.explore.search.Model;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * Makes the replication protocol of the sales log available to the model checker, which explores all of its states
 * within given bounds. The command {@code sim explore sales-replica} runs that search.
 */
public final class ReplicaExplorable implements Explorable {
    @Override
    public String name() {
        return "sales-replica";
    }

    @Override
    public String description() {
        return "replicas of the sales log, with an election whose only guarantee is that tokens are unique";
    }

    /**
     * Returns the default bounds of the search, which equal those of the protocol's TLA+ specification: three terms,
     * two values, one crash, and writes that are durable at once.
     */
    @Override
    public Bounds standard() {
        return Bounds.NONE
                .with(Bound.NODES, 3)
                .with(Bound.TERMS, 3)
                .with(Bound.VALUES, 2)
                .with(Bound.CRASHES, 1)
                .with(Bound.RESTARTS, 1)
                .with(Bound.TIMERS, 0)
                .with(Bound.ASKS, -1)
                .with(Bound.SLOW_DISK, 0)
                .with(Network.SET);
    }

    @Override
    public Model<?> open(Bounds bounds) {
        return open(bounds, false, 1);
    }

    /**
     * Creates the model that the model checker explores.
     *
     * @param rejoins whether a node that lost its disk votes again at once, which the real server does not allow
     * @param entries the maximum number of log entries per message
     * @param holders the nodes that lead in the terms 1, 2 and so on; empty to let any node lead in any term
     */
    static KernelModel open(Bounds bounds, boolean rejoins, int entries, int... holders) {
        Set<ReplicaRule> removed = EnumSet.noneOf(ReplicaRule.class);
        for (String rule : bounds.without()) {
            try {
                removed.add(ReplicaRule.valueOf(rule.toUpperCase(Locale.ROOT).replace('-', '_')));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "the replica has no rule '" + rule + "'; its rules are " + EnumSet.allOf(ReplicaRule.class), e);
            }
        }
        ExploredReplicaCluster cluster = new ExploredReplicaCluster(
                bounds.get(Bound.NODES),
                bounds.get(Bound.TERMS),
                bounds.get(Bound.VALUES),
                removed,
                rejoins,
                entries,
                holders);
        return new KernelModel(cluster, bounds, bounds.network(), 1_000_000_000L);
    }
}
