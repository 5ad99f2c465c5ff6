package dev.regente.support;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * Finds the installed programs that a test needs, and kills their processes. If a program is missing, the test is skipped and says what to install. With
 * {@code -Dregente.programs.required=true}, as in continuous integration, the test fails instead.
 */
public final class Programs {
    static final String REQUIRED = "regente.programs.required";

    private Programs() {}

    /**
     * Returns the path of a program. Skips or fails the calling test if the program is not installed.
     *
     * @param installation the command that installs it, such as {@code apt-get install mariadb-server}
     */
    public static Path require(String name, String installation) {
        Optional<Path> found = find(name);
        if (found.isEmpty()) {
            skipOrFail(name + " is not on the PATH. To run this test: " + installation);
        }
        return found.orElseThrow();
    }

    /**
     * Returns the path of a program if it is installed. Searches the PATH and also {@code /usr/sbin}, because Debian
     * installs servers there, but puts that directory only on the PATH of root.
     */
    public static Optional<Path> find(String name) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .filter(directory -> !directory.isEmpty())
                .flatMap(directory -> Stream.of(new File(directory, name), new File(directory, name + ".exe")))
                .filter(File::isFile)
                .map(File::toPath)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Kills a process and its descendants, and waits until the process has exited. Does nothing if it has already. */
    public static void kill(Process process) {
        // The JDK finds descendants and awaits the exit by the process id, which another process may have by now.
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Skips or fails the calling test because a prerequisite is missing. The message should say what to install. */
    public static void skipOrFail(String message) {
        if (Boolean.getBoolean(REQUIRED)) {
            Assertions.fail(message);
        }
        // Print the reason, because Surefire shows only the number of skipped tests and keeps the reasons in its XML
        // files.
        System.err.println("SKIPPED: " + message);
        Assumptions.abort(message);
    }
}
