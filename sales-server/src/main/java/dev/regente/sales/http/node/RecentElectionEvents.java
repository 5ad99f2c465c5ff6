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

    private final Deque<Line> lines = new ArrayDeque<>();
    private long last;

    /**
     * An event.
     *
     * @param number the sequence number of the event on this node, starting at 1 when the node starts
     * @param kind {@code elected}, {@code revoked}, {@code leader}, {@code suspect}, {@code explain}, ...
     * @param node the node that the event is about; 0 for none
     * @param term the term that the event is about; 0 for none
     * @param text why the event happened; may be empty
     */
    public record Line(long number, Instant at, String kind, int node, long term, String text) {}

    /** Adds an event. */
    public synchronized void add(ElectionEvent event) {
        last++;
        lines.addLast(new Line(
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
    public synchronized List<Line> listAfter(long number, int limit) {
        List<Line> found = lines.stream().filter(line -> line.number() > number).toList();
        return found.subList(Math.max(0, found.size() - limit), found.size());
    }
}
