package dev.regente.sim.election;

import dev.regente.election.protocol.Rule;
import dev.regente.sim.core.Violation;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A mutation test: a cluster with part of a protocol rule disabled, the fault schedules that expose the resulting bug,
 * and the checks that may catch it. If other rules mask the missing one, as model checking showed, they are disabled
 * too.
 */
public enum Mutant {
    /** Alone it stays hidden: answers to the next pre-check contain the promised term, and the campaign takes a higher one. */
    OWN_PROMISE_LATE(MutantSchedules.SLOW_DISK, Checks.S1, Rule.OWN_PROMISE_FIRST, Rule.ABOVE_ALL_SEEN),
    PROMISES_A_TERM_TWICE(MutantSchedules.TWO_CANDIDATES, Checks.S1, Rule.PROMISE_ONCE, Rule.ONE_ACKED_LEADER),
    GRANT_BEFORE_DURABLE(MutantSchedules.FORGETFUL_VOTER, Checks.S1, Rule.PROMISE_DURABLE, Rule.ONE_ACKED_LEADER),
    TRUSTS_A_FAILED_DISK(MutantSchedules.LOST_DISK, Checks.S1, Rule.SILENT_AFTER_WRITE_ERROR),
    NO_BARRIER_ON_VOTE(MutantSchedules.ABANDONED_VOTE, List.of("undisturbed-lead"), Rule.BARRIER_ON_VOTE),
    NO_BARRIER(MutantSchedules.LINKS, Checks.S2, Rule.BARRIER_ON_VOTE, Rule.BARRIER_ON_ACK),
    WON_IS_ACTIVE(MutantSchedules.LINKS, Checks.S2, Rule.ACKS_BEFORE_ACTIVE),
    ACK_IS_NO_PROMISE(MutantSchedules.LINKS, List.of("acks-only-grow"), Rule.ACK_RAISES_PROMISE),
    OLDER_TERM_ACTIVATES(MutantSchedules.LINKS, Checks.S2, Rule.ONE_LEAD_TERM),
    LEASE_FROM_RECEIPT(MutantSchedules.LINKS, Checks.S2, Rule.LEASE_FROM_SEND),
    NEWEST_STAMP(MutantSchedules.LINKS, Checks.S2, Rule.QTH_NEWEST_STAMP),
    WHOLE_LEASE(MutantSchedules.DRIFT, Checks.S2, Rule.DRIFT_OFF_THE_LEASE),
    NO_QUARANTINE(MutantSchedules.LINKS, Checks.S2, Rule.QUARANTINE),
    COUNTS_THE_LONGER_LEASE(MutantSchedules.ROLLING_LEASE, Checks.S2, Rule.SHORTER_LEASE),
    HEARTBEAT_SHORTENS_QUARANTINE(MutantSchedules.ROLLING_LEASE, Checks.S2, Rule.BARRIER_NEVER_SHORTENED),
    CACHED_ANSWER(MutantSchedules.LINKS, Checks.S2, Rule.COMPUTED_ANSWER),
    BEATS_ON(MutantSchedules.DEAF_LEADER, Checks.L1, Rule.HEARTBEATS_STOP),
    NO_WARNING(MutantSchedules.DEAF_LEADER, List.of("warned-before-loss"), Rule.EARLY_WARNING),
    HANDS_OFF_FIRST(MutantSchedules.LINKS, Checks.S2, Rule.END_LEASE_BEFORE_HANDOFF),
    RELEASE_OF_ANY_TERM(MutantSchedules.HAND_OFFS, Checks.S2, Rule.RELEASE_EXACT_TERM, Rule.PRE_CHECK),
    LATE_ACKS_REVIVE(MutantSchedules.LINKS, Checks.S2, Rule.ENDED_LEAD_STAYS_ENDED),
    EXPIRED_LEASE_EXTENDED(MutantSchedules.LINKS, List.of("ended-lead-stays-ended"), Rule.ENDED_LEAD_STAYS_ENDED),
    NO_PRE_CHECK(MutantSchedules.CUT_OFF, List.of("no-votes-when-cut-off"), Rule.PRE_CHECK),
    VETO_BY_RANK(MutantSchedules.HUB, Checks.L1, Rule.PRIORITY_IS_NO_VETO),
    STRAGGLERS_LEFT_OUT(MutantSchedules.HIGHER_PROMISE, List.of("followed-within-bound"), Rule.RENEW_FOR_STRAGGLERS),
    ANOTHER_DISK(MutantSchedules.LOST_DISK, Checks.S1, Rule.KNOWN_IDENTITY, Rule.MUTE_WHEN_NEW),
    NEW_DISK_SPEAKS(MutantSchedules.NEWCOMER, Checks.S1, Rule.MUTE_WHEN_NEW),
    OLD_COPY_SPEAKS(MutantSchedules.RETURNED_DISK, Checks.S1, Rule.MUTE_WHEN_RETURNED),
    FORGOTTEN_PROMISE(MutantSchedules.HIDDEN_RETURN, Checks.S1, Rule.PEERS_REMEMBER),
    ALL_VOTERS_AT_ONCE(MutantSchedules.OTHER_MEMBERS, Checks.S2, Rule.ONE_VOTER_AT_A_TIME),
    CHANGES_BEFORE_STORED(MutantSchedules.OTHER_MEMBERS, Checks.S2, Rule.MEMBERS_STORED_BEFORE_CHANGE),
    MEMBERS_KEEP_THEIR_TERM(MutantSchedules.TWO_CHANGES, Checks.S2, Rule.MEMBERS_TAKE_TERM),
    VOTES_FOR_OLDER_MEMBERS(MutantSchedules.OLDER_MEMBERS, Checks.S2, Rule.NO_VOTE_FOR_OLDER_MEMBERS),
    STALE_DISK_LEADS_ON(MutantSchedules.STALE_DISK, List.of("one-leader-once-connected"), Rule.MEMBERS_DESCEND);

    /** Names of checks, by the promise that they stand for. */
    private static final class Checks {
        static final List<String> S1 = List.of("one-leader-per-term", "tokens-only-grow");
        static final List<String> S2 = List.of("one-leader-at-a-time", "tokens-only-grow", "one-leader-per-term");
        static final List<String> L1 = List.of("leader-within-bound");
    }

    private final MutantSchedules schedules;

    @SuppressWarnings("ImmutableEnumChecker") // never changed after construction
    private final List<String> caughtAs;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Rule> removed;

    Mutant(MutantSchedules schedules, List<String> caughtAs, Rule first, Rule... more) {
        this.schedules = schedules;
        this.caughtAs = caughtAs;
        this.removed = EnumSet.of(first, more);
    }

    public MutantSchedules schedules() {
        return schedules;
    }

    public Set<Rule> removed() {
        return removed;
    }

    /** Returns the checks of which one must catch it. */
    List<String> caughtAs() {
        return caughtAs;
    }

    /** A run that was caught. */
    public record Caught(long seed, String property) {}

    /** Returns the first seed, from 1 to {@code seeds}, at which one of the checks fails. */
    public Optional<Caught> firstCaught(int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            for (Violation violation : schedules.run(removed, seed)) {
                if (caughtAs.contains(violation.property())) {
                    return Optional.of(new Caught(seed, violation.property()));
                }
            }
        }
        return Optional.empty();
    }
}
