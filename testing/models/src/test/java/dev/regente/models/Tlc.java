package dev.regente.models;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs TLC in a process of its own, because it keeps its state in static fields and ends the JVM. */
final class Tlc {
    private static final Pattern VIOLATION = Pattern.compile("Error: (?:Invariant|Action property) (\\w+) is violated");
    private static final Pattern STEP = Pattern.compile("(?m)^State \\d+:");
    private static final Pattern STATES = Pattern.compile("(\\d+) distinct states found, 0 states left on queue");

    private Tlc() {}

    /** Returns the result in the words of {@link Check#result}, or all of TLC's output if it reached none. */
    static String run(Check check, Path directory) throws IOException, InterruptedException, URISyntaxException {
        String model = check.model() + ".tla";
        Files.copy(Check.SPEC.resolve(model), directory.resolve(model));
        Files.writeString(directory.resolve(check.model() + ".cfg"), check.configuration());
        Path jar = Path.of(tlc2.TLC
                .class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path log = directory.resolve("tlc.log");
        // one worker searches strictly breadth first, so that the counterexample is a shortest one
        Process tlc = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx2g",
                        "-XX:+UseSerialGC",
                        "-Djava.io.tmpdir=.",
                        "-cp",
                        jar.toString(),
                        "tlc2.TLC",
                        "-workers",
                        "1",
                        "-fp",
                        "0",
                        "-fpmem",
                        "0.05",
                        model)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            tlc.waitFor();
        } finally {
            tlc.destroyForcibly();
        }
        return result(Files.readString(log));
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
