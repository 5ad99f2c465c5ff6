package dev.regente.sim.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The successive connections between real nodes, as the traces of their two ends show them.
 *
 * @param <P> identifies a process
 */
final class TracedConnections<P> {
    /** One end of a connection, with the indexes of the events in which a process saw it open and close. */
    record End<P>(P process, int opened, int closed) {
        static final int NEVER = Integer.MAX_VALUE;
    }

    private final Map<String, List<End<P>>> endsByLink = new TreeMap<>();

    /** Reads the events of a process. The processes of a node must be added in their order. */
    void add(P process, int node, List<? extends JsonNode> events) {
        for (int i = 0; i < events.size(); i++) {
            String kind = events.get(i).path("kind").asText();
            String peer = events.get(i).path("what").asText();
            if (kind.startsWith("link-") && peer.matches("n[0-9]{1,9}")) {
                List<End<P>> ends = listEnds(node, Integer.parseInt(peer.substring(1)));
                End<P> last = ends.isEmpty() ? null : ends.get(ends.size() - 1);
                if (last != null && last.process().equals(process) && last.closed() == End.NEVER) {
                    ends.set(ends.size() - 1, new End<>(process, last.opened(), i));
                }
                if (kind.equals("link-up")) {
                    ends.add(new End<>(process, i, End.NEVER));
                }
            }
        }
    }

    /** Returns the node's end of the connection that was open after the given event of its process. */
    Optional<End<P>> findOwnEnd(P process, int event, int node, int peer) {
        return listEnds(node, peer).stream()
                .filter(end -> end.process().equals(process) && end.opened() <= event && event < end.closed())
                .findFirst();
    }

    /** Like {@link #findOwnEnd}, for the peer's end. Ends are paired from the latest, because old traces get deleted. */
    Optional<End<P>> findPeerEnd(P process, int event, int node, int peer) {
        List<End<P>> own = listEnds(node, peer);
        List<End<P>> others = listEnds(peer, node);
        return findOwnEnd(process, event, node, peer)
                .map(end -> own.indexOf(end) + others.size() - own.size())
                .filter(index -> index >= 0)
                .map(others::get);
    }

    /** Returns whether two nodes have seen the same number of connections with each other, so that the pairs are known. */
    boolean arePaired(int node, int peer) {
        return listEnds(node, peer).size() == listEnds(peer, node).size();
    }

    private List<End<P>> listEnds(int node, int peer) {
        return endsByLink.computeIfAbsent(node + ">" + peer, link -> new ArrayList<>());
    }
}
