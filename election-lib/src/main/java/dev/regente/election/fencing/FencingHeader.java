package dev.regente.election.fencing;

import org.jspecify.annotations.Nullable;

/**
 * The fencing token of an HTTP request, as a header: {@code Fencing-Token: 42}. A leader that writes to a server sends
 * it; the server parses it, and handles the request inside its own {@link FencingGuard}.
 *
 * <pre>{@code
 * long token = FencingHeader.parse(request.header(FencingHeader.NAME));   // IllegalArgumentException: 400
 * guard.run(token, () -> store(request));                                 // StaleTokenException:      412
 * }</pre>
 *
 * <p>The header proves nothing about its sender: authenticate callers as always.
 */
public final class FencingHeader {
    /** The name of the header. */
    public static final String NAME = "Fencing-Token";

    /** The HTTP status with which to answer a stale token: 412 Precondition Failed (RFC 9110, section 15.5.13). */
    public static final int STALE_STATUS = 412;

    /** The HTTP status with which to answer a missing header: 428 Precondition Required (RFC 6585, section 3). */
    public static final int MISSING_STATUS = 428;

    private static final int MAX_DIGITS = 19;

    private FencingHeader() {}

    /**
     * Returns the value of the header for a token.
     *
     * @throws IllegalArgumentException if {@code token} is less than 1
     */
    public static String format(long token) {
        TokenValidation.check(token);
        return Long.toString(token);
    }

    /**
     * Returns the token in a value of the header.
     *
     * @param value the value of the header, or null if the request has none
     * @throws IllegalArgumentException if the value is missing or not the decimal digits of a token; the message can be
     *     sent to the client
     */
    public static long parse(@Nullable String value) {
        if (value == null) {
            throw new IllegalArgumentException("the header " + NAME + " is missing");
        }
        String digits = value.strip();
        if (digits.length() <= MAX_DIGITS && digits.matches("[1-9][0-9]*")) {
            try {
                return Long.parseLong(digits);
            } catch (NumberFormatException e) {
                // A number of nineteen digits may still be too large.
                throw createInvalidTokenError();
            }
        }
        throw createInvalidTokenError();
    }

    private static IllegalArgumentException createInvalidTokenError() {
        return new IllegalArgumentException(
                "the header " + NAME + " is not a token: it must be a whole number from 1 to " + Long.MAX_VALUE);
    }
}
