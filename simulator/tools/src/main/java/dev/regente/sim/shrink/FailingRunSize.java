package dev.regente.sim.shrink;

import java.util.Comparator;
import java.util.Locale;

/**
 * The size of a failing run, which the shrinker minimizes. Two sizes are compared first by {@code nodes}, then by
 * {@code faults}, and so on in the order below. Only {@code past} is left out of the comparison.
 *
 * @param nodes the number of nodes in the cluster
 * @param faults the number of faults in the scenario, where each rule for random faults counts as {@link
 *     #RANDOM_FAULT_WEIGHT}
 * @param settings the number of scenario settings that do not have their simplest value
 * @param steps the number of sentences in the explanation of the violation
 * @param unusual the number of random choices that do not have their simplest value, such as the choice to lose a
 *     message
 * @param events the number of events in the run
 * @param past the number of events that causally precede the violation (Lamport's happened-before relation)
 * @param untilNanos the length of the run
 */
public record FailingRunSize(
        int nodes, int faults, int settings, int steps, int unusual, long events, int past, long untilNanos)
        implements Comparable<FailingRunSize> {
    /**
     * The number of faults that one rule for generating random faults counts as. The number is large, so that the
     * shrinker prefers a scenario that lists its faults explicitly.
     */
    public static final int RANDOM_FAULT_WEIGHT = 1_000;

    private static final Comparator<FailingRunSize> ORDER = Comparator.comparingInt(FailingRunSize::nodes)
            .thenComparingInt(FailingRunSize::faults)
            .thenComparingInt(FailingRunSize::settings)
            .thenComparingInt(FailingRunSize::steps)
            .thenComparingInt(FailingRunSize::unusual)
            .thenComparingLong(FailingRunSize::events)
            .thenComparingLong(FailingRunSize::untilNanos);

    @Override
    public int compareTo(FailingRunSize other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        int chance = faults / RANDOM_FAULT_WEIGHT;
        return String.format(
                Locale.ROOT,
                "%s, %s%s, %s, %s, %d events (%d of them led to the violation), %.3f s of virtual time",
                pluralize(nodes, "node"),
                pluralize(faults % RANDOM_FAULT_WEIGHT, "fault"),
                chance == 0 ? "" : " and " + pluralize(chance, "random-fault rule"),
                pluralize(unusual, "unusual choice"),
                pluralize(steps, "step"),
                events,
                past,
                untilNanos / 1e9);
    }

    /** Formats only the numbers of nodes and faults, such as "3 nodes, 1 fault". */
    public String toShortString() {
        return toShortString(faults % RANDOM_FAULT_WEIGHT + faults / RANDOM_FAULT_WEIGHT);
    }

    /** Formats the number of nodes and a given number of faults, such as those that began before the violation. */
    public String toShortString(int faultCount) {
        return pluralize(nodes, "node") + ", " + pluralize(faultCount, "fault");
    }

    private static String pluralize(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }
}
