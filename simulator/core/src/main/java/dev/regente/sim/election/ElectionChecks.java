package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.LeaseKernel;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the election's guarantees (see {@code docs/concepts/guarantees.md}) after every event. A token is a leader's
 * fencing token. At the safety levels {@code tokens} and {@code leased} a majority confirms the leader; at
 * {@code leased} the leader also holds a lease. The rules R3, R7 and R8 are in
 * {@code docs/internals/protocol/confirmation.md}.
 *
 * <ul>
 *   <li>{@code one-leader-per-term} (S1): no term is held by two nodes, or by two processes of one node.
 *   <li>{@code tokens-only-grow}: each node's tokens grow strictly, also across its restarts; at the level
 *       {@code leased}, the tokens of all nodes together grow in the order in which the leaders were acknowledged by a
 *       majority.
 *   <li>{@code one-leader-at-a-time} (S2, {@code leased} only): {@code isLeader()} is never true on two nodes at the
 *       same time. Leadership begins or is extended only while a node handles an event, so a check after each event
 *       finds every overlap.
 *   <li>{@code paired-notices}: on each node, the notifications {@code Elected} and {@code Revoked} alternate, and each
 *       pair has the same token.
 *   <li>{@code ended-lead-stays-ended} (R8, the library's own protocol only): a lease that has run out is not extended.
 *   <li>{@code acks-only-grow} (R3): no voter acknowledges a leader of a lower term after one of a higher term, also
 *       across its restarts.
 *   <li>{@code warned-before-loss} (R7): a leader that steps down because it lost its majority has first reported that
 *       its leadership is at risk.
 * </ul>
 */
public final class ElectionChecks implements Checker {
    /** The checks that need only the notices {@code Elected} and {@code Revoked}, so that they suit any kernel. */
    static final Set<String> OF_NOTICES = Set.of(
            PropertyType.ONE_LEADER_PER_TERM.key(),
            PropertyType.TOKENS_ONLY_GROW.key(),
            PropertyType.PAIRED_NOTICES.key());

    private final boolean leased;
    private final Set<String> properties;
    private final Map<Long, String> holders = new TreeMap<>();
    private final Map<NodeId, Long> newestTokens = new TreeMap<>();
    private final Map<NodeId, Long> heldTokens = new TreeMap<>();
    private final Map<NodeId, Long> ackedTerms = new TreeMap<>();
    private final Map<NodeId, ElectionNotice.LeadUntil> leases = new TreeMap<>();
    private final Set<NodeId> warned = new TreeSet<>();
    private long newestOfAll;

    /**
     * Creates the checks.
     *
     * @param leased true for the safety level {@code leased}, false for the level {@code tokens}
     */
    public ElectionChecks(boolean leased) {
        this(leased, listLibraryChecks(leased, true));
    }

    /** Creates a checker that reports only the given properties. */
    ElectionChecks(boolean leased, Set<String> properties) {
        this.leased = leased;
        this.properties = Set.copyOf(properties);
    }

    /** Lists the checks of the library's protocol. A voter's kernel checks {@code own-record} itself. */
    static Set<String> listLibraryChecks(boolean leased, boolean hasVoters) {
        Set<String> all = new TreeSet<>(OF_NOTICES);
        all.addAll(List.of(PropertyType.ENDED_LEAD_STAYS_ENDED.key(), PropertyType.WARNED_BEFORE_LOSS.key()));
        if (leased) {
            all.add(PropertyType.ONE_LEADER_AT_A_TIME.key());
        }
        if (hasVoters) {
            all.addAll(List.of(PropertyType.ACKS_ONLY_GROW.key(), PropertyType.OWN_RECORD.key()));
        }
        return all;
    }

    private void report(World world, String property, NodeId node, String detail) {
        if (properties.contains(property)) {
            world.violation(property, node, detail);
        }
    }

    @Override
    public Set<String> checkedProperties() {
        return properties;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (occurrence.kind() == Occurrence.Kind.CRASHED) {
            heldTokens.remove(node);
            leases.remove(node);
            warned.remove(node);
            return;
        }
        if (node == null || !ElectionProgram.PART.equals(occurrence.part())) {
            return;
        }
        boolean extended = false;
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof ElectionNotice.Elected elected) {
                checkElected(node, elected.token(), world);
            } else if (notice instanceof ElectionNotice.Revoked revoked) {
                Long was = heldTokens.remove(node);
                if (was == null || was != revoked.token()) {
                    report(
                            world,
                            PropertyType.PAIRED_NOTICES.key(),
                            node,
                            "revoked " + revoked.token() + " after elected " + was);
                }
                if (revoked.reason() == ElectionNotice.Reason.QUORUM_LOST && !warned.contains(node)) {
                    report(
                            world,
                            PropertyType.WARNED_BEFORE_LOSS.key(),
                            node,
                            "lost " + revoked.token() + " without a warning");
                }
            } else if (notice instanceof ElectionNotice.AtRisk) {
                warned.add(node);
            } else if (notice instanceof ElectionNotice.LeadUntil until) {
                extended = true;
                checkLeaseExtension(node, until, world);
                if (until.untilNanos() - world.localNanos(node, world.now()) > 0) {
                    warned.remove(node);
                }
            }
        }
        for (Occurrence.Sent sent : occurrence.sent()) {
            if (sent.message() instanceof ElectionMessage message && message.body() instanceof HeartbeatAck ack) {
                checkAck(node, ack.term(), world);
            }
        }
        if (leased && extended) {
            checkNoOtherLeader(node, world);
        }
    }

    private void checkLeaseExtension(NodeId node, ElectionNotice.LeadUntil lease, World world) {
        ElectionNotice.LeadUntil before = leases.put(node, lease);
        long now = world.localNanos(node, world.now());
        boolean wasOver = before != null && before.token() == lease.token() && now - before.untilNanos() >= 0;
        if (wasOver && lease.untilNanos() - now > 0 && isLeaderNow(node, world)) {
            report(
                    world,
                    PropertyType.ENDED_LEAD_STAYS_ENDED.key(),
                    node,
                    "token " + lease.token() + " is valid again");
        }
    }

    private void checkAck(NodeId node, long term, World world) {
        Long before = ackedTerms.put(node, term);
        if (before != null && term < before) {
            report(world, PropertyType.ACKS_ONLY_GROW.key(), node, "acknowledged term " + term + " after " + before);
        }
    }

    private void checkElected(NodeId node, long token, World world) {
        Long before = heldTokens.put(node, token);
        if (before != null) {
            report(
                    world,
                    PropertyType.PAIRED_NOTICES.key(),
                    node,
                    "elected with token " + token + " while it still holds token " + before);
        }
        if (token == 0) {
            return; // an algorithm without terms always reports the token 0, so there is nothing to check
        }
        String holder = node + " (its process no. " + world.incarnation(node) + ")";
        String other = holders.putIfAbsent(token, holder);
        if (other != null && !other.equals(holder)) {
            report(
                    world,
                    PropertyType.ONE_LEADER_PER_TERM.key(),
                    node,
                    "term " + token + " is held by " + holder + " and " + other);
        }
        long last = newestTokens.getOrDefault(node, 0L);
        if (token <= last) {
            report(world, PropertyType.TOKENS_ONLY_GROW.key(), node, "token " + token + " after " + last);
        }
        newestTokens.put(node, token);
        if (leased && token <= newestOfAll) {
            report(
                    world,
                    PropertyType.TOKENS_ONLY_GROW.key(),
                    node,
                    "token " + token + " after " + newestOfAll + " elsewhere");
        }
        newestOfAll = Math.max(newestOfAll, token);
    }

    private void checkNoOtherLeader(NodeId node, World world) {
        if (!isLeaderNow(node, world)) {
            return;
        }
        for (NodeId other : world.nodes()) {
            if (!other.equals(node) && isLeaderNow(other, world)) {
                report(world, PropertyType.ONE_LEADER_AT_A_TIME.key(), node, node + " and " + other + " both lead");
            }
        }
    }

    /**
     * Returns whether {@code isLeader()} of the given node would return true now. The question is also asked of a
     * paused process, because that process could resume at any moment, and its {@code isLeader()} must not return true
     * then while another node leads.
     */
    static boolean isLeaderNow(NodeId node, World world) {
        if (!world.isUp(node)) {
            return false;
        }
        return isLeader(world.kernel(node, ElectionProgram.PART), world.localNanos(node, world.now()));
    }

    /** Returns whether {@code kernel} is the leader when its node's clock shows {@code localNanos}. */
    public static boolean isLeader(Kernel<?> kernel, long localNanos) {
        return (kernel instanceof ElectionKernel election && election.isLeader(localNanos))
                || (kernel instanceof LeaseKernel candidate && candidate.isLeader(localNanos));
    }

    /**
     * Returns the node that all running nodes name as their leader, provided that this node really is the leader now.
     * Returns null if there is no such node.
     */
    public static NodeId findAgreedLeader(World world) {
        return findAgreedLeader(world, world.nodes());
    }

    /** Returns the agreed leader like {@link #findAgreedLeader(World)}, considering only the given nodes. */
    public static NodeId findAgreedLeader(World world, List<NodeId> nodes) {
        NodeId agreed = null;
        for (NodeId node : nodes) {
            Kernel<?> kernel = world.isUp(node) ? world.kernel(node, ElectionProgram.PART) : null;
            NodeId leader;
            if (kernel instanceof ElectionKernel election) {
                leader = election.leader();
            } else if (kernel instanceof LeaseKernel candidate) {
                leader = candidate.leader();
            } else {
                continue;
            }
            if (leader == null || (agreed != null && !agreed.equals(leader))) {
                return null;
            }
            agreed = leader;
        }
        return agreed != null && isLeaderNow(agreed, world) ? agreed : null;
    }
}
