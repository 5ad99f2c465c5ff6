package dev.regente.sim.textbook;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a textbook election exercise: who won, how many messages were sent, and how long it took. Nodes are
 * identified by the numbers that the user sees, which may start at 0.
 *
 * @param leaders the nodes that lead at the end
 * @param dissenters the running nodes that do not follow the leader; empty unless there is exactly one leader
 * @param rivals the nodes that were leader at the same time as another node, at any moment of the run
 * @param sent the number of messages of each type, without heartbeats and acknowledgements. The types are in the order
 *     in which they were first sent
 * @param delivered how many of the messages in {@code sent} reached a running node
 * @param routine the number of heartbeats and acknowledgements that were sent
 * @param turnaroundNanos for each election that has ended, the time from its start to its last message or decision
 * @param latencyNanos the network delay if it is the same for all messages; otherwise 0
 * @param unfinished whether messages were still in transit when the run ended
 * @param endless a step for each message that goes round a ring for ever
 * @param overlaps each group of {@code rivals} that led at one moment, unless it is part of a larger such group
 * @param follows each running node with the node that it follows at the end: itself if it leads, null if it follows none.
 *     Empty unless they follow different nodes, or one that is down
 */
public record ExerciseResult(
        List<Integer> leaders,
        List<Integer> dissenters,
        List<Integer> rivals,
        Map<String, Long> sent,
        long delivered,
        long routine,
        List<Long> turnaroundNanos,
        long latencyNanos,
        boolean unfinished,
        List<Round.Step> endless,
        List<List<Integer>> overlaps,
        Map<Integer, Integer> follows) {

    /** Returns whether one node leads, and all running nodes follow it. */
    public boolean allAgreeOnLeader() {
        return leaders.size() == 1 && dissenters.isEmpty();
    }

    /** Returns the number of messages sent, without heartbeats and acknowledgements. */
    public long totalMessagesSent() {
        return sent.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Converts the result to a map of plain values, for a JSON report. */
    public Map<String, Object> toReportMap() {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("leadersAtEnd", leaders);
        report.put("allAgree", allAgreeOnLeader());
        report.put("ledAtOnce", rivals);
        report.put("sent", totalMessagesSent());
        report.put("delivered", delivered);
        report.put("notCounted", routine);
        report.put(
                "turnaroundMillis",
                turnaroundNanos.stream().map(nanos -> nanos / 1e6).toList());
        report.put(
                "turnaroundLatencies",
                latencyNanos == 0
                        ? null
                        : turnaroundNanos.stream()
                                .map(nanos -> (double) nanos / latencyNanos)
                                .toList());
        return report;
    }
}
