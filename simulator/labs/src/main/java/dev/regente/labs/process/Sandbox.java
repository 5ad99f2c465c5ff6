package dev.regente.labs.process;

import dev.regente.labs.text.LocalizedTexts;
import dev.regente.labs.text.PlainText;
import dev.regente.sim.files.Directories;
import dev.regente.sim.files.Resources;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs programs without access to the network or to the user's files and processes. It uses Linux user namespaces,
 * which need no privileges unless the system disables them. Where they are unavailable, programs run without isolation.
 */
public final class Sandbox implements AutoCloseable {
    private static final List<String> SYSTEM = List.of(
            "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix/store", "/gnu/store", "/etc/ld.so.cache");
    private static final int PROBE_SECONDS = 60;

    private final Path directory;
    private final List<String> prefix;

    /** The error with which Linux refused to start the sandbox, or null if there was none. */
    private String startError;

    private Sandbox(Path directory, List<String> prefix) {
        this.directory = directory;
        this.prefix = prefix;
    }

    /**
     * Creates a sandbox. If this system does not support user namespaces, the returned object still runs programs, but
     * without isolation, and its {@link #providesIsolation} returns false.
     */
    public static Sandbox create() throws IOException {
        Path directory = Files.createTempDirectory("regente-lab");
        Sandbox sandbox = new Sandbox(directory, prepareCommandPrefix(directory));
        String failure = File.separatorChar == '/' ? sandbox.tryStartingTestProgram() : "";
        if (failure == null) {
            return sandbox;
        }
        Sandbox none = new Sandbox(directory, List.of());
        none.startError = System.getProperty("os.name").equals("Linux") ? failure : null;
        return none;
    }

    /** Returns a message for the user that says why isolation is unavailable on this system, and how to enable it. */
    public String explainUnavailable(LocalizedTexts texts) {
        return startError == null ? texts.format("sandbox-needs-linux") : texts.format("sandbox-refused", startError);
    }

    /**
     * Creates a weaker sandbox that only runs programs as the user {@code nobody}. Use it when the grader runs as root
     * in a container that does not allow namespaces. The programs keep their network access.
     */
    public static Sandbox createAsNobody() throws IOException {
        Path directory = Files.createTempDirectory("regente-lab");
        Files.createDirectory(directory.resolve("empty"));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new Sandbox(
                directory, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--no-new-privs"));
    }

    /** Returns whether programs run with reduced access. If false, they have all rights of the current user. */
    public boolean providesIsolation() {
        return !prefix.isEmpty();
    }

    /** Wraps a command so that it runs in the sandbox. */
    public List<String> wrapCommand(List<String> command) {
        List<String> all = new ArrayList<>(prefix);
        all.addAll(command);
        return all;
    }

    /**
     * Wraps a command so that it runs in a sandbox that exposes the system's programs and the given paths, but not Java
     * and Regente.
     */
    public List<String> wrapCommand(List<String> command, List<Path> visible) {
        int root = prefix.indexOf(directory.resolve("root").toString());
        if (root < 0) {
            return wrapCommand(command);
        }
        Set<String> paths = findSystemPaths();
        visible.forEach(path -> addUnlessCovered(path, paths));
        return Stream.of(prefix.subList(0, root + 1), paths, List.of("--"), command)
                .flatMap(Collection::stream)
                .toList();
    }

    /**
     * Creates a process builder for a command that {@link #wrapCommand} has returned. The process starts in an empty
     * directory and without the user's environment variables.
     */
    ProcessBuilder createProcessBuilder(List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.resolve("empty").toFile());
        // Remove all variables except SystemRoot, which Windows needs to start any program.
        builder.environment().keySet().removeIf(name -> !name.equalsIgnoreCase("SystemRoot"));
        // Without this locale, Java cannot open files whose paths contain accented letters.
        builder.environment().put("LC_ALL", "C.UTF-8");
        return builder;
    }

    /**
     * Creates the sandbox's script and directories in {@code directory}. Returns the arguments to put before a command
     * so that it runs in the sandbox, or an empty list on Windows.
     */
    private static List<String> prepareCommandPrefix(Path directory) throws IOException {
        Files.createDirectory(directory.resolve("empty"));
        if (File.separatorChar != '/') {
            return List.of();
        }
        Path script = Files.write(
                directory.resolve("sandbox.sh"), Resources.readBytes(Sandbox.class, "/dev/regente/labs/sandbox.sh"));
        List<String> prefix = new ArrayList<>(List.of(
                "unshare",
                "--user",
                "--map-root-user",
                "--mount",
                "--net",
                "--ipc",
                "--uts",
                "--pid",
                "--fork",
                "--kill-child",
                "sh",
                script.toString(),
                Files.createDirectory(directory.resolve("root")).toString()));
        prefix.addAll(findDefaultVisiblePaths());
        prefix.add("--");
        return prefix;
    }

    /** Returns the paths that the sandbox exposes by default: the system's programs, this JDK and the class path. */
    private static Set<String> findDefaultVisiblePaths() throws IOException {
        Set<String> paths = findSystemPaths();
        Path java = Path.of(System.getProperty("java.home"));
        addUnlessCovered(java, paths);
        try (Stream<Path> files = Files.walk(java, 4)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                if (Files.exists(link)) {
                    // Debian keeps Java's configuration in /etc, and links to it from the JDK.
                    addUnlessCovered(link.toRealPath(), paths);
                }
            }
        }
        for (String entry : ChildJvm.CLASS_PATH.split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                addUnlessCovered(path, paths);
            } else if (Files.exists(path)) {
                addUnlessCovered(path.getParent(), paths);
            }
        }
        return paths;
    }

    private static Set<String> findSystemPaths() {
        Set<String> paths = new LinkedHashSet<>();
        SYSTEM.stream().filter(path -> Files.exists(Path.of(path))).forEach(paths::add);
        return paths;
    }

    /** Adds a path to the set, unless the set already contains that path or one of its ancestors. */
    private static void addUnlessCovered(Path path, Set<String> paths) {
        for (Path above = path; above != null; above = above.getParent()) {
            if (paths.contains(above.toString())) {
                return;
            }
        }
        paths.add(path.toString());
    }

    /** Tries to start a program in the sandbox. Returns the error, or null on success. */
    private String tryStartingTestProgram() {
        try {
            Process process = new ProcessBuilder(wrapCommand(List.of("true")))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("probe").toFile())
                    .start();
            process.getOutputStream().close();
            if (process.waitFor(PROBE_SECONDS, TimeUnit.SECONDS)) {
                String output = new String(Files.readAllBytes(directory.resolve("probe")), StandardCharsets.UTF_8);
                return process.exitValue() == 0 ? null : PlainText.truncate(output.strip());
            }
            process.destroyForcibly();
        } catch (IOException e) {
            // The program "unshare" is not installed.
            return e.getMessage();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return "the sandbox test (the command unshare) did not finish within " + PROBE_SECONDS + " s";
    }

    @Override
    public void close() {
        try {
            Directories.listBottomUp(directory).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
