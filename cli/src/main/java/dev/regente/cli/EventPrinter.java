package dev.regente.cli;

import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionEvent.Kind;
import dev.regente.election.observe.EventJson;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prints the events of a node, one per line, as JSON or text. An equal explanation is printed at most every ten
 * seconds, because a rejected peer retries ten times a second. Not thread-safe.
 */
final class EventPrinter implements Consumer<ElectionEvent> {
    static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    private static final long REPEAT_NANOS = 10_000_000_000L;
    private static final int MAX_REMEMBERED = 64;

    private final Map<String, Long> lastPrinted = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > MAX_REMEMBERED;
        }
    };
    private final boolean hasStore;
    private int self;
    private EventJson json;
    private final PrintStream out;

    EventPrinter(int self, boolean json, PrintStream out) {
        this.self = self;
        this.hasStore = self == 0; // a store gives the number later
        this.json = json ? new EventJson(self) : null;
        this.out = out;
    }

    /** Sets the number of the node, which a lease store gives at each start. */
    void setSelf(int number) {
        if (number != self) {
            self = number;
            json = json == null ? null : new EventJson(number);
        }
    }

    @Override
    public void accept(ElectionEvent event) {
        if (event.kind() == Kind.EXPLAIN && isRepeated(event)) {
            return;
        }
        out.println(json == null ? text(event) : json.line(event));
        out.flush();
    }

    private boolean isRepeated(ElectionEvent event) {
        String words = event.explanation().toString();
        Long last = lastPrinted.get(words);
        if (last != null && event.nanos() - last < REPEAT_NANOS) {
            return true;
        }
        lastPrinted.put(words, event.nanos());
        return false;
    }

    private String text(ElectionEvent event) {
        StringBuilder line = new StringBuilder(80);
        line.append(CLOCK.format(Instant.ofEpochMilli(event.wallMillis())));
        line.append(" n").append(self).append(' ').append(EventJson.word(event.kind()));
        switch (event.kind()) {
            case LEADER ->
                line.append(' ')
                        .append(event.node() == null ? "none" : event.node().toString())
                        .append(event.hearsay() ? " (by hearsay)" : "")
                        .append(event.node() == null || event.term() == 0 ? "" : " term " + event.term());
            case ELECTED, REVOKED -> line.append(event.term() > 0 ? " token " + event.term() : "");
            case SUSPECT, TRUST -> line.append(' ').append(event.node());
            default -> {
                // other events need only their reason, which is added below
            }
        }
        String reason = EventJson.reason(event);
        if (hasStore && (reason.equals("quorum-lost") || reason.endsWith("majority-silent"))) {
            reason += " (the lease store has not renewed the lease in time)";
        }
        return (reason.isEmpty() ? line : line.append(": ").append(reason)).toString();
    }
}
