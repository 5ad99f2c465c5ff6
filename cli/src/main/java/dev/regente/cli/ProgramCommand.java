package dev.regente.cli;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the program of {@code regente run}, and returns the words with which {@link ProcessBuilder} starts it. */
final class ProgramCommand {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final List<String> WINDOWS_ENDINGS = List.of(".com", ".exe", ".bat", ".cmd");

    private ProgramCommand() {}

    /**
     * Returns the command by which the program gets its arguments unchanged.
     *
     * @throws IllegalArgumentException if there is no such program, or it cannot receive one of the arguments
     */
    static List<String> resolve(List<String> typed) {
        Path file = findExecutable(typed.get(0))
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no program " + typed.get(0) + " on this machine"
                                + (typed.get(0).matches("(?i).*\\.ya?ml")
                                        ? "; for a scenario, did you mean 'regente sim run'?"
                                        : "")));
        return WINDOWS
                ? WindowsCommandLine.format(
                        file.toAbsolutePath().normalize().toString(), typed.subList(1, typed.size()))
                : typed;
    }

    /** Finds a program as the system's shell does: by its path, or by its name in {@code PATH}. */
    static Optional<Path> findExecutable(String program) {
        List<String> directories = new ArrayList<>();
        boolean isPath = program.contains("/") || program.contains(File.separator);
        if (isPath || WINDOWS) {
            directories.add("");
        }
        if (!isPath) {
            Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                    .map(directory -> WINDOWS ? directory.replace("\"", "") : directory)
                    .filter(directory -> !directory.isEmpty())
                    .forEach(directories::add);
        }
        // On Windows, a file without an ending is no program: beside mvn.cmd lies the shell script mvn.
        List<String> endings = WINDOWS && WINDOWS_ENDINGS.stream().noneMatch(program.toLowerCase(Locale.ROOT)::endsWith)
                ? WINDOWS_ENDINGS
                : List.of("");
        return directories.stream()
                .flatMap(directory -> endings.stream().flatMap(ending -> findIn(directory, program + ending)))
                .findFirst();
    }

    private static Stream<Path> findIn(String directory, String name) {
        try {
            Path file = Path.of(directory).resolve(name);
            // The programs of Microsoft's store, such as Python, are links that Java cannot follow.
            boolean isProgram = WINDOWS
                    ? Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(file)
                    : Files.isRegularFile(file) && Files.isExecutable(file);
            return isProgram ? Stream.of(file) : Stream.empty();
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }
}
