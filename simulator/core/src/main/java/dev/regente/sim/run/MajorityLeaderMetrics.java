package dev.regente.sim.run;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Measures for how long a leader reaches a majority, and how soon it is replaced after a fault. These figures compare
 * algorithms under partitions, because a leader that is cut off earns nothing by staying in office. A leader reaches
 * the running, unpaused voters to which no fault cuts its link in either direction. With a lease store, it must reach
 * the store instead of a majority.
 */
final class MajorityLeaderMetrics implements Checker {
    private static final long NONE = -1;

    /** A fault that cuts no link, such as a slow node, is the cause if the leadership ends within so many failovers. */
    private static final int FAILOVERS_AFTER_CAUSE = 4;

    private final Scenario scenario;
    private final SystemRun system;
    private final LeaderView view;
    private final LongSupplier lastFaultStart;
    private final boolean changesMembers;
    private final Set<NodeId> stopped;

    /** Whether each leader reaches a majority, as computed since the last fault or repair. */
    private final Map<NodeId, Boolean> reaches = new TreeMap<>();

    private boolean linksMayBeCut;
    private long countedUntilNanos;
    private long ledUntilNanos;
    private long ledNanos;

    /** The {@linkplain LeaderView#leadNumber number} of the last leadership that reached a majority, or 0. */
    private int leadership;

    private long leadershipSinceNanos;
    private boolean isInterrupted;
    private long causeNanos = NONE;
    private Double timeToReplaceMillis;

    MajorityLeaderMetrics(Scenario scenario, SystemRun system, LeaderView view, LongSupplier lastFaultStart) {
        this.scenario = scenario;
        this.system = system;
        this.view = view;
        this.lastFaultStart = lastFaultStart;
        this.changesMembers = scenario.changesMembers();
        this.stopped = new TreeSet<>(scenario.cluster().down());
        this.countedUntilNanos = scenario.warmUpNanos();
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        if (occurrence.isFaultOrRepair()) {
            recordFault(occurrence.node(), world);
        } else if (occurrence.notices().isEmpty()) {
            return;
        }
        countUntil(world.now());
        ledUntilNanos = 0;
        int newest = 0;
        boolean goesOn = false;
        for (NodeId leader : view.leaders(world)) {
            if (changesMembers
                    ? reachesMajority(leader, world)
                    : reaches.computeIfAbsent(leader, node -> reachesMajority(node, world))) {
                long local = view.leadsUntilLocal(leader);
                ledUntilNanos =
                        Math.max(ledUntilNanos, local == Long.MAX_VALUE ? local : world.trueNanos(leader, local));
                newest = Math.max(newest, view.leadNumber(leader));
                goesOn |= view.leadNumber(leader) == leadership;
            }
        }
        if (timeToReplaceMillis == null) {
            // When a split brain heals, the leader of the minority has not replaced that of the majority.
            boolean isElection = occurrence.notices().stream().anyMatch(ElectionNotice.Elected.class::isInstance);
            trackReplacement(goesOn && !isElection ? leadership : newest, occurrence);
        }
    }

    private void recordFault(NodeId node, World world) {
        reaches.clear();
        if (node == null) {
            linksMayBeCut = true;
        } else if (world.isUp(node) && !world.isPaused(node)) {
            stopped.remove(node);
        } else {
            stopped.add(node);
        }
    }

    private boolean reachesMajority(NodeId leader, World world) {
        if (stopped.contains(leader)) {
            return false;
        }
        List<NodeId> voters = scenario.cluster().ids();
        if (changesMembers) {
            voters = system.voters(world);
        } else if (scenario.cluster().algorithm().equals("database")) {
            voters = List.of(voters.get(voters.size() - 1));
        } else if (!linksMayBeCut) {
            return 2 * stopped.size() < voters.size(); // spares a pass over a very large ring
        }
        long reached = voters.stream()
                .filter(voter -> !stopped.contains(voter) && world.passes(leader, voter) && world.passes(voter, leader))
                .count();
        return 2 * reached > voters.size();
    }

    private void trackReplacement(int newest, Occurrence occurrence) {
        long now = occurrence.atNanos();
        if (leadership != 0 && newest != leadership && !isInterrupted) {
            causeNanos = occurrence.isFaultOrRepair() && now > 0 ? now : findRecentFault(now);
        }
        isInterrupted = newest == 0;
        if (newest != 0 && newest != leadership) {
            if (causeNanos >= scenario.warmUpNanos()) {
                timeToReplaceMillis = (now - causeNanos) / 1e6;
            }
            leadership = newest;
            leadershipSinceNanos = now;
        }
    }

    private long findRecentFault(long now) {
        long start = lastFaultStart.getAsLong();
        long failoverNanos =
                scenario.cluster().timeoutNanos() + scenario.cluster().leaseNanos();
        return start >= leadershipSinceNanos && now - start <= FAILOVERS_AFTER_CAUSE * failoverNanos ? start : NONE;
    }

    private void countUntil(long now) {
        ledNanos += Math.max(0, Math.min(now, ledUntilNanos) - countedUntilNanos);
        countedUntilNanos = Math.max(countedUntilNanos, now);
    }

    /** Returns the figures for the report. */
    Map<String, Object> buildReport(World world) {
        countUntil(world.now());
        long measuredNanos = world.now() - scenario.warmUpNanos();
        Map<String, Object> report = new TreeMap<>();
        report.put("majorityAvailability", measuredNanos <= 0 ? null : (double) ledNanos / measuredNanos);
        report.put("timeToReplaceMillis", timeToReplaceMillis);
        return report;
    }
}
