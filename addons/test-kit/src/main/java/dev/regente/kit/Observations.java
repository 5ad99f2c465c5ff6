package dev.regente.kit;

import java.util.Set;
import net.jqwik.api.statistics.Statistics;

/**
 * The situations that occurred in a simulation run, such as a leader crash. A jqwik property can use this class to
 * verify that its tries cover the situations that the property is meant to test. Immutable.
 */
public final class Observations {

    /** The result of a try that only replayed a recorded run. It is left out of the statistics. */
    static final Observations OF_REPLAY = new Observations(Set.of(), false);

    private final Set<Observation> seen;
    private final boolean counts;

    Observations(Set<Observation> seen, boolean counts) {
        this.seen = Set.copyOf(seen);
        this.counts = counts;
    }

    /** Returns whether the given situation occurred in the run. */
    public boolean has(Observation observation) {
        return seen.contains(observation);
    }

    /**
     * Returns whether the given situation did not occur. Always returns false for a replayed run, which is not
     * observed.
     */
    boolean lacks(Observation observation) {
        return counts && !has(observation);
    }

    /**
     * Adds the run to jqwik's statistics, and makes the property fail after its last try unless {@code observation}
     * occurred in at least {@code percent} percent of the tries. Call this method in every try of a {@code @Property}.
     */
    public Observations cover(Observation observation, double percent) {
        if (!(percent >= 0 && percent <= 100)) {
            throw new IllegalArgumentException("the percentage must be from 0 to 100, not " + percent);
        }
        if (counts) {
            Statistics.label(observation.name()).collect(has(observation)).coverage(coverage -> coverage.check(true)
                    .percentage(share -> share >= percent));
        }
        return this;
    }

    @Override
    public String toString() {
        return seen.stream().sorted().toList().toString();
    }
}
