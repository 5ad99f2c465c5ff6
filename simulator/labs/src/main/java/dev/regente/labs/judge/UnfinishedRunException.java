package dev.regente.labs.judge;

/** Thrown when the process of a submission exits or is killed before it has replied, so that there is no result. */
public final class UnfinishedRunException extends RuntimeException {
    /** The reason why a process exited. */
    public enum Reason {
        /** One call of the student's code exceeded its CPU time limit. */
        CPU_LIMIT,
        /** The process was killed because it exceeded its wall-clock time limit. */
        TIMEOUT,
        /** The process exited by itself, or the operating system killed it. */
        OTHER
    }

    private final Reason reason;

    public UnfinishedRunException(String message, Reason reason) {
        super(message);
        this.reason = reason;
    }

    /** Returns whether one call exceeded its CPU time limit. A retry would fail in the same way. */
    public boolean isCpuLimitExceeded() {
        return reason == Reason.CPU_LIMIT;
    }

    public boolean isTimeout() {
        return reason == Reason.TIMEOUT;
    }
}
