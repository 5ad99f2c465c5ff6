package dev.regente.kit;

import dev.regente.sim.files.RunFiles;
import dev.regente.sim.replay.FailureText;
import dev.regente.sim.replay.LauncherCommand;
import dev.regente.sim.replay.Replay;
import dev.regente.sim.run.RunFile;
import dev.regente.sim.run.ScenarioRun;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reports and repeats failed runs. */
final class FailedRuns {
    private FailedRuns() {}

    /**
     * Saves the run, and returns a message with the violation, the commands that repeat it, and how it ended.
     *
     * @param test the failed test, as Surefire selects it, so that no other test repeats the run; empty if not known
     */
    static String report(
            ScenarioRun run,
            ScenarioRun.Outcome outcome,
            String place,
            String test,
            Function<Path, List<String>> commands) {
        return new FailureText(run, outcome).write(place, file -> {
            List<String> all = new ArrayList<>(commands.apply(file));
            all.add("mvn test " + (test.isEmpty() ? "" : "-Dtest=" + test + " ") + "-Dregente.replay=" + file);
            return all;
        });
    }

    /** Returns the launcher's command that replays the run, with the directory or jar of the kernel's class. */
    static String commandFor(Class<?> kernel, Path file) {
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
        return LauncherCommand.of(place, "sim", "replay", file.toString());
    }

    /** Repeats a saved run, prints its trace, and throws an AssertionError if the run fails again. */
    static void replay(ScenarioRun run, RunFile file) {
        Replay.Result again = Replay.of(run, file, System.out::println);
        again.differences().forEach(System.out::println);
        if (!again.outcome().held()) {
            throw new AssertionError(again.outcome().firstFailure());
        }
    }

    /** Returns the recorded run that {@code -Dregente.replay} names; null if the property is not set. */
    static RunFile requested() {
        String name = System.getProperty("regente.replay", "");
        try {
            return name.isBlank() ? null : RunFiles.load(Path.of(name));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the run " + Path.of(name), e);
        }
    }
}
