package dev.regente.election.observe;

import dev.regente.election.ElectionEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Writes every event as one line of JSON ({@link EventJson}) to a file, flushed line by line. A full file is renamed to
 * {@code FILE.1}, the previous {@code FILE.1} to {@code FILE.2}, and so on up to {@code FILE.keep}; the oldest is
 * deleted.
 *
 * <pre>{@code
 * EventLog log = EventLog.open(Path.of("logs/election.jsonl"), 1, 10_000_000, 4);
 * Election election = Election.builder("orders")....listener(log).build().start();
 * }</pre>
 *
 * <p>Called on the listener thread, where a slow disk delays later callbacks but never the election. A failed write is
 * logged once, and events are dropped until a write succeeds: a full disk must not stop an election.
 */
public final class EventLog implements Consumer<ElectionEvent>, AutoCloseable {
    /** The smallest permitted file size, which leaves room for several lines. */
    public static final long LEAST_BYTES = 4096;

    private final RollingFile file;
    private final EventJson json;
    private boolean closed;

    private EventLog(RollingFile file, int self) {
        this.file = file;
        this.json = new EventJson(self);
    }

    /**
     * Opens a log, and appends to an existing file.
     *
     * @param file the file to write; its directory is created if it does not exist
     * @param self the number of the node; 0 if a lease store assigns it
     * @param mostBytes the maximum size of each file, at least {@link #LEAST_BYTES}
     * @param keep the number of older files to keep, 0 to 1000
     * @throws IOException if the file cannot be written
     */
    public static EventLog open(Path file, int self, long mostBytes, int keep) throws IOException {
        return new EventLog(RollingFile.open(file, "an event log", LEAST_BYTES, mostBytes, keep), self);
    }

    @Override
    public synchronized void accept(ElectionEvent event) {
        String line = json.line(event);
        if (!closed) {
            file.write(line, true);
        }
    }

    /** Closes the log; later events are ignored. */
    @Override
    public synchronized void close() {
        closed = true;
        file.close();
    }
}
