package dev.regente.sim.tla;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Translates the events of a simulated election into steps of the TLA+ model {@code Election.tla}, so that the run can
 * be validated against that model. Each step has a name, such as {@code Grant} or {@code Win}, which {@code
 * ElectionTrace.tla} defines. A vote or an acknowledgement counts as a step at the moment when it is sent; by then, the
 * voter must already have stored it durably.
 */
final class ElectionTraceRecorder extends TlaTraceRecorder {
    /**
     * The largest term that can be validated. It is limited because each state of the model contains a table of all
     * terms.
     */
    private static final int MAX_TERM = 1_000;

    /**
     * The part of a node's state that also exists in the model. The components have the names of the model's variables.
     *
     * @param pT the highest term in which the node has voted
     * @param pTo the candidate that received that vote
     * @param aT the highest term whose heartbeat the node has acknowledged
     * @param aL the leader of that term
     * @param lt the term that the node has won, or 0
     * @param token the node's fencing token, or 0 if it is not the active leader
     */
    private record ModelNodeState(long pT, NodeId pTo, long aT, NodeId aL, long lt, long token) {
        ModelNodeState withRecord(TermRecord record) {
            return new ModelNodeState(
                    record.promisedTerm(), record.promisedTo(), record.ackedTerm(), record.ackedLeader(), lt, token);
        }

        ModelNodeState withLeadership(long term, long held) {
            return new ModelNodeState(pT, pTo, aT, aL, term, held);
        }
    }

    private static final class TrackedNode {
        final DurableWriteTracker disk = new DurableWriteTracker(TermRecord.STORE);
        /**
         * Maps the boot number in the node's messages (how often the node has started) to the model's boot number. The
         * two differ if a process crashed before its boot number was durable, because the model counts that start and
         * the node does not.
         */
        final Map<Integer, Integer> boots = new TreeMap<>();
        /**
         * The steps recorded since the node's state last changed. Repeating such a step has no effect in the model, so
         * a repeated step is not recorded again.
         */
        final Set<List<Object>> taken = new HashSet<>();

        ModelNodeState state = new ModelNodeState(0, null, 0, null, 0, 0);
        Value ownAck;
    }

    private final Map<NodeId, TrackedNode> nodes = new TreeMap<>();
    private long highestTerm = 1;
    private long restarts;

    private TrackedNode getOrCreateNode(NodeId id) {
        return nodes.computeIfAbsent(id, any -> new TrackedNode());
    }

    @Override
    void observe(Occurrence o, World world) {
        TrackedNode node = getOrCreateNode(o.node());
        ModelNodeState before = node.state;
        List<List<Object>> steps = new ArrayList<>();
        if (o.kind() == Occurrence.Kind.STARTED && world.incarnation(o.node()) > 1) {
            restarts++;
            node.taken.clear();
            steps.add(List.of("Restart"));
        }
        List<List<Object>> sent = translateSentMessages(o, node, world);
        for (Value record : node.disk.collectNewlyDurable(o, world)) {
            addRecordStep(o.node(), TermRecord.fromValue(record), sent, steps);
        }
        if (o.event() != null) {
            Value.Rec leader = ((Value.Rec) world.kernel(o.node(), o.part()).save()).rec("tenure");
            addLeaderSteps(o, leader, sent, steps);
        }
        if (!node.state.equals(before)) {
            node.taken.clear();
        }
        steps.removeIf(step -> !node.taken.add(step));
        if (!steps.isEmpty() || !node.state.equals(before)) {
            recordEvent(new Event(o, steps, TlaFormatter.createFields("state", node.state)));
        }
    }

    /**
     * Adds the step for a record that the node has written to disk and that has now become durable. Adds nothing if the
     * record leaves the state unchanged. Also adds nothing if the node sent a vote or an acknowledgement in the same
     * event, because the step for that message includes the write.
     */
    private void addRecordStep(NodeId id, TermRecord record, List<List<Object>> sent, List<List<Object>> steps) {
        if (record.disk().replacing() || record.disk().returned()) {
            throw new UnsupportedByModelException(
                    "the node runs on a replaced or restored disk, which the TLA+ model cannot represent");
        }
        TrackedNode node = getOrCreateNode(id);
        ModelNodeState before = node.state;
        node.state = before.withRecord(record);
        boolean isAnswered = sent.stream()
                .anyMatch(step -> step.get(0).equals("Grant") || step.get(0).equals("Ack"));
        if (!node.state.equals(before) && !isAnswered) {
            boolean campaigns = id.equals(record.promisedTo()) && record.promisedTerm() > before.pT();
            steps.add(
                    campaigns
                            ? List.of("Campaign", checkAndTrackTerm(record.promisedTerm()))
                            : List.of("GrantOrAck", record.ackedLeader(), checkAndTrackTerm(record.ackedTerm())));
        }
    }

    /** Adds the leader's steps and the steps of the sent messages, in the order in which the node performs them. */
    private void addLeaderSteps(Occurrence o, Value.Rec leader, List<List<Object>> sent, List<List<Object>> steps) {
        TrackedNode node = getOrCreateNode(o.node());
        long term = leader.num("leadTerm");
        if (term != node.state.lt() && term > 0) {
            node.ownAck = null;
            steps.add(List.of("Win", checkAndTrackTerm(term)));
        }
        steps.addAll(sent);
        for (Value ack : leader.seq("acks")) {
            if (o.node().equals(((Value.Rec) ack).node("node")) && !ack.equals(node.ownAck)) {
                node.ownAck = ack;
                steps.add(List.of("Ack", o.node(), term));
            }
        }
        for (Notice notice : o.notices()) {
            if (notice instanceof ElectionNotice.Elected elected) {
                steps.add(List.of("Activate", elected.token()));
            }
        }
        node.state = node.state.withLeadership(term, leader.num("token"));
    }

    private List<List<Object>> translateSentMessages(Occurrence o, TrackedNode node, World world) {
        List<List<Object>> steps = new ArrayList<>();
        for (Occurrence.Sent sent : o.sent()) {
            ElectionMessage message = (ElectionMessage) sent.message();
            node.boots.put(message.boot(), world.incarnation(o.node()) - 1);
            if (message.body() instanceof ElectionMessage.Vote vote) {
                steps.add(List.of("SendVote", checkAndTrackTerm(vote.term())));
            } else if (message.body() instanceof ElectionMessage.VoteGranted granted) {
                int boot = getOrCreateNode(sent.to()).boots.getOrDefault(granted.toBoot(), 0);
                steps.add(List.of("Grant", sent.to(), checkAndTrackTerm(granted.term()), boot));
            } else if (message.body() instanceof ElectionMessage.Heartbeat beat) {
                steps.add(List.of("SendHeartbeat", checkAndTrackTerm(beat.term())));
            } else if (message.body() instanceof ElectionMessage.HeartbeatAck ack) {
                steps.add(List.of("Ack", sent.to(), checkAndTrackTerm(ack.term())));
            } else if (message.body() instanceof ElectionMessage.HandOff handOff && handOff.nextTerm() > 0) {
                steps.add(List.of("Bequeath", sent.to(), checkAndTrackTerm(handOff.nextTerm())));
            }
        }
        return steps;
    }

    private long checkAndTrackTerm(long term) {
        if (term > MAX_TERM) {
            throw new UnsupportedByModelException("terms above " + MAX_TERM + " are not validated");
        }
        highestTerm = Math.max(highestTerm, term);
        return term;
    }

    /** Returns the minimum value that each constant of the model needs for this run. */
    @Override
    Map<String, Long> requiredConstants() {
        return Map.of("MaxT", highestTerm, "MaxRestart", restarts);
    }
}
