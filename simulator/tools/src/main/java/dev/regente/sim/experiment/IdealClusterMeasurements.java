package dev.regente.sim.experiment;

import dev.regente.sim.core.Traffic;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun.Purpose;
import dev.regente.sim.stats.RunReport;

/**
 * The measurements of one run of an {@link IdealCluster} (a cluster under textbook assumptions). Times are in
 * milliseconds. By default each message takes one millisecond, so a time is also a number of message delays.
 */
record IdealClusterMeasurements(ScenarioRun.Outcome outcome) {
    /** Returns the number of messages sent to elect a leader and to announce it. */
    double totalMessages() {
        return (double) RunReport.countMessages(outcome, Traffic.Count::sent, Purpose.ELECTION, Purpose.ANNOUNCE);
    }

    /** Returns the number of messages sent to elect a leader, without the announcements. */
    double electionMessages() {
        return (double) RunReport.countMessages(outcome, Traffic.Count::sent, Purpose.ELECTION);
    }

    /** Returns how many of the {@link #totalMessages} reached a running node. */
    double deliveredMessages() {
        return (double) RunReport.countMessages(outcome, Traffic.Count::delivered, Purpose.ELECTION, Purpose.ANNOUNCE);
    }

    /** Returns a numeric value from the run's report, such as {@code electedAtMillis}. */
    double readNumber(String key) {
        return ((Number) outcome.report().get(key)).doubleValue();
    }
}
