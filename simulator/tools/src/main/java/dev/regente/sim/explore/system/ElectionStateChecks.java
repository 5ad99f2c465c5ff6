package dev.regente.sim.explore.system;

import dev.regente.election.confirmation.TermRecord;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.HeartbeatAck;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.election.ElectionChecks;
import dev.regente.sim.explore.kernel.NodeState;
import dev.regente.sim.explore.kernel.StateChecks;
import dev.regente.sim.explore.kernel.Step;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks the safety properties of an election in the model checker. {@link dev.regente.sim.election.ElectionChecks}
 * does the same for simulated runs, under the same property names.
 *
 * <p>The checks keep a history, called the memory, which is part of each explored state. It records which process was
 * the leader in each term, and which nodes currently claim to be the leader. A leader's fencing token is its term, so
 * "token" and "term" mean the same number here.
 *
 * <p>How {@code one-leader-at-a-time} is checked depends on the configured safety level:
 *
 * <ul>
 * <li>{@code leased}: by calling {@code isLeader()} on each node;
 * <li>{@code classic}: against the leadership changes that the nodes announce;
 * <li>{@code tokens}: not at all, because this level allows leaders to overlap.
 * </ul>
 *
 * @param exclusivity what the safety level guarantees about two leaders at the same instant
 * @param expected the properties that the scenario expects to hold. If one step violates several properties, these are
 *     reported first
 * @param onlyExpected whether the other properties are left unchecked
 */
public record ElectionStateChecks(Exclusivity exclusivity, List<Proposition> expected, boolean onlyExpected)
        implements StateChecks {
    /** Creates checks of all properties that the safety level guarantees. */
    public ElectionStateChecks(Exclusivity exclusivity, List<Proposition> expected) {
        this(exclusivity, expected, false);
    }

    /** What the safety level guarantees about two leaders at the same instant. */
    public enum Exclusivity {
        /** No guarantee: leaders may overlap, and fencing tokens tell them apart. */
        NOT_PROMISED,
        /** {@code isLeader()} is never true on two nodes at the same instant. */
        LEASED,
        /** No two nodes declare themselves leader at the same time. */
        SELF_DECLARED
    }

    /** The process that held a fencing token, identified by its node and by how often that node had been started. */
    private record Holder(NodeId node, int life) {}

    /**
     * The history that the checks need.
     *
     * @param held the process that held each fencing token so far
     * @param open the nodes that currently claim to be the leader, each with its token
     */
    private record Memory(Map<Long, Holder> held, Map<NodeId, Long> open) {}

    /** The names of the properties that are checked at every safety level. */
    static final Set<String> CHECKED_AT_EVERY_LEVEL = Set.of(
            PropertyType.ONE_LEADER_PER_TERM.key(),
            PropertyType.TOKENS_ONLY_GROW.key(),
            PropertyType.PAIRED_NOTICES.key(),
            PropertyType.ACKS_ONLY_GROW.key());

    /** Returns true if these checks find every violation of the proposition. */
    boolean isChecked(Proposition what) {
        return what.isCheck()
                && (CHECKED_AT_EVERY_LEVEL.contains(what.name())
                        || (what.name().equals(PropertyType.ONE_LEADER_AT_A_TIME.key())
                                && exclusivity != Exclusivity.NOT_PROMISED));
    }

    @Override
    public Object initialMemory() {
        return new Memory(Map.of(), Map.of());
    }

    @Override
    public boolean affectsMemory(Step step) {
        return endsProcess(step)
                || step.notices().stream()
                        .anyMatch(notice ->
                                notice instanceof ElectionNotice.Elected || notice instanceof ElectionNotice.Revoked);
    }

    private static boolean endsProcess(Step step) {
        return step.kind() == Step.Kind.CRASH || step.kind() == Step.Kind.WIPE || step.kind() == Step.Kind.RETURN;
    }

    /**
     * Checks that a voter never acknowledges a heartbeat of a lower term than it has acknowledged before. The earlier
     * terms are read from the voter's durable records.
     */
    @Override
    public BrokenProperty checkStep(Step step) {
        for (Step.Sent sent : step.sent()) {
            if (sent.message() instanceof ElectionMessage message && message.body() instanceof HeartbeatAck ack) {
                for (Value record : step.before().durable(TermRecord.STORE)) {
                    long acked = ((Value.Rec) record).num("ackedTerm");
                    if (ack.term() < acked) {
                        return new BrokenProperty(
                                PropertyType.ACKS_ONLY_GROW.key(),
                                step.node() + " acknowledged term " + ack.term() + " after " + acked);
                    }
                }
            }
        }
        return null;
    }

    @Override
    public Object updateMemory(Object memory, Step step, Consumer<BrokenProperty> broken) {
        Memory now = new Memory(new TreeMap<>(((Memory) memory).held()), new TreeMap<>(((Memory) memory).open()));
        Consumer<BrokenProperty> report = each -> {
            if (!onlyExpected || isExpected(each)) {
                broken.accept(each);
            }
        };
        NodeId node = step.node();
        if (endsProcess(step)) {
            now.open().remove(node);
        }
        for (Notice notice : step.notices()) {
            if (notice instanceof ElectionNotice.Elected elected) {
                List<BrokenProperty> found = new ArrayList<>();
                recordElection(new Holder(node, step.after().life()), elected.token(), now, found::add);
                found.sort(Comparator.comparing(each -> !isExpected(each)));
                found.forEach(report);
            } else if (notice instanceof ElectionNotice.Revoked revoked
                    && !now.open().remove(node, revoked.token())) {
                report.accept(new BrokenProperty(
                        PropertyType.PAIRED_NOTICES.key(),
                        node + ": revoked " + revoked.token() + ", open are " + now.open()));
            }
        }
        return now;
    }

    private boolean isExpected(BrokenProperty broken) {
        return expected.stream().anyMatch(what -> what.toString().equals(broken.property()));
    }

    private void recordElection(Holder holder, long token, Memory now, Consumer<BrokenProperty> broken) {
        NodeId node = holder.node();
        Long before = now.open().put(node, token);
        if (before != null) {
            broken.accept(new BrokenProperty(
                    PropertyType.PAIRED_NOTICES.key(),
                    node + ": elected with token " + token + " while it still holds token " + before));
        }
        if (exclusivity == Exclusivity.SELF_DECLARED && now.open().size() > 1) {
            broken.accept(new BrokenProperty(
                    PropertyType.ONE_LEADER_AT_A_TIME.key(), now.open().keySet() + " lead"));
        }
        if (token == 0) {
            // Token 0 means that the algorithm has no terms, so there is nothing more to check.
            return;
        }
        now.held().forEach((other, theirs) -> {
            if (other == token && !theirs.equals(holder)) {
                broken.accept(new BrokenProperty(
                        PropertyType.ONE_LEADER_PER_TERM.key(),
                        "term " + token + " is held by " + holder + " and by " + theirs));
            } else if (other >= token && (theirs.node().equals(node) || exclusivity == Exclusivity.LEASED)) {
                broken.accept(new BrokenProperty(
                        PropertyType.TOKENS_ONLY_GROW.key(),
                        node + ": token " + token + " after " + other + " of " + theirs.node()));
            }
        });
        now.held().put(token, holder);
    }

    /**
     * Returns whether the node holds a valid lease, that is, whether {@code isLeader()} is true at the level {@code
     * leased}.
     */
    @Override
    public Object extractFact(NodeState node, Kernel<?> kernel) {
        return exclusivity == Exclusivity.LEASED && ElectionChecks.isLeader(kernel, node.clock());
    }

    @Override
    public List<BrokenProperty> checkState(Object memory, List<Object> facts) {
        long leading = facts.stream().filter(Boolean.TRUE::equals).count();
        return leading < 2
                ? List.of()
                : List.of(new BrokenProperty(
                        PropertyType.ONE_LEADER_AT_A_TIME.key(), leading + " nodes lead at one instant"));
    }
}
