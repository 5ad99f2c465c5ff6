package dev.regente.election.protocol;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Roster;

/** The times of scripted tests, which are easy to calculate with: a timeout and a lease of 500 ms, and a drift of 1 %. */
public final class RoundTimes {
    private static final long MILLI = 1_000_000;

    private RoundTimes() {}

    public static ElectionSettings settings(NodeId self, Roster roster, SafetyLevel safety) {
        return ElectionSettings.of(self, roster, safety)
                .withTimes(100 * MILLI, 500 * MILLI, 500 * MILLI)
                .withDriftPpm(10_000);
    }
}
