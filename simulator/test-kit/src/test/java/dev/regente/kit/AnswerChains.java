package dev.regente.kit;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Scenario;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@code answers-end}: a chain of messages, each sent in answer to the one before, ends after a few laps of the ring. Unlike
 * {@link MessageBound}, this notices two nodes that answer each other for ever even on a slow network.
 */
final class AnswerChains implements Checker {
    private final int longest;
    /** For each message that is an answer, by its number: how many messages came before it in its chain. */
    private final Map<Long, Integer> lengths = new HashMap<>();

    AnswerChains(Scenario scenario) {
        this.longest = 10 + 3 * scenario.cluster().ids().size();
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of("answers-end");
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() != Occurrence.Kind.RECEIVED || o.sent().isEmpty()) {
            return;
        }
        int length = lengths.getOrDefault(o.messageNumber(), 0) + 1;
        o.sent().forEach(sent -> lengths.put(sent.number(), length));
        if (length > longest) {
            world.violation(
                    "answers-end", o.node(), "answers " + o.messageType() + " in a chain of " + length + " messages");
        }
    }
}
