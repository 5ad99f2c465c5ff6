package dev.regente.sim.textbook;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What exams ask about a run. Nodes are given by their labels.
 *
 * @param leaders the nodes that lead at the end
 * @param dissenters the running nodes that do not follow the leader, if there is exactly one
 * @param rivals the nodes that ever led at the same time as another
 * @param sent the messages of each type, without heartbeats and acknowledgements, in the order of their first use
 * @param delivered how many of them reached a running node
 * @param routine the heartbeats and acknowledgements that were sent
 * @param turnaroundNanos for each election, the time from its start to its last message or decision
 * @param latencyNanos the time that every message takes; 0 if it varies
 * @param unfinished whether messages were still under way when the run ended
 */
public record Answer(
        List<Integer> leaders,
        List<Integer> dissenters,
        List<Integer> rivals,
        Map<String, Long> sent,
        long delivered,
        long routine,
        List<Long> turnaroundNanos,
        long latencyNanos,
        boolean unfinished) {

    /** Whether one node leads, and all running nodes follow it. */
    public boolean agreed() {
        return leaders.size() == 1 && dissenters.isEmpty();
    }

    /** Returns the number of messages sent, without heartbeats and acknowledgements. */
    public long total() {
        return sent.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the answer as plain values, for a report in JSON. */
    public Map<String, Object> report() {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("leadersAtEnd", leaders);
        report.put("allAgree", agreed());
        report.put("ledAtOnce", rivals);
        report.put("sent", total());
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
