package dev.regente.election;

import dev.regente.support.ClusterTimes;
import java.time.Duration;

/** A cluster of one node, for tests. It leads at once, and no pause of a busy machine ends its lease. */
public final class SingleNode {
    /** The lease and the timeout of the node. */
    public static final Duration LEASE = ClusterTimes.ENDLESS.lease();

    private SingleNode() {}

    /** Returns the builder of node 1, on any free port. */
    public static ElectionBuilder builder(String cluster) {
        return ElectionCluster.setTimes(Election.builder(cluster), ClusterTimes.ENDLESS)
                .node(1)
                .peers("1=127.0.0.1:0");
    }
}
