package dev.regente.cli;

import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionEvent.Kind;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.EventJson;
import dev.regente.election.platform.InstanceNames;
import dev.regente.election.platform.LogPhrases;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prints the election events of a node, one per line, as JSON or text. A diagnostic ({@code EXPLAIN}) event that is
 * identical to an earlier one is printed at most once every ten seconds. Without this limit, a peer whose connection is
 * rejected would cause ten identical lines per second. Not thread-safe.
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
    private Map<NodeId, String> names = Map.of();
    private final PrintStream out;

    EventPrinter(int self, boolean json, PrintStream out) {
        this.self = self;
        // With a lease store, the node's number is 0 until the store assigns one.
        this.hasStore = self == 0;
        this.json = json ? new EventJson(self) : null;
        this.out = out;
    }

    /**
     * Sets the node number that appears in the printed events. This is needed with a lease store, because the store
     * assigns the number each time the node starts.
     */
    void setNodeNumber(int number) {
        if (number != self) {
            self = number;
            json = json == null ? null : new EventJson(number);
        }
    }

    /** Sets the instance names that appear in the text of the next events. */
    void setNames(Map<NodeId, String> known) {
        names = known;
    }

    private String formatNode(NodeId id) {
        return LogPhrases.formatNode(id) + formatName(id);
    }

    private String formatName(NodeId id) {
        return InstanceNames.formatSuffix(names.getOrDefault(id, ""));
    }

    @Override
    public void accept(ElectionEvent event) {
        if (event.kind() == Kind.EXPLAIN && throttleIfRepeated(event)) {
            return;
        }
        out.println(json == null ? formatAsText(event) : json.line(event));
        out.flush();
    }

    /**
     * Prints the state of the election as a sentence. Prints nothing in JSON mode, because that output contains only
     * events.
     */
    void printState(Explanation state) {
        if (json == null) {
            out.println(CLOCK.format(Instant.now()) + " Node " + self + ": " + state.toSentence());
            out.flush();
        }
    }

    /**
     * Returns true if an identical event was printed in the last ten seconds. Otherwise records that the event is
     * printed now, and returns false.
     */
    private boolean throttleIfRepeated(ElectionEvent event) {
        String words = event.explanation().toString();
        Long last = lastPrinted.get(words);
        if (last != null && event.nanos() - last < REPEAT_NANOS) {
            return true;
        }
        lastPrinted.put(words, event.nanos());
        return false;
    }

    private String formatAsText(ElectionEvent event) {
        return CLOCK.format(Instant.ofEpochMilli(event.wallMillis())) + " Node " + self + describe(event);
    }

    /** An event does not tell the two causes apart. */
    private String describeLateRenewal() {
        return hasStore
                ? "the lease was not renewed in time, because this process was paused or the lease store did not answer"
                : "a majority of the voters did not answer in time, or this process was paused";
    }

    /** Describes an event as the rest of a sentence that begins with the node's name, such as "Node 1". */
    private String describe(ElectionEvent event) {
        String node = event.node() == null ? "another node" : formatNode(event.node());
        String token = event.term() > 0 ? " (token " + event.term() + ")" : "";
        return switch (event.kind()) {
            case STARTED -> " has started.";
            case SUSPECT -> describeSuspicion(node, event.reason());
            case TRUST -> " hears from " + node + " again.";
            case LEADER -> describeLeader(event);
            case ELECTED -> formatName(NodeId.of(self)) + " is now the leader" + token + ".";
            case REVOKED ->
                formatName(NodeId.of(self)) + " is no longer the leader" + token + ": "
                        + (event.reason().equals("quorum-lost")
                                ? describeLateRenewal()
                                : LogPhrases.describeRevokeReason(event.reason()))
                        + ".";
            case AT_RISK -> " is about to lose leadership: " + describeLateRenewal() + ".";
            case HAND_OFF_WANTED -> " was asked to transfer leadership to " + node + ".";
            case HAND_OFF_ENDED ->
                event.reason().equals("done")
                        ? " gave up its leadership, so that " + node + " can take over."
                        : " did not transfer leadership to " + node + " (" + event.reason() + ").";
            case HALTED -> " has left the election: " + event.reason() + ".";
            case EXPLAIN -> ": " + event.explanation().toSentence();
        };
    }

    private String describeLeader(ElectionEvent event) {
        if (event.node() == null) {
            return " has no leader now.";
        }
        String term = event.term() > 0 ? " (term " + event.term() + ")" : "";
        return event.node().number() == self
                ? " announces its leadership" + term + "."
                : " follows " + formatNode(event.node()) + term
                        + (event.hearsay() ? ", which it knows only through other nodes." : ".");
    }

    private static String describeSuspicion(String node, String reason) {
        return switch (reason) {
            case "handed-off", "released" -> " was told that " + node + " has stepped down.";
            case "silent" -> " suspects that " + node + " is down: no heartbeat arrived in time.";
            case "connection-closed" -> " suspects that " + node + " is down: the connection was closed.";
            default -> " suspects that " + node + " is down" + (reason.isEmpty() ? "." : " (" + reason + ").");
        };
    }
}
