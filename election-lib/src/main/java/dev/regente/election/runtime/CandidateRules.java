package dev.regente.election.runtime;

import dev.regente.election.lease.Candidate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Decides which candidates in a lease store's list have compatible settings, and which have died without leaving the
 * list. Reads no clock.
 */
final class CandidateRules {
    private static final Pattern LEASE = Pattern.compile(", (?:lease \\d{1,16} (?:ms|ns)|clock drift \\d{1,6} ppm)");

    private final long silenceNanos;
    private Map<Long, Seen> seen = new HashMap<>();

    /** The heartbeat count of a process, and when that count was first seen. */
    private record Seen(long heartbeats, long sinceNanos) {}

    /** Creates the rules. A candidate is considered dead if its entry is unchanged for {@code silenceNanos}. */
    CandidateRules(long silenceNanos) {
        this.silenceNanos = silenceNanos;
    }

    /**
     * Returns whether two processes can take part in the same election, which requires equal settings. Only their lease
     * durations and drift bounds may differ.
     */
    static boolean areCompatible(Candidate one, Candidate other) {
        String withoutLease = LEASE.matcher(one.settings()).replaceAll("");
        return withoutLease.equals(LEASE.matcher(other.settings()).replaceAll(""));
    }

    /**
     * Records the heartbeat count of each candidate, and returns the candidates whose count has not changed for too
     * long, by the clock of this node.
     */
    List<Candidate> recordHeartbeatsAndFindDead(List<Candidate> present, long nowNanos) {
        Map<Long, Seen> now = new HashMap<>();
        List<Candidate> dead = new ArrayList<>();
        for (Candidate candidate : present) {
            Seen last = seen.get(candidate.identity());
            boolean isUnchanged = last != null && last.heartbeats() == candidate.heartbeats();
            Seen current = isUnchanged ? last : new Seen(candidate.heartbeats(), nowNanos);
            now.put(candidate.identity(), current);
            if (nowNanos - current.sinceNanos() > silenceNanos) {
                dead.add(candidate);
            }
        }
        seen = now;
        return dead;
    }
}
