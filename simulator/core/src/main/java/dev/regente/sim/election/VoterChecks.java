package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.confirmation.NonVoting;
import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks what each single voter owes the others, from its messages and its disk. The guarantees break only when a majority is misled
 * at once, so these checks fail long before them.
 *
 * <ul>
 *   <li>{@code vote-is-durable}: a vote, also a candidate's own, is on disk before it is sent.
 *   <li>{@code one-vote-per-term}: a node votes in growing terms, and for one candidate in each, whatever happens to its disk.
 *   <li>{@code lease-is-respected}: a voter supports no other node during a lease that it has granted, unless its leader has released it.
 *   <li>{@code lost-disk-is-silent}: a node that has supported a leader does so with no other disk, until an operator replaces it.
 * </ul>
 */
final class VoterChecks implements Checker {

    private record Vote(long term, NodeId candidate) {}

    private record Lease(NodeId leader, long term, long untilNanos) {}

    private record Heartbeat(NodeId to, NodeId from, long stampNanos) {}

    /** A peer has told an empty disk that it knows another one. */
    private record Warning(long disk, NodeId from) {}

    private record Report(String property, NodeId node) {}

    private final long leaseNanos;
    private final long restartLeaseNanos;
    private final Map<NodeId, Vote> votes = new HashMap<>();
    private final Map<NodeId, Vote> acknowledged = new HashMap<>();
    private final Map<NodeId, Lease> leases = new HashMap<>();
    /** When each heartbeat arrived that is not acknowledged yet. */
    private final Map<Heartbeat, Long> arrivals = new HashMap<>();
    /** The last term that each leader has released. It then leads in no earlier term either. */
    private final Map<NodeId, Long> releasedTerms = new HashMap<>();

    private final Map<NodeId, Long> disks = new HashMap<>();
    private final Set<Warning> warnings = new HashSet<>();
    private final Set<String> checked =
            new TreeSet<>(Set.of(PropertyType.VOTE_IS_DURABLE.key(), PropertyType.ONE_VOTE_PER_TERM.key()));
    private final Set<Report> reports = new HashSet<>();

    VoterChecks(Scenario scenario) {
        this.leaseNanos = computeOwnLease(scenario, scenario.cluster().leaseNanos());
        this.restartLeaseNanos = computeOwnLease(scenario, scenario.cluster().restartLeaseNanos());
        if (leaseNanos > 0) {
            checked.add(PropertyType.LEASE_IS_RESPECTED.key());
        }
        if (!scenario.changesMembers()) {
            checked.add(PropertyType.LOST_DISK_IS_SILENT.key());
        }
    }

    private static long computeOwnLease(Scenario scenario, long lease) {
        Scenario.Cluster cluster = scenario.cluster();
        Scenario changed = scenario.with(cluster.withTimes(cluster.heartbeatNanos(), cluster.timeoutNanos(), lease));
        return cluster.safety().equals("leased")
                ? LibrarySettings.times(changed).ownLeaseNanos()
                : 0;
    }

    @Override
    public Set<String> checkedProperties() {
        return checked;
    }

    /** Reports each voter once, because it may repeat its mistake with every heartbeat. */
    private void report(World world, String property, NodeId node, String detail) {
        if (checked.contains(property) && reports.add(new Report(property, node))) {
            world.violation(property, node, detail);
        }
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.change() == Occurrence.Change.DISK_LOST || o.change() == Occurrence.Change.DISK_RESTORED) {
            forgetVoteThatCannotCount(o.node(), world);
        } else if (o.event() instanceof Event.Asked<?> asked && asked.ask() instanceof ElectionAsk.Replace) {
            disks.remove(o.node());
        } else if (takesNoticeForLostDisk(o, world)) {
            disks.remove(o.node());
            world.finding(
                    PropertyType.LOST_DISK_IS_SILENT.key(),
                    o.node(),
                    "outside the assumptions: a notice for the lost disk came first");
        }
        if (o.kind() == Occurrence.Kind.RECEIVED
                && o.message() instanceof ElectionMessage message
                && message.body() instanceof ElectionMessage.Heartbeat beat) {
            arrivals.putIfAbsent(new Heartbeat(o.node(), o.from(), beat.stampNanos()), world.now());
        }
        for (Occurrence.Sent sent : o.sent()) {
            ElectionMessage.Body body = sent.message() instanceof ElectionMessage message ? message.body() : null;
            if (body instanceof ElectionMessage.Vote request) {
                checkDurable(o.node(), request.term(), world);
            } else if (body instanceof ElectionMessage.VoteGranted granted) {
                checkDurable(o.node(), granted.term(), world);
                checkVote(o.node(), new Vote(granted.term(), sent.to()), world);
                checkLease(o.node(), sent.to(), world);
            } else if (body instanceof ElectionMessage.HeartbeatAck ack) {
                checkLease(o.node(), sent.to(), world);
                checkDisk(o.node(), world);
                noteAck(o.node(), sent.to(), ack, world.incarnation(o.node()) > 1 ? restartLeaseNanos : leaseNanos);
            } else if (body instanceof ElectionMessage.HandOff handOff) {
                releasedTerms.merge(o.node(), handOff.term(), Math::max);
            } else if (body instanceof ElectionMessage.Resigned resigned) {
                releasedTerms.merge(o.node(), resigned.term(), Math::max);
            }
        }
    }

    /** The stated exception: the empty disk hears of an old copy before the sender has said that it knows another disk. */
    private boolean takesNoticeForLostDisk(Occurrence o, World world) {
        if (!(o.message() instanceof ElectionMessage message)
                || o.kind() != Occurrence.Kind.RECEIVED
                || !checked.contains(PropertyType.LOST_DISK_IS_SILENT.key())) {
            return false;
        }
        long disk = world.disk(o.node()).identity();
        if (disks.getOrDefault(o.node(), disk) == disk) {
            return false;
        }
        NonVoting why = world.kernel(o.node(), ElectionProgram.PART, ElectionKernel.class)
                .findObstacle();
        if (why != null && why.cause() == NonVoting.Cause.UNKNOWN) {
            why.nodes().forEach(each -> warnings.add(new Warning(disk, each)));
        }
        return !warnings.contains(new Warning(disk, o.from()))
                && message.body() instanceof ElectionMessage.ReplaceRefused
                && o.explanations().stream().anyMatch(each -> each.key().equals(ElectionKernel.RETURNED_FROM_COPY));
    }

    private static long readPromisedTerm(NodeId node, World world) {
        return DiskAssumptions.readRecord(node, world)
                .map(TermRecord::promisedTerm)
                .orElse(0L);
    }

    /**
     * A leader votes for its successor before that one has stored the term. No peer can report such a vote to the next
     * disk, and it counts only once the successor has stored the term.
     */
    private void forgetVoteThatCannotCount(NodeId node, World world) {
        Vote last = votes.get(node);
        if (last != null && readPromisedTerm(last.candidate(), world) < last.term()) {
            votes.compute(node, (same, vote) -> acknowledged.get(node));
        }
    }

    private void checkDurable(NodeId node, long term, World world) {
        if (readPromisedTerm(node, world) < term) {
            report(world, PropertyType.VOTE_IS_DURABLE.key(), node, "its vote in term " + term + " is not on its disk");
        }
    }

    private void checkVote(NodeId node, Vote vote, World world) {
        Vote before = votes.put(node, vote);
        if (before != null && vote.term() <= before.term() && !vote.equals(before)) {
            report(
                    world,
                    PropertyType.ONE_VOTE_PER_TERM.key(),
                    node,
                    "supports " + vote.candidate() + " in term " + vote.term() + " after " + before.candidate()
                            + " in term " + before.term());
        }
    }

    private void checkLease(NodeId node, NodeId supported, World world) {
        Lease lease = leases.get(node);
        if (lease != null
                && !lease.leader().equals(supported)
                && world.now() < lease.untilNanos()
                && releasedTerms.getOrDefault(lease.leader(), 0L) < lease.term()) {
            report(
                    world,
                    PropertyType.LEASE_IS_RESPECTED.key(),
                    node,
                    "supports " + supported + " during the lease of " + lease.leader());
        }
    }

    private void checkDisk(NodeId node, World world) {
        long identity = world.disk(node).identity();
        if (disks.computeIfAbsent(node, first -> identity) != identity) {
            report(
                    world,
                    PropertyType.LOST_DISK_IS_SILENT.key(),
                    node,
                    "votes with another disk, which no operator has accepted");
        }
    }

    private void noteAck(NodeId node, NodeId leader, ElectionMessage.HeartbeatAck ack, long lease) {
        acknowledged.put(node, new Vote(ack.term(), leader));
        // an acknowledgement counts as a vote for the winner, whose repeated request may still be granted
        votes.merge(node, new Vote(ack.term(), leader), (before, now) -> now.term() >= before.term() ? now : before);
        Long arrived = arrivals.remove(new Heartbeat(node, leader, ack.stampNanos()));
        if (arrived != null) { // the heartbeats of an initial leader arrive before the checks begin
            Lease earlier = leases.get(node);
            boolean isRenewal = earlier != null && earlier.leader().equals(leader) && earlier.term() == ack.term();
            leases.put(
                    node,
                    new Lease(leader, ack.term(), Math.max(arrived + lease, isRenewal ? earlier.untilNanos() : 0)));
        }
    }
}
