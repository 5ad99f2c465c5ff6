package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;

/** A {@link Checker} that also learns which node the word {@code leader} means in a fault of links. */
public interface LeaderTargetObserver extends Checker {
    /** Called just before a fault that names the leader is applied, unless there is no leader. */
    void onLeaderTargeted(NodeId leader, long atNanos);
}
