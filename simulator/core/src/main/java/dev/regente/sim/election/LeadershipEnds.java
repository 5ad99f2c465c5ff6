package dev.regente.sim.election;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.ElectionNotice.Reason;
import dev.regente.sim.core.Occurrence;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds the leaderships that end more than {@code boundNanos} after the last disturbance, as guarantee L2 counts them. A
 * renewal is no end, and the leadership may be transferred once to each preferred node, which starts that time anew.
 */
final class LeadershipEnds {
    private final long boundNanos;
    /** The nodes that have had their one transfer since the last disturbance. */
    private final TreeSet<NodeId> returned;

    /** The application's consent to a transfer that the election has proposed. It is no disturbance. */
    private ElectionAsk consent;

    private long seenCalmSinceNanos;
    private long disturbedNanos;
    private long endedNanos;

    LeadershipEnds(long boundNanos, Comparator<NodeId> byRank) {
        this.returned = new TreeSet<>(byRank);
        this.boundNanos = boundNanos;
    }

    long disturbedNanos() {
        return disturbedNanos;
    }

    /** Must be called after each event. If the event ends such a leadership, {@code report} is told what its node has done. */
    void observe(Occurrence occurrence, long calmSinceNanos, Consumer<String> report) {
        recordDisturbance(occurrence, calmSinceNanos);
        for (Notice notice : occurrence.notices()) {
            if (notice instanceof ElectionNotice.HandOffWanted wanted) {
                consent = new ElectionAsk.HandOff(wanted.target());
            } else if (occurrence.atNanos() - Math.max(disturbedNanos, endedNanos) > boundNanos) {
                checkNotice(notice, occurrence.atNanos(), report);
            }
        }
    }

    private void recordDisturbance(Occurrence occurrence, long calmSinceNanos) {
        boolean isConsent = occurrence.event() instanceof Event.Asked<?> asked
                && asked.ask().equals(consent);
        if (calmSinceNanos > seenCalmSinceNanos && !isConsent) {
            disturbedNanos = calmSinceNanos;
            returned.clear();
        }
        seenCalmSinceNanos = Math.max(seenCalmSinceNanos, calmSinceNanos);
    }

    private void checkNotice(Notice notice, long nowNanos, Consumer<String> report) {
        if (notice instanceof ElectionNotice.HandOffEnded transfer && transfer.done()) {
            endedNanos = nowNanos;
            // If this transfer fails, any node may win, and the nodes below the successor may have to return again.
            returned.headSet(transfer.target()).clear();
            if (!returned.add(transfer.target())) {
                report.accept("transfers the leadership to " + transfer.target() + " again");
            }
        } else if (notice instanceof ElectionNotice.Revoked revoked
                && revoked.reason() != Reason.RENEWED
                && revoked.reason() != Reason.HANDED_OFF) {
            endedNanos = nowNanos;
            report.accept("has lost the leadership (" + revoked.reason() + ")");
        }
    }
}
