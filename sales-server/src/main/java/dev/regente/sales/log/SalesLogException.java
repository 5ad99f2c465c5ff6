package dev.regente.sales.log;

/**
 * Thrown when the {@link SalesLog} did not complete an operation. {@link #isCertainlyNotDone} says whether it is
 * certain that the operation had no effect.
 */
public final class SalesLogException extends RuntimeException {
    private final boolean surelyNotDone;
    private final boolean leadMoving;

    private SalesLogException(boolean surelyNotDone, boolean leadMoving, String reason) {
        super(reason);
        this.surelyNotDone = surelyNotDone;
        this.leadMoving = leadMoving;
    }

    /** Creates an exception for an operation that did not take effect and never will. */
    public static SalesLogException notDone(String reason) {
        return new SalesLogException(true, false, reason);
    }

    /**
     * Creates an exception for an operation that was refused only because leadership is moving, or has moved, to
     * another node.
     */
    public static SalesLogException leadershipMoving(String reason) {
        return new SalesLogException(true, true, reason);
    }

    /**
     * Creates an exception for an operation that may have taken effect, or still may. A retry with the same id reveals
     * the outcome.
     */
    public static SalesLogException unknownOutcome(String reason) {
        return new SalesLogException(false, false, reason);
    }

    /**
     * Returns true if it is certain that the operation had no effect. If the result is false, the outcome is unknown.
     */
    public boolean isCertainlyNotDone() {
        return surelyNotDone;
    }

    /** Returns whether the operation failed only because another node is, or will soon be, the leader. */
    public boolean isLeadershipMoving() {
        return leadMoving;
    }
}
