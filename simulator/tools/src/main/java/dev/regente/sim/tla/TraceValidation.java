package dev.regente.sim.tla;

import dev.regente.sim.core.Checker;
import dev.regente.sim.run.ScenarioRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks that simulated runs are behaviours of a TLA+ model (trace validation). All runs are checked in a single
 * process of the model checker TLC. A mapping (another TLA+ module) translates the events of a run into steps of the
 * model. {@code docs/spec/trace/Validation.tla} describes the method.
 */
public final class TraceValidation {
    static final String MODULE = "Validation";

    private static final Pattern PROGRESS =
            Pattern.compile("(?m)^\"run \\d+ event (\\d+) steps (\\d+) moves (\\d+) refused (\\d+) extra \\{(.*?)}"
                    + " before (.*) ### after (.*)\"\\r?$");
    private static final Pattern ERROR =
            Pattern.compile("(?m)^(Error:|\\*\\*\\* ?(Parse )?Error|Semantic error|Lexical|Cannot find)");
    private static final int ERROR_LINES = 15;

    /** How a run compares with the model. */
    public enum Result {
        /** The run is a behaviour of the model. */
        ACCEPTED,
        /** One of the run's events does not correspond to any step of the model. */
        REJECTED,
        /**
         * The run is a behaviour of the model up to a fault that the model does not describe. The rest was not checked.
         */
        INCOMPLETE,
        /**
         * The run matches the model, but the match proves nothing, because the model did not have to take a single step
         * for any of the runs.
         */
        VACUOUS
    }

    /**
     * The verdict on a run.
     *
     * @param events the number of accepted events, not counting events that are irrelevant to the model
     * @param steps the smallest number of state-changing model steps that explain these events
     * @param lines an explanation of why the run was not accepted; empty if it was accepted
     * @param violation the first property or expectation that the simulator found violated, or null if there was none
     */
    public record Verdict(String name, Result result, int events, int steps, List<String> lines, String violation) {}

    /**
     * The recorded events of one run. {@code outside} says where and why recording stopped at a fault that the model
     * does not describe; it is null if the whole run was recorded.
     */
    private record RecordedRun(String name, List<TlaTraceRecorder.Event> events, String outside, String violation) {}

    private final TlaTraceMapping mapping;
    private final List<RecordedRun> runs = new ArrayList<>();
    private final Map<String, Long> limits = new TreeMap<>();
    private long events;
    private String extraSteps = "";

    /** Creates a validation without runs. */
    public TraceValidation(TlaTraceMapping mapping) {
        this.mapping = mapping;
    }

    /**
     * Executes a run and records its events for the next call of {@link #check}.
     *
     * @param simulation a function that executes the run with the given checker attached, and returns the outcome
     */
    public void recordRun(String name, Function<Checker, ScenarioRun.Outcome> simulation) {
        TlaTraceRecorder recording = mapping.recordings().get();
        ScenarioRun.Outcome outcome = simulation.apply(recording);
        String violation = outcome.held() ? null : outcome.firstFailure();
        RecordedRun run = new RecordedRun(
                name, recording.finishRecording(), recording.stopReason().orElse(null), violation);
        events += 1 + run.events().size();
        if (events > TlaTraceRecorder.MAX_EVENTS) {
            throw new IllegalArgumentException("with " + name + " there are more than " + TlaTraceRecorder.MAX_EVENTS
                    + " events to validate; use fewer seeds at a time");
        }
        runs.add(run);
        recording.requiredConstants().forEach((constant, limit) -> limits.merge(constant, limit, Math::max));
    }

    /**
     * Writes the modules to a directory, runs TLC there, and returns a verdict for each run.
     *
     * @param onProgress receives a progress line several times a second
     * @throws IllegalArgumentException if TLC reports an error, such as one in a user's mapping
     */
    public List<Verdict> check(Tlc tlc, Path directory, Consumer<Supplier<String>> onProgress) throws IOException {
        writeModules(directory);
        String output = tlc.run(directory, MODULE, onProgress);
        // A model with several initial states prints the same report for each of them, so only the first reports are
        // used.
        List<MatchResult> progress =
                PROGRESS.matcher(output).results().limit(runs.size()).toList();
        if (progress.size() != runs.size() || !output.contains("No error has been found")) {
            int from = ERROR.matcher(output)
                    .results()
                    .mapToInt(MatchResult::start)
                    .findFirst()
                    .orElse(0);
            throw new IllegalArgumentException("TLC has reached no verdict:\n"
                    + output.substring(from).lines().limit(ERROR_LINES).collect(Collectors.joining("\n")));
        }
        List<Verdict> verdicts = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            verdicts.add(createVerdict(runs.get(i), progress.get(i)));
            extraSteps = unescapeQuotes(progress.get(i).group(5)).replace("\"", "");
        }
        if (verdicts.stream().anyMatch(verdict -> verdict.result() != Result.REJECTED && verdict.steps() > 0)) {
            return verdicts;
        }
        return verdicts.stream().map(TraceValidation::markVacuous).toList();
    }

    private static Verdict markVacuous(Verdict verdict) {
        return verdict.result() == Result.ACCEPTED
                ? new Verdict(
                        verdict.name(),
                        Result.VACUOUS,
                        verdict.events(),
                        0,
                        List.of("the model took no step in this run, so nothing was checked"),
                        verdict.violation())
                : verdict;
    }

    /**
     * Returns the names of the steps that the last check took outside the model's {@code Next} action, which the
     * mapping allows by declaring them in {@code ExtraSteps}. Returns an empty string if there were none.
     */
    public String usedExtraSteps() {
        return extraSteps;
    }

    private void writeModules(Path directory) throws IOException {
        StringBuilder data = new StringBuilder();
        List<String> names = new ArrayList<>();
        for (RecordedRun run : runs) {
            names.add("TraceRun" + (names.size() + 1));
            data.append(names.get(names.size() - 1))
                    .append(" == <<")
                    .append(run.events().stream()
                            .map(event -> "\n  " + event.toTla())
                            .collect(Collectors.joining(",")))
                    .append(">>\n");
        }
        Map<String, String> files = new TreeMap<>(mapping.files());
        files.put(
                MODULE + ".tla",
                TlaTraceMapping.readResource("trace/" + MODULE + ".tla")
                        .replace("EXTENDS Mapping,", "EXTENDS " + mapping.module() + ",")
                        .replace(
                                "TraceModelNext == Next",
                                "TraceModelNext == " + (mapping.definesNextAction() ? "Next" : "TRUE"))
                        .replace(
                                "traceK) == <<>>",
                                "traceK) == "
                                        + (mapping.hasDefinitionMatching("ExtraSteps\\s*\\(")
                                                ? "ExtraSteps(traceE, traceK)"
                                                : "<<>>"))
                        .replace("TraceRuns == <<>>", data + "TraceRuns == <<" + String.join(", ", names) + ">>"));
        StringBuilder configuration = new StringBuilder(mapping.configuration()).append('\n');
        limits.forEach((constant, limit) -> configuration.append("CONSTANT " + constant + " = " + limit + "\n"));
        files.put(
                MODULE + ".cfg",
                configuration + "INIT TraceInit\nNEXT TraceNext\nCONSTRAINT TraceProgress\n"
                        + "VIEW TraceView\nCHECK_DEADLOCK FALSE\n");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
        }
    }

    private static Verdict createVerdict(RecordedRun run, MatchResult progress) {
        int accepted = Math.max(0, Integer.parseInt(progress.group(1)) - 1);
        int steps = Integer.parseInt(progress.group(3));
        if (accepted < run.events().size()) {
            List<String> lines = explainRejection(run.events().get(accepted), progress);
            return new Verdict(run.name(), Result.REJECTED, accepted, steps, lines, run.violation());
        }
        return run.outside() == null
                ? new Verdict(run.name(), Result.ACCEPTED, accepted, steps, List.of(), run.violation())
                : new Verdict(run.name(), Result.INCOMPLETE, accepted, steps, List.of(run.outside()), run.violation());
    }

    private static List<String> explainRejection(TlaTraceRecorder.Event event, MatchResult progress) {
        int taken = Integer.parseInt(progress.group(2));
        List<List<Object>> steps = event.steps();
        List<String> lines = new ArrayList<>(List.of("event " + event.index() + ": " + event.text()));
        if (taken < steps.size()) {
            lines.add("the model cannot take the step " + formatSteps(steps.subList(taken, taken + 1))
                    + (taken == 0 ? "" : " after " + formatSteps(steps.subList(0, taken))));
        } else if (steps.isEmpty()) {
            lines.add("no steps of the model lead to the state of the kernel");
        } else {
            lines.add("the states differ after " + formatSteps(steps));
        }
        if (progress.group(4).equals(progress.group(1))) {
            lines.add("the mapping takes a step here that the model's Next action does not allow and that the mapping"
                    + " does not declare in ExtraSteps");
        }
        lines.add("model before: " + unescapeQuotes(progress.group(6)));
        if (taken > 0 && !steps.isEmpty()) {
            lines.add("model after:  " + unescapeQuotes(progress.group(7)));
        }
        Object lease = event.fields().get("lease");
        lines.add("kernel after: " + TlaFormatter.toExpression(event.fields().get("state"))
                + (lease == null ? "" : ", lease " + lease));
        return lines;
    }

    private static String formatSteps(List<List<Object>> steps) {
        return steps.stream()
                .map(step -> step.get(0)
                        + (step.size() == 1
                                ? ""
                                : step.stream()
                                        .skip(1)
                                        .map(TlaFormatter::toExpression)
                                        .collect(Collectors.joining(", ", "(", ")"))))
                .collect(Collectors.joining(", "));
    }

    private static String unescapeQuotes(String text) {
        return text.replace("\\\"", "\"");
    }
}
