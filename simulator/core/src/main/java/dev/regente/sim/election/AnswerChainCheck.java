package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@code answers-end}: a chain of messages, each sent in answer to the one before, ends after a few laps of the ring. Unlike
 * {@link MessageBoundCheck}, this notices two nodes that answer each other for ever even on a slow network.
 */
final class AnswerChainCheck implements Checker {
    private record Adoption(NodeId node, ElectionNotice.MembersChanged list) {}

    private final Set<Adoption> adoptions = new HashSet<>();
    private final int longest;
    /** For each answer that is under way, by its number: how many messages came before it in its chain. */
    private final Map<Long, Integer> lengths = new HashMap<>();

    AnswerChainCheck(Scenario scenario) {
        this.longest = 10 + 3 * scenario.cluster().ids().size();
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.ANSWERS_END.key());
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() != Occurrence.Kind.RECEIVED) {
            return;
        }
        Integer before = lengths.remove(o.messageNumber());
        if (o.sent().isEmpty()) {
            return;
        }
        int length = recordFirstAdoption(o) || before == null ? 1 : before + 1;
        o.sent().forEach(sent -> lengths.put(sent.number(), length));
        if (length == longest + 1) {
            world.violation(
                    PropertyType.ANSWERS_END.key(),
                    o.node(),
                    "answers " + o.messageType() + " in a chain of " + length + " messages");
        }
    }

    /** Returns whether the node adopts a list of members for the first time. It then begins its nomination anew, and so a chain. */
    private boolean recordFirstAdoption(Occurrence o) {
        for (Notice notice : o.notices()) {
            if (notice instanceof ElectionNotice.MembersChanged list && adoptions.add(new Adoption(o.node(), list))) {
                return true;
            }
        }
        return false;
    }
}
