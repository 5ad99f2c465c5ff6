package dev.regente.sim.scenario;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A parameter sweep, which runs a scenario many times with different settings. Each axis is a scenario key with a list
 * of values to try. The scenario is run for every combination of these values, and each combination is run with every
 * seed.
 *
 * @param axes the swept keys in the order of the scenario file; the last axis varies fastest
 * @param firstSeed the first seed
 * @param lastSeed the last seed, inclusive
 */
public record Sweep(List<Axis> axes, long firstSeed, long lastSeed) {
    /** The default: no axes, and the seeds 0 to 99. */
    public static final Sweep NONE = new Sweep(List.of(), 0, 99);

    /**
     * One scenario key, with the values that the sweep tries for it.
     *
     * @param key the scenario key, written as for {@code --set}
     * @param values the values, written as for {@code --set}
     * @param names the labels of the values in results; the values themselves if the scenario gives no names
     */
    public record Axis(String key, List<String> values, List<String> names) {
        /** Creates an axis whose values are also their own labels in results. */
        public Axis(String key, List<String> values) {
            this(key, values, values);
        }

        /** Makes defensive copies; rejects an axis without values or with repeated ones. */
        public Axis {
            values = List.copyOf(values);
            names = List.copyOf(names);
            if (values.isEmpty()) {
                throw new ScenarioException("sweep: " + key + " has no values");
            }
            if (key.equals("seed")) {
                throw new ScenarioException(
                        "sweep: \"seed\" cannot be swept like other keys; write seeds: 0..999 to run every combination with each of those seeds");
            }
            Set<String> seen = new HashSet<>(); // never iterated: its order is undefined
            for (String value : values) {
                if (!seen.add(value)) {
                    // A repeated value would make identical runs count as independent results.
                    throw new ScenarioException("sweep: " + key + " has the value " + value + " twice");
                }
            }
        }

        /**
         * Returns the text that is hashed to identify the sweep. The format for axes without names must stay as it
         * is, so that existing hashes remain valid.
         */
        @Override
        public String toString() {
            return "Axis[key=" + key + ", values=" + values + (names.equals(values) ? "]" : ", names=" + names + "]");
        }

        /** Returns the full path of the key, even if it was abbreviated. */
        private String resolveFullKey() {
            try {
                return String.join(".", ScenarioFormat.resolvePath(key));
            } catch (ScenarioException e) {
                return key; // the error is reported when the scenarios are created
            }
        }
    }

    /**
     * Makes a defensive copy; rejects an empty range of seeds, and a key that appears on two axes, because one axis
     * would override the other.
     */
    public Sweep {
        axes = List.copyOf(axes);
        Set<String> keys = new HashSet<>(); // never iterated: its order is undefined
        for (Axis axis : axes) {
            if (!keys.add(axis.resolveFullKey())) {
                throw new ScenarioException(
                        "sweep: " + axis.resolveFullKey() + " is given twice; put all its values in one list");
            }
        }
        if (firstSeed < 0 || lastSeed < firstSeed) {
            throw new ScenarioException("sweep: seeds must be a range from a smaller to a larger number, like 0..999");
        }
    }

    /** Returns the number of combinations of axis values. Each combination is called a point of the sweep. */
    public long points() {
        long points = 1;
        for (Axis axis : axes) {
            points = Math.multiplyExact(points, axis.values().size());
        }
        return points;
    }

    /** Returns the number of seeds with which each combination is run. */
    public long seeds() {
        return lastSeed - firstSeed + 1;
    }
}
