package dev.regente.sim.textbook;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What happened in an exercise, taken from the events of its run and not from its rounds. Nodes have the user's numbers. */
final class ExerciseTrace implements Checker {
    /** A message that textbooks count; {@code arrival} is -1 if no node received it. */
    record Message(long at, int from, int to, MessageLabel label, long arrival) {}

    /** An event of a node: the name of its kind, or "leads", or "follows" with the leader as {@code other}. */
    private record Fact(long at, int node, String what, int other) {}

    private final NodeLabels labels;
    private final TreeMap<Long, Message> messages = new TreeMap<>();
    private final List<Fact> facts = new ArrayList<>();

    ExerciseTrace(Scenario scenario) {
        labels = NodeLabels.of(scenario);
        new ScenarioRun(scenario).run(Choices.seeded(scenario.seed()), List.of(this));
    }

    @Override
    public void after(Occurrence event, World world) {
        if (event.node() == null) {
            return;
        }
        int node = labels.labelOf(event.node());
        long at = event.atNanos();
        facts.add(new Fact(at, node, event.kind().word(), -1));
        for (Object notice : event.notices()) {
            if (notice instanceof ElectionNotice.Elected) {
                facts.add(new Fact(at, node, "leads", -1));
            } else if (notice instanceof ElectionNotice.LeaderChanged changed && changed.leader() != null) {
                facts.add(new Fact(at, node, "follows", labels.labelOf(changed.leader())));
            }
        }
        if (event.kind() == Occurrence.Kind.RECEIVED) {
            messages.computeIfPresent(
                    event.messageNumber(), (number, it) -> new Message(it.at(), it.from(), it.to(), it.label(), at));
        }
        for (Occurrence.Sent sent : event.sent()) {
            if (!MessageLabel.isRoutine(sent.type())) {
                MessageLabel label = EventSteps.label(labels, sent.type(), sent.message());
                messages.put(sent.number(), new Message(at, node, labels.labelOf(sent.to()), label, -1));
            }
        }
    }

    Stream<Message> messages() {
        return messages.values().stream();
    }

    Stream<Message> sentBy(int node, long at) {
        return messages().filter(message -> message.from() == node && message.at() == at);
    }

    Stream<Message> receivedBy(int node, long at) {
        return messages().filter(message -> message.to() == node && message.arrival() == at);
    }

    boolean did(int node, long at, String what, int other) {
        return facts.contains(new Fact(at, node, what, other));
    }
}
