package dev.regente.sales.server;

import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.NodeId;
import dev.regente.sales.log.NodeListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.slf4j.event.Level;

/**
 * Writes the operator's log: in sentences, who coordinates since when, why that changed, and which nodes connect and
 * disconnect. The log of one node is enough to explain an incident. Thread-safe.
 */
final class OperatorLog implements NodeListener {

    private static final long WARN_AGAIN_NANOS = 60_000_000_000L;
    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("silent", "was not heard for longer than --timeout: it hangs, is paused, or the network broke"),
            Map.entry("connection-closed", "no longer answers: its process ended or is paused, or the network broke"),
            Map.entry("released", "gave the lead up"),
            Map.entry("handed-off", "handed the lead over to a node of higher priority, or one that an operator chose"),
            Map.entry("quorum-lost", "no majority of nodes answered in time"),
            Map.entry("stepped-down", "it is not fit to lead, as a line above says"),
            Map.entry("renewed", "another node had promised a higher term; a new election follows at once"),
            Map.entry("clock-gap", "this process, or its machine, had stood still"),
            Map.entry("superseded", "another node leads under a higher term"),
            Map.entry("closed", "this node stops"),
            Map.entry(
                    "not-admitted",
                    "its data directory is new, and it waits for the others to confirm that it held none before"),
            Map.entry("admitted", "its data directory is new, and the others know of no earlier one"),
            Map.entry("learner", "its disk took the place of a lost one, and copies what the others hold"),
            Map.entry(
                    "returned-from-copy",
                    "its data directory returned from a copy, and may lack what it had acknowledged: it asks all other"
                            + " nodes, and copies what they hold"),
            Map.entry("as-new-as-all", "it has all that the others hold"),
            Map.entry("has-entries-that-others-lack", "it has acknowledged entries that the others lack"),
            Map.entry("needs-snapshot", "it copies another node's state first"),
            Map.entry("disk-slow", "its disk has not finished a write for seconds"),
            Map.entry("disk-in-time", "its disk is quick again"),
            Map.entry("cannot-write", "its disk cannot be written"),
            Map.entry("storage-failed", "its disk cannot be written"));

    private final NodeId self;
    private final BiConsumer<Level, String> log;
    private Optional<NodeId> leader = Optional.empty();

    /** The last suspected node and the reason. */
    private String suspicion = "";

    /** The term and time of the last warning that the leadership is at risk. */
    private long warnedTerm;

    private long warnedNanos;

    private boolean stopping;
    private final Set<NodeId> disconnected = new HashSet<>();
    private final Set<NodeId> connected = new TreeSet<>();
    private final Map<NodeId, Long> processes = new HashMap<>();
    private final Map<NodeId, String> states = new HashMap<>();

    private final Runnable onChange;
    /** Why the log keeps this node from leading; empty if it does not. */
    private String ineligibleReason = "";

    /** @param onChange run when this node starts or stops serving */
    OperatorLog(NodeId self, BiConsumer<Level, String> log, Runnable onChange) {
        this.self = self;
        this.log = log;
        this.onChange = onChange;
    }

    /** Translates a reason code into text. */
    private static String describe(String reason) {
        return REASONS.getOrDefault(reason, reason.replace('-', ' '));
    }

    /** Logs an event of the election if it explains a change. */
    synchronized void logEvent(ElectionEvent event) {
        switch (event.kind()) {
            case SUSPECT -> suspicion = ": " + event.node() + " " + describe(event.reason());
            case LEADER -> leader(Optional.ofNullable(event.node()), event);
            case AT_RISK -> atRisk(event);
            case REVOKED ->
                log.accept(
                        Level.WARN,
                        self + " is no longer coordinator (term " + event.term() + "): " + describe(event.reason()));
            default -> {
                // Other events do not explain a change.
            }
        }
    }

    /** Warns once a minute in each term: on slow links every heartbeat is answered that late. */
    private void atRisk(ElectionEvent event) {
        if (event.term() != warnedTerm || event.nanos() - warnedNanos >= WARN_AGAIN_NANOS) {
            warnedTerm = event.term();
            warnedNanos = event.nanos();
            log.accept(
                    Level.WARN,
                    "no majority of nodes answers " + self + " promptly (it is connected with " + connected
                            + "): sales wait for a majority, and its leadership ends if none answers within --timeout."
                            + " If this warning repeats while sales succeed, the links are slow: raise --timeout");
        }
    }

    private void leader(Optional<NodeId> current, ElectionEvent event) {
        Optional<NodeId> previous = leader;
        leader = current;
        if (current.isPresent()) {
            log.accept(
                    Level.INFO,
                    current.get() + (current.get().equals(self) ? " (this node)" : "")
                            + " coordinates from now on, under term " + event.term()
                            + (event.hearsay() ? ", as other nodes say" : ""));
        } else if (previous.isPresent()) {
            // The end of this node's own lead is already in the log.
            if (!stopping && !previous.get().equals(self)) {
                log.accept(Level.WARN, self + " knows no coordinator at this moment" + suspicion);
            }
        }
        suspicion = "";
    }

    @Override
    public void servingStarted(long token, long applied) {
        log.accept(Level.INFO, self + " serves under token " + token + ", with everything up to entry " + applied);
        onChange.run();
    }

    @Override
    public void servingEnded(long token, String reason) {
        onChange.run();
        if (!reason.equals("token-taken-back")) {
            log.accept(Level.INFO, self + " is not taking requests (token " + token + "): " + describe(reason));
        }
    }

    @Override
    public synchronized void eligibilityChanged(boolean eligible, String reason) {
        ineligibleReason = eligible ? "" : describe(reason);
        log.accept(
                Level.INFO,
                "the log of " + self + (eligible ? " lets it lead: " : " keeps it from leading: ") + describe(reason));
    }

    /** Returns why the log keeps this node from leading; empty if it does not. */
    synchronized String ineligibleReason() {
        return ineligibleReason;
    }

    @Override
    public synchronized void linkChanged(NodeId peer, boolean up) {
        if (up) {
            connected.add(peer);
            log.accept(Level.INFO, peer + " is here: connected");
        } else if (!stopping) {
            connected.remove(peer);
            disconnected.add(peer);
            log.accept(Level.WARN, peer + " is gone: the connection with it ended");
        }
    }

    /** Logs whether a node that reconnects was restarted or paused, and what it reports about itself. */
    @Override
    public synchronized void peerReported(NodeId peer, long process, String state) {
        Long before = process == 0 ? null : processes.put(peer, process);
        if (before != null && disconnected.remove(peer)) {
            log.accept(
                    Level.INFO,
                    peer
                            + (before == process
                                    ? " is the same process as before: it was paused, or cut off"
                                    : " was started anew"));
        }
        if (!state.equals(states.put(peer, state)) && !(before == null && state.isEmpty())) {
            String printable = state.replaceAll("\\p{Cntrl}", " ");
            log.accept(
                    state.isEmpty() ? Level.INFO : Level.WARN,
                    peer + " says of itself: " + (state.isEmpty() ? "all is well" : printable));
        }
    }

    /** Stops logging lost connections: from now on, this node causes them by stopping. */
    synchronized void markStopping() {
        stopping = true;
    }
}
