package dev.regente.election.protocol;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Something that a kernel of an earlier release did differently. Only the simulator asks for these, so that old
 * recordings replay unchanged; a real node has none. None of them affects safety. A {@link Rule} that an earlier
 * release lacked is switched off instead.
 */
public enum LegacyBehaviour {
    /** On slow links, Bully does not allow for the pre-vote of a higher node when it waits for that node's answer. */
    SHORT_ANSWER_TIMEOUT,
    /** When the barrier of one voter ends, a candidate repeats its request to all voters that have not answered. */
    ASKS_ALL_VOTERS_AGAIN,
    /** With a lease store, a node also asks the leader that it has just lost to campaign. */
    ASKS_LOST_LEADER,
    /** A node of a ring waits for its lap, however long that takes. */
    WAITS_FOR_SLOW_LAP,
    /** A node of a ring waits for a lower-ranked nominee, even if it has voted in a higher term since. */
    ACCEPTS_OUTDATED_NOMINATION,
    /** A classic ring forwards every copy of a message, as up to release 0.6. */
    FORWARDS_EVERY_COPY,
    /** Bully keeps its short deadlines although the answers of a higher node are late, as up to release 0.9. */
    IGNORES_LATE_OK,
    /**
     * A node keeps the votes and laps of a peer's earlier disk, and those that it got before it lost its own vote, as up to
     * release 0.9. It may then never count that peer again.
     */
    KEEPS_OUTDATED_VOTES,
    /** A list of members that undoes an unfinished change brings back the disks that it names, as up to release 0.9. */
    RETURNS_TO_LOST_DISK,
    /** A follower with a replaced disk takes itself for stale if it has missed two changes, as up to release 0.9. */
    STOPS_LAGGING_FOLLOWER,
    /** At {@code tokens}, a leader renews its term again and again to win back the voters of a rival, as up to release 0.9. */
    RENEWS_AGAINST_RIVAL,
    /** A winner campaigns above a rival's term again and again without backing off, as up to release 0.10. */
    OUTBIDS_RIVAL,
    /** A successor that has failed to win waits no longer, and gets the next transfer too, as up to release 0.10. */
    FORGETS_FAILED_TRANSFERS,
    /** A node that may not vote answers the probes of a preferred leader, as up to release 0.10. */
    ANSWERS_PROBES_WITHOUT_VOTE,
    /** A preferred leader asks for the leadership however slow its disk is, as up to release 0.10. */
    ASKS_WITH_SLOW_DISK,
    /** A leader transfers the leadership to a follower whose connection has closed, as up to release 0.10. */
    TRANSFERS_WITHOUT_CONNECTION,
    /** At {@code tokens}, a node that cannot reach the successor of a transfer campaigns at once, as up to release 0.9. */
    DEPOSES_UNREACHABLE_SUCCESSOR,
    /** A node goes on naming a leader that it knew by hearsay, although nobody else names it, as up to release 0.10. */
    KEEPS_HEARSAY,
    /** An admitted disk takes no notice of the voters that have missed its replacement, as up to release 0.10. */
    OVERLOOKS_MISSED_REPLACEMENT,
    /** A restored disk hears that its boot number is too low only in answer to a greeting, as up to release 0.10. */
    REPORTS_LOW_BOOT_NUMBER_ONCE;

    /** How release 0.5 nominated, apart from having no {@link Stagger}. */
    public static final Set<LegacyBehaviour> NOMINATION_OF_0_5 = Collections.unmodifiableSet(EnumSet.of(
            SHORT_ANSWER_TIMEOUT,
            ASKS_ALL_VOTERS_AGAIN,
            ASKS_LOST_LEADER,
            WAITS_FOR_SLOW_LAP,
            ACCEPTS_OUTDATED_NOMINATION));

    /** What release 0.10 and all earlier ones did differently. */
    private static final Set<LegacyBehaviour> UP_TO_0_10 = EnumSet.of(
            OUTBIDS_RIVAL,
            FORGETS_FAILED_TRANSFERS,
            ANSWERS_PROBES_WITHOUT_VOTE,
            ASKS_WITH_SLOW_DISK,
            TRANSFERS_WITHOUT_CONNECTION,
            KEEPS_HEARSAY,
            OVERLOOKS_MISSED_REPLACEMENT,
            REPORTS_LOW_BOOT_NUMBER_ONCE);

    /** Returns the behaviour of a recording, given whether its nodes stagger, and which releases it predates. */
    public static Set<LegacyBehaviour> ofRecording(
            boolean staggers, boolean predatesRelease010, boolean predatesRelease011) {
        Set<LegacyBehaviour> all = EnumSet.noneOf(LegacyBehaviour.class);
        if (predatesRelease011) {
            all.addAll(UP_TO_0_10);
        }
        if (!staggers) {
            all.addAll(NOMINATION_OF_0_5);
        }
        if (predatesRelease010) {
            all.addAll(EnumSet.of(
                    IGNORES_LATE_OK,
                    KEEPS_OUTDATED_VOTES,
                    RETURNS_TO_LOST_DISK,
                    STOPS_LAGGING_FOLLOWER,
                    RENEWS_AGAINST_RIVAL,
                    DEPOSES_UNREACHABLE_SUCCESSOR));
        }
        return all;
    }
}
