package dev.regente.election.register;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds candidates that have ended without removing their rows: their signs of life do not grow. Reads no clock. */
final class SignsOfLife {
    private final long longestNanos;
    private Map<Long, Seen> seen = new HashMap<>();

    /** The signs of a process, and when they were first seen. */
    private record Seen(long signs, long sinceNanos) {}

    /** @param longestNanos how long the row of a living candidate may stay the same */
    SignsOfLife(long longestNanos) {
        this.longestNanos = longestNanos;
    }

    /** Returns the candidates whose rows have not changed for too long, by the clock of this node. */
    List<ListedCandidate> findEnded(List<ListedCandidate> present, long nowNanos) {
        Map<Long, Seen> now = new HashMap<>();
        List<ListedCandidate> ended = new ArrayList<>();
        for (ListedCandidate candidate : present) {
            Seen last = seen.get(candidate.identity());
            boolean isUnchanged = last != null && last.signs() == candidate.signs();
            Seen current = isUnchanged ? last : new Seen(candidate.signs(), nowNanos);
            now.put(candidate.identity(), current);
            // the row outlasts a lease that nobody could read afterwards
            if (nowNanos - current.sinceNanos() - longestNanos > candidate.leaseOnlyHereNanos()) {
                ended.add(candidate);
            }
        }
        seen = now;
        return ended;
    }
}
