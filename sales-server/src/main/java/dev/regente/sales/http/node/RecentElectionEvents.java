package dev.regente.sales.http.node;

import dev.regente.election.ElectionEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * The latest election events on this node, for HTTP clients that monitor the node. Only a limited number of events is
 * kept. Thread-safe.
 */
public final class RecentElectionEvents {
    private static final int CAPACITY = 200;

    private final Deque<NumberedEvent> lines = new ArrayDeque<>();
    private long last;

    /**
     * An election event with its sequence number, in the form in which HTTP clients receive it.
     *
     * @param number the sequence number of the event on this node, starting at 1 when the node starts
     * @param at the wall-clock time of the event
     * @param kind the kind of event, such as {@code elected}, {@code revoked}, {@code leader}, {@code suspect} or
     *     {@code explain}
     * @param node the node that the event is about; 0 for none
     * @param term the term that the event is about; 0 for none
     * @param text why the event happened; may be empty
     */
    public record NumberedEvent(long number, Instant at, String kind, int node, long term, String text) {}

    /** Adds an event. */
    public synchronized void add(ElectionEvent event) {
        last++;
        lines.addLast(new NumberedEvent(
                last,
                Instant.ofEpochMilli(event.wallMillis()),
                event.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                event.node() == null ? 0 : event.node().number(),
                event.term(),
                event.explanation() == null
                        ? event.reason()
                        : event.explanation().toString()));
        if (lines.size() > CAPACITY) {
            lines.removeFirst();
        }
    }

    /**
     * Returns the last {@code limit} retained events whose sequence number is above {@code number}, the oldest first.
     */
    public synchronized List<NumberedEvent> listAfter(long number, int limit) {
        List<NumberedEvent> found =
                lines.stream().filter(line -> line.number() > number).toList();
        return found.subList(Math.max(0, found.size() - limit), found.size());
    }
}
