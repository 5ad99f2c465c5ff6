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
import dev.regente.sim.scenario.Proposition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The explorer's version of {@link dev.regente.sim.election.ElectionChecks}, with the same property names. It
 * remembers, as part of the explored state, which process held each term and which nodes currently claim to lead.
 *
 * <p>{@code one-leader-at-a-time} is checked by {@code isLeader()} at level leased, by the notices at level classic,
 * and not at level tokens, which does not promise it.
 *
 * @param expected the properties to report first, if one step violates several
 */
public record ElectionStateChecks(Exclusivity exclusivity, List<Proposition> expected) implements StateChecks {
    /** What the safety level guarantees about two leaders at the same instant. */
    public enum Exclusivity {
        /** No guarantee: leaders may overlap, and fencing tokens tell them apart. */
        NOT_PROMISED,
        /** {@code isLeader()} is never true on two nodes. */
        LEASED,
        /** Two nodes never claim to lead. */
        SELF_DECLARED
    }

    /** The process that held a token. */
    private record Holder(NodeId node, int life) {}

    /** The holders by token, and the nodes that claim to lead now, with their tokens. */
    private record Memory(Map<Long, Holder> held, Map<NodeId, Long> open) {}

    /** The properties that are checked at every level. */
    static final Set<String> ALWAYS =
            Set.of("one-leader-per-term", "tokens-only-grow", "paired-notices", "acks-only-grow");

    /** Whether these checks find every violation of a proposition. */
    boolean covers(Proposition what) {
        return what.isCheck()
                && (ALWAYS.contains(what.name())
                        || (what.name().equals("one-leader-at-a-time") && exclusivity != Exclusivity.NOT_PROMISED));
    }

    @Override
    public Object begin() {
        return new Memory(Map.of(), Map.of());
    }

    @Override
    public boolean concerns(Step step) {
        return endsProcess(step)
                || step.notices().stream()
                        .anyMatch(notice ->
                                notice instanceof ElectionNotice.Elected || notice instanceof ElectionNotice.Revoked);
    }

    private static boolean endsProcess(Step step) {
        return step.kind() == Step.Kind.CRASH || step.kind() == Step.Kind.WIPE || step.kind() == Step.Kind.RETURN;
    }

    /** Checks that a voter never acknowledges a lower term than before; earlier acknowledgements are on its disk. */
    @Override
    public BrokenProperty check(Step step) {
        for (Step.Sent sent : step.sent()) {
            if (sent.message() instanceof ElectionMessage message && message.body() instanceof HeartbeatAck ack) {
                for (Value record : step.before().durable(TermRecord.STORE)) {
                    long acked = ((Value.Rec) record).num("ackedTerm");
                    if (ack.term() < acked) {
                        return new BrokenProperty(
                                "acks-only-grow", step.node() + " acknowledged term " + ack.term() + " after " + acked);
                    }
                }
            }
        }
        return null;
    }

    @Override
    public Object after(Object memory, Step step, Consumer<BrokenProperty> broken) {
        Memory now = new Memory(new TreeMap<>(((Memory) memory).held()), new TreeMap<>(((Memory) memory).open()));
        NodeId node = step.node();
        if (endsProcess(step)) {
            now.open().remove(node);
        }
        for (Notice notice : step.notices()) {
            if (notice instanceof ElectionNotice.Elected elected) {
                List<BrokenProperty> found = new ArrayList<>();
                recordElection(new Holder(node, step.after().life()), elected.token(), now, found::add);
                found.sort(Comparator.comparing(each ->
                        expected.stream().noneMatch(what -> what.toString().equals(each.property()))));
                found.forEach(broken);
            } else if (notice instanceof ElectionNotice.Revoked revoked
                    && !now.open().remove(node, revoked.token())) {
                broken.accept(new BrokenProperty(
                        "paired-notices", node + ": revoked " + revoked.token() + ", open are " + now.open()));
            }
        }
        return now;
    }

    private void recordElection(Holder holder, long token, Memory now, Consumer<BrokenProperty> broken) {
        NodeId node = holder.node();
        Long before = now.open().put(node, token);
        if (before != null) {
            broken.accept(new BrokenProperty(
                    "paired-notices", node + ": elected " + token + " while it still holds " + before));
        }
        if (exclusivity == Exclusivity.SELF_DECLARED && now.open().size() > 1) {
            broken.accept(new BrokenProperty("one-leader-at-a-time", now.open().keySet() + " lead"));
        }
        if (token == 0) {
            return; // an algorithm without terms
        }
        now.held().forEach((other, theirs) -> {
            if (other == token && !theirs.equals(holder)) {
                broken.accept(new BrokenProperty(
                        "one-leader-per-term", "term " + token + " is held by " + holder + " and by " + theirs));
            } else if (other >= token && (theirs.node().equals(node) || exclusivity == Exclusivity.LEASED)) {
                broken.accept(new BrokenProperty(
                        "tokens-only-grow", node + ": token " + token + " after " + other + " of " + theirs.node()));
            }
        });
        now.held().put(token, holder);
    }

    /** Whether {@code isLeader()} is true on this node. */
    @Override
    public Object fact(NodeState node, Kernel<?> kernel) {
        return exclusivity == Exclusivity.LEASED && ElectionChecks.isLeader(kernel, node.clock());
    }

    @Override
    public List<BrokenProperty> judge(Object memory, List<Object> facts) {
        long leading = facts.stream().filter(Boolean.TRUE::equals).count();
        return leading < 2
                ? List.of()
                : List.of(new BrokenProperty("one-leader-at-a-time", leading + " nodes lead at one instant"));
    }
}
