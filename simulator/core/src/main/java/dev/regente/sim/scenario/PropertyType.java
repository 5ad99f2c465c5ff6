package dev.regente.sim.scenario;

import dev.regente.sim.scenario.Proposition.Signature;
import java.util.List;
import java.util.Locale;

/**
 * The table of the properties that a scenario can name. Each row gives the property's kind, its meaning for {@code
 * eventually} and its arguments, or for a check the system that it needs. The row ends with the {@link Subject}s that
 * a run must contain to test the property. {@code docs/simulator/scenario-format.md} defines the properties.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
public enum PropertyType {
    LEADS(Kind.STATE, Meaning.HEALTHY, Signature.NODE, Subject.ELECTION),
    FOLLOWS(Kind.STATE, Meaning.HEALTHY, Signature.TWO_NODES, Subject.ANNOUNCEMENT),
    LEADERLESS(Kind.STATE, Meaning.UNHEALTHY, Signature.NODE, Subject.ANNOUNCEMENT, Subject.RUNNING_NODE),
    UP(Kind.STATE, Meaning.HEALTHY, Signature.NODE),
    DISAGREE(Kind.STATE, Meaning.UNHEALTHY, Signature.FOUR_NODES, Subject.ANNOUNCEMENT),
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

    ONE_LEADER_AT_A_TIME(Needs.ELECTION, Subject.LEADER),
    PAIRED_NOTICES(Needs.ELECTION, Subject.LEADER),
    ONE_LEADER_PER_TERM(Needs.TERMS, Subject.LEADER, Subject.TERM),
    TOKENS_ONLY_GROW(Needs.TERMS, Subject.LEADER, Subject.TERM),
    ENDED_LEAD_STAYS_ENDED(Needs.LIBRARY, Subject.ENDED_LEADERSHIP),
    WARNED_BEFORE_LOSS(Needs.LIBRARY, Subject.ENDED_LEADERSHIP),
    LEADER_WITHIN_BOUND(Needs.LIBRARY, Subject.LEADER, Subject.CALM_PERIOD),
    ACKS_ONLY_GROW(Needs.MAJORITY, Subject.LEADER),
    OWN_RECORD(Needs.MAJORITY, Subject.RESTART),
    ONE_LEADER_ONCE_CONNECTED(Needs.MAJORITY + Needs.CHANGING_MEMBERS, Subject.LEADER, Subject.CALM_PERIOD),
    FOLLOWED_WITHIN_BOUND(Needs.MAJORITY, Subject.LEADER, Subject.CALM_PERIOD),
    NO_VOTES_WHEN_CUT_OFF(Needs.MAJORITY, Subject.UNREACHABLE_PEER),
    TERMS_BOUNDED(Needs.MAJORITY + Needs.TIMELY, Subject.LEADER),
    LEADER_CHANGES_BOUNDED(Needs.MAJORITY + Needs.TIMELY, Subject.LEADER),
    UNDISTURBED_LEAD(Needs.LEASED + Needs.TIMELY, Subject.LEADER, Subject.CALM_PERIOD),
    STABLE_LEADER(Needs.MAJORITY + Needs.TIMELY, Subject.LEADER, Subject.CALM_PERIOD),
    ROLE_IS_RESPECTED(Needs.MAJORITY + ", and a witness or an observer", Subject.LEADER);

    /** A state holds for a while, a moment is true for one event, and a check holds until its checker reports it. */
    enum Kind {
        STATE,
        MOMENT,
        CHECK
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

    PropertyType(String requirement, Subject... subjects) {
        this(Kind.CHECK, Meaning.HEALTHY, Signature.NONE, requirement, subjects);
    }

    PropertyType(Kind kind, Meaning meaning, Signature signature, String requirement, Subject[] subjects) {
        this.kind = kind;
        this.meaning = meaning;
        this.signature = signature;
        this.requirement = requirement;
        this.subjects = List.of(subjects);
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
