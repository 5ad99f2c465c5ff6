package dev.regente.sim.core;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that a simulation is deterministic: runs it twice, side by side, and reports the first event at which the two
 * runs differ.
 */
public final class TwinRun {
    private TwinRun() {}

    /**
     * The first event at which the two runs differ.
     *
     * @param index the number of the event
     * @param one the event in the first run, formatted as a line of the trace
     * @param other the event in the second run, formatted in the same way
     * @param stream the name of the random stream from which the first run last drew a number; it shows what that
     *     random choice was for
     */
    public record Difference(long index, String one, String other, String stream) {
        @Override
        public String toString() {
            return "two runs with the same scenario and seed differ from event " + index + " on:\n  first run:  " + one
                    + "\n  second run: " + other
                    + "\nthe last random choice before the difference was for " + stream
                    + "\nCheck whether the kernel reads a clock, draws random numbers, iterates over a hash map or keeps static state.";
        }
    }

    /**
     * Creates two simulations with {@code setUp}, runs both up to the virtual time {@code untilNanos}, and returns
     * their first difference. Returns empty if the runs are identical.
     */
    public static Optional<Difference> compare(Supplier<Simulation> setUp, long untilNanos) {
        Optional<Difference> found = compare(setUp.get(), setUp.get(), untilNanos);
        if (found.isEmpty()) {
            return found;
        }
        // The nodes' states are normally hashed only at intervals, so the runs may have diverged earlier than was
        // noticed. Repeat both runs with a hash after every event, to find the exact event.
        Simulation one = setUp.get().stateAfterEveryEvent();
        Simulation other = setUp.get().stateAfterEveryEvent();
        Optional<Difference> earlier = compare(one, other, untilNanos);
        return earlier.isPresent() && earlier.get().index() <= found.get().index() ? earlier : found;
    }

    private static Optional<Difference> compare(Simulation one, Simulation other, long untilNanos) {
        while (true) {
            boolean more = one.step(untilNanos);
            boolean otherMore = other.step(untilNanos);
            if (more != otherMore || !one.hasSameFingerprintAs(other)) {
                String here = more ? last(one) : "(ended)";
                String there = otherMore ? last(other) : "(ended)";
                if (here.equals(there)) {
                    there = there
                            + " (the lines look alike: the difference is in an earlier state, in data written to disk or in a random choice)";
                }
                return Optional.of(new Difference(
                        one.last().index(), here, there, one.choices().lastAsked()));
            }
            if (!more) {
                return Optional.empty();
            }
        }
    }

    /**
     * Formats the simulation's last event as a line of the trace. If a kernel handled the event and its node is still
     * up, the kernel's state after the event is appended.
     */
    public static String last(Simulation simulation) {
        Occurrence last = simulation.last();
        String line = Trace.line(last);
        if (last.node() == null || last.part() == null || !simulation.isUp(last.node())) {
            return line;
        }
        return line + "  state: " + simulation.kernel(last.node(), last.part()).save();
    }
}
