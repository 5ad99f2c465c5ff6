package dev.regente.sim.explore.kernel;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import java.util.ArrayList;
import java.util.List;

/**
 * Models how time passes in the model checker, where the nodes' clocks advance only in explicit jumps. Without drift,
 * all clocks advance by the same amount. With drift, each clock runs either as fast or as slow as the drift allows, and
 * every combination is explored for every jump.
 */
final class ClockJumps {
    private static final int MAX_JUMPS = 30;
    private static final int MAX_DRIFTING_JUMPS = 20;
    private static final int MAX_DRIFTING_NODES = 8;
    private static final int MAX_DRIFT_PPM = 500_000;

    private final List<NodeId> nodes;
    private final long jumpNanos;
    private final long driftNanos;

    ClockJumps(List<NodeId> nodes, Bounds bounds, long jumpNanos) {
        int jumps = bounds.get(Bound.TICKS);
        int driftPpm = bounds.get(Bound.DRIFT_PPM);
        if (jumps < 0 || jumps > MAX_JUMPS) {
            throw new IllegalArgumentException("ticks must be from 0 to " + MAX_JUMPS + " (it limits the number of"
                    + " clock jumps, to keep the search finite)");
        }
        if (driftPpm < 0 || driftPpm > MAX_DRIFT_PPM) {
            throw new IllegalArgumentException(
                    "drift-ppm must be from 0 to " + MAX_DRIFT_PPM + " millionths, not " + driftPpm);
        }
        if (driftPpm > 0 && (jumps > MAX_DRIFTING_JUMPS || nodes.size() > MAX_DRIFTING_NODES)) {
            throw new IllegalArgumentException("if clocks drift (drift-ppm above 0), sim explore supports at most "
                    + MAX_DRIFTING_JUMPS + " clock jumps (--ticks) and " + MAX_DRIFTING_NODES
                    + " nodes; lower these, or set drift-ppm to 0");
        }
        this.nodes = nodes;
        this.jumpNanos = jumpNanos;
        this.driftNanos = jumpNanos / 1_000 * driftPpm / 1_000;
    }

    /**
     * Returns the number of possible outcomes of a clock jump: one without drift, and otherwise one for each
     * combination of fast and slow clocks. The outcomes are numbered from 0. Bit i of an outcome's number is set if the
     * clock of node i runs fast.
     */
    int outcomeCount() {
        return driftNanos > 0 ? 1 << nodes.size() : 1;
    }

    private static boolean isFast(int node, int outcome) {
        return ((outcome >>> node) & 1) != 0;
    }

    /** Returns by how much the clock of the node with the given index advances in the given outcome of a jump. */
    long clockAdvanceNanos(int node, int outcome) {
        return jumpNanos + (isFast(node, outcome) ? driftNanos : -driftNanos);
    }

    String describeJump() {
        return "the clock jumps by " + jumpNanos / 1_000_000 + " ms";
    }

    /** Describes which clocks run fast in an outcome. Returns an empty string if there is no drift. */
    String describeOutcome(int outcome) {
        if (driftNanos == 0) {
            return "";
        }
        List<NodeId> fast = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            if (isFast(node, outcome)) {
                fast.add(nodes.get(node));
            }
        }
        return ", fast on " + (fast.isEmpty() ? "none" : fast) + ", slow on the others";
    }
}
