package dev.regente.sim.leasestore;

import static dev.regente.sim.election.ElectionProgram.PART;
import static dev.regente.sim.leasestore.Deployment.MILLI;
import static dev.regente.sim.leasestore.Deployment.NEVER;

import dev.regente.election.confirmation.HolderIdentity;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.election.SimulatedLeaseStore;
import dev.regente.sim.leasestore.Deployment.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Draws the faults of a run, and injects them. */
final class StoreFaults {
    enum Kind {
        OUTAGE,
        OUTAGE_OF_ONE,
        LOST_ANSWERS,
        CRASH,
        POWER_CUT,
        PAUSE,
        STOP,
        STEP_DOWN,
        TRANSFER,
        INELIGIBLE,
        CUT,
        DELETE,
        LASTING_CUT,
        LASTING_OUTAGE,
        LASTING_INELIGIBLE
    }

    final List<Kind> drawn = new ArrayList<>();
    /** When the last fault has ended, or has begun if it lasts. */
    long endNanos = 2 * MILLI;

    boolean hasLastingCut;
    /** Until when the last deletion of the record may delay a failover. */
    long deletionEndNanos;

    private final Deployment deployment;
    private final Simulation simulation;
    private final Draw draw;

    StoreFaults(Deployment deployment, Simulation simulation, Draw draw) {
        this.deployment = deployment;
        this.simulation = simulation;
        this.draw = draw;
    }

    /** Schedules late starts and up to six faults, half of which hit the leader of their moment. */
    void schedule(Supplier<Instance> leader) {
        long lease = deployment.longestLease;
        if (deployment.isKubernetes) {
            // The first Lease has an unknown holder.
            simulation.at(MILLI / 2, world -> deleteRecord());
        }
        for (Instance each : deployment.instances) {
            if (draw.oneIn(4)) {
                long start = draw.between(2 * MILLI, lease);
                simulation.at(MILLI, world -> world.crash(each.id, false));
                simulation.at(start, world -> world.restart(each.id));
                endNanos = Math.max(endNanos, start + MILLI);
            }
        }
        for (int left = draw.pick(0, 1, 1, 1, 2, 3, 6); left > 0; left--) {
            scheduleFault(draw.between(lease, 3 * lease), leader);
        }
    }

    private void scheduleFault(long at, Supplier<Instance> leader) {
        // An outage is three times as likely as each other kind.
        Kind kind = Kind.values()[Math.max(0, draw.below(Kind.values().length + 2) - 2)];
        long end = at + draw.between(MILLI, draw.pick(1, 2) * deployment.longestLease);
        Instance any = deployment.instances.get(draw.below(deployment.instances.size()));
        NodeId peer = NodeId.of(1 + draw.below(deployment.instances.size()));
        boolean hitsLeader = draw.coin();
        boolean hangs = draw.coin();
        drawn.add(kind);
        endNanos = Math.max(endNanos, end + MILLI);
        simulation.at(
                at, world -> inject(kind, hitsLeader && leader.get() != null ? leader.get() : any, peer, end, hangs));
    }

    private void inject(Kind kind, Instance victim, NodeId peer, long end, boolean hangs) {
        NodeId node = victim.id;
        long length = end - simulation.now();
        // Lasting faults spare node 1, so that one instance can always lead.
        boolean isSpared = node.number() == 1;
        switch (kind) {
            case OUTAGE -> deployment.instances.forEach(each -> beginOutage(each, end, hangs));
            case OUTAGE_OF_ONE -> beginOutage(victim, end, hangs);
            case LOST_ANSWERS -> victim.lostAnswersEnd = end;
            case CRASH, POWER_CUT -> {
                simulation.crash(node, kind == Kind.POWER_CUT);
                simulation.at(end, world -> world.restart(node));
            }
            case PAUSE -> simulation.pause(node, length);
            case STOP -> {
                simulation.ask(node, PART, new ElectionAsk.Close());
                simulation.at(end, world -> {
                    world.crash(node, false);
                    world.restart(node);
                });
            }
            case STEP_DOWN -> simulation.ask(node, PART, new ElectionAsk.StepDown(length * 98 / 100, "asked"));
            case TRANSFER -> simulation.ask(node, PART, new ElectionAsk.HandOff(peer));
            case INELIGIBLE -> {
                simulation.ask(node, PART, new ElectionAsk.Eligible(false, "ill"));
                simulation.at(end, world -> world.ask(node, PART, new ElectionAsk.Eligible(true, "")));
            }
            case CUT -> cut(victim, peer, end, hangs);
            case DELETE -> deleteRecord();
            case LASTING_CUT -> cut(victim, peer, NEVER, hangs);
            case LASTING_OUTAGE -> {
                if (!isSpared) {
                    beginOutage(victim, NEVER, hangs);
                }
            }
            case LASTING_INELIGIBLE -> {
                if (!isSpared) {
                    simulation.ask(node, PART, new ElectionAsk.Eligible(false, "ill"));
                }
            }
        }
    }

    private static void beginOutage(Instance instance, long end, boolean hangs) {
        instance.outageEnd = Math.max(instance.outageEnd, end);
        instance.hangs = hangs;
    }

    private void cut(Instance instance, NodeId peer, long end, boolean isSilent) {
        if (instance.peers.contains(peer)) {
            List<List<NodeId>> sides = List.of(List.of(instance.id), List.of(peer));
            simulation.partition(sides, isSilent);
            simulation.at(end, world -> world.healPartition(sides));
            hasLastingCut |= end == NEVER;
        }
    }

    private void deleteRecord() {
        deletionEndNanos = simulation.now() + deployment.longestLease;
        long identity = HolderIdentity.of(Duration.ofNanos(deployment.longestLease), simulation.now());
        simulation.ask(deployment.store, PART, new SimulatedLeaseStore.Delete(identity));
    }
}
