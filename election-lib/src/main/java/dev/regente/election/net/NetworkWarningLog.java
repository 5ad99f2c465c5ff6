package dev.regente.election.net;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.platform.Log;
import dev.regente.election.protocol.TerminalText;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Logs each network warning only once, so that a peer that retries four times a second does not fill the log. Used on
 * the event loop only.
 */
final class NetworkWarningLog {
    /** The key under which warnings about unidentified clients are remembered. */
    static final String UNKNOWN_CALLERS = "strangers";

    private static final Log LOG = Log.of(Mesh.class);
    private static final int MAX_REMEMBERED = 64;

    private final String self;

    /**
     * The warnings logged so far, by the peer or client that caused them. Each source has its own limit, so that an
     * unknown client cannot suppress the warnings about a peer.
     */
    private final Map<String, Set<String>> logged = new TreeMap<>();

    NetworkWarningLog(String self) {
        this.self = self;
    }

    void warn(NodeId peer, String text) {
        warn(peer == null ? UNKNOWN_CALLERS : peer.toString(), text);
    }

    void warn(String source, String text) {
        // Ignore the remote address when comparing warnings, because its port changes with each attempt.
        String key = text.replaceAll("/?[0-9.:\\[\\]a-f]*:\\d+", "");
        Set<String> sameSource = logged.computeIfAbsent(source, any -> new TreeSet<>());
        if (sameSource.size() < MAX_REMEMBERED && sameSource.add(key)) {
            LOG.warn("{}: {}", self, toPrintable(text));
        }
    }

    /** Replaces control characters, so that a peer's text stays on one line. */
    static String toPrintable(String text) {
        return TerminalText.replaceUnsafe(text, "?");
    }
}
