package dev.regente.sales.http.monitoring;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client's position in the event stream: the last recorded sale and the last voided (cancelled) sale that the client
 * received. Both numbers are the same on every node. A cancellation is always sent after its sale. So the client
 * already has every sale that was voided at a log index up to {@code entry}.
 *
 * @param sale the sequence number of the last sale sent
 * @param entry the log index up to which voided sales were sent; {@link #UNKNOWN} if the id does not contain it
 */
public record EventId(long sale, long entry) {
    static final long UNKNOWN = -1;

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})(?:-([0-9]{1,18}))?");

    /** Parses the id of an event; empty if the text is not valid. */
    static Optional<EventId> parse(String id) {
        Matcher form = FORM.matcher(id);
        return form.matches()
                ? Optional.of(new EventId(
                        Long.parseLong(form.group(1)), form.group(2) == null ? UNKNOWN : Long.parseLong(form.group(2))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return entry == UNKNOWN ? Long.toString(sale) : sale + "-" + entry;
    }
}
