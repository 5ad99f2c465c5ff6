package dev.regente.sim.property;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the first failover of a run: the time from the crash of the leader to the first suspicion, to the next
 * leader, and to the moment at which all running nodes agree on that leader. It also counts false suspicions, which are
 * suspicions of running nodes. It must observe each event after the {@link LeaderView}.
 */
public final class FailoverMetrics implements Checker {
    private static final long NEVER = -1;

    private final LeaderView view;
    private final long fromNanos;
    private NodeId crashedLeader;
    private long crashNanos = NEVER;
    private long detectedNanos = NEVER;
    private long electedNanos = NEVER;
    private long agreedNanos = NEVER;
    private long falseSuspicions;
    /** Whether the nodes publish their suspicions. */
    private boolean namesSuspects;

    private long elections;
    /** The leader as of the last event in which a node published a notification about the election. */
    private NodeId leader;

    /**
     * Creates a checker that reads the leaders from {@code view}, and starts measuring at {@code fromNanos}.
     *
     * @param namesSuspects whether the algorithm is known to publish its suspicions; if false, false suspicions are
     *     reported only once a node has published a suspicion
     */
    public FailoverMetrics(LeaderView view, long fromNanos, boolean namesSuspects) {
        this.view = view;
        this.namesSuspects = namesSuspects;
        this.fromNanos = fromNanos;
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() == Occurrence.Kind.CRASHED) {
            if (crashedLeader == null && o.node().equals(leader) && world.now() >= fromNanos) {
                crashedLeader = o.node();
                crashNanos = world.now();
            }
            return;
        }
        if (!LeaderView.PART.equals(o.part()) || o.notices().isEmpty()) {
            return;
        }
        for (int i = 0; i < o.notices().size() && world.now() >= fromNanos; i++) {
            handleNotice(o.notices().get(i), world);
        }
        leader = view.leader(world);
        if (electedNanos != NEVER && agreedNanos == NEVER && view.agreedLeader(world) != null) {
            agreedNanos = world.now();
        }
    }

    private void handleNotice(Notice notice, World world) {
        if (notice instanceof ElectionNotice.Elected) {
            elections++;
            electedNanos = crashedLeader != null && electedNanos == NEVER ? world.now() : electedNanos;
        } else if (notice instanceof ElectionNotice.Suspected suspected && suspected.peer() != null) {
            namesSuspects = true;
            if (world.isUp(suspected.peer())) {
                falseSuspicions++;
            } else if (suspected.peer().equals(crashedLeader) && detectedNanos == NEVER) {
                detectedNanos = world.now();
            }
        }
    }

    /**
     * Returns the figures for the report: the counts, and the times in milliseconds after the crash, which are null for
     * steps that did not happen.
     */
    public Map<String, Object> report() {
        Map<String, Object> report = new TreeMap<>();
        report.put("timeToDetectMillis", millisAfterCrash(detectedNanos));
        report.put("timeToElectMillis", millisAfterCrash(electedNanos));
        report.put("timeToAgreeMillis", millisAfterCrash(agreedNanos));
        report.put("falseSuspicions", namesSuspects ? falseSuspicions : null);
        report.put("leaderChanges", elections);
        return report;
    }

    private Double millisAfterCrash(long nanos) {
        return nanos == NEVER ? null : (nanos - crashNanos) / 1e6;
    }
}
