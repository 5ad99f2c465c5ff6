package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds the external kernel programs that the user has given with the option {@code --kernel}. Such a program
 * implements a {@linkplain Kernel kernel} in any language, and a scenario selects it with
 * {@code algorithm: process:NAME}. Only the command line can define which command a name stands for. Scenarios and
 * recorded runs contain just the name, because they may come from untrusted sources and must not be able to run
 * arbitrary commands.
 *
 * <p>From {@link #open} until {@link #close}, the static methods of this class find the programs when they are called
 * on the opening thread or on one of its child threads.
 */
public final class KernelProgramRegistry implements AutoCloseable {
    private static final InheritableThreadLocal<KernelProgramRegistry> OPEN = new InheritableThreadLocal<>();
    private static final Pattern NAMED = Pattern.compile("([\\p{L}\\p{N}_.-]+)=(.*)", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|(\\S+)");
    private static final long MAX_SOURCE = 1_000_000;
    private static final long MAX_DIGESTED = 64 << 20;

    private final Map<String, KernelProgram> programs = new TreeMap<>();
    private final Map<String, Path> pythonFiles = new TreeMap<>();
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final Set<String> completeDigests = new TreeSet<>();
    private final List<String> options;
    private final Thread atExit = new Thread(this::killAllProcesses);

    private KernelProgramRegistry(List<String> options) {
        this.options = List.copyOf(options);
    }

    /**
     * Parses the values of {@code --kernel} and makes the programs visible to the calling thread, without starting
     * them. Each value is {@code FILE.py}, {@code NAME=FILE.py} or {@code NAME=COMMAND}.
     *
     * @throws ScenarioException if a value is invalid
     */
    public static KernelProgramRegistry open(List<String> options) {
        KernelProgramRegistry all = new KernelProgramRegistry(options);
        for (String option : options) {
            Matcher named = NAMED.matcher(option);
            String program = named.matches() ? named.group(2).strip() : option;
            boolean python = program.endsWith(".py") && (!named.matches() || isFile(program) || !program.contains(" "));
            if (!python && (!named.matches() || program.isEmpty())) {
                throw new ScenarioException(
                        "--kernel must be a Python file, or NAME=COMMAND such as \"bully=node bully.js\", not \""
                                + option + "\"");
            }
            KernelLaunchSpec launch = python ? all.createPythonLaunch(Path.of(program)) : createCommandLaunch(program);
            String name = named.matches() ? named.group(1) : launch.name().replaceFirst("\\.py$", "");
            if (python) {
                all.pythonFiles.put(name, Path.of(program));
            }
            int processes = Runtime.getRuntime().availableProcessors();
            if (all.programs.put(name, new KernelProgram(launch, processes)) != null) {
                throw new ScenarioException("two --kernel programs have the same name, " + name + "; give one of them"
                        + " another name with --kernel NAME=COMMAND");
            }
        }
        if (!options.isEmpty()) {
            Runtime.getRuntime().addShutdownHook(all.atExit);
            OPEN.set(all);
        }
        return all;
    }

    private KernelLaunchSpec createPythonLaunch(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new ScenarioException("--kernel: there is no file " + file);
        }
        Map<String, String> files = PythonImports.collectSources(
                file.getFileName().toString(),
                readSource(file),
                name -> Files.isRegularFile(file.resolveSibling(name)) ? readSource(file.resolveSibling(name)) : null);
        KernelLaunchSpec launch = PythonInstallation.find()
                .createLaunchSpec(files, "", false, KernelProgramRegistry::createProcessBuilder);
        if (PythonImports.isSelfContained(files)) {
            completeDigests.add(launch.digest());
        }
        return launch;
    }

    private static String readSource(Path file) {
        try {
            if (Files.size(file) > MAX_SOURCE) {
                throw new ScenarioException(file + " has more than " + MAX_SOURCE / 1_000_000 + " MB");
            }
            return Files.readString(file).replace("\r\n", "\n");
        } catch (CharacterCodingException e) {
            throw new ScenarioException(file + " is not in UTF-8: save it in that encoding");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Creates a {@link KernelLaunchSpec} that runs the command line {@code text}. The text is split at spaces outside quotation
     * marks, and is not interpreted by a shell.
     */
    private static KernelLaunchSpec createCommandLaunch(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder content = new StringBuilder();
        for (Matcher word = WORD.matcher(text); word.find(); ) {
            String next = word.group(word.group(1) != null ? 1 : word.group(2) != null ? 2 : 3);
            words.add(next);
            content.append(isFile(next) ? computeDigest(Path.of(next)) : next).append('\0');
        }
        String digest = Sha256.of(content.toString().getBytes(StandardCharsets.UTF_8));
        return new KernelLaunchSpec(text, twin -> createProcessBuilder(words).start(), "", false, digest);
    }

    private static boolean isFile(String word) {
        try {
            return Files.isRegularFile(Path.of(word));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static String computeDigest(Path file) {
        try {
            long size = Files.size(file);
            return size > MAX_DIGESTED ? Long.toString(size) : Sha256.of(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ProcessBuilder createProcessBuilder(List<String> command) {
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }

    /**
     * Returns the program with the given name, after starting it if necessary.
     *
     * @throws ScenarioException if no {@code --kernel} option defines the program, or the program cannot be started
     */
    public static KernelProgram findAndStart(String name) {
        KernelProgramRegistry all = OPEN.get();
        KernelProgram program = all == null ? null : all.programs.get(name);
        if (program == null) {
            String plain = name.matches("[\\p{L}\\p{N}_.-]{1,60}") ? name : "NAME";
            throw new ScenarioException("the scenario needs the program of process:" + plain + " (cluster.algorithm):"
                    + " add --kernel " + plain + ".py, or --kernel \"" + plain + "=COMMAND\"");
        }
        all.used.add(name);
        try {
            program.start();
        } catch (KernelFailure e) {
            throw new ScenarioException(e.getMessage());
        }
        return program;
    }

    /** Returns whether the program's digest covers all of its code. A command may load any file, so its digest does not. */
    public static boolean isDigestComplete(String name) {
        String digest = findAndStart(name).launchSpec().digest();
        return OPEN.get().completeDigests.contains(digest);
    }

    /** Returns the file of the program with the given name; empty unless it was given as a Python file. */
    public static Optional<Path> findPythonFile(String name) {
        return Optional.ofNullable(OPEN.get()).map(all -> all.pythonFiles.get(name));
    }

    /** Returns the values of {@code --kernel} of the running command. */
    public static List<String> currentKernelOptions() {
        KernelProgramRegistry all = OPEN.get();
        return all == null ? List.of() : all.options;
    }

    /** Returns the given command-line arguments, followed by the {@code --kernel} options of the running command. */
    public static String[] appendKernelOptions(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        currentKernelOptions().forEach(program -> all.addAll(List.of("--kernel", program)));
        return all.toArray(new String[0]);
    }

    /** Returns the warnings that the programs have sent so far. */
    public List<String> warnings() {
        return programs.values().stream()
                .flatMap(each -> each.warnings().stream())
                .toList();
    }

    /**
     * Returns a warning for each program that no scenario used, so that the user does not assume that the program was
     * tested.
     */
    public List<String> describeUnusedPrograms() {
        return programs.keySet().stream()
                .filter(name -> !used.contains(name))
                .map(name -> "the program " + name
                        + " of --kernel did not run, because the scenario does not use it; to use it, add --set"
                        + " algorithm=process:" + name)
                .toList();
    }

    private void killAllProcesses() {
        programs.values().forEach(KernelProgram::close);
    }

    /** Kills the processes of all programs. */
    @Override
    public void close() {
        if (!options.isEmpty()) {
            killAllProcesses();
            OPEN.remove();
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException e) {
                // The JVM is already shutting down, so the hook cannot be removed.
            }
        }
    }
}
