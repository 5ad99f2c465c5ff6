package dev.regente.sim.run;

import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Units;

/** The number of events after which a run counts as endless. It stops a message storm before that fills the memory. */
final class EventLimit {
    private static final long SECOND = 1_000_000_000L;
    private static final long PER_NODE_AND_SECOND = 10_000;

    private EventLimit() {}

    static long of(Scenario scenario) {
        long seconds = 1 + scenario.untilNanos() / SECOND;
        return 100_000 + PER_NODE_AND_SECOND * scenario.cluster().ids().size() * seconds;
    }

    /** Throws a {@link ScenarioException} if something repeats so often that the run cannot reach its end. */
    static void requireReachableEnd(Scenario scenario, SystemUnderTest system) {
        Scenario.Cluster cluster = scenario.cluster();
        // A run with stop may end long before until, but hardly before its warm-up and its first timeout have passed.
        long until = scenario.stop() == null
                ? scenario.untilNanos()
                : Math.min(scenario.untilNanos(), Math.max(scenario.warmUpNanos(), cluster.timeoutNanos()));
        if (cluster.heartbeatNanos() > 0 && system.hasPeriodicTimers(cluster)) {
            String key = cluster.timeoutNanos() < cluster.heartbeatNanos() ? "cluster.timeout" : "cluster.heartbeat";
            long period = Math.min(cluster.timeoutNanos(), cluster.heartbeatNanos());
            if (until / period > of(scenario)
                    && !system.findUnreadKeys(scenario).containsKey(key)) {
                throw createRefusal(key + ": " + Units.formatDuration(period), scenario);
            }
        }
        for (Fault fault : scenario.faults()) {
            Fault inner = fault instanceof Fault.When when
                    ? when.then()
                    : fault instanceof Fault.Drawn drawn ? drawn.then() : fault;
            if (inner instanceof Fault.Flap flap
                    && Math.min(flap.forNanos(), until - fault.atNanos()) / (flap.upNanos() + flap.downNanos())
                            > of(scenario) / 2) {
                throw createRefusal(fault.text(), scenario);
            }
        }
        if (scenario.workload().app().equals(ScenarioRun.REGISTER)
                && until / SECOND * scenario.workload().perSecond() > 10 * of(scenario)) {
            throw createRefusal("workload.rate: " + scenario.workload().perSecond() + "/s", scenario);
        }
    }

    private static ScenarioException createRefusal(String cause, Scenario scenario) {
        return new ScenarioException(
                cause + " repeats too often for a run of " + Units.formatDuration(scenario.untilNanos())
                        + ", which may have " + of(scenario) + " events; make it slower, or shorten until");
    }
}
