package dev.regente.sim.core;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Brings a simulation into a steady state before time zero, for example with an elected leader. During this phase the
 * network has no faults, and nothing is checked or counted. The last {@linkplain Notice notices} that each process
 * published are repeated at time zero, so that checkers know the initial state.
 */
final class SteadyStateSetup implements Checker {
    private static final long MILLI = 1_000_000;

    private final SimulationEngine engine;
    private final Map<NodeId, Map<String, Notice>> published = new TreeMap<>();

    private SteadyStateSetup(SimulationEngine engine) {
        this.engine = engine;
    }

    /**
     * Runs the simulation until the condition holds, testing it once per virtual millisecond, and then makes that
     * moment time zero. Returns false if the condition does not hold within {@code mostNanos}, or if a violation occurs
     * before then.
     */
    static boolean runUntilSteady(SimulationEngine engine, Predicate<World> condition, long mostNanos) {
        SteadyStateSetup settling = new SteadyStateSetup(engine);
        engine.checkers.add(settling);
        try {
            for (long now = MILLI; now <= mostNanos; now += MILLI) {
                while (engine.handleNextEvent(now)) {
                    // each step is one event
                }
                if (!engine.violations.failingViolations().isEmpty()) {
                    return false;
                }
                engine.now = Math.max(engine.now, now);
                if (condition.test(engine.world)) {
                    engine.resetTimeToZero();
                    engine.nodes.all.forEach(settling::repeatNotices);
                    return true;
                }
            }
            return false;
        } finally {
            engine.checkers.remove(settling);
        }
    }

    @Override
    public void after(Occurrence o, World world) {
        if (o.kind() == Occurrence.Kind.STARTED) {
            published.put(o.node(), new LinkedHashMap<>());
        }
        for (Notice notice : o.notices()) {
            String kind = notice.getClass().getName();
            Map<String, Notice> known = published.get(o.node());
            known.remove(kind); // keeps the last notice of each kind, in the order of publication
            known.put(kind, notice);
        }
    }

    private void repeatNotices(SimNode node) {
        if (node.up) {
            List<Notice> last = new ArrayList<>(published.get(node.id).values());
            engine.scheduleAlreadyRunningEvent(node, last);
        }
    }
}
