package dev.regente.sim.stats;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The name that {@link SweepAxisPositions} had in release 0.5.
 *
 * @deprecated use {@link SweepAxisPositions}
 */
@Deprecated
public record Axis(String name, Unit unit, Map<String, Double> places, List<String> names) {

    /** @deprecated use {@link SweepAxisPositions.Unit} */
    @Deprecated
    public enum Unit {
        NONE,
        MILLIS,
        PERCENT,
        PER_SECOND;

        /** See {@link SweepAxisPositions.Unit#suffix}. */
        public String suffix() {
            return SweepAxisPositions.Unit.valueOf(name()).suffix();
        }
    }

    /** See {@link SweepAxisPositions#of}. */
    public static Axis of(String name, Collection<String> values) {
        SweepAxisPositions axis = SweepAxisPositions.of(name, values);
        return new Axis(name, Unit.valueOf(axis.unit().name()), axis.places(), axis.names());
    }
}
