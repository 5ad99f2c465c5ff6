package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The {@link Host} that {@linkplain Kernel kernels} use during model checking. It records a kernel's effects, such as
 * messages and writes, instead of performing them. It also enumerates all combinations of the kernel's random choices,
 * so that an event can be handled once for each combination.
 */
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
    boolean clockWasRead;

    /**
     * The value that each call of {@link #choose} will return while the next event is handled. At the same index,
     * {@link #choiceSizes} holds the choice's number of possible values and {@link #labels} its label.
     */
    private final List<Integer> choices = new ArrayList<>();

    private final List<Integer> choiceSizes = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();

    /**
     * Clears the recorded effects and loads the clock, timers and pending writes of the node that handles the next
     * event.
     */
    void prepareForEvent(NodeState state) {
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
        choiceSizes.clear();
        labels.clear();
    }

    /** Restarts the enumeration of random choices, so that every choice returns 0 during the next event. */
    void resetChoices() {
        choices.clear();
    }

    /**
     * Advances to the next combination of choices by incrementing the last choice that has an untried value. Returns
     * false if all combinations have been tried.
     */
    boolean advanceChoices() {
        for (int last = choiceSizes.size() - 1; last >= 0; last--) {
            int next = choices.get(last) + 1;
            choices.subList(last, choices.size()).clear();
            if (next < choiceSizes.get(last)) {
                choices.add(next);
                return true;
            }
        }
        return false;
    }

    /** Describes the choices made during the last event, or returns an empty string if there were none. */
    String describeChoices() {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < choiceSizes.size(); i++) {
            words.append(i == 0 ? ", choosing " : " ")
                    .append(labels.get(i))
                    .append('=')
                    .append(choices.get(i));
        }
        return words.toString();
    }

    /** Returns the value of a random choice, from 0 to {@code n - 1}, in the current combination. */
    @Override
    public int choose(String label, int n) {
        if (n < 1 || n > MAX_CHOICES) {
            throw new IllegalArgumentException("choice \"" + label + "\" has " + n
                    + " values; explore tries every value, and supports 1 to " + MAX_CHOICES);
        }
        choiceSizes.add(n);
        labels.add(label);
        if (choices.size() < choiceSizes.size()) {
            choices.add(0);
        }
        return choices.get(choiceSizes.size() - 1);
    }

    @Override
    public long now() {
        clockWasRead = true;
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

    /** Records a fact that the kernel reports to its application, such as its election. */
    @Override
    public void publish(Notice notice) {
        notices.add(notice);
    }

    /** Records the reason that the kernel gave for a decision. */
    @Override
    public void explain(Explanation explanation) {
        explanations.add(explanation);
    }
}
