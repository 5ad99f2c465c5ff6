package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.ViolationPath;
import java.util.ArrayList;
import java.util.List;

/**
 * A sequence of actions that the model checker has found to violate a property, with all events and messages, ready to
 * be displayed. Each action is described by a {@link ExecutedAction}, and the last action causes the violation. Events are
 * ordered but have no timestamps, because the model checker does not simulate the passing of time; its clocks advance
 * only by explicit jumps.
 *
 * @param nodes all nodes, in the order of configuration
 * @param begin the state of each node before the first action, in the same order
 * @param underWay the messages in flight before the first action
 * @param turns the actions, in order
 */
public record Counterexample(
        List<NodeId> nodes,
        BrokenProperty violation,
        List<NodeState> begin,
        List<NumberedMessage> underWay,
        List<ExecutedAction> turns) {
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
     * @param number identifies the message within this counterexample; messages are numbered from 1 in the order of
     *     sending
     */
    public record NumberedMessage(long number, NodeId from, NodeId to, Object message, String type) {}

    /**
     * One action of the counterexample, with the messages that it received and sent.
     *
     * @param words the description of the action, as shown in a list of steps
     * @param step what the action did on its node; null for a clock jump, which no node handles as an event
     * @param received the message that was received or lost; null if there was none
     * @param sent the messages that were sent, in order
     */
    public record ExecutedAction(String words, Step step, NumberedMessage received, List<NumberedMessage> sent) {
        /** Copies the list. */
        public ExecutedAction {
            sent = List.copyOf(sent);
        }
    }

    /**
     * Creates the counterexample for a violation that the model checker found. To do so, it executes the steps that led
     * to the violation again, and records all events and messages.
     */
    public static Counterexample of(KernelModel model, ViolationPath<SystemState> finding) {
        List<NodeState> begin = new ArrayList<>();
        for (int node = 0; node < model.nodes().size(); node++) {
            begin.add(finding.start().nodeAt(node).state);
        }
        MessageTracker numbering = new MessageTracker(model);
        finding.start().messages.all().forEach(numbering::recordSent);
        List<NumberedMessage> underWay = List.copyOf(numbering.waiting);
        List<String> words = finding.describeSteps(model);
        List<ExecutedAction> turns = new ArrayList<>();
        SystemState state = finding.start();
        for (int i = 0; i < words.size(); i++) {
            turns.add(numbering.replayTurn(words.get(i), state, finding.steps().get(i)));
            state = finding.steps().get(i).outcome().state();
        }
        return new Counterexample(model.nodes(), finding.violation(), begin, underWay, turns);
    }

    private static final class MessageTracker {
        private final KernelModel model;
        /**
         * The messages in flight, oldest first. If the network can redeliver messages, this list holds every message
         * sent so far.
         */
        private final List<NumberedMessage> waiting = new ArrayList<>();

        private long lastNumber;

        MessageTracker(KernelModel model) {
            this.model = model;
        }

        NumberedMessage recordSent(InFlightMessage message) {
            NumberedMessage sent = new NumberedMessage(
                    ++lastNumber,
                    model.nodes().get(message.from()),
                    model.nodes().get(message.to()),
                    message.content(),
                    message.type());
            waiting.add(sent);
            return sent;
        }

        ExecutedAction replayTurn(String words, SystemState before, ViolationPath.Step<SystemState> taken) {
            KernelAction action = (KernelAction) taken.action();
            if (action.kind() == Step.Kind.TICK) {
                return new ExecutedAction(words, null, null, List.of());
            }
            Step step = model.computeSteps(before, action).stream()
                    .filter(each -> each.choice().equals(taken.outcome().choice()))
                    .findFirst()
                    .orElseThrow();
            NumberedMessage received = action.message() == null ? null : takeReceivedMessage(action);
            List<NumberedMessage> sent = new ArrayList<>();
            for (Step.Sent each : step.sent()) {
                sent.add(recordSent(
                        model.internMessage(action.node(), model.nodes().indexOf(each.to()), each.message())));
            }
            return new ExecutedAction(words, step, received, sent);
        }

        /**
         * Returns the message that the given action receives or loses. The message is removed from the messages in
         * flight, unless it can be delivered again. If several equal messages are in flight, the oldest is chosen,
         * except in a network that can redeliver messages, where the newest is chosen.
         */
        private NumberedMessage takeReceivedMessage(KernelAction action) {
            NumberedMessage found = null;
            for (NumberedMessage each : waiting) {
                boolean same = each.from().equals(model.nodes().get(action.sender()))
                        && each.to().equals(model.nodes().get(action.node()))
                        && each.message().equals(action.message().content());
                if (same && (found == null || model.canRedeliverMessages())) {
                    found = each;
                }
            }
            if (!model.canRedeliverMessages() && action.kind() != Step.Kind.DUPLICATE) {
                waiting.remove(found);
            }
            return found;
        }
    }
}
