package dev.regente.sim.cli;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.protocol.StateFlattener;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Trace;
import dev.regente.sim.replay.ReplayBranch;
import dev.regente.sim.run.ScenarioStepper;
import dev.regente.sim.scenario.NodeLabels;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * An interactive console with which the user steps through a simulated run, event by event. It reads one command per
 * line from {@code in}, and prints to {@code out}.
 */
record StepConsole(ScenarioStepper run, BufferedReader in, PrintWriter out) {
    private static final String HELP =
            "enter = next event, n = next election, v = next violation or finding, s NODE = state of a node and what its last"
                    + " event changed, c = choices made at this event, q = quit";

    /** Reads and executes commands until the input ends or the user enters {@code q}. */
    void runCommandLoop() throws IOException {
        out.println(HELP);
        while (true) {
            out.print("> ");
            out.flush();
            String line = in.readLine();
            if (line == null || line.strip().equals("q")) {
                out.println();
                return;
            }
            handleCommand(line.strip());
            out.flush();
        }
    }

    private void handleCommand(String command) {
        switch (command.isEmpty() ? ' ' : command.charAt(0)) {
            case ' ' -> stepUntil(() -> true, "");
            case 'n' -> stepUntil(run::lastEventElectedLeader, "no more elections");
            case 'v' -> stepUntil(() -> !run.violationsOfLastEvent().isEmpty(), "no more violations");
            case 's' -> printState(command.substring(1).strip());
            case 'c' -> printChoices();
            default -> out.println("\"" + command + "\" is not a command: " + HELP);
        }
    }

    private void stepUntil(BooleanSupplier wanted, String none) {
        if (run.isOver()) {
            out.println("the run is over");
            return;
        }
        boolean more;
        do {
            more = run.step();
        } while (more && !wanted.getAsBoolean());
        if (more) {
            printEvent(run, out);
        } else {
            printFinalResults(run, out);
            out.println(
                    none.isEmpty() || !run.violationsOfLastEvent().isEmpty()
                            ? "the run is over"
                            : none + ": the run is over");
        }
    }

    /** Prints the current event and its violations. */
    static void printEvent(ScenarioStepper run, PrintWriter out) {
        out.println(formatEvent(run));
        run.violationsOfLastEvent().forEach(each -> out.println(run.labels().relabelText("BROKEN: " + each)));
    }

    /** Formats the most recent event of the run, preceded by its number. */
    static String formatEvent(ScenarioStepper run) {
        Occurrence event = run.lastEvent();
        return String.format(
                Locale.ROOT,
                "%6d %s",
                event.index(),
                run.labels().relabelText(Trace.line(event).strip()));
    }

    /** Prints the violations and expectations that are known only at the end of a run. */
    static void printFinalResults(ScenarioStepper run, PrintWriter out) {
        run.violationsOfLastEvent().forEach(each -> out.println(run.labels().relabelText("BROKEN: " + each)));
        run.expectationResults().forEach(each -> out.println(run.labels().relabelText(RunPrinter.formatResult(each))));
    }

    private void printChoices() {
        List<String> made = run.isOver() ? List.of() : ReplayBranch.formatChoices(run);
        out.println(made.isEmpty() ? "the simulator made no random choice at this event" : String.join(", ", made));
    }

    private void printState(String text) {
        String number = text.startsWith("n") ? text.substring(1) : text;
        NodeLabels labels = run.labels();
        NodeId node = run.simulation().nodes().stream()
                .filter(each -> number.equals("" + labels.labelOf(each)))
                .findFirst()
                .orElse(null);
        if (node == null) {
            out.println("s needs a node's number, like s 1; the nodes are "
                    + labels.relabelText(
                            run.simulation().nodes().stream().limit(20).toList().toString()));
            return;
        }

        Map<String, String> now = flattenState(run.stateAfterLastEvent(node));
        Map<String, String> before = flattenState(run.stateBeforeLastEvent(node));
        Map<String, String> change = StateFlattener.diff(before, now);
        out.println("n" + number
                + (now.isEmpty() ? " has not started" : run.simulation().isUp(node) ? ":" : " is down; it was:"));
        now.forEach((path, value) -> out.println((change.containsKey(path) ? "* " : "  ") + path + " = " + value
                + (change.containsKey(path) && before.containsKey(path) ? "   (was " + before.get(path) + ")" : "")));
        change.forEach((path, value) -> {
            if (value == null) {
                out.println("* " + path + " was removed (was " + before.get(path) + ")");
            }
        });
    }

    private Map<String, String> flattenState(Map<String, Value> parts) {
        Map<String, String> flat = new TreeMap<>();
        parts.forEach((part, state) -> StateFlattener.flatten(state)
                .forEach((path, value) -> flat.put(
                        parts.size() == 1 ? path : part + "." + path,
                        run.labels().relabelStateValue(path, value))));
        return flat;
    }
}
