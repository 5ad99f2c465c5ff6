package dev.regente.sim.sales.history;

/** The result of a check for linearizability. */
public enum Outcome {
    /** The history is linearizable. */
    OK,
    /** The history is not linearizable. */
    VIOLATED,
    /** The budget was exceeded; no violation was found until then. */
    UNKNOWN
}
