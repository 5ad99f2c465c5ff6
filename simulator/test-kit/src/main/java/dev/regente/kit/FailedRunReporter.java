package dev.regente.kit;

import dev.regente.sim.files.RunFiles;
import dev.regente.sim.jvm.HandlerWatchdog;
import dev.regente.sim.replay.FailureMessage;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.replay.ShellCommandFormatter;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import dev.regente.sim.view.RunOutputWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports failed simulation runs to a test. It saves a failed run to a file, and builds the error message with the
 * commands that replay it. It also replays a saved run when {@code -Dregente.replay} asks for that.
 */
final class FailedRunReporter {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Property", "Example", "Test", "ParameterizedTest", "RepeatedTest");
    private static final Set<String> PASSED_REPLAYS = ConcurrentHashMap.newKeySet();
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private FailedRunReporter() {}

    /** Prints a warning, unless an earlier try of the calling test has printed one on this topic. */
    static void warnOnce(String topic, String warning) {
        String test = findCallingTest();
        if (WARNED.add(test + " " + topic)) {
            warn(test, warning);
        }
    }

    static void warn(String test, String warning) {
        System.err.println("WARNING: " + (test.isEmpty() ? "" : test + ": ") + warning);
    }

    /**
     * Saves a failed run to a file. Returns a message with the violated check, the commands that replay the run, and
     * the run's last events.
     *
     * @param test the Surefire selector of the failed test, so that no other test replays the run; empty if unknown
     * @param place identifies the run in the message, such as {@code seed 7}
     */
    static String saveAndDescribe(
            ScenarioRun run,
            ScenarioRun.Outcome outcome,
            String place,
            String test,
            Function<Path, List<String>> commands) {
        FailureMessage text = new FailureMessage(run, outcome)
                .withPage(FailedRunReporter::writeViewerPage)
                .withShrinkCommand(file ->
                        formatMavenCommand(test, file) + " " + ShellCommandFormatter.quote("-Dregente.shrink=5m"));
        if (run.system() instanceof ElectionWithServerSystem system) {
            text.withDetailsInFile().withCulprits(system::findCulprits);
        } else if (run.system() instanceof ApplicationSystem<?> system) {
            text.withDetailsInFile()
                    .withCulprits((property, published) -> WriteNotice.findLastWrites(published))
                    .withFinalState(() -> system.lastReport().get().takeSnapshot());
        }
        String message = text.saveRunsAndBuildMessage(place, file -> {
            List<String> all = new ArrayList<>(commands.apply(file));
            all.add(formatMavenCommand(test, file));
            return all;
        });
        return run.system() instanceof ApplicationSystem<?> && message.contains("NOT DETERMINISTIC")
                ? message
                        + "The value that names a write or call is part of the run: it must not contain a random UUID, the real time or an identity hash code.\n"
                : message;
    }

    private static String formatMavenCommand(String test, Path file) {
        String selection = test.isEmpty()
                ? ""
                : (test.contains("$") ? ShellCommandFormatter.quote("-Dtest=" + test) : "-Dtest=" + test) + " ";
        return "mvn test " + selection + ShellCommandFormatter.quote("-Dregente.replay=" + file);
    }

    /** Saves a failed run, and returns the error that the calling test should throw. */
    static AssertionError saveAndCreateError(ScenarioRun run, ScenarioRun.Outcome outcome, String place) {
        String test = findCallingTest();
        return new AssertionError(HandlerWatchdog.callUncheckedWithTimeLimit(
                () -> saveAndDescribe(run, outcome, place, test, file -> List.of())));
    }

    /**
     * Returns the Surefire selector ({@code Class#method}) of the test on this thread's stack, or an empty string if
     * there is none.
     */
    static String findCallingTest() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(FailedRunReporter::isTest).findFirst())
                .map(frame -> frame.getClassName()
                                .substring(frame.getClassName().lastIndexOf('.') + 1) + "#" + frame.getMethodName())
                .orElse("");
    }

    private static boolean isTest(StackWalker.StackFrame frame) {
        return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(frame.getMethodName()))
                .flatMap(method -> Stream.of(method.getAnnotations()))
                .anyMatch(annotation ->
                        TEST_ANNOTATIONS.contains(annotation.annotationType().getSimpleName()));
    }

    private static void writeViewerPage(ScenarioRun run, RunFile recorded, Path file) throws IOException {
        try (RunOutputWriter page = new RunOutputWriter(recorded.scenario(), file, null)) {
            Replay.Result again = Replay.replayAndCompare(run, recorded, page.checkers());
            page.finish(again.outcome(), again.differences());
        }
    }

    /**
     * Repeats a saved run like {@link #replay}, unless the current test has already replayed it successfully. jqwik
     * calls a property test many times, and one replay is enough.
     */
    static void replayOnce(ScenarioRun run, RunFile file) {
        String key = findCallingTest() + " " + file.fingerprint();
        if (!PASSED_REPLAYS.contains(key)) {
            replay(run, file);
            PASSED_REPLAYS.add(key);
        }
    }

    /**
     * Returns a shell command that replays the run. It puts the directory or jar that contains {@code kernel}, the
     * class under test, on the class path.
     */
    static String formatReplayCommand(Class<?> kernel, Path file) {
        String place;
        try {
            place = Path.of(kernel.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            place = System.getProperty("java.class.path").split(File.pathSeparator)[0];
        }
        return ShellCommandFormatter.formatRegenteCommand(place, "sim", "replay", file.toString());
    }

    /**
     * Repeats a saved run, prints its trace, and throws an AssertionError if the run fails again. If {@code
     * -Dregente.shrink} is given too, the run is shrunk and reported like a new failure.
     */
    static void replay(ScenarioRun run, RunFile file) {
        Replay.Result again = Replay.replayAndCompare(run, file, System.out::println);
        again.differences().forEach(difference -> warn(findCallingTest(), Replay.DIFFERS + difference));
        if (!again.outcome().held()) {
            throw System.getProperty("regente.shrink") == null
                    ? new AssertionError(again.outcome().firstFailure())
                    : saveAndCreateError(run, again.outcome(), "replayed");
        }
    }

    /** Returns the recorded run that {@code -Dregente.replay} names, or null if that property is not set. */
    static RunFile loadRequestedReplay() {
        String name = System.getProperty("regente.replay", "");
        try {
            return name.isBlank() ? null : RunFiles.load(Path.of(name));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot read the recorded run " + Path.of(name) + " given in -Dregente.replay", e);
        }
    }
}
