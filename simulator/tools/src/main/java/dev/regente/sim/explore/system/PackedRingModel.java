package dev.regente.sim.explore.system;

import dev.regente.sim.core.SplitMix64;
import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import dev.regente.sim.scenario.PropertyType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A hand-written model of the Chang-Roberts ring election, with the whole state packed into one {@code long}. It
 * follows the TLA+ specification by S. Merz in the TLA+ examples. Each node sends to the next node in the ring. The
 * messages to a node form a set, and any of them may be received next. Any set of nodes may start the election, and
 * among them the node with the lowest id wins.
 *
 * <p>A message consists only of a node's id, and each id is in at most one node's inbox. So eight bits per node are
 * enough:
 *
 * <ul>
 * <li>Bits 0 to 3 say where the message with this node's id is: 0 if there is no such message, otherwise the receiver's
 * index plus 1.
 * <li>Bit 4 says whether the node has taken its first step.
 * <li>Bit 5 says whether the node starts the election.
 * <li>Bits 6 and 7 hold the node's role: candidate, lost or won.
 * </ul>
 *
 * <p>A model that explores every order of the ids around the ring has at most six nodes, and stores the index of the
 * order in the remaining high bits.
 */
// In Java, shifts have a higher precedence than & and |. This class relies on that and omits the parentheses.
@SuppressWarnings("OperatorPrecedence")
public final class PackedRingModel implements Model<Long> {
    private static final int MAX_NODES = 8;
    private static final int MAX_NODES_IN_EVERY_ORDER = 6;
    private static final int ORDER_SHIFT = 48;
    private static final long CANDIDATE = 0;
    private static final long LOST = 1;
    private static final long WON = 2;

    private final int nodes;
    /** The explored orders of the ids around the ring. Each inner list holds the id of each node. */
    private final List<List<Integer>> orders;

    private PackedRingModel(int nodes, List<List<Integer>> orders) {
        this.nodes = nodes;
        this.orders = orders;
    }

    /** Creates the model of one ring, in which the ids 1 to n ascend in the direction in which messages travel. */
    public static PackedRingModel withAscendingIds(int nodes) {
        checkNodeCount("chang-roberts-tla", nodes, MAX_NODES);
        return new PackedRingModel(
                nodes, List.of(IntStream.range(0, nodes).boxed().toList()));
    }

    /** Creates a model that covers every order of the ids around the ring. */
    public static PackedRingModel withEveryIdOrder(int nodes) {
        checkNodeCount("chang-roberts-rings", nodes, MAX_NODES_IN_EVERY_ORDER);
        List<List<Integer>> orders = List.of(List.of());
        for (int id = 0; id < nodes; id++) {
            List<List<Integer>> longer = new ArrayList<>();
            for (List<Integer> order : orders) {
                for (int place = 0; place <= order.size(); place++) {
                    List<Integer> more = new ArrayList<>(order);
                    more.add(place, id);
                    longer.add(more);
                }
            }
            orders = longer;
        }
        return new PackedRingModel(nodes, orders);
    }

    private static void checkNodeCount(String name, int nodes, int most) {
        if (nodes < 2 || nodes > most) {
            throw new IllegalArgumentException(name + " takes 2 to " + most + " nodes, not " + nodes);
        }
    }

    /**
     * An action in which a node receives an id or, if {@code id} is -1, takes its first step. Nodes and ids are
     * zero-based.
     */
    public record Move(int node, int id) implements Action {
        private static final int NONE = -1;

        @Override
        public int sender() {
            return -1;
        }

        @Override
        public Object source() {
            return node;
        }

        @Override
        public Object kind() {
            return id == NONE;
        }
    }

    // ------------------------------------------------------------------ bits

    private static long readIdPosition(long state, int id) {
        return state >>> 8 * id & 15;
    }

    private static long withIdAt(long state, int id, long place) {
        return state & ~(15L << 8 * id) | place << 8 * id;
    }

    private static boolean hasTakenFirstStep(long state, int node) {
        return (state >>> 8 * node + 4 & 1) != 0;
    }

    private static boolean isStarter(long state, int node) {
        return (state >>> 8 * node + 5 & 1) != 0;
    }

    private static long readRole(long state, int node) {
        return state >>> 8 * node + 6 & 3;
    }

    private static long withRole(long state, int node, long role) {
        return state & ~(3L << 8 * node + 6) | role << 8 * node + 6;
    }

    private long nextPosition(int node) {
        return (node + 1) % nodes + 1L;
    }

    private boolean hasLowerId(long state, int node, int than) {
        List<Integer> ids = orders.get((int) (orders.size() == 1 ? 0 : state >>> ORDER_SHIFT));
        return ids.get(node) < ids.get(than);
    }

    // ------------------------------------------------------------------ steps

    @Override
    public List<Long> initial() {
        List<Long> all = new ArrayList<>();
        for (int order = 0; order < orders.size(); order++) {
            for (int starters = 0; starters < 1 << nodes; starters++) {
                long state = (long) order << ORDER_SHIFT;
                for (int node = 0; node < nodes; node++) {
                    boolean starts = (starters >> node & 1) != 0;
                    state |= (starts ? 1L : 0L) << 8 * node + 5;
                    state = withRole(state, node, starts ? CANDIDATE : LOST);
                }
                all.add(state);
            }
        }
        return all;
    }

    @Override
    public List<Action> actions(Long state) {
        List<Action> actions = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            if (!hasTakenFirstStep(state, node)) {
                actions.add(new Move(node, Move.NONE));
            } else {
                for (int id = 0; id < nodes; id++) {
                    if (readIdPosition(state, id) == node + 1) {
                        actions.add(new Move(node, id));
                    }
                }
            }
        }
        return actions;
    }

    /** Executes an action, and returns its only outcome. */
    @Override
    public List<Outcome<Long>> take(Long state, Action action) {
        int node = action.node();
        int id = ((Move) action).id();
        long after;
        if (id == Move.NONE) {
            long begun = state | 1L << 8 * node + 4;
            after = isStarter(state, node) ? withIdAt(begun, node, nextPosition(node)) : begun;
        } else {
            after = receiveId(state, node, id);
        }
        return List.of(new Outcome<>(after, "", null));
    }

    private long receiveId(long state, int node, int id) {
        if (readRole(state, node) == LOST) {
            return withIdAt(state, id, nextPosition(node));
        }
        if (hasLowerId(state, id, node)) {
            return withRole(withIdAt(state, id, nextPosition(node)), node, LOST);
        }
        long swallowed = withIdAt(state, id, 0);
        return id == node ? withRole(swallowed, node, WON) : swallowed;
    }

    /** Returns the one-based number of the node that has won, or 0 if no node has won. */
    public int findWinner(long state) {
        for (int node = 0; node < nodes; node++) {
            if (readRole(state, node) == WON) {
                return node + 1;
            }
        }
        return 0;
    }

    /**
     * Checks that the winner has the lowest id among the nodes that started the election, and that all other nodes have
     * lost.
     */
    @Override
    public List<BrokenProperty> check(Long state) {
        int winner = findWinner(state) - 1;
        for (int other = 0; other < nodes && winner >= 0; other++) {
            boolean wrong = other == winner
                    ? !isStarter(state, winner)
                    : readRole(state, other) != LOST || (hasLowerId(state, other, winner) && isStarter(state, other));
            if (wrong) {
                return List.of(new BrokenProperty(
                        PropertyType.ONE_LEADER_AT_A_TIME.key(),
                        formatNode(winner) + " has won, and " + formatNode(other) + " does not fit"));
            }
        }
        return List.of();
    }

    /**
     * Returns a hash of the state. Different states never have the same hash, because the SplitMix64 mixing function is
     * invertible.
     */
    @Override
    public long hash(Long state) {
        return SplitMix64.mix(state + SplitMix64.GAMMA);
    }

    // ------------------------------------------------------------------ descriptions

    private static String formatNode(int node) {
        return "n" + (node + 1);
    }

    @Override
    public String describe(Long state, Action action) {
        int id = ((Move) action).id();
        String begins = isStarter(state, action.node()) ? " starts, and sends its id" : " begins, and waits";
        return formatNode(action.node()) + (id == Move.NONE ? begins : " receives the id " + (id + 1));
    }

    /** Describes a state, with a line for each node. */
    @Override
    public List<String> show(Long state) {
        List<String> lines = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            int here = node + 1;
            long role = readRole(state, node);
            lines.add(formatNode(node) + (isStarter(state, node) ? " starter" : "")
                    + (hasTakenFirstStep(state, node) ? "" : " not begun")
                    + (role == WON ? " won" : role == LOST ? " lost" : " candidate") + " waiting="
                    + IntStream.range(0, nodes)
                            .filter(id -> readIdPosition(state, id) == here)
                            .map(id -> id + 1)
                            .boxed()
                            .toList());
        }
        if (orders.size() > 1) {
            lines.add("node ids in ring order (the smallest id wins the election): "
                    + orders.get((int) (state >>> ORDER_SHIFT)));
        }
        return lines;
    }

    @Override
    public int stateBytes() {
        return 24;
    }
}
