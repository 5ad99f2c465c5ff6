package dev.regente.sim.election;

import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.Deque;

/** Remembers the latest messages that the network delayed, because a few of them in a row can end a lease. */
final class LateMessages {
    private record Late(long sentNanos, NodeId from, NodeId to) {}

    private final Deque<Late> recent = new ArrayDeque<>();
    private final long windowNanos;
    /** How many rounds of heartbeats can be acknowledged before the shortest lease ends. */
    private final long roundsPerLease;

    LateMessages(Scenario scenario) {
        Scenario.Cluster cluster = scenario.cluster();
        long lease = scenario.times().limitedBy(cluster.restartLeaseNanos(), 0).ownLeaseNanos();
        long roundTrip = 2
                * scenario.network().latencies().stream()
                        .mapToLong(Latency::p99Nanos)
                        .max()
                        .orElse(0);
        this.windowNanos = Math.max(cluster.leaseNanos(), cluster.restartLeaseNanos());
        this.roundsPerLease = LibrarySettings.predatesRelease010(cluster)
                ? Long.MAX_VALUE
                : Math.max(1, (lease - roundTrip) / cluster.heartbeatNanos() - 1);
    }

    void record(Occurrence occurrence) {
        for (Occurrence.Sent sent : occurrence.sent()) {
            if (sent.fate() == Occurrence.Fate.STRAGGLES) {
                recent.removeIf(each -> occurrence.atNanos() - each.sentNanos() > windowNanos);
                recent.add(new Late(occurrence.atNanos(), occurrence.node(), sent.to()));
            }
        }
    }

    /** Returns whether enough messages from or to the leader were late to keep it from renewing its lease. */
    boolean mayHaveEndedLease(NodeId leader, long nowNanos) {
        return recent.stream()
                        .filter(each -> nowNanos - each.sentNanos() <= windowNanos)
                        .filter(each -> each.from().equals(leader) || each.to().equals(leader))
                        .count()
                >= roundsPerLease;
    }
}
