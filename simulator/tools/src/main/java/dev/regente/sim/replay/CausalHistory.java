package dev.regente.sim.replay;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.causality.CausalGraph;
import dev.regente.sim.causality.CausalStory;
import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Violation;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.run.SystemRun;
import dev.regente.sim.run.SystemUnderTest;
import dev.regente.sim.scenario.NodeLabels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The causal history of a violation in a recorded run, in numbered sentences. */
public final class CausalHistory {
    private final CausalGraph causes = new CausalGraph(
            notice -> notice instanceof ElectionNotice.Elected || notice instanceof ElectionNotice.LeadUntil);
    private final CausalStory story;
    private final ScenarioRun.Outcome outcome;

    private CausalHistory(ScenarioRun run, Choices choices) {
        SystemRun opened = run.open();
        story = new CausalStory(causes, opened::isRoutine, notice -> notice instanceof ElectionNotice.LeadUntil);
        outcome = run.run(choices, List.of(causes, story), Long.MAX_VALUE);
    }

    /** Returns the history of a run with the system of its scenario. */
    public static List<String> of(RunFile file, String property) {
        return of(SystemUnderTest.named(file.scenario().system()), file, property);
    }

    /**
     * Returns the events that led to the violation, and the violation; see {@link CausalStory}.
     *
     * @param property the name of the property that was violated or found
     */
    public static List<String> of(SystemUnderTest system, RunFile file, String property) {
        CausalHistory history =
                new CausalHistory(new ScenarioRun(system, file.scenario()), Choices.replay(file.choices()));
        List<String> lines = Stream.concat(history.outcome.violations().stream(), history.outcome.findings().stream())
                .filter(each -> each.property().equals(property))
                .findFirst()
                .map(each -> history.story.of(each.node(), each.toString(), each.detail()))
                .orElseGet(() -> history.story.of(null, "not as expected: " + property, ""));
        return lines.stream().map(NodeLabels.of(file.scenario())::text).toList();
    }

    /**
     * The size of a history.
     *
     * @param past events in the causal past
     * @param steps the numbered sentences
     */
    record HistorySize(int past, int steps) {}

    /** Returns the size of the history of a violation; without one, that of the whole run. */
    static HistorySize measure(ScenarioRun run, Choices choices, Optional<Violation> found) {
        CausalHistory history = new CausalHistory(run, choices);
        return found.map(each -> new HistorySize(
                        history.causes.pastOf(each.node(), each.detail()).cardinality(),
                        history.story.steps(each.node(), each.detail())))
                .orElseGet(() -> new HistorySize(history.causes.size(), history.story.steps(null, "")));
    }
}
