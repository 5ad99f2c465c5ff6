package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A host that records the effects of a kernel, and enumerates all combinations of its choices. */
final class RecordingHost implements Host<Object> {
    private static final int MAX_CHOICES = 256;

    private long now;
    final List<Step.Sent> sent = new ArrayList<>();
    final List<Notice> notices = new ArrayList<>();
    final List<NodeState.Write> pending = new ArrayList<>();
    final List<NodeState.Write> written = new ArrayList<>();
    final List<Explanation> explanations = new ArrayList<>();
    final TreeSet<String> timers = new TreeSet<>();
    long tickets;

    /**
     * The value that each choice will return, set before the event. The two lists below hold each choice's number of
     * possible values and its label.
     */
    private final List<Integer> choices = new ArrayList<>();

    private final List<Integer> values = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();

    /** Prepares for an event on a node in this state. */
    void begin(NodeState state) {
        now = state.clock();
        sent.clear();
        notices.clear();
        written.clear();
        explanations.clear();
        pending.clear();
        pending.addAll(state.pending());
        timers.clear();
        timers.addAll(state.timers());
        tickets = state.tickets();
        values.clear();
        labels.clear();
    }

    /** Starts the enumeration: every choice gets its first value. */
    void firstCombination() {
        choices.clear();
    }

    /** Moves to the next combination: changes the last choice that has another value. False if there is none. */
    boolean nextCombination() {
        for (int last = values.size() - 1; last >= 0; last--) {
            int next = choices.get(last) + 1;
            choices.subList(last, choices.size()).clear();
            if (next < values.get(last)) {
                choices.add(next);
                return true;
            }
        }
        return false;
    }

    /** Describes the choices; empty if there were none. */
    String chosen() {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            words.append(i == 0 ? ", choosing " : " ")
                    .append(labels.get(i))
                    .append('=')
                    .append(choices.get(i));
        }
        return words.toString();
    }

    @Override
    public int choose(String label, int n) {
        if (n < 1 || n > MAX_CHOICES) {
            throw new IllegalArgumentException("choice \"" + label + "\" has " + n
                    + " values; explore tries every value, and supports 1 to " + MAX_CHOICES);
        }
        values.add(n);
        labels.add(label);
        if (choices.size() < values.size()) {
            choices.add(0);
        }
        return choices.get(values.size() - 1);
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public void send(NodeId to, Object message) {
        sent.add(new Step.Sent(to, message));
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        if (atMostNanos < atLeastNanos) {
            throw new IllegalArgumentException("timer " + timer + ": the maximum delay is less than the minimum");
        }
        timers.add(timer);
    }

    @Override
    public void stopTimer(String timer) {
        timers.remove(timer);
    }

    @Override
    public long persist(String store, Value record) {
        NodeState.Write write = new NodeState.Write(store, ++tickets, record);
        pending.add(write);
        written.add(write);
        return tickets;
    }

    @Override
    public void publish(Notice notice) {
        notices.add(notice);
    }

    @Override
    public void explain(Explanation explanation) {
        explanations.add(explanation);
    }
}
