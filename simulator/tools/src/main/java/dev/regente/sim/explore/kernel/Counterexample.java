package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Finding;
import java.util.ArrayList;
import java.util.List;

/**
 * A counterexample with all its events and messages. The last turn (action) causes the violation. Events are ordered
 * but have no time, because in an exploration clocks advance only by explicit jumps.
 *
 * @param nodes all nodes, in the order of configuration
 * @param begin the nodes before the first turn, in the same order
 * @param underWay the messages in flight before the first turn
 */
public record Counterexample(
        List<NodeId> nodes,
        BrokenProperty violation,
        List<NodeState> begin,
        List<UnderWay> underWay,
        List<Turn> turns) {
    /** Copies the lists. */
    public Counterexample {
        nodes = List.copyOf(nodes);
        begin = List.copyOf(begin);
        underWay = List.copyOf(underWay);
        turns = List.copyOf(turns);
    }

    /**
     * A message in flight.
     *
     * @param number unique in this counterexample, from 1, in the order of sending
     */
    public record UnderWay(long number, NodeId from, NodeId to, Object message, String type) {}

    /**
     * One action.
     *
     * @param words the action in words, as a list of steps shows it
     * @param step the event on the node; null if the clocks jumped, which causes no event
     * @param received the message that was received or lost; null if there was none
     * @param sent the messages that were sent, in order
     */
    public record Turn(String words, Step step, UnderWay received, List<UnderWay> sent) {
        /** Copies the list. */
        public Turn {
            sent = List.copyOf(sent);
        }
    }

    /** Executes the steps of a finding again and records all events and messages. */
    public static Counterexample of(KernelModel model, Finding<SystemState> finding) {
        List<NodeState> begin = new ArrayList<>();
        for (int node = 0; node < model.nodes().size(); node++) {
            begin.add(finding.start().node(node).state);
        }
        Numbering numbering = new Numbering(model);
        finding.start().messages.all().forEach(numbering::sent);
        List<UnderWay> underWay = List.copyOf(numbering.waiting);
        List<String> words = finding.words(model);
        List<Turn> turns = new ArrayList<>();
        SystemState state = finding.start();
        for (int i = 0; i < words.size(); i++) {
            turns.add(numbering.turn(words.get(i), state, finding.steps().get(i)));
            state = finding.steps().get(i).outcome().state();
        }
        return new Counterexample(model.nodes(), finding.violation(), begin, underWay, turns);
    }

    private static final class Numbering {
        private final KernelModel model;
        /** The messages in flight, oldest first. In a SET network, all messages that were ever sent. */
        private final List<UnderWay> waiting = new ArrayList<>();

        private long lastNumber;

        Numbering(KernelModel model) {
            this.model = model;
        }

        UnderWay sent(Message message) {
            UnderWay sent = new UnderWay(
                    ++lastNumber,
                    model.nodes().get(message.from()),
                    model.nodes().get(message.to()),
                    message.content(),
                    message.type());
            waiting.add(sent);
            return sent;
        }

        Turn turn(String words, SystemState before, Finding.Step<SystemState> taken) {
            KernelAction action = (KernelAction) taken.action();
            if (action.kind() == Step.Kind.TICK) {
                return new Turn(words, null, null, List.of());
            }
            Step step = model.steps(before, action).stream()
                    .filter(each -> each.choice().equals(taken.outcome().choice()))
                    .findFirst()
                    .orElseThrow();
            UnderWay received = action.message() == null ? null : findReceived(action);
            List<UnderWay> sent = new ArrayList<>();
            for (Step.Sent each : step.sent()) {
                sent.add(sent(model.message(action.node(), model.nodes().indexOf(each.to()), each.message())));
            }
            return new Turn(words, step, received, sent);
        }

        /** Finds the received message: of several equal ones the oldest or, in a SET network, the newest. */
        private UnderWay findReceived(KernelAction action) {
            UnderWay found = null;
            for (UnderWay each : waiting) {
                boolean same = each.from().equals(model.nodes().get(action.sender()))
                        && each.to().equals(model.nodes().get(action.node()))
                        && each.message().equals(action.message().content());
                if (same && (found == null || model.keepsMessages())) {
                    found = each;
                }
            }
            if (!model.keepsMessages() && action.kind() != Step.Kind.DUPLICATE) {
                waiting.remove(found);
            }
            return found;
        }
    }
}
