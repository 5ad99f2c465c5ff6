package dev.regente.sim.sweep;

import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.NodeLabels;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.scenario.ScenarioException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the faults and expectations that have acted in none of a command's runs. Not thread-safe. */
public final class IdleLines {
    private final Map<String, String> reasons = new LinkedHashMap<>();
    private final Set<String> acted = new HashSet<>(); // only used for lookups

    /** Throws a {@link ScenarioException} if the scenario has a line that no run can put to the test. */
    public static void requireNoneInAdvance(Scenario scenario) {
        IdleLines lines = new IdleLines();
        lines.addInAdvance(new ScenarioRun(scenario), scenario);
        lines.requireNone();
    }

    /** Adds what is known of a scenario before it runs. */
    void addInAdvance(ScenarioRun run, Scenario scenario) {
        add(run, scenario, run.findIdleLines());
    }

    /** Adds a finished run. One that a violation has cut short says nothing. */
    public void add(ScenarioRun run, ScenarioRun.Outcome outcome) {
        if (outcome.violations().isEmpty()) {
            add(run, outcome.scenario(), outcome.idleLines());
        }
    }

    private void add(ScenarioRun run, Scenario scenario, Map<String, String> idle) {
        NodeLabels labels = NodeLabels.of(scenario);
        idle.forEach((line, why) -> reasons.putIfAbsent(labels.relabelText(line), labels.relabelText(why)));
        run.listLines().stream()
                .filter(line -> !idle.containsKey(line))
                .map(labels::relabelText)
                .forEach(acted::add);
    }

    /** Returns a message for each line that has acted in no run. */
    public List<String> describe() {
        return reasons.entrySet().stream()
                .filter(each -> !acted.contains(each.getKey()))
                .map(each -> describe(each.getKey(), each.getValue()))
                .toList();
    }

    static String describe(String line, String why) {
        return "NOT CHECKED in any run: " + line + "; " + why;
    }

    void requireNone() {
        List<String> messages = describe();
        if (!messages.isEmpty()) {
            throw new ScenarioException(String.join("\n", messages));
        }
    }
}
