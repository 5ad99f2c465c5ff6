package dev.regente.models;

import dev.regente.sim.tla.SmallModels;
import dev.regente.sim.tla.Tlc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Has TLC check a row of the documented results. */
final class ModelCheck {
    private static final Pattern VIOLATION = Pattern.compile("Error: (?:Invariant|Action property) (\\w+) is violated");
    private static final Pattern STEP = Pattern.compile("(?m)^State \\d+:");
    private static final Pattern STATES = Pattern.compile("(\\d+) distinct states found, 0 states left on queue");

    private ModelCheck() {}

    /** Returns the result in the words of {@link Check#result}, or all of TLC's output if it reached none. */
    static String run(Check check, Path directory) throws IOException {
        String model = check.model() + ".tla";
        for (Path module : Check.listModules(check.model())) {
            Files.copy(module, directory.resolve(module.getFileName()));
        }
        Files.writeString(directory.resolve(check.model() + ".cfg"), check.configuration());
        Tlc tlc = Tlc.find(null);
        return result(
                check.isLong()
                        ? tlc.checkAllStates(directory, model)
                        : SmallModels.checkAllStates(tlc, directory, model));
    }

    private static String result(String output) {
        Matcher violation = VIOLATION.matcher(output);
        if (violation.find()) {
            return violation.group(1) + " fails in "
                    + STEP.matcher(output).results().count() + " steps";
        }
        List<MatchResult> counts = STATES.matcher(output).results().toList();
        if (!output.contains("No error has been found") || counts.isEmpty()) {
            return output;
        }
        String states = counts.get(counts.size() - 1).group(1);
        return "holds in " + states.replaceAll("\\B(?=(\\d{3})+$)", ",") + " states";
    }
}
