package dev.regente.sim.election;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.kernel.LeaseKernel;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks disturbances of the cluster (faults, restarts and application requests), and which nodes are healthy enough to
 * lead. The election guarantees a leader only once disturbances have ended and some node is able to lead (guarantee L1
 * in {@code docs/concepts/guarantees.md}). The checkers of such guarantees query this tracker, so it must observe each
 * event before they do.
 */
final class DisturbanceTracker implements Checker {
    final LateMessages lateMessages;

    /** Whether any delay makes a node unhealthy, as up to release 0.9; otherwise the run's judge decides. */
    private final boolean legacy;

    private final Set<NodeId> slow = new TreeSet<>();
    private final Set<NodeId> wiped = new TreeSet<>();
    private long count;
    private long lastNanos;
    private long highestFloor;
    private boolean hasSeenSlowNode;

    DisturbanceTracker(Scenario scenario) {
        this.legacy = LibrarySettings.predatesRelease010(scenario.cluster());
        this.lateMessages = new LateMessages(scenario);
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        lateMessages.after(occurrence, world);
        switch (occurrence.kind()) {
            case CRASHED, PAUSED, RESUMED, NETWORK -> recordDisturbance(world.now());
            case STARTED -> {
                if (ElectionProgram.PART.equals(occurrence.part())) {
                    recordDisturbance(world.now());
                }
            }
            case DISK, NODE -> {
                recordDisturbance(world.now());
                if (occurrence.detail().matches("(disk slower|takes).*")) {
                    slow.add(occurrence.node());
                    hasSeenSlowNode = true;
                } else if (occurrence.detail().matches("(disk as usual|as fast as usual).*")) {
                    slow.remove(occurrence.node());
                } else if (occurrence.detail().startsWith("loses its disk")) {
                    wiped.add(occurrence.node());
                }
            }
            case ASKED -> recordRequest(occurrence, world.now());
            default -> {}
        }
    }

    private void recordRequest(Occurrence occurrence, long now) {
        if (!ElectionProgram.PART.equals(occurrence.part()) || !(occurrence.event() instanceof Event.Asked<?> asked)) {
            return;
        }
        if (!(asked.ask() instanceof ElectionAsk.Session)) {
            recordDisturbance(now);
        }
        if (asked.ask() instanceof ElectionAsk.StepDown down) {
            lastNanos = Math.max(lastNanos, now + down.forNanos() + down.forNanos() / 10);
        } else if (asked.ask() instanceof ElectionAsk.TermFloor floor) {
            highestFloor = Math.max(highestFloor, floor.term());
        }
    }

    private void recordDisturbance(long now) {
        count++;
        lastNanos = Math.max(lastNanos, now);
    }

    /** Returns whether a failed check may be excused only for a time, and must therefore go on. */
    boolean mayExcuseTemporarily() {
        return hasSeenSlowNode && !legacy;
    }

    /** Returns how many disturbances there have been so far. */
    long disturbanceCount() {
        return count;
    }

    /**
     * Returns the virtual time of the last disturbance. A request to step down for some time counts as a disturbance
     * until that time is over, so the result may lie in the future.
     */
    long lastDisturbanceNanos() {
        return lastNanos;
    }

    /**
     * Returns the highest minimum term that an application has requested, or 0 if there was no such request. With such
     * a request, an application tells the election to raise its term to at least the given number.
     */
    long highestRequestedMinTerm() {
        return highestFloor;
    }

    /**
     * Returns whether {@code other} could now answer a request from {@code node}: it is a different node that is
     * running, not paused, and connected to {@code node}. A slow disk on {@code other} does not matter here.
     */
    boolean canAnswer(NodeId node, NodeId other, World world) {
        return !other.equals(node) && world.isUp(other) && !world.isPaused(other) && world.connected(node, other);
    }

    /** Returns whether the given node has working links in both directions with a majority, counting itself. */
    boolean reachesMajority(NodeId node, World world) {
        int linked = 1;
        for (NodeId other : world.nodes()) {
            if (!other.equals(node) && isHealthyAndConnected(node, other, world)) {
                linked++;
            }
        }
        return linked >= world.nodes().size() / 2 + 1;
    }

    /**
     * Returns whether the node {@code other} is healthy, and messages pass in both directions between it and {@code
     * node}.
     */
    boolean isHealthyAndConnected(NodeId node, NodeId other, World world) {
        return isHealthy(other, world) && world.connected(node, other);
    }

    /** Returns whether the given node could become the leader. */
    boolean couldLead(NodeId node, World world) {
        if (!world.isUp(node)) {
            return false; // a node that has been down from the start has no kernel to query
        }
        if (world.kernel(node, ElectionProgram.PART) instanceof LeaseKernel candidate) {
            NodeId register = world.nodes().get(world.nodes().size() - 1);
            return isUndisturbed(node, world)
                    && candidate.whyIneligible() == null
                    && isUndisturbed(register, world)
                    && world.kernel(register, ElectionProgram.PART) instanceof SimulatedLeaseStore row
                    && !row.hasFailed()
                    && canAnswer(node, register, world);
        }
        return isHealthy(node, world)
                && world.kernel(node, ElectionProgram.PART, ElectionKernel.class)
                                .whyIneligible()
                        == null
                && reachesMajority(node, world);
    }

    /** Returns whether the node is undisturbed, may vote, and has had no storage failure. */
    private boolean isHealthy(NodeId node, World world) {
        return isUndisturbed(node, world)
                && world.kernel(node, ElectionProgram.PART) instanceof ElectionKernel kernel
                && kernel.isAdmitted()
                && !kernel.hasStorageFailed();
    }

    /** Returns whether the node is running, is not paused, and has never lost its disk. */
    private boolean isUndisturbed(NodeId node, World world) {
        return world.isUp(node) && !world.isPaused(node) && !(legacy && slow.contains(node)) && !wiped.contains(node);
    }
}
