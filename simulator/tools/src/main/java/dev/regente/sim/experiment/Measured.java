package dev.regente.sim.experiment;

import dev.regente.sim.core.Traffic;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun.Purpose;
import dev.regente.sim.stats.RunReport;

/**
 * The measurements of one run of an {@link IdealCluster}. Times are in milliseconds, and each message takes one
 * millisecond.
 */
record Measured(ScenarioRun.Outcome outcome) {
    /** The number of messages sent to elect and to announce a leader. */
    double totalMessages() {
        return (double) RunReport.count(outcome, Traffic.Count::sent, Purpose.ELECTION, Purpose.ANNOUNCE);
    }

    /** The number of messages sent to elect a leader. */
    double electionMessages() {
        return (double) RunReport.count(outcome, Traffic.Count::sent, Purpose.ELECTION);
    }

    /** The number of messages of {@link #totalMessages} that reached a running node. */
    double deliveredMessages() {
        return (double) RunReport.count(outcome, Traffic.Count::delivered, Purpose.ELECTION, Purpose.ANNOUNCE);
    }

    /** Returns a numeric value from the run's report, such as {@code electedAtMillis}. */
    double number(String key) {
        return ((Number) outcome.report().get(key)).doubleValue();
    }
}
