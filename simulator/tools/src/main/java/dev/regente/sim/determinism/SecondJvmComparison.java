package dev.regente.sim.determinism;

import dev.regente.sim.core.Choices;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.TwinRun;
import dev.regente.sim.process.KernelProgramRegistry;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.scenario.Scenario;
import dev.regente.sim.yaml.ScenarioYaml;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks determinism by running a scenario in this JVM and in a second JVM at the same time, and finding the first
 * event that differs. The second JVM deliberately differs in everything that must not affect a run: identity hashes,
 * the iteration order of {@code Set.of}, locale, time zone, heap, number of cores, garbage collector and optionally the
 * Java version.
 *
 * @param javaHome the Java installation with which the second JVM is started
 */
record SecondJvmComparison(Path javaHome) {
    private static final String ENDED = "(ended)";

    /**
     * The first event that differs.
     *
     * @param index the number of the event
     * @param here the event in this JVM, with the node's state after the event
     * @param there the event in the other JVM, with the node's state after the event
     * @param stream the name of the random stream from which this JVM last drew a number; it shows what that random
     *     choice was for
     */
    public record Difference(long index, String here, String there, String stream) {
        @Override
        public String toString() {
            return "the run came out differently in another JVM, from event " + index + " on:\n  here:  " + here
                    + "\n  there: " + there + "\nthe last random choice was requested by " + stream
                    + "\nLook for the order of a hash map or Set.of, an identity hash, a clock, a locale or a time zone.";
        }
    }

    /**
     * The entry point of the second JVM. Reads a scenario from standard input, runs it, and prints each event.
     *
     * @param args the values of the command-line option {@code --kernel}, which names external programs that implement
     *     a node's algorithm
     */
    // The variable "programs" is never read, but it must stay open so that the run can find the --kernel programs.
    @SuppressWarnings("try")
    public static void main(String[] args) throws IOException {
        try (KernelProgramRegistry programs = KernelProgramRegistry.open(List.of(args))) {
            printEvents();
        }
    }

    private static void printEvents() throws IOException {
        String yaml = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
        Scenario scenario = ScenarioYaml.read("scenario", yaml);
        Simulation simulation = prepareSimulation(scenario);
        PrintStream out = new PrintStream(new BufferedOutputStream(System.out), false, StandardCharsets.UTF_8);
        String line;
        do {
            line = stepAndDescribe(simulation, scenario);
            out.print(line + "\n");
        } while (!line.startsWith(ENDED));
        out.flush();
    }

    private static Simulation prepareSimulation(Scenario scenario) {
        return new ScenarioRun(scenario)
                .prepare(Choices.seeded(scenario.seed()))
                .stateAfterEveryEvent();
    }

    /**
     * Executes the next event and returns a line with the event, the resulting state and the fingerprint. At the end of
     * the run, the line has the violations instead.
     */
    private static String stepAndDescribe(Simulation simulation, Scenario scenario) {
        String what;
        if (simulation.step(scenario.untilNanos())) {
            what = TwinRun.last(simulation);
        } else {
            simulation.run(scenario.untilNanos());
            simulation.checkpoint();
            what = ENDED + " " + simulation.violations();
        }
        return what.replaceAll("[\\t\\r\\n]+", " ") + "\t" + simulation.fingerprint();
    }

    /**
     * Runs the scenario in both JVMs.
     *
     * @return the first event that differs, or empty if the two runs are identical
     * @throws IOException if the other JVM cannot be started or fails
     */
    public Optional<Difference> findFirstDifference(Scenario scenario) throws IOException {
        Path errors = Files.createTempFile("regente-twin", ".err");
        Process other = new ProcessBuilder(buildJavaCommand())
                .redirectError(errors.toFile())
                .start();
        try (BufferedReader events = other.inputReader(StandardCharsets.UTF_8)) {
            try (OutputStream in = other.getOutputStream()) {
                in.write(ScenarioYaml.write(scenario).getBytes(StandardCharsets.UTF_8));
            }
            Simulation simulation = prepareSimulation(scenario);
            String here;
            do {
                here = stepAndDescribe(simulation, scenario);
                String there = events.readLine();
                if (there == null) {
                    throw new IOException("the other JVM ended: "
                            + Files.readString(errors).lines().findFirst().orElse("no error output"));
                }
                if (!here.equals(there)) {
                    String stream = simulation.choices().lastAsked();
                    return Optional.of(new Difference(
                            simulation.last().index(), stripFingerprint(here), stripFingerprint(there), stream));
                }
            } while (!here.startsWith(ENDED));
            return Optional.empty();
        } finally {
            other.destroyForcibly().onExit().join();
            if (!errors.toFile().delete()) {
                // Windows may keep the file locked briefly after the exit
                errors.toFile().deleteOnExit();
            }
        }
    }

    private static String stripFingerprint(String line) {
        return line.substring(0, line.indexOf('\t'));
    }

    private List<String> buildJavaCommand() {
        List<String> command = new ArrayList<>(List.of(
                javaHome.resolve("bin").resolve("java").toString(),
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=0",
                "-XX:ActiveProcessorCount=1",
                "-XX:TieredStopAtLevel=1",
                "-XX:ErgoHeapSizeLimit=512m", // unlike -Xmx, it yields to a heap size in the environment
                "-Duser.language=tr",
                "-Duser.country=TR", // in Turkish, "i" and "I" are not the same letter, which exposes locale-dependent
                // code
                "-Duser.language.format=ar",
                "-Duser.country.format=EG", // numbers are formatted with Arabic digits
                "-Duser.timezone=Pacific/Chatham",
                "-cp",
                System.getProperty("java.class.path"),
                SecondJvmComparison.class.getName()));
        command.addAll(KernelProgramRegistry.currentKernelOptions());
        return command;
    }
}
