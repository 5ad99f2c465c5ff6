package dev.regente.sim.property;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.Expect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Explains why an {@code eventually} is not met. A run's summary describes its end, when the cluster may work again, so
 * this class describes the deadline. No event marks that moment. The class therefore observes each event before the
 * {@link LeaderView} does, and sees the state that the previous event has left.
 */
final class DeadlineExplainer implements Checker {
    private final Expect.Eventually goal;
    private final PropositionEvaluator propositions;
    private final LeaderView view;
    private final Supplier<Set<Long>> possibleOrigins;
    // For each possible deadline that has passed: the state then, and when the property became true afterwards.
    private final Map<Long, String> stateAtDeadline = new HashMap<>();
    private final Map<Long, Long> becameTrueNanos = new HashMap<>();
    private long previousEventNanos;

    DeadlineExplainer(
            Expect.Eventually goal,
            PropositionEvaluator propositions,
            LeaderView view,
            Supplier<Set<Long>> possibleOrigins) {
        this.goal = goal;
        this.propositions = propositions;
        this.view = view;
        this.possibleOrigins = possibleOrigins;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        observe(world);
        previousEventNanos = world.now();
    }

    private void observe(World world) {
        for (long origin : possibleOrigins.get()) {
            long deadline = origin + goal.withinNanos();
            if (world.now() > deadline && !stateAtDeadline.containsKey(deadline)) {
                stateAtDeadline.put(deadline, describeLeaders(world, deadline));
            } else if (previousEventNanos > deadline
                    && !becameTrueNanos.containsKey(deadline)
                    && propositions.willHold(goal.what(), world, previousEventNanos)) {
                becameTrueNanos.put(deadline, previousEventNanos);
            }
        }
    }

    /** Returns the lines of the explanation, once the run has ended. */
    List<String> explain(World world, long faultEnd) {
        observe(world);
        long deadline = faultEnd + goal.withinNanos();
        if (world.now() < faultEnd) {
            return List.of("the run ends at " + format(world.now()) + ", before the last fault is over; raise until");
        }
        List<String> lines = new ArrayList<>();
        String state = world.now() > deadline ? stateAtDeadline.get(deadline) : describeLeaders(world, world.now());
        if (world.now() < deadline) {
            lines.add("the run ends before the deadline, " + format(deadline));
            lines.add("at the end, " + format(world.now()) + ": " + state);
        } else {
            lines.add("at the deadline, " + format(deadline) + ": " + state);
        }
        if (becameTrueNanos.containsKey(deadline)) {
            lines.add("it became true too late, at " + format(becameTrueNanos.get(deadline)));
        }
        return lines;
    }

    private String describeLeaders(World world, long nanos) {
        List<NodeId> leaders = view.leaders(world, nanos);
        if (leaders.isEmpty()) {
            return view.electedNodes().isEmpty()
                    ? "no node leads"
                    : "no node leads, because the lease of "
                            + view.electedNodes().iterator().next() + " has expired";
        }
        NodeId leader = leaders.get(0);
        if (leaders.size() > 1) {
            return leader + " leads, and so does " + leaders.get(1);
        }
        for (NodeId node : world.nodes()) {
            if (view.takesPart(node) && !leader.equals(view.follows(node))) {
                return leader + " leads, but " + node + " does not name it as the leader";
            }
        }
        return leader + " leads, and all running nodes follow it";
    }

    private static String format(long nanos) {
        return Trace.seconds(nanos, 3) + " s";
    }
}
