package dev.regente.election.spring.internal.groups;

import dev.regente.election.Eligibility;
import dev.regente.election.Leadership;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps a witness out of the election of one {@link JobGroup} until the group has had no leader for three leases. It may then
 * be the only instance with the group's jobs. The {@link GroupBalancer} moves the group to any other candidate. Thread-safe.
 */
final class WitnessStandby {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class).onAllThreads();
    private static final int LEASES = 3;

    private final String group;
    private final long leaseNanos;
    private final BooleanSupplier isWitness;
    private final LongSupplier clock;
    /** The term of the known leader; 0 if there is none. */
    private long term;

    private long lostTerm;
    private long changedNanos;
    private long lastLedNanos;

    WitnessStandby(String group, Duration lease, BooleanSupplier isWitness, LongSupplier clock) {
        this.group = group;
        this.leaseNanos = lease.toNanos();
        this.isWitness = isWitness;
        this.clock = clock;
        this.lastLedNanos = clock.getAsLong();
    }

    synchronized void onLeaderChanged(Leadership now) {
        if (hasLeader()) {
            lastLedNanos = clock.getAsLong();
            lostTerm = term;
        }
        term = now.term();
        changedNanos = clock.getAsLong();
        if (now.self() && isWitness.getAsBoolean()) {
            LOG.warn(
                    "this instance is a witness, but runs the job group {} because no other instance has taken it. Start"
                            + " an instance that has the group's jobs and is no witness. If the group still stays"
                            + " here, restart this instance: groups move only through a shared SlotStore that"
                            + " overrides keepsRunsApart()",
                    group);
        }
    }

    synchronized Eligibility check() {
        boolean isAbandoned = !hasLeader() && clock.getAsLong() - lastLedNanos >= LEASES * leaseNanos;
        return isAbandoned || !isWitness.getAsBoolean()
                ? Eligibility.eligible()
                : Eligibility.notEligible("it is a witness");
    }

    /** The lease record goes on naming a killed leader, which is therefore found and lost again several times in a lease. */
    private boolean hasLeader() {
        return term != 0 && (term != lostTerm || clock.getAsLong() - changedNanos >= leaseNanos);
    }
}
