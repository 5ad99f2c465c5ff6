package dev.regente.sim.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The successive connections between real nodes, as the traces of their two ends show them.
 *
 * <p>A connection may appear in only one trace, because it broke during the greeting or an older trace was deleted. The
 * ends are therefore paired by the times at which they opened, allowing for an offset between the two clocks.
 */
final class TracedConnections {
    /** Only the latest connections between two nodes are paired, because the cost is quadratic. */
    private static final int MAX_PAIRED = 500;
    /** The number of latest ends on each side from which a clock offset is guessed. */
    private static final int OFFSET_SAMPLES = 4;
    /** A guessed offset always makes one pair fit perfectly, so that pair's score of 1 is mostly taken back. */
    private static final double OFFSET_PENALTY = 0.9;

    /** One end of a connection, with the indexes of the events in which a process saw it open and close. */
    record End(TracedProcess process, int opened, int closed) {
        static final int NEVER = Integer.MAX_VALUE;

        long openedNanos() {
            return process.computeCorrectedTime(opened);
        }
    }

    private record Link(int node, int peer) {}

    private final Map<Link, List<End>> endsByLink = new LinkedHashMap<>();
    private final Map<End, End> peerEnds = new LinkedHashMap<>();

    /** Reads the events of the processes. Those of one node must be listed in their order. */
    TracedConnections(List<TracedProcess> processes) {
        processes.forEach(this::readEnds);
        for (Link link : List.copyOf(endsByLink.keySet())) {
            if (link.node() < link.peer()) {
                pairEnds(
                        takeLatest(listEnds(link.node(), link.peer()), MAX_PAIRED),
                        takeLatest(listEnds(link.peer(), link.node()), MAX_PAIRED));
            }
        }
    }

    private void readEnds(TracedProcess process) {
        for (int i = 0; i < process.events.size(); i++) {
            String kind = process.events.get(i).path("kind").asText();
            String peer = process.events.get(i).path("what").asText();
            if (kind.startsWith("link-") && peer.matches("n[0-9]{1,9}")) {
                List<End> ends = listEnds(process.node, Integer.parseInt(peer.substring(1)));
                End last = ends.isEmpty() ? null : ends.get(ends.size() - 1);
                if (last != null && last.process().equals(process) && last.closed() == End.NEVER) {
                    ends.set(ends.size() - 1, new End(process, last.opened(), i));
                }
                if (kind.equals("link-up")) {
                    ends.add(new End(process, i, End.NEVER));
                }
            }
        }
    }

    private void pairEnds(List<End> own, List<End> others) {
        double[][] best = scoreAlignments(own, others, 0);
        double bestScore = best[own.size()][others.size()] + OFFSET_PENALTY;
        for (End end : takeLatest(own, OFFSET_SAMPLES)) {
            for (End other : takeLatest(others, OFFSET_SAMPLES)) {
                double[][] scores = scoreAlignments(own, others, other.openedNanos() - end.openedNanos());
                if (scores[own.size()][others.size()] >= bestScore) {
                    best = scores;
                    bestScore = scores[own.size()][others.size()];
                }
            }
        }
        int i = own.size();
        int k = others.size();
        while (i > 0 && k > 0) {
            if (best[i][k] == best[i - 1][k]) {
                i--;
            } else if (best[i][k] == best[i][k - 1]) {
                k--;
            } else {
                peerEnds.put(own.get(--i), others.get(--k));
                peerEnds.put(others.get(k), own.get(i));
            }
        }
    }

    /**
     * Returns the table of a sequence alignment: at [i][k], the best score for pairing the first i and the first k ends
     * in their order. A pair scores 1 if both ends opened at the same time, and less the further they are apart.
     */
    private static double[][] scoreAlignments(List<End> own, List<End> others, long offsetNanos) {
        double[][] scores = new double[own.size() + 1][others.size() + 1];
        for (int i = 0; i < own.size(); i++) {
            for (int k = 0; k < others.size(); k++) {
                double secondsApart =
                        Math.abs((others.get(k).openedNanos() - own.get(i).openedNanos() - offsetNanos) / 1e9);
                double unpaired = Math.max(scores[i][k + 1], scores[i + 1][k]);
                scores[i + 1][k + 1] = Math.max(unpaired, scores[i][k] + 1 / (1 + secondsApart));
            }
        }
        return scores;
    }

    private static List<End> takeLatest(List<End> ends, int count) {
        return ends.subList(Math.max(0, ends.size() - count), ends.size());
    }

    /** Returns a process's end of the connection with a peer that was open after the given event. */
    Optional<End> findEnd(TracedProcess process, int event, int peer) {
        for (End end : listEnds(process.node, peer)) {
            if (end.process() == process && end.opened() <= event && event < end.closed()) {
                return Optional.of(end);
            }
        }
        return Optional.empty();
    }

    /** Returns the other end of a connection, if a trace shows it. */
    Optional<End> findPeerEnd(End end) {
        return Optional.ofNullable(peerEnds.get(end));
    }

    /**
     * Returns the peers' ends of the connections that a process had when its trace ended. If it had none, it may have
     * stopped while it was reconnecting, so that only its peers recorded the last connections.
     */
    List<End> findLastPeerEnds(TracedProcess process, Set<Integer> peers, long restartNanos) {
        int last = process.events.size() - 1;
        long lastNanos = process.computeCorrectedTime(last);
        List<End> paired = new ArrayList<>();
        List<End> unpaired = new ArrayList<>();
        for (int peer : peers) {
            findEnd(process, last, peer).flatMap(this::findPeerEnd).ifPresent(paired::add);
            listEnds(/* node= */ peer, /* peer= */ process.node).stream()
                    .filter(end -> !peerEnds.containsKey(end) && end.process().computeCorrectedTime(0) < lastNanos)
                    .filter(end -> lastNanos < end.openedNanos() && end.openedNanos() < restartNanos)
                    .findFirst()
                    .ifPresent(unpaired::add);
        }
        return paired.isEmpty() ? unpaired : paired;
    }

    private List<End> listEnds(int node, int peer) {
        return endsByLink.computeIfAbsent(new Link(node, peer), link -> new ArrayList<>());
    }
}
