package dev.regente.sales.http.access;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rate limit: {@code perSecond} events a second on average, and up to {@code burst} at once after a pause.
 *
 * @param burst the number of events that are allowed at once, at least 1
 */
public record RateLimit(double perSecond, int burst) {
    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,6})/(s|m)(?::([1-9][0-9]{0,6}))?");

    /** Throws if a value is not positive. */
    public RateLimit {
        if (!(perSecond > 0) || burst < 1) {
            throw new IllegalArgumentException("a rate and its burst must be greater than 0");
        }
    }

    /**
     * Parses {@code 20/s} or {@code 300/m}, optionally followed by a burst, such as {@code :200}; the default burst is
     * twice the number before the slash.
     *
     * @throws IllegalArgumentException with a one-line message, if the text is invalid
     */
    public static RateLimit parse(String text) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a rate such as 20/s, 300/m or 20/s:200");
        }
        int count = Integer.parseInt(form.group(1));
        int burst = form.group(3) == null ? 2 * count : Integer.parseInt(form.group(3));
        return new RateLimit(form.group(2).equals("s") ? count : count / 60.0, burst);
    }

    /** Returns the average time between two events at this rate. */
    long intervalNanos() {
        return Math.max(1, Math.round(1e9 / perSecond));
    }
}
