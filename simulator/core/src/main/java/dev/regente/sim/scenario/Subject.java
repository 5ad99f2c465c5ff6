package dev.regente.sim.scenario;

/** What a run must contain to test a {@link PropertyType}. Without it, the property holds for any algorithm. */
public enum Subject {
    /** A node has led. */
    LEADER("no node became the leader"),
    /** A node has led with a term. */
    TERM("no leader had a term"),
    /** A running node has ceased to lead. */
    ENDED_LEADERSHIP("no running node lost its leadership"),
    /** A node follows a leader at the moment at which the property is judged. */
    FOLLOWER("it held only while no node followed a leader"),
    /** The named node, or else any node, runs at the moment at which the property is judged. */
    RUNNING_NODE("it held only while its nodes were down"),
    /** A node has started for a second time. */
    RESTART("no node restarted"),
    /** A disk was replaced by an empty one. */
    LOST_DISK("no disk was lost"),
    /** A link was cut, or a process was down or paused. */
    UNREACHABLE_PEER("no node was cut off from another"),
    /** The time within which the library guarantees an election has passed without a fault. */
    CALM_PERIOD("the run has no period without faults that is longer than the bound of"),
    /** A write has reached the register. */
    WRITE("no write reached the register"),
    /** The algorithm is known to report elections. */
    ELECTION("the algorithm never reported a leader"),
    /** The algorithm is known to report whom a node follows. */
    ANNOUNCEMENT("the algorithm never reported whom a node follows"),
    /** The algorithm is known to report suspicions. */
    SUSPICION("the algorithm never reported a suspicion"),
    /** The algorithm is known to report the end of a suspicion. */
    TRUST("the algorithm never reported the end of a suspicion"),
    /** The algorithm is known to send the type of message that the first argument names. */
    MESSAGE("the algorithm is not known to send"),
    /** The algorithm is known to give the explanation that the first argument names. */
    EXPLANATION("the algorithm is not known to give the explanation");

    private final String absence;

    Subject(String absence) {
        this.absence = absence;
    }

    /** Says that a run lacks this subject. The bound, message type or explanation must be appended. */
    public String describeAbsence() {
        return absence;
    }
}
