package dev.regente.sales.http.monitoring;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a server-sent event, which tells how far a client has read the stream of sales. The stream reports when a
 * sale is recorded and when a sale is voided, so the id has one number for each kind of event. Both numbers are the
 * same on every node. As text, an id looks like {@code 12-34}.
 *
 * <p>The voiding of a sale is always sent after the sale itself. So a client that has received a voiding already knows
 * the sale that it refers to.
 *
 * @param sale the sequence number of the last recorded sale that was sent
 * @param entry the index in the replicated log up to which all voidings were sent; {@link #UNKNOWN} if the id does not
 *     contain this number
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
