package dev.regente.labs.judge;

/** Thrown when the process of a submission exits or is killed before it has replied, so that there is no result. */
public final class UnfinishedRunException extends RuntimeException {
    /** The reason why a process exited. */
    public enum End {
        /** One call of the student's code exceeded its CPU time limit. */
        CPU_LIMIT,
        /** The process was killed because it exceeded its wall-clock time limit. */
        TIMEOUT,
        /** The process exited by itself, or the operating system killed it. */
        OTHER
    }

    private final End end;

    public UnfinishedRunException(String message, End end) {
        super(message);
        this.end = end;
    }

    /** Returns whether one call exceeded its CPU time limit. A retry would fail in the same way. */
    public boolean isCpuLimitExceeded() {
        return end == End.CPU_LIMIT;
    }

    public boolean isTimeout() {
        return end == End.TIMEOUT;
    }
}
