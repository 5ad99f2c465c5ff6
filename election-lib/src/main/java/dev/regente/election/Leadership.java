package dev.regente.election;

import dev.regente.election.kernel.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The leader that one node knew at one moment.
 *
 * @param leader the leader; empty if none is known
 * @param term the leader's term, which is its token; 0 if none
 * @param self whether the leader is this node
 * @param hearsay whether this node knows the leader only through other nodes
 * @param since when this node learned of this leader, by the wall clock; for display only
 */
public record Leadership(Optional<NodeId> leader, long term, boolean self, boolean hearsay, Instant since) {}
