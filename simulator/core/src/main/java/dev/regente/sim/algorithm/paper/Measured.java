package dev.regente.sim.algorithm.paper;

import dev.regente.election.kernel.Notice;

/**
 * A measurement that a simulated algorithm publishes, such as the length of a phase. For each name, the report of a run
 * shows the mean of the values from all nodes, under the key {@code measured.NAME}.
 *
 * @param name the name in the report; for a duration it ends in {@code Millis}
 * @param value the value, in the unit that {@code name} indicates
 */
public record Measured(String name, double value) implements Notice {

    /** Rejects NaN and infinite values, which would make the mean meaningless. */
    public Measured {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(
                    "the measurement " + name + " is " + value + ", but must be a finite number");
        }
    }
}
