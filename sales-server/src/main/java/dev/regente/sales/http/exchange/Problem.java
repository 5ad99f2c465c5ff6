package dev.regente.sales.http.exchange;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.InvalidInput;
import dev.regente.sales.log.SalesLogException;
import java.util.concurrent.CompletionException;

/**
 * An exception that the server sends to the client as an error response, in the "problem details" format of RFC 9457.
 * The JSON field {@code outcome} says whether the operation certainly did not happen ({@code not-done}) or may have
 * happened ({@code unknown}). The field {@code reason} is a short code that client programs can test for.
 */
public final class Problem extends RuntimeException {
    /** The media type of RFC 9457. */
    public static final String TYPE = "application/problem+json";

    private final int status;
    private final String reason;
    private final boolean notDone;
    private final int retryAfterSeconds;

    private final transient ArrayNode faults;

    private Problem(
            int status, String reason, boolean notDone, int retryAfterSeconds, ArrayNode faults, String detail) {
        super(detail, null, false, false);
        this.faults = faults;
        this.status = status;
        this.reason = reason;
        this.notDone = notDone;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    /** Creates an error for an operation that did not happen. */
    public static Problem of(int status, String reason, String detail) {
        return new Problem(status, reason, true, 0, null, detail);
    }

    /** Creates a temporary error. The operation did not happen, and a retry after {@code seconds} may succeed. */
    public static Problem retryLater(int status, String reason, int seconds, String detail) {
        return new Problem(status, reason, true, seconds, null, detail);
    }

    /** Creates the error for an exceeded rate limit, and adds the time to wait to the detail. */
    public static Problem rateLimited(String reason, long waitMillis, String detail) {
        int seconds = (int) Math.min(3_600, waitMillis / 1_000 + 1);
        return retryLater(
                429, reason, seconds, detail + "; try again in " + seconds + (seconds == 1 ? " second" : " seconds"));
    }

    /** Creates an error for an operation that may have happened. A retry with the same id reveals the outcome. */
    public static Problem unknownOutcome(int status, String reason, String detail) {
        return new Problem(status, reason, false, 1, null, detail);
    }

    /**
     * Creates an error for a request with several items, such as a batch of sales. {@code faults} says what is wrong
     * with each rejected item.
     */
    public static Problem withFaults(int status, String reason, ArrayNode faults, String detail) {
        return new Problem(status, reason, true, 0, faults, detail);
    }

    /** Creates the error for a command that was declined because it breaks a business rule. */
    public static Problem of(Decision.Declined declined) {
        int status = switch (declined.reason()) {
            case UNKNOWN_STORE, UNKNOWN_CHAIN, UNKNOWN_SALE, UNKNOWN_IMPORT -> 404;
            case UNKNOWN_USER, ACCOUNT_CLOSED -> 401;
            case CPF_TAKEN,
                    OTHER_CONTENT,
                    ALREADY_VOID,
                    MANAGER_EXISTS,
                    NOT_EMPTY,
                    RETURN_TOO_LARGE,
                    HAS_RETURNS,
                    OWN_ACCOUNT -> 409;
            case NOT_A_MANAGER, NOT_A_SELLER -> 403;
            case FUTURE_DATE, EXPIRED -> 400;
            case LOCKED -> 429;
        };
        return retryLater(status, declined.reason().code(), status == 429 ? 60 : 0, declined.detail());
    }

    public static Problem of(InvalidInput refused) {
        return of(400, "bad-" + refused.field(), refused.getMessage());
    }

    /** Creates the error for a request that the replicated log could not commit or confirm. */
    public static Problem of(SalesLogException log) {
        return log.isCertainlyNotDone()
                ? retryLater(
                        503, "not-committed", 1, "the request was not carried out: " + log.getMessage() + "; try again")
                : unknownOutcome(
                        503,
                        "outcome-unknown",
                        "the request may or may not have been carried out: " + log.getMessage()
                                + "; repeat it with the same id to learn the outcome");
    }

    /**
     * Returns the original exception of a failed {@code CompletionStage}, by removing the {@code CompletionException}
     * in which dependent stages wrap it.
     */
    public static Throwable unwrapCause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    public int status() {
        return status;
    }

    public String reason() {
        return reason;
    }

    /** Returns the value of the header {@code Retry-After} in seconds, or 0 if the header is not sent. */
    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }

    public ObjectNode toJson() {
        ObjectNode json = ResponseJson.newObject();
        if (faults != null) {
            json.set("faults", faults);
        }
        return json.put("type", "urn:regente:problem:" + reason)
                .put("title", title())
                .put("status", status)
                .put("detail", getMessage())
                .put("reason", reason)
                .put("outcome", notDone ? "not-done" : "unknown");
    }

    private String title() {
        return switch (status) {
            case 400 -> "Bad request";
            case 401 -> "Not logged in";
            case 403 -> "Not allowed";
            case 404 -> "Not found";
            case 405 -> "Method not allowed";
            case 409 -> "Conflict";
            case 413 -> "Too large";
            case 429 -> "Too many requests";
            case 503 -> "Not available now";
            default -> status >= 500 ? "Server error" : "Request refused";
        };
    }
}
