package dev.regente.sim.shrink;

import java.util.Comparator;
import java.util.Locale;

/**
 * The size of a failing run, which the shrinker minimizes. Sizes are compared component by component, in order; {@code
 * past} is ignored.
 *
 * @param nodes in the cluster
 * @param faults in the scenario; a random one counts as a thousand
 * @param settings of the scenario that do not have their simplest value
 * @param steps in the explanation of the violation
 * @param unusual choices that do not have their simplest value, such as a lost message
 * @param events of the run
 * @param past the events that happened before the violation (in the sense of Lamport)
 * @param untilNanos the length of the run
 */
public record Size(int nodes, int faults, int settings, int steps, int unusual, long events, int past, long untilNanos)
        implements Comparable<Size> {
    /** The weight of a random fault. */
    public static final int RANDOM_FAULT_WEIGHT = 1_000;

    private static final Comparator<Size> ORDER = Comparator.comparingInt(Size::nodes)
            .thenComparingInt(Size::faults)
            .thenComparingInt(Size::settings)
            .thenComparingInt(Size::steps)
            .thenComparingInt(Size::unusual)
            .thenComparingLong(Size::events)
            .thenComparingLong(Size::untilNanos);

    @Override
    public int compareTo(Size other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        int chance = faults / RANDOM_FAULT_WEIGHT;
        return String.format(
                Locale.ROOT,
                "%s, %s%s, %s, %s of %d events of which %d led to it, %.3f s",
                count(nodes, "node"),
                count(faults % RANDOM_FAULT_WEIGHT, "fault"),
                chance == 0 ? "" : " and " + chance + " by chance",
                count(unusual, "unusual choice"),
                count(steps, "step"),
                events,
                past,
                untilNanos / 1e9);
    }

    /** Returns only the nodes and the faults. */
    public String brief() {
        return count(nodes, "node") + ", "
                + count(faults % RANDOM_FAULT_WEIGHT + faults / RANDOM_FAULT_WEIGHT, "fault");
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }
}
