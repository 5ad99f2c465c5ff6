package dev.regente.bench.election;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the leadership intervals that processes report, and finds duplicate fencing tokens and overlapping leaders.
 * Thread-safe.
 */
final class LeadershipHistory {
    /**
     * An interval during which a process was certainly the leader.
     *
     * @param process the id of the node and how often it has been started, such as {@code 2.1} for the first start of
     *     node 2
     */
    record Lead(String process, long token, long fromNanos, long untilNanos) {}

    private final List<Lead> leads = new ArrayList<>();
    private final Map<Long, String> holders = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    synchronized void recordElection(String process, long token) {
        String earlier = holders.putIfAbsent(token, process);
        if (earlier != null && !earlier.equals(process)) {
            violations.add(
                    "token " + token + " was issued twice: to process " + earlier + " and to process " + process);
        }
    }

    synchronized void recordInterval(Lead lead) {
        leads.add(lead);
    }

    /** Returns the process that was the leader most recently, or an empty string if no process has led. */
    synchronized String lastLeader() {
        return leads.isEmpty() ? "" : leads.get(leads.size() - 1).process();
    }

    /** Returns the number of distinct tokens that were issued. */
    synchronized int tokenCount() {
        return holders.size();
    }

    /**
     * Returns a description of each violation.
     *
     * @param oneAtATime whether overlapping intervals of two processes are a violation
     */
    synchronized List<String> findViolations(boolean oneAtATime) {
        List<String> all = new ArrayList<>(violations);
        if (oneAtATime) {
            List<Lead> sorted = new ArrayList<>(leads);
            sorted.sort(Comparator.comparingLong(Lead::fromNanos));
            Lead last = null;
            for (Lead lead : sorted) {
                if (last != null && !last.process().equals(lead.process()) && lead.fromNanos() < last.untilNanos()) {
                    all.add("two processes were the leader at the same time: " + last + " and " + lead);
                }
                last = last == null || lead.untilNanos() > last.untilNanos() ? lead : last;
            }
        }
        return all;
    }
}
