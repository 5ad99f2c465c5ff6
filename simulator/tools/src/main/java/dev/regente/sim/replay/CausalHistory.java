package dev.regente.sim.replay;

import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.causality.CausalGraph;
import dev.regente.sim.causality.ViolationExplainer;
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

/** Explains a violation in a recorded run by describing, in numbered sentences, the events that led to it. */
public final class CausalHistory {
    private final CausalGraph causes = new CausalGraph(
            notice -> notice instanceof ElectionNotice.Elected || notice instanceof ElectionNotice.LeadUntil);
    private final ViolationExplainer story;
    private final ScenarioRun.Outcome outcome;

    private CausalHistory(ScenarioRun run, Choices choices) {
        SystemRun opened = run.open();
        story = new ViolationExplainer(causes, opened::isRoutine, notice -> notice instanceof ElectionNotice.LeadUntil);
        outcome = run.run(choices, List.of(causes, story), Long.MAX_VALUE);
    }

    /** Explains a violation, replaying the run with the system that its scenario names. */
    public static List<String> explainViolation(RunFile file, String property) {
        return explainViolation(SystemUnderTest.named(file.scenario().system()), file, property);
    }

    /**
     * Replays the run on the given system, and returns sentences that describe the events leading to the violation,
     * followed by the violation itself. {@link ViolationExplainer} writes the sentences.
     *
     * @param property the name of the violated property. It may also name a finding: a violation in a run that did not
     *     meet the algorithm's assumptions
     */
    public static List<String> explainViolation(SystemUnderTest system, RunFile file, String property) {
        CausalHistory history =
                new CausalHistory(new ScenarioRun(system, file.scenario()), Choices.replay(file.choices()));
        List<String> lines = Stream.concat(history.outcome.violations().stream(), history.outcome.findings().stream())
                .filter(each -> each.property().equals(property))
                .findFirst()
                .map(each -> history.story.explainViolation(each.node(), each.toString(), each.detail()))
                .orElseGet(() -> history.story.explainViolation(null, "not as expected: " + property, ""));
        return lines.stream().map(NodeLabels.of(file.scenario())::relabelText).toList();
    }

    /**
     * The size of a violation's causal history.
     *
     * @param past the number of events that causally precede the violation
     * @param steps the number of sentences in the explanation
     */
    record HistorySize(int past, int steps) {}

    /** Executes the run and measures the history of the given violation or, if there is none, of the whole run. */
    static HistorySize runAndMeasureHistory(ScenarioRun run, Choices choices, Optional<Violation> found) {
        CausalHistory history = new CausalHistory(run, choices);
        return found.map(each -> new HistorySize(
                        history.causes
                                .causalPastOfViolation(each.node(), each.detail())
                                .cardinality(),
                        history.story.countSteps(each.node(), each.detail())))
                .orElseGet(() -> new HistorySize(history.causes.size(), history.story.countSteps(null, "")));
    }
}
