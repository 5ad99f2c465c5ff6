package dev.regente.sim.explore.system;

import dev.regente.sim.core.SplitMix64;
import dev.regente.sim.explore.search.Action;
import dev.regente.sim.explore.search.BrokenProperty;
import dev.regente.sim.explore.search.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The ring election of Chang and Roberts as in its well-known TLA+ specification (S. Merz, in the TLA+ examples): each
 * node sends to the next one; the messages to a node are a set, and any of them may be received next; any set of nodes
 * may start the election; the starter with the lowest id wins.
 *
 * <p>A state is one long. An id waits at one node at most, so eight bits are enough for each node: four for the node at
 * which its id waits (0 for none, else the node's index + 1), one for "has begun", one for "is a starter", two for its
 * role. With up to six nodes, the bits above hold the order of the ids around the ring.
 */
@SuppressWarnings("OperatorPrecedence") // shifts bind more tightly than masks, in the whole class
public final class PackedRing implements Model<Long> {
    private static final int MAX_NODES = 8;
    private static final int MAX_NODES_IN_EVERY_ORDER = 6;
    private static final int ORDER_SHIFT = 48;
    private static final long CANDIDATE = 0;
    private static final long LOST = 1;
    private static final long WON = 2;

    private final int nodes;
    /** The ids by node, for each order of the ids around the ring. */
    private final List<List<Integer>> orders;

    private PackedRing(int nodes, List<List<Integer>> orders) {
        this.nodes = nodes;
        this.orders = orders;
    }

    /** Creates one ring, with the ids 1 to n in the direction of the messages. */
    public static PackedRing inOrder(int nodes) {
        check("chang-roberts-tla", nodes, MAX_NODES);
        return new PackedRing(nodes, List.of(IntStream.range(0, nodes).boxed().toList()));
    }

    /** Creates the rings with the ids in every order. */
    public static PackedRing inEveryOrder(int nodes) {
        check("chang-roberts-rings", nodes, MAX_NODES_IN_EVERY_ORDER);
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
        return new PackedRing(nodes, orders);
    }

    private static void check(String name, int nodes, int most) {
        if (nodes < 2 || nodes > most) {
            throw new IllegalArgumentException(name + " takes 2 to " + most + " nodes, not " + nodes);
        }
    }

    /** A node begins, or receives an id. Both are counted from 0. */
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

    private static long place(long state, int id) {
        return state >>> 8 * id & 15;
    }

    private static long withIdAt(long state, int id, long place) {
        return state & ~(15L << 8 * id) | place << 8 * id;
    }

    private static boolean hasBegun(long state, int node) {
        return (state >>> 8 * node + 4 & 1) != 0;
    }

    private static boolean isStarter(long state, int node) {
        return (state >>> 8 * node + 5 & 1) != 0;
    }

    private static long role(long state, int node) {
        return state >>> 8 * node + 6 & 3;
    }

    private static long withRole(long state, int node, long role) {
        return state & ~(3L << 8 * node + 6) | role << 8 * node + 6;
    }

    private long nextPlace(int node) {
        return (node + 1) % nodes + 1L;
    }

    private boolean isBetter(long state, int node, int than) {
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
            if (!hasBegun(state, node)) {
                actions.add(new Move(node, Move.NONE));
            } else {
                for (int id = 0; id < nodes; id++) {
                    if (place(state, id) == node + 1) {
                        actions.add(new Move(node, id));
                    }
                }
            }
        }
        return actions;
    }

    @Override
    public List<Outcome<Long>> take(Long state, Action action) {
        int node = action.node();
        int id = ((Move) action).id();
        long after;
        if (id == Move.NONE) {
            long begun = state | 1L << 8 * node + 4;
            after = isStarter(state, node) ? withIdAt(begun, node, nextPlace(node)) : begun;
        } else {
            after = received(state, node, id);
        }
        return List.of(new Outcome<>(after, "", null));
    }

    private long received(long state, int node, int id) {
        if (role(state, node) == LOST) {
            return withIdAt(state, id, nextPlace(node));
        }
        if (isBetter(state, id, node)) {
            return withRole(withIdAt(state, id, nextPlace(node)), node, LOST);
        }
        long swallowed = withIdAt(state, id, 0);
        return id == node ? withRole(swallowed, node, WON) : swallowed;
    }

    /** Returns the winner, from 1; 0 if there is none. */
    public int winner(long state) {
        for (int node = 0; node < nodes; node++) {
            if (role(state, node) == WON) {
                return node + 1;
            }
        }
        return 0;
    }

    /** Checks that the winner is the starter with the lowest id, and that all others have lost. */
    @Override
    public List<BrokenProperty> check(Long state) {
        int winner = winner(state) - 1;
        for (int other = 0; other < nodes && winner >= 0; other++) {
            boolean wrong = other == winner
                    ? !isStarter(state, winner)
                    : role(state, other) != LOST || (isBetter(state, other, winner) && isStarter(state, other));
            if (wrong) {
                return List.of(new BrokenProperty(
                        "one-leader-at-a-time", name(winner) + " has won, and " + name(other) + " does not fit"));
            }
        }
        return List.of();
    }

    /** Returns a collision-free hash: the mixing function is invertible. */
    @Override
    public long hash(Long state) {
        return SplitMix64.mix(state + SplitMix64.GAMMA);
    }

    // ------------------------------------------------------------------ descriptions

    private static String name(int node) {
        return "n" + (node + 1);
    }

    @Override
    public String describe(Long state, Action action) {
        int id = ((Move) action).id();
        String begins = isStarter(state, action.node()) ? " starts, and sends its id" : " begins, and waits";
        return name(action.node()) + (id == Move.NONE ? begins : " receives the id " + (id + 1));
    }

    @Override
    public List<String> show(Long state) {
        List<String> lines = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            int here = node + 1;
            long role = role(state, node);
            lines.add(name(node) + (isStarter(state, node) ? " starter" : "")
                    + (hasBegun(state, node) ? "" : " not begun")
                    + (role == WON ? " won" : role == LOST ? " lost" : " candidate") + " waiting="
                    + IntStream.range(0, nodes)
                            .filter(id -> place(state, id) == here)
                            .map(id -> id + 1)
                            .boxed()
                            .toList());
        }
        if (orders.size() > 1) {
            lines.add("ids by place, the smallest is the best: " + orders.get((int) (state >>> ORDER_SHIFT)));
        }
        return lines;
    }

    @Override
    public int stateBytes() {
        return 24;
    }
}
