package dev.regente.sim.explore.system;

import dev.regente.sim.algorithm.AlgorithmCatalog;
import dev.regente.sim.explore.Bound;
import dev.regente.sim.explore.Bounds;
import dev.regente.sim.explore.Network;
import dev.regente.sim.explore.kernel.KernelModel;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.PropertyType;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioFormat;
import dev.regente.sim.scenario.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Describes which expectations of a scenario an exploration (a run of the model checker) checks, and which parts of the
 * scenario it ignores.
 *
 * @param checked the expectations that the exploration checks
 * @param unchecked the other expectations, each prefixed with its scenario key, such as {@code expect.always}
 * @param unused the keys that the scenario sets and the search does not use
 */
public record ExplorationCoverage(Expect.Goals checked, List<String> unchecked, List<String> unused) {

    /** The coverage of a system that has no scenario. */
    static final ExplorationCoverage NONE = new ExplorationCoverage(Expect.Goals.NONE, List.of(), List.of());

    private static final List<String> UNUSED =
            List.of("until", "warm-up", "stop", "network", "clocks", "storage", "faults", "workload", "sweep");

    /**
     * Determines what an exploration within the given bounds covers. Only expectations that satisfy {@code wanted} are
     * checked.
     */
    static ExplorationCoverage of(Scenario scenario, Bounds bounds, Predicate<Proposition> wanted) {
        Scenario.Cluster cluster = scenario.cluster();
        boolean resized = bounds.get(Bound.NODES) > 0;
        boolean faultFree = scenario.faults().isEmpty()
                && bounds.network() != Network.SET
                && Stream.of(
                                Bound.CRASHES,
                                Bound.LOSSES,
                                Bound.DUPLICATES,
                                Bound.WIPES,
                                Bound.RETURNS,
                                Bound.LINKS,
                                Bound.TICKS)
                        .allMatch(bound -> bounds.get(bound) == 0);
        Expect.Goals all = scenario.expect().at(cluster.safety());
        // If --nodes resizes the cluster, expectations that name a node no longer apply.
        Expect.Goals checked = ExpectationChecks.selectCheckable(
                all,
                wanted.and(what -> !resized || what.named().isEmpty())
                        .and(what -> !what.name().equals(PropertyType.ACKS_ONLY_GROW.key()) || hasVoters(scenario)),
                faultFree);
        List<String> unchecked = new ArrayList<>();
        all.always().stream()
                .filter(what -> !checked.always().contains(what))
                .forEach(what -> unchecked.add("expect.always: " + what));
        all.eventually().stream()
                .filter(goal -> !checked.eventually().contains(goal))
                .forEach(goal -> unchecked.add("expect.eventually: " + goal.what()));
        if (LibrarySettings.skipsClassicExpectations(scenario)) {
            unchecked.add("expect.classic, which needs cluster.safety: classic");
        } else if (scenario.expect().isOnlyForOtherLevels(cluster.safety())) {
            unchecked.add("expect, all of which is for other levels than cluster.safety: " + cluster.safety());
        }
        all.leadsTo().forEach(goal -> unchecked.add("expect.leads-to: " + goal));
        all.sometimes().forEach(goal -> unchecked.add("expect.sometimes: " + goal));
        all.leaderAt().forEach(goal -> unchecked.add("expect.leader-at: " + goal));
        all.holdsAt().forEach(goal -> unchecked.add("expect.holds-at: " + goal));
        List<String> unused = new ArrayList<>(UNUSED);
        unused.addAll(ScenarioCluster.takesDetector(scenario) ? List.of() : List.of("cluster.detector"));
        unused.addAll(cluster.shuffled() ? List.of() : List.of("seed"));
        unused.addAll(resized ? List.of("cluster.ids", "cluster.down", "cluster.starters") : List.of());
        unused.addAll(
                resized || ScenarioModelFactory.confirmsLeaders(scenario)
                        ? List.of("cluster.initial-leader")
                        : List.of());
        return new ExplorationCoverage(
                checked, List.copyOf(unchecked), ScenarioFormat.findNonDefaultKeys(scenario, unused));
    }

    private static boolean hasVoters(Scenario scenario) {
        return ScenarioModelFactory.confirmsLeaders(scenario)
                && !scenario.cluster().algorithm().equals("database");
    }

    ExplorationCoverage afterSearch(Scenario scenario, KernelModel searched) {
        List<Proposition> always = new ArrayList<>();
        List<String> more = new ArrayList<>(unchecked);
        AlgorithmCatalog.addKnownEvents(scenario.cluster(), searched.evidence());
        for (Proposition what : checked.always()) {
            Optional<String> why = what.subjects().contains(Subject.TERM) && searched.hasOnlyLeadersWithoutTerm()
                    ? Optional.of(Subject.TERM.describeAbsence())
                    : searched.evidence().explainUntested(what, scenario.cluster());
            if (why.isPresent()) {
                more.add("expect.always: " + what + " (" + why.get() + ")");
            } else {
                always.add(what);
            }
        }
        List<Expect.Eventually> eventually = checked.eventually();
        if (!searched.hasFiniteRun()) {
            eventually.forEach(goal -> more.add("expect.eventually: " + goal.what()
                    + " (it is checked at the end of a run, and the search found no run that ends)"));
            eventually = List.of();
        }
        more.addAll(DetectorBounds.listUntriggered(scenario, searched));
        return new ExplorationCoverage(
                new Expect.Goals(always, eventually, List.of(), List.of(), List.of(), List.of()), more, unused);
    }
}
