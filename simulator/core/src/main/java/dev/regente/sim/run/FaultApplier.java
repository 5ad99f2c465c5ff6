package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.ring.ClassicRing;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.property.Assumptions;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Assumption;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LinkPattern;
import dev.regente.sim.scenario.Target;
import dev.regente.sim.scenario.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/**
 * Translates each {@link Fault} of a scenario into operations on the simulation, and schedules its repair if it has a
 * duration.
 */
final class FaultApplier {
    private final Simulation simulation;
    private final SystemRun system;
    private final Assumptions assumptions;
    private final MessageFaultInterceptor messages;
    private final LostDiskTracker lostDisks;
    private int healCount;
    private boolean hasLastingImpairment;
    private long lastStartNanos = -1;

    /**
     * Creates an instance for one run.
     *
     * @param onLaterEnd is called with the current time whenever a fault affects a message. The caller uses this to
     *     keep track of when the last fault ended, which for such faults is not known in advance
     */
    FaultApplier(Simulation simulation, SystemRun system, Assumptions assumptions, LongConsumer onLaterEnd) {
        this.simulation = simulation;
        this.system = system;
        this.assumptions = assumptions;
        this.lostDisks = new LostDiskTracker(system, assumptions);
        this.messages = new MessageFaultInterceptor(simulation, onLaterEnd);
    }

    /**
     * Applies a fault now, ignoring its scheduled time.
     *
     * @return null if the fault took effect; otherwise a text that explains why it affected no node
     */
    String apply(Fault fault, Choices.Stream choices) {
        lastStartNanos = simulation.now();
        if (fault.target() == null) {
            applyToLinks(fault);
            return null;
        }
        lostDisks.forgetRecoveredNodes(simulation);
        boolean ofDownNodes = fault instanceof Fault.Restart || fault instanceof Fault.Wipe;
        boolean ofAnyNode = fault instanceof Fault.Restore || fault instanceof Fault.DriftClock;
        Predicate<NodeId> possible = id -> ofAnyNode || simulation.isUp(id) != ofDownNodes;
        List<NodeId> nodes = resolveTargets(fault.target(), possible, choices);
        boolean waits = !nodes.isEmpty() && (fault instanceof Fault.SlowNode || fault instanceof Fault.SlowDisk);
        String missed =
                waits || nodes.stream().anyMatch(possible) ? null : explainMissingTarget(fault.target(), ofDownNodes);
        if (ofDownNodes) {
            applyToDownNodes(fault, nodes);
        } else if (fault instanceof Fault.Restore restore) {
            restoreDisks(restore, nodes);
        } else if (fault instanceof Fault.DriftClock drift) {
            assumptions.markBroken(Assumption.CLOCK_BOUND, "a fault made a node's clock run too fast or too slow");
            nodes.forEach(id -> simulation.driftClock(id, drift.byPpb()));
        } else if (fault instanceof Fault.Elect) {
            String leaderless = startElections(nodes.stream().filter(possible).toList());
            return missed == null ? leaderless : missed;
        } else {
            applyToRunningNodes(fault, nodes);
        }
        return missed;
    }

    boolean hasLastingImpairment() {
        return hasLastingImpairment;
    }

    long lastStartNanos() {
        return lastStartNanos;
    }

    /** Makes the nodes miss their leader. Returns null, or else why one of them cannot. */
    private String startElections(List<NodeId> nodes) {
        assumptions.markBroken(Assumption.ONE_STARTER, "a node starts another election");
        String missed = null;
        for (NodeId node : nodes) {
            NodeId leader = system.leaderView().follows(node);
            if (!system.electsOnLinkDown()) {
                simulation.deliverRequestNow(node, LeaderView.PART, new ClassicRing.Start());
            } else if (leader == null
                    || leader.equals(node)
                    || !simulation.nodes().contains(leader)) {
                missed = "your kernel gets elect as linkDown of its leader, but node " + node.number()
                        + " followed no other node; use starters or initial-leader";
            } else {
                simulation.reportLinkDownNow(node, leader);
            }
        }
        return missed;
    }

    private String explainMissingTarget(Target target, boolean ofDownNodes) {
        String what = target == Target.Then.LEADER && findCurrentLeader().isEmpty()
                ? "there was no leader"
                : "none of its target nodes was " + (ofDownNodes ? "down" : "running");
        return what + " at " + Units.formatDuration(simulation.now());
    }

    private void applyToDownNodes(Fault fault, List<NodeId> nodes) {
        if (fault instanceof Fault.Restart restart && restart.as() != null) {
            assumptions.markBroken(Assumption.OWN_IDENTITY, nodes + " was started under the id of " + restart.as());
            nodes.forEach(id -> simulation.restartAs(id, restart.as()));
        } else if (fault instanceof Fault.Restart) {
            nodes.forEach(simulation::restart);
        } else {
            lostDisks.recordWipe(nodes, simulation);
            nodes.forEach(simulation::wipe);
        }
    }

    private void restoreDisks(Fault.Restore restore, List<NodeId> nodes) {
        lostDisks.recordRestore(nodes, simulation);
        if (restore.silent()) {
            assumptions.markBroken(
                    Assumption.HONEST_DISK, "a disk was restored from an older copy without the node noticing");
        }
        for (NodeId id : nodes) {
            boolean runs = simulation.isUp(id);
            simulation.crash(id, false);
            simulation.returnDisk(id, restore.agoNanos(), restore.silent());
            if (runs) {
                simulation.restart(id);
            }
        }
    }

    private void applyToRunningNodes(Fault fault, List<NodeId> nodes) {
        long lasting = fault.forNanos();
        if (fault instanceof Fault.Crash crash) {
            nodes.forEach(id -> simulation.crash(id, crash.silent()));
            scheduleAfter(lasting, () -> nodes.forEach(simulation::restart));
        } else if (fault instanceof Fault.Pause) {
            nodes.forEach(id -> simulation.pause(id, lasting));
        } else if (fault instanceof Fault.Suspend) {
            assumptions.markBroken(
                    Assumption.CLOCK_BOUND, "a node's machine was suspended, and its clock stood still meanwhile");
            nodes.forEach(id -> simulation.suspend(id, lasting));
        } else if (fault instanceof Fault.JumpClock jump) {
            assumptions.markBroken(Assumption.CLOCK_BOUND, "a clock jumped");
            nodes.forEach(id -> simulation.jumpClock(id, jump.byNanos()));
        } else if (fault instanceof Fault.FlapNode flap) {
            long end = simulation.now() + lasting;
            nodes.forEach(id -> runFlapCycle(id, flap, end));
        } else if (fault instanceof Fault.SlowDisk slow) {
            slowDownTemporarily(nodes, slow.byNanos(), lasting, simulation::slowDisk);
        } else if (fault instanceof Fault.SlowNode slow) {
            assumptions.markBroken(Assumption.SYNCHRONY, "a node was slow");
            slowDownTemporarily(nodes, slow.byNanos(), lasting, simulation::slowNode);
        } else if (fault instanceof Fault.FailDisk) {
            hasLastingImpairment = true;
            nodes.forEach(simulation::failDisk);
        } else if (fault instanceof Fault.DeleteRecord) {
            nodes.forEach(id -> system.deleteRecord(simulation, id));
        }
    }

    private void slowDownTemporarily(List<NodeId> nodes, long byNanos, long lasting, BiConsumer<NodeId, Long> change) {
        hasLastingImpairment |= lasting == 0;
        nodes.forEach(id -> change.accept(id, byNanos));
        scheduleAfter(lasting, () -> nodes.forEach(id -> change.accept(id, 0L)));
    }

    private void applyToLinks(Fault fault) {
        long lasting = fault.forNanos();
        if (fault instanceof Fault.Clog || fault instanceof Fault.SlowLink || fault instanceof Fault.Match) {
            assumptions.markBroken(Assumption.NO_MESSAGE_FAULTS, "a fault drops, delays or alters selected messages");
        }
        if (fault instanceof Fault.Partition partition) {
            simulation.partition(partition.groups(), partition.silent());
            scheduleUnlessHealed(lasting, () -> simulation.healPartition(partition.groups()));
        } else if (fault instanceof Fault.Cut cut) {
            cutLinks(cut.links(), cut.silent(), lasting);
        } else if (fault instanceof Fault.Heal) {
            healCount++;
            simulation.healAll();
        } else if (fault instanceof Fault.Members members) {
            if (members.atNanos() > 0) {
                system.changeMembers(simulation, members.voters());
            }
        } else if (fault instanceof Fault.Clog clog) {
            scheduleAfter(lasting, messages.startHoldingMessages(clog.links()));
        } else if (fault instanceof Fault.SlowLink slow) {
            scheduleAfter(lasting, messages.startDelayingMessages(slow.links(), slow.byNanos()));
        } else if (fault instanceof Fault.FlapLink flap) {
            runFlapCycle(flap, simulation.now() + lasting);
        } else if (fault instanceof Fault.Match match) {
            messages.activateMatchFault(match);
        } else if (fault instanceof Fault.Release release) {
            messages.releaseHeldMessages(release.messages());
        }
    }

    private void cutLinks(LinkPattern links, boolean silent, long forNanos) {
        List<NodeId[]> cuts = new ArrayList<>();
        for (NodeId from : simulation.nodes()) {
            for (NodeId to : simulation.nodes()) {
                if (!from.equals(to) && links.matches(from, to)) {
                    cuts.add(new NodeId[] {from, to});
                }
            }
        }
        cuts.forEach(link -> simulation.cut(link[0], link[1], silent));
        scheduleUnlessHealed(forNanos, () -> cuts.forEach(link -> simulation.heal(link[0], link[1])));
    }

    /** Simulates a flapping link: cuts the link for a while, and schedules the next cut, until the time {@code end}. */
    private void runFlapCycle(Fault.FlapLink flap, long end) {
        long left = end - simulation.now();
        if (left > 0) {
            cutLinks(flap.links(), false, Math.min(left, flap.downNanos()));
            scheduleAfter(flap.downNanos() + flap.upNanos(), () -> runFlapCycle(flap, end));
        }
    }

    /**
     * Simulates a flapping node: crashes the node, and schedules its restart and its next crash, until the time {@code
     * end}.
     */
    private void runFlapCycle(NodeId id, Fault.FlapNode flap, long end) {
        long left = end - simulation.now();
        if (left > 0) {
            simulation.crash(id, false);
            scheduleAfter(Math.min(left, flap.downNanos()), () -> simulation.restart(id));
            scheduleAfter(flap.downNanos() + flap.upNanos(), () -> runFlapCycle(id, flap, end));
        }
    }

    /** Returns the current leader according to the simulated system. */
    Optional<NodeId> findCurrentLeader() {
        return system.leader(simulation);
    }

    /**
     * Schedules the action that ends a cut. The action is skipped if a {@code heal} fault has repaired all links before
     * then, because the action could otherwise end a newer cut of the same link.
     */
    private void scheduleUnlessHealed(long nanos, Runnable action) {
        int before = healCount;
        scheduleAfter(nanos, () -> {
            if (healCount == before) {
                action.run();
            }
        });
    }

    /** Schedules an action after the given delay. A delay of zero means "never", as for a fault without a duration. */
    void scheduleAfter(long nanos, Runnable action) {
        if (nanos > 0) {
            simulation.at(simulation.now() + nanos, s -> action.run());
        }
    }

    private List<NodeId> resolveTargets(Target target, Predicate<NodeId> possible, Choices.Stream choices) {
        if (target instanceof Target.Ids ids) {
            return ids.ids();
        } else if (target == Target.Then.LEADER) {
            return findCurrentLeader().filter(possible).stream().toList();
        }
        List<NodeId> candidates = simulation.nodes().stream().filter(possible).toList();
        return target == Target.Then.ALL || candidates.isEmpty()
                ? candidates
                : List.of(candidates.get(choices.choose(candidates.size())));
    }
}
