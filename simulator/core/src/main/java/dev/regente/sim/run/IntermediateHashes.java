package dev.regente.sim.run;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Fingerprint;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Hashes that were taken at intervals while a simulated run was recorded. If a replay of the run behaves differently,
 * they show at which event and in which aspect it diverges.
 *
 * @param apart a separate fingerprint for each aspect of the run's events (their times, their nodes and so on), in the
 *     order of {@link Fingerprint#INGREDIENTS}; empty if not recorded
 * @param every the number of events between two hashes
 * @param hashes the lowest 32 bits of the run's fingerprint after each interval; the last hash is taken after the last
 *     event
 */
public record IntermediateHashes(List<Fingerprint> apart, int every, List<Integer> hashes) {
    /** The value for a run that was recorded without intermediate hashes. */
    public static final IntermediateHashes NONE = new IntermediateHashes(List.of(), 1, List.of());

    private static final int MAX_HASHES = 512;
    private static final List<String> NAMES =
            List.of("times", "nodes", "kinds of events", "messages and timers", "effects", "states");

    /** Makes defensive copies. */
    public IntermediateHashes {
        apart = List.copyOf(apart);
        hashes = List.copyOf(hashes);
    }

    /** Collects the intermediate hashes of a run. */
    public static final class Recorder implements Checker {
        private Simulation simulation;
        private int[] hashes = new int[256];
        private int size;

        /** Attaches the recorder to a simulation. Must be called before the first event. */
        public void attachTo(Simulation of) {
            simulation = of;
            of.ingredientsApart();
        }

        @Override
        public void after(Occurrence o, World world) {
            if (size == hashes.length) {
                hashes = Arrays.copyOf(hashes, Math.multiplyExact(size, 2));
            }
            hashes[size++] = (int) simulation.fingerprint().low();
        }

        /** Returns the collected hashes. Call this method after the run has ended. */
        public IntermediateHashes build() {
            int every = Math.max(1, (size + MAX_HASHES - 1) / MAX_HASHES);
            List<Integer> kept = new ArrayList<>();
            for (int end = every; end < size + every; end += every) {
                kept.add(hashes[Math.min(end, size) - 1]);
            }
            return new IntermediateHashes(simulation.apart(), every, kept);
        }

        /**
         * Describes the first event at which this run differs from {@code recorded}. If the recording does not have a
         * hash for every event, the description gives a range of events. Returns empty if all recorded hashes match.
         */
        public Optional<String> describeFirstDifference(IntermediateHashes recorded) {
            for (int i = 0; i < recorded.hashes().size(); i++) {
                int from = i * recorded.every();
                int to = Math.min(from + recorded.every(), size) - 1;
                boolean same = from < size && hashes[to] == recorded.hashes().get(i);
                if (!same) {
                    return Optional.of(
                            from >= size
                                    ? "the run now ends before event " + from
                                    : from == to
                                            ? "event " + from + " is the first that differs"
                                            : "the first event that differs is among the events " + from + " to " + to);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * Describes in one sentence which aspects of the events (times, nodes and so on) differ between this recording and
     * the run {@code now}. The result is empty if either run lacks the separate fingerprints.
     */
    public Optional<String> describeDifferingAspects(IntermediateHashes now) {
        if (apart.isEmpty() || now.apart.isEmpty()) {
            return Optional.empty();
        }
        List<String> same = new ArrayList<>();
        List<String> other = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++) {
            (apart.get(i).equals(now.apart.get(i)) ? same : other).add(NAMES.get(i));
        }
        return Optional.of("what differs: " + joinNames(other) + "; unchanged: " + joinNames(same));
    }

    private static String joinNames(List<String> names) {
        return names.isEmpty() ? "nothing" : String.join(", ", names);
    }
}
