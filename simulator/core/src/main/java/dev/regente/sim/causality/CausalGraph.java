package dev.regente.sim.causality;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The happens-before graph of a run (Lamport, 1978). Events are identified by their number in the run. Each event has
 * up to two predecessors: the previous event on its node, and the event that sent its message, started its timer or
 * requested its write. The causal past of an event is everything that can be reached along these edges.
 *
 * <p>Some events, such as the rejection of a message, leave their node unchanged: the saved state is the same, no timer
 * is started or stopped, and nothing is written. Such an event is not a predecessor of later events on its node,
 * because those would have happened anyway. It precedes only the events that its own messages and requests cause.
 *
 * <p>Faults and repairs, such as a partition, send no messages but may influence everything after them. So they belong
 * to the causal past of every later event.
 */
public final class CausalGraph implements Checker {
    private static final Pattern NODE = Pattern.compile("\\bn([0-9]{1,9})\\b");

    private final Map<NodeId, Integer> last = new TreeMap<>();
    private final Map<NodeId, Integer> lastChange = new TreeMap<>();
    private final Map<NodeId, Integer> lastHold = new TreeMap<>();
    private final Predicate<Notice> holds;
    private final Map<String, Value> states = new HashMap<>(); // never iterated: its order is undefined
    private final BitSet world = new BitSet();
    private int[] before = new int[256];
    private int[] cause = new int[256];
    private int size;

    /**
     * Creates an empty graph. To explain a violation such as two leaders at once, the graph must know when each node
     * acquired a role that only one node may have, such as the leadership.
     *
     * @param holds tests whether a notification that a node publishes says that the node has acquired that exclusive
     *     role
     */
    public CausalGraph(Predicate<Notice> holds) {
        this.holds = holds;
    }

    /** Adds the event that was just handled to the graph. */
    @Override
    public void after(Occurrence o, World where) {
        if (size == before.length) {
            before = Arrays.copyOf(before, Math.multiplyExact(size, 2));
            cause = Arrays.copyOf(cause, Math.multiplyExact(size, 2));
        }
        Integer previous = null;
        if (o.node() != null && o.kind() != Occurrence.Kind.DROPPED) {
            previous = lastChange.get(o.node());
            last.put(o.node(), size);
            if (recordStateAndDetectChange(o, where)) {
                lastChange.put(o.node(), size);
            }
            if (o.notices().stream().anyMatch(holds)) {
                lastHold.put(o.node(), size);
            }
        }
        before[size] = previous == null ? -1 : previous;
        cause[size] = (int) o.cause();
        world.set(size, isFaultOrRepair(o.kind()));
        size++;
    }

    /** Returns whether the event changed its node, and stores the kernel's state for comparison with the next event. */
    private boolean recordStateAndDetectChange(Occurrence o, World where) {
        if (o.part() == null) {
            return true;
        }
        Value now = o.failure() == null ? where.kernel(o.node(), o.part()).save() : null;
        Value then = states.put(o.node() + "/" + o.part(), now);
        return switch (o.kind()) {
            case RECEIVED, TIMER, LINK_UP, LINK_DOWN, ASKED ->
                now == null || !now.equals(then) || o.retimed() || !o.written().isEmpty();
            default -> true;
        };
    }

    /** Returns whether the given kind of event is a fault or a repair, and so not caused by the simulated program. */
    private static boolean isFaultOrRepair(Occurrence.Kind kind) {
        return switch (kind) {
            case CRASHED, PAUSED, RESUMED, NETWORK, DISK, NODE -> true;
            default -> false;
        };
    }

    /** Returns the number of events. */
    public int size() {
        return size;
    }

    /** Returns the last event before {@code event} that changed the same node, or -1 if there is none. */
    public int previousChangeOnNode(int event) {
        return before[event];
    }

    /** Returns the event that caused {@code event} through a message, a timer or a write, or -1 if there is none. */
    public int causeOf(int event) {
        return cause[event];
    }

    /** Returns the causal past of the given events, including them. */
    public BitSet causalPastOf(List<Integer> events) {
        BitSet past = new BitSet(size);
        int latest = -1;
        for (int event : events) {
            if (event >= 0) {
                past.set(event);
                latest = Math.max(latest, event);
            }
        }
        for (int event = world.nextSetBit(0); event >= 0 && event <= latest; event = world.nextSetBit(event + 1)) {
            past.set(event);
        }
        for (int event = past.length() - 1; event >= 0; event = past.previousSetBit(event - 1)) {
            if (before[event] >= 0) {
                past.set(before[event]);
            }
            if (cause[event] >= 0) {
                past.set(cause[event]);
            }
        }
        return past;
    }

    /**
     * Returns the causal past of a violation that was found after the last event. The past is traced back from these
     * events:
     *
     * <ul>
     *   <li>the last event of {@code node};
     *   <li>for each other node that the violation's description {@code text} names (as in {@code [n2, n5] all lead}),
     *       the last event in which that node acquired the exclusive role, or else the last event that changed that
     *       node;
     *   <li>if no node is named, the last events of all nodes.
     * </ul>
     *
     * @param node the node on which the violation was found, or null if it concerns no single node
     */
    public BitSet causalPastOfViolation(NodeId node, String text) {
        List<Integer> ends = new ArrayList<>();
        if (node != null) {
            ends.add(last.getOrDefault(node, -1));
        }
        Matcher named = NODE.matcher(text);
        while (named.find()) {
            NodeId id = NodeId.of(Math.max(1, Integer.parseInt(named.group(1))));
            if (!id.equals(node)) {
                ends.add(lastHold.getOrDefault(id, lastChange.getOrDefault(id, -1)));
            }
        }
        if (ends.stream().allMatch(end -> end < 0)) {
            ends.addAll(last.values());
        }
        return causalPastOf(ends);
    }
}
