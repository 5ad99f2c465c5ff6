package dev.regente.sim.sales.history;

import java.util.Locale;

/**
 * A request to the sales service and its answer, as one client saw them. Requests that certainly had no effect must not
 * be added to a {@link SalesHistory}.
 *
 * @param client the name of the client
 * @param sale the id of the sale; empty if the request asks for the total of all sales
 * @param cents the amount of the sale or the sum of a total; {@link #UNKNOWN_AMOUNT} if the answer does not contain it
 * @param count the number of sales in a total
 * @param startNanos the time of the request, in nanoseconds of a clock that all clients share
 * @param endNanos the time of the answer; meaningless if there was none
 */
public record SaleCall(
        String client,
        Request request,
        String sale,
        long cents,
        long count,
        Answer answer,
        long startNanos,
        long endNanos) {
    /** The value of {@code cents} if the answer does not contain the amount. */
    public static final long UNKNOWN_AMOUNT = -1;

    /** The kind of a request. */
    public enum Request {
        /** Record this sale. */
        RECORD,
        /** Void this sale. */
        VOID,
        /** Read this sale. */
        LOOK,
        /** Return the number and sum of all sales that are not voided. */
        TOTAL
    }

    /** The answer to a request. */
    public enum Answer {
        /** This request recorded or voided the sale. */
        DONE,
        /** An earlier request had already recorded or voided the sale, with the same content. */
        REPEAT,
        /** The id belongs to a sale with other content. */
        OTHER_CONTENT,
        /** The sale exists and is not voided. */
        STANDS,
        /** The sale is void. */
        VOIDED,
        /** There is no such sale. */
        ABSENT,
        /** The service returned the total, which is in {@code count} and {@code cents}. */
        SUM,
        /** There was no answer: the request may have taken effect at any later moment, or never. */
        NONE
    }

    /** Creates a request to record a sale. Its answer must be DONE, REPEAT, OTHER_CONTENT or NONE. */
    public static SaleCall ofRecord(
            String client, String sale, long cents, Answer answer, long startNanos, long endNanos) {
        return new SaleCall(client, Request.RECORD, sale, cents, 0, answer, startNanos, endNanos);
    }

    /** Creates a request to void a sale. Its answer must be DONE, REPEAT, ABSENT or NONE. */
    public static SaleCall ofVoid(String client, String sale, Answer answer, long startNanos, long endNanos) {
        return new SaleCall(client, Request.VOID, sale, 0, 0, answer, startNanos, endNanos);
    }

    /** Creates a request to read a sale. Its answer must be STANDS, VOIDED or ABSENT. */
    public static SaleCall ofRead(
            String client, String sale, Answer answer, long cents, long startNanos, long endNanos) {
        return new SaleCall(client, Request.LOOK, sale, cents, 0, answer, startNanos, endNanos);
    }

    /** Creates an answered request for the number and sum of all sales that are not voided. */
    public static SaleCall ofTotal(String client, long count, long cents, long startNanos, long endNanos) {
        return new SaleCall(client, Request.TOTAL, "", cents, count, Answer.SUM, startNanos, endNanos);
    }

    /** Returns whether the answer proves that the sale was recorded. */
    public boolean provesRecorded() {
        return switch (answer) {
            case DONE, REPEAT, STANDS, VOIDED, OTHER_CONTENT -> true;
            case ABSENT, SUM, NONE -> false;
        };
    }

    @Override
    public String toString() {
        String word = request.name().toLowerCase(Locale.ROOT);
        String what = request == Request.TOTAL
                ? word + " = " + count + " sales, " + cents + " cents"
                : word + " " + sale + (cents > 0 ? " of " + cents : "") + " = "
                        + answer.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return client + ": " + what + " [" + startNanos + ".." + (answer == Answer.NONE ? "" : endNanos) + "]";
    }
}
