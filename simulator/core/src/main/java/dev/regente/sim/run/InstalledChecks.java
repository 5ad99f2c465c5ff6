package dev.regente.sim.run;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.property.LeaderView;
import dev.regente.sim.scenario.Expect;
import dev.regente.sim.scenario.Fault;
import dev.regente.sim.scenario.LibrarySettings;
import dev.regente.sim.scenario.Proposition;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The checkers of one run: those of the system, and one for each further check that the scenario names. A check that
 * nothing reports would be true in every run, so a scenario that names one is refused. Replays and interactive runs
 * still go ahead, and list what is not checked. The recording of an earlier release keeps the checkers that it had.
 */
final class InstalledChecks {
    private static final String MAJORITY = "bully, ring or random at the level tokens or leased";
    private static final String TIMELY =
            ", fixed members, and a network that loses nothing and whose latency is fixed or uniform, at most (timeout - heartbeat) / 3";

    /** A property, and the text of the expectation or fault that names it. */
    private record Use(String text, Proposition what) {}

    private final Scenario scenario;
    private final boolean legacy;
    private final List<Use> uses = new ArrayList<>();
    private final List<Checker> checkers = new ArrayList<>();
    private final Set<String> requested = new TreeSet<>();

    InstalledChecks(Scenario scenario, SystemRun system, LeaderView view) {
        this.scenario = scenario;
        this.legacy = LibrarySettings.isOn(scenario.cluster(), LibrarySettings.LEGACY_CHECKS);
        collectUses();
        if (system.claims().isPresent()) {
            checkers.add(new OneLeaderCheck(view));
        }
        checkers.addAll(system.checkers());
        if (!legacy) {
            uses.forEach(use -> install(use.what().name(), system, view));
        }
    }

    private void collectUses() {
        Expect.Goals goals = scenario.expect().at(scenario.cluster().safety());
        goals.always().forEach(what -> uses.add(new Use("always " + what, what)));
        goals.sometimes().forEach(what -> uses.add(new Use("sometimes " + what, what)));
        goals.eventually().forEach(goal -> uses.add(new Use(goal.toString(), goal.what())));
        goals.holdsAt().forEach(goal -> uses.add(new Use(goal.toString(), goal.what())));
        for (Expect.LeadsTo goal : goals.leadsTo()) {
            uses.add(new Use(goal.toString(), goal.from()));
            uses.add(new Use(goal.toString(), goal.to()));
        }
        for (Fault fault : scenario.faults()) {
            if (fault instanceof Fault.When when) {
                uses.add(new Use(when.text(), when.what()));
            }
        }
    }

    private void install(String property, SystemRun system, LeaderView view) {
        if (isChecked(property)) {
            return;
        }
        requested.add(property);
        if (property.equals(OneLeaderCheck.PROPERTY)) {
            checkers.add(new OneLeaderCheck(view));
            checkers.add(new ElectionRequired());
        } else {
            system.createChecker(property).ifPresent(checkers::add);
        }
    }

    /** Throws a {@link ScenarioException} if the scenario names a check that does not apply to the system. */
    void requireAll() {
        if (!legacy && LibrarySettings.skipsClassicExpectations(scenario)) {
            throw new ScenarioException("expect.classic cannot be checked: it needs cluster.safety: classic (here: "
                    + scenario.cluster().safety() + ")");
        }
        for (Use use : uses) {
            if (!legacy && !isChecked(use.what().name())) {
                throw createRefusal(use.what().name());
            }
        }
    }

    private boolean isChecked(String property) {
        if (isAboutWrites(property)) {
            return scenario.workload().app().equals(ScenarioRun.REGISTER);
        }
        return !new Proposition(property, List.of(), false).isCheck()
                || checkers.stream().anyMatch(each -> each.checkedProperties().contains(property));
    }

    private static boolean isAboutWrites(String property) {
        return property.contains("stale-write");
    }

    private ScenarioException createRefusal(String property) {
        return new ScenarioException(property + " cannot be checked: it needs " + describeRequirement(property)
                + "; change the scenario, or remove the check from it");
    }

    private String describeRequirement(String property) {
        if (isAboutWrites(property)) {
            return "workload: { app: register }";
        }
        if (!scenario.system().equals("election")) {
            return "a checker that lists it in checkedProperties(), and the system " + scenario.system() + " has none";
        }
        Scenario.Cluster cluster = scenario.cluster();
        String needed =
                switch (property) {
                    case "one-leader-per-term", "tokens-only-grow" -> "an algorithm whose leaders have terms";
                    case "ended-lead-stays-ended", "warned-before-loss" -> "database, " + MAJORITY;
                    case "leader-within-bound" -> "database, " + MAJORITY + ", and fixed members";
                    case "followed-within-bound", "no-votes-when-cut-off" -> MAJORITY + ", and fixed members";
                    case "one-leader-once-connected" -> MAJORITY + ", and a fault that changes the members";
                    case "terms-bounded", "leader-changes-bounded" -> MAJORITY + TIMELY;
                    case "undisturbed-lead" -> "bully, ring or random at the level leased" + TIMELY;
                    default -> MAJORITY;
                };
        return needed + " (here: " + cluster.algorithm() + ", "
                + (cluster.heartbeatNanos() == 0 ? "heartbeat: off" : "safety: " + cluster.safety()) + ")";
    }

    List<Checker> checkers() {
        return checkers;
    }

    /** Returns whether the check runs only because the scenario names it. */
    boolean isRequested(String property) {
        return requested.contains(property);
    }

    /** Returns the expectations whose check has not watched the whole run so far. */
    List<String> listUnchecked() {
        return uses.stream()
                .filter(use -> !isChecked(use.what().name()))
                .map(Use::text)
                .distinct()
                .toList();
    }

    /** Refuses a run in which no kernel could say who leads. A system does not tell that in advance. */
    private final class ElectionRequired implements Checker {
        private boolean hasElection;

        @Override
        public void after(Occurrence occurrence, World world) {
            hasElection |= LeaderView.PART.equals(occurrence.part());
        }

        @Override
        public void atEnd(World world) {
            if (!hasElection) {
                throw createRefusal(OneLeaderCheck.PROPERTY);
            }
        }
    }
}
