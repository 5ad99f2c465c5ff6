package dev.regente.sim.run;

/** Tells whether an applied fault has hit anything so far. A fault of messages or of a disk does so only later. */
interface FaultEffect {
    FaultEffect HIT = () -> null;

    /** Returns why the fault has hit nothing, or null if it has hit something. */
    String explainMiss();

    static FaultEffect hitIf(boolean hasHit, String otherwise) {
        return hasHit ? HIT : () -> otherwise;
    }
}
