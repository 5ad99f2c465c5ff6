package dev.regente.sim.scenario;

import dev.regente.sim.scenario.Proposition.Signature;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The table of the properties that a scenario can name. Each row gives the property's kind, its meaning for {@code
 * eventually} and its arguments, or for a check the system that it needs. The row ends with the {@link Subject}s that
 * a run must contain to test the property. {@code docs/simulator/scenario-format.md} defines the properties.
 *
 * <p>The checks are the library's promises. The simulator judges them in every run that they apply to, and the jqwik
 * properties do so under random faults.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
public enum PropertyType {
    LEADS(Kind.STATE, Meaning.HEALTHY, Signature.NODE, Subject.ELECTION),
    FOLLOWS(Kind.STATE, Meaning.HEALTHY, Signature.TWO_NODES, Subject.ANNOUNCEMENT),
    LEADERLESS(Kind.STATE, Meaning.UNHEALTHY, Signature.NODE, Subject.ANNOUNCEMENT, Subject.RUNNING_NODE),
    UP(Kind.STATE, Meaning.HEALTHY, Signature.NODE),
    DISAGREE(Kind.STATE, Meaning.UNHEALTHY, Signature.FOUR_NODES, Subject.ANNOUNCEMENT),
    /** A state, and also a part of L1: after the last fault, all nodes agree. */
    AGREED_LEADER(Kind.STATE, Meaning.HEALTHY, Signature.OPTIONAL_NODE, Subject.ELECTION),
    NO_LEADER(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.ELECTION),
    TWO_SELF_STYLED_LEADERS(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.LEADER),
    CONFLICTING_VIEWS(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.FOLLOWER),
    ONE_VIEW(Kind.STATE, Meaning.HEALTHY, Signature.NONE, Subject.FOLLOWER),
    DEAD_LEADER_FOLLOWED(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.ANNOUNCEMENT, Subject.RUNNING_NODE),
    LEAD_WITHOUT_TERM(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.LEADER),
    LEAD_WITHOUT_END(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.LEADER),
    SUSPECTS(Kind.STATE, Meaning.UNHEALTHY, Signature.TWO_NODES, Subject.SUSPICION),
    LEADER_CHANGES(Kind.STATE, Meaning.NEUTRAL, Signature.COUNT, Subject.ELECTION),
    MESSAGES(Kind.STATE, Meaning.NEUTRAL, Signature.TYPE_AND_COUNT, Subject.MESSAGE),
    SUSPICIONS(Kind.STATE, Meaning.NEUTRAL, Signature.NODE_AND_COUNT, Subject.SUSPICION),
    STALE_WRITE_ACCEPTED(Kind.STATE, Meaning.UNHEALTHY, Signature.NONE, Subject.WRITE),
    STALE_WRITE_REFUSED(Kind.STATE, Meaning.NEUTRAL, Signature.NONE, Subject.WRITE),
    NO_STALE_WRITES(Kind.STATE, Meaning.HEALTHY, Signature.NONE, Subject.WRITE),

    ELECTED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE, Subject.ELECTION),
    REVOKED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE, Subject.ELECTION),
    SUSPECTED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE, Subject.SUSPICION),
    TRUSTED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE, Subject.TRUST),
    CRASHED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE),
    STARTED(Kind.MOMENT, Meaning.NEUTRAL, Signature.OPTIONAL_NODE),
    SENT(Kind.MOMENT, Meaning.NEUTRAL, Signature.TYPE_AND_LINK, Subject.MESSAGE),
    RECEIVED(Kind.MOMENT, Meaning.NEUTRAL, Signature.TYPE_AND_LINK, Subject.MESSAGE),
    EXPLAINED(Kind.MOMENT, Meaning.NEUTRAL, Signature.KEY, Subject.EXPLANATION),

    // Safety: what never happens.

    /** S1: each token has one holder. */
    ONE_LEADER_PER_TERM(Kind.SAFETY, Needs.TERMS, Subject.LEADER, Subject.TERM),
    /** S1: a later leader has a larger token. */
    TOKENS_ONLY_GROW(Kind.SAFETY, Needs.TERMS, Subject.LEADER, Subject.TERM),
    /** S2, which the library guarantees at the level {@code leased}. */
    ONE_LEADER_AT_A_TIME(Kind.SAFETY, Needs.ELECTION, Subject.LEADER),
    /** {@code Elected} and {@code Revoked} alternate. */
    PAIRED_NOTICES(Kind.SAFETY, Needs.ELECTION, Subject.LEADER),
    /** An expired lease is never extended. */
    ENDED_LEAD_STAYS_ENDED(Kind.SAFETY, Needs.LIBRARY, Subject.ENDED_LEADERSHIP),
    /** No voter returns to an older leader. */
    ACKS_ONLY_GROW(Kind.SAFETY, Needs.MAJORITY, Subject.LEADER),
    /** A node uses no other node's disk. */
    OWN_RECORD(Kind.SAFETY, Needs.MAJORITY, Subject.RESTART),
    /** No witness and no observer is elected. */
    ROLE_IS_RESPECTED(Kind.SAFETY, Needs.MAJORITY + ", and a witness or an observer", Subject.LEADER),
    /** A vote is on disk before it is sent. */
    VOTE_IS_DURABLE(Kind.SAFETY, Needs.MAJORITY, Subject.LEADER),
    /** A node votes for one candidate in each term, whatever happens to its disk. */
    ONE_VOTE_PER_TERM(Kind.SAFETY, Needs.MAJORITY, Subject.LEADER),
    /** A voter supports nobody else during a lease that it has granted. */
    LEASE_IS_RESPECTED(Kind.SAFETY, Needs.LEASED, Subject.LEADER),
    /** A voter with an empty disk waits for an operator. */
    LOST_DISK_IS_SILENT(Kind.SAFETY, Needs.MAJORITY + Needs.FIXED_MEMBERS, Subject.LEADER, Subject.LOST_DISK),

    // Liveness: what happens in the end, and what does not go on for ever.

    /** L1: a node that reaches a majority is elected. */
    LEADER_WITHIN_BOUND(Kind.LIVENESS, Needs.LIBRARY, Subject.LEADER, Subject.CALM_PERIOD),
    /** L2: while the faults stay the same, the leader does. */
    STABLE_LEADER(Kind.LIVENESS, Needs.MAJORITY + Needs.TIMELY, Subject.LEADER, Subject.CALM_PERIOD),
    /** Nodes that reach the leader follow it. */
    FOLLOWED_WITHIN_BOUND(Kind.LIVENESS, Needs.MAJORITY, Subject.LEADER, Subject.CALM_PERIOD),
    /** A stale disk stops when it meets the cluster. */
    ONE_LEADER_ONCE_CONNECTED(
            Kind.LIVENESS, Needs.MAJORITY + Needs.CHANGING_MEMBERS, Subject.LEADER, Subject.CALM_PERIOD),
    /** A leader is told that its lease is at risk. */
    WARNED_BEFORE_LOSS(Kind.LIVENESS, Needs.LIBRARY, Subject.ENDED_LEADERSHIP),
    /** Without faults, a leadership lasts. */
    UNDISTURBED_LEAD(Kind.LIVENESS, Needs.LEASED + Needs.TIMELY, Subject.LEADER, Subject.CALM_PERIOD),
    /** A node without a majority raises no term. */
    NO_VOTES_WHEN_CUT_OFF(Kind.LIVENESS, Needs.MAJORITY, Subject.UNREACHABLE_PEER),
    /** Terms grow with the faults, not with time. */
    TERMS_BOUNDED(Kind.LIVENESS, Needs.MAJORITY + Needs.TIMELY, Subject.LEADER),
    /** The number of leaders grows with the faults, not with time. */
    LEADER_CHANGES_BOUNDED(Kind.LIVENESS, Needs.MAJORITY + Needs.TIMELY, Subject.LEADER),
    /** A node that may lead always waits for a timer or a write. */
    NO_ENDLESS_WAIT(Kind.LIVENESS, Needs.MAJORITY, Subject.LEADER),
    /** The ring forwards the first lap of a restarted node. */
    NEW_LAP_GOES_ON(Kind.LIVENESS, "ring at the level tokens or leased" + Needs.FIXED_MEMBERS, Subject.RESTART),
    /** There is no storm of messages. */
    MESSAGES_ARE_BOUNDED(Kind.LIVENESS, "database, bully, ring or random, with heartbeats", Subject.LEADER),
    /** No two nodes answer each other for ever. */
    ANSWERS_END(Kind.LIVENESS, Needs.MAJORITY, Subject.LEADER);

    /** A state holds for a while, a moment is true for one event, and a check of safety or liveness holds until its checker reports it. */
    enum Kind {
        STATE,
        MOMENT,
        SAFETY,
        LIVENESS
    }

    /** What a property says about the cluster. Under {@code eventually}, health from before the last fault must last. */
    enum Meaning {
        HEALTHY,
        UNHEALTHY,
        NEUTRAL
    }

    private static final class Needs {
        static final String ELECTION = "an election";
        static final String TERMS = "an algorithm whose leaders have terms";
        static final String MAJORITY = "bully, ring or random at the level tokens or leased";
        static final String LEASED = "bully, ring or random at the level leased";
        static final String LIBRARY = "database, " + MAJORITY;
        static final String CHANGING_MEMBERS = ", and a fault that changes the members";
        static final String FIXED_MEMBERS = ", and no fault that changes the members";
        static final String TIMELY =
                ", and a network that loses nothing and whose latency is fixed or uniform, at most (timeout - heartbeat) / 3";
    }

    final Kind kind;
    final Meaning meaning;
    final Signature signature;
    final List<Subject> subjects;
    private final String key = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String requirement;

    PropertyType(Kind kind, Meaning meaning, Signature signature, Subject... subjects) {
        this(kind, meaning, signature, "", subjects);
    }

    PropertyType(Kind kind, String requirement, Subject... subjects) {
        this(kind, Meaning.HEALTHY, Signature.NONE, requirement, subjects);
    }

    PropertyType(Kind kind, Meaning meaning, Signature signature, String requirement, Subject[] subjects) {
        this.kind = kind;
        this.meaning = meaning;
        this.signature = signature;
        this.requirement = requirement;
        this.subjects = List.of(subjects);
    }

    /** Lists what the library promises: every check, and {@link #AGREED_LEADER}. */
    public static List<PropertyType> promises() {
        return Stream.of(values())
                .filter(type -> type.isCheck() || type == AGREED_LEADER)
                .toList();
    }

    boolean isCheck() {
        return kind == Kind.SAFETY || kind == Kind.LIVENESS;
    }

    /** Returns whether this is a check of safety: something that must never happen. */
    public boolean isSafety() {
        return kind == Kind.SAFETY;
    }

    /** Returns the name in scenarios and violations, such as {@code one-leader-per-term}. */
    public String key() {
        return key;
    }

    /** Describes the systems that a check applies to; empty for any other property. */
    public String requirement() {
        return requirement;
    }
}
