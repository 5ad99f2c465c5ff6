package dev.regente.sim.election;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.core.World;
import dev.regente.sim.scenario.PropertyType;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the property {@code stable-leader} (guarantee L2 in {@code docs/concepts/guarantees.md}): from {@code
 * boundNanos} after the last disturbance, no leadership ends. A renewal is no end, and the leadership may be transferred
 * once to each preferred node, which starts that time anew.
 */
final class StableLeaderCheck implements Checker {
    private final DisturbanceTracker disturbances;
    private final long boundNanos;

    /** The nodes that have had their one transfer since the last disturbance. */
    private final TreeSet<NodeId> returned = new TreeSet<>();
    /** The application's consent to a transfer that the election has proposed. It is no disturbance. */
    private ElectionAsk consent;

    private long seenCalmSinceNanos;
    private long disturbedNanos;
    private long endedNanos;

    StableLeaderCheck(DisturbanceTracker disturbances, long boundNanos) {
        this.disturbances = disturbances;
        this.boundNanos = boundNanos;
    }

    @Override
    public Set<String> checkedProperties() {
        return Set.of(PropertyType.STABLE_LEADER.key());
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        recordDisturbance(occurrence);
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof ElectionNotice.HandOffWanted wanted) {
                consent = new ElectionAsk.HandOff(wanted.target());
            } else if (world.now() - Math.max(disturbedNanos, endedNanos) > boundNanos) {
                checkNotice(notice, occurrence.node(), world);
            }
        }
    }

    private void recordDisturbance(Occurrence occurrence) {
        // While a fault harms messages, the run's judge decides whether that is an excuse.
        long calmSince = disturbances.isBesideMessageFault()
                ? Math.max(disturbances.lastDisturbanceNanos(), disturbances.lateMessages.lastNanos())
                : disturbances.calmSinceNanos();
        boolean isConsent = occurrence.event() instanceof Event.Asked<?> asked
                && asked.ask().equals(consent);
        if (calmSince > seenCalmSinceNanos && !isConsent) {
            disturbedNanos = calmSince;
            returned.clear();
        }
        seenCalmSinceNanos = Math.max(seenCalmSinceNanos, calmSince);
    }

    private void checkNotice(Notice notice, NodeId leader, World world) {
        if (notice instanceof ElectionNotice.HandOffEnded transfer && transfer.done()) {
            endedNanos = world.now();
            // If this transfer fails, any node may win, and the nodes below the successor may have to return again.
            returned.headSet(transfer.target()).clear();
            if (!returned.add(transfer.target())) {
                report(leader, "transfers the leadership to " + transfer.target() + " again", world);
            }
        } else if (notice instanceof ElectionNotice.Revoked revoked
                && revoked.reason() != Reason.RENEWED
                && revoked.reason() != Reason.HANDED_OFF) {
            endedNanos = world.now();
            report(leader, "has lost the leadership (" + revoked.reason() + ")", world);
        }
    }

    private void report(NodeId leader, String what, World world) {
        world.violation(
                PropertyType.STABLE_LEADER.key(),
                leader,
                "the node " + what + ", although the faults have not changed since " + Trace.seconds(disturbedNanos, 3)
                        + " s");
    }
}
