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
 * Measures the first failover of a simulated run. Starting from the crash of the leader, it measures the time until a
 * node first suspects the leader, until the next leader is elected, and until all running nodes agree on a leader. It
 * also counts false suspicions, which are suspicions of running nodes.
 *
 * <p>This checker reads the current leader from a {@link LeaderView}, so it must be added to the simulation after that
 * view.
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
    /**
     * Whether the algorithm publishes a notification when a node suspects another. If it does not, false suspicions
     * cannot be counted.
     */
    private boolean namesSuspects;

    private long elections;
    /** The leader as of the last event in which a node published a notification about the election. */
    private NodeId leader;

    /**
     * Creates a checker that reads the leaders from {@code view}, and starts measuring at {@code fromNanos}.
     *
     * @param namesSuspects whether the algorithm is known to publish a notification when a node suspects another. If
     *     false, the report gives null for the number of false suspicions, unless such a notification appears during
     *     the run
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
     * Returns the measurements for the run's report: the numbers of false suspicions and of leader changes, and the
     * times from the crash to each stage of the failover, in milliseconds. The time is null for a stage that was not
     * reached.
     */
    public Map<String, Object> buildReport() {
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
