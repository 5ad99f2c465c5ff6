package dev.regente.labs.source;

/**
 * Thrown when a student's files cannot be selected, compiled or loaded. The message says why, and may have several
 * lines.
 */
public final class UnusableSubmissionException extends Exception {
    private final boolean needsReview;

    public UnusableSubmissionException(String message) {
        this(message, false);
    }

    public UnusableSubmissionException(String message, boolean needsReview) {
        super(message);
        this.needsReview = needsReview;
    }

    /**
     * Creates an exception for a submission that may be correct, so that the teacher must review it instead of
     * giving zero points.
     */
    public static UnusableSubmissionException forReview(String message) {
        return new UnusableSubmissionException(message, true);
    }

    public boolean needsReview() {
        return needsReview;
    }
}
