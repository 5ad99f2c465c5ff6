package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of what this node knows about the current leader.
 *
 * @param leader the leader; empty if none is known
 * @param term the leader's term, which is also its fencing token; 0 if no leader is known. Never send it with a
 *     write: even just after {@code isLeader()} it may be the successor's token, which the fence accepts. Take the
 *     token from {@link Lead} or {@link LeaderElection#tryAsLeader}
 * @param self whether the leader is this node
 * @param hearsay whether this node knows the leader only through other nodes
 * @param since when this node learned of this leader, by the wall clock; for display only
 */
public record Leadership(Optional<NodeId> leader, long term, boolean self, boolean hearsay, Instant since) {}
