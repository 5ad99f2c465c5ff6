package dev.regente.sales.log;

/** Thrown when the log did not complete an operation. {@link #surelyNotDone} says whether it may have taken effect. */
public final class LogException extends RuntimeException {
    private final boolean surelyNotDone;
    private final boolean leadMoving;

    private LogException(boolean surelyNotDone, boolean leadMoving, String reason) {
        super(reason);
        this.surelyNotDone = surelyNotDone;
        this.leadMoving = leadMoving;
    }

    /** Creates an exception for an operation that did not take effect and never will. */
    public static LogException notDone(String reason) {
        return new LogException(true, false, reason);
    }

    /**
     * Creates an exception for an operation that was refused only because leadership is moving, or has moved, to
     * another node.
     */
    public static LogException leadMoving(String reason) {
        return new LogException(true, true, reason);
    }

    /**
     * Creates an exception for an operation that may have taken effect, or still may. A retry with the same id reveals
     * the outcome.
     */
    public static LogException unknown(String reason) {
        return new LogException(false, false, reason);
    }

    /** Returns whether the operation certainly took no effect. If false, the outcome is unknown. */
    public boolean surelyNotDone() {
        return surelyNotDone;
    }

    /** Returns whether the operation failed only because another node is, or will soon be, the coordinator. */
    public boolean leadMoving() {
        return leadMoving;
    }
}
