package dev.regente.sim.explore.system;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.scenario.Detector;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Relates the bounds of a search to the failure detector, so that a search does not pass by never triggering it. */
final class DetectorBounds {
    private DetectorBounds() {}

    /**
     * Returns bounds within which the scenario's oracle reports each node that is down.
     *
     * @throws ScenarioException if the user's bounds rule that out
     */
    static Bounds allowSuspicions(ScenarioCluster cluster, Bounds bounds) {
        Scenario scenario = cluster.scenario();
        Detector detector = cluster.detector();
        boolean mayErr = detector.kind() == Detector.Kind.EVENTUALLY_PERFECT;
        if (!detector.oracle() || !(mayErr || hasStoppedNodes(scenario, bounds))) {
            return bounds;
        }
        // A perfect detector has only so much to report. Mistakes need a limit: two events for each node.
        int nodes = cluster.nodes().size();
        Bounds all = bounds.or(Bounds.NONE.with(Bound.LINKS, mayErr ? 2 * nodes : -1));
        if (all.get(Bound.LINKS) == 0) {
            throw new ScenarioException(
                    "with --links 0, the failure detector of cluster.detector never suspects a node; leave --links out, or raise it");
        }
        return all;
    }

    /** Lists the ways to detect a failure that a search has not tried, each with the option that would try it. */
    static List<String> listUntriggered(Scenario scenario, KernelModel searched) {
        Bounds bounds = searched.bounds();
        boolean hasStoppedNodes = hasStoppedNodes(scenario, bounds);
        Detector.Kind kind = searched.cluster().detector().kind();
        if (kind == Detector.Kind.PERFECT && !hasStoppedNodes) {
            return List.of("cluster.detector: it suspects nobody, because no node crashes; add --crashes 1");
        }
        List<String> untriggered = new ArrayList<>();
        if (kind == Detector.Kind.TIMEOUT && hasStoppedNodes && AlgorithmCatalog.usesUserKernel(scenario.cluster())) {
            if (bounds.get(Bound.TIMERS) == 0) {
                untriggered.add("failure detection by timers: none expires; raise --timers");
            }
            if (bounds.get(Bound.TICKS) == 0 && searched.wasClockRead()) {
                untriggered.add(
                        "failure detection by the clock, if your kernel has it: the clocks stand still; add --ticks 3");
            }
        }
        return untriggered;
    }

    private static boolean hasStoppedNodes(Scenario scenario, Bounds bounds) {
        return !scenario.cluster().down().isEmpty()
                || Stream.of(Bound.CRASHES, Bound.WIPES, Bound.RETURNS).anyMatch(bound -> bounds.get(bound) != 0);
    }
}
