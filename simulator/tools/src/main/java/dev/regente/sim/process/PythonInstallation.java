package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.files.Resources;
import dev.regente.sim.scenario.ScenarioException;
import dev.regente.sim.scenario.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A Python installation, used to run {@linkplain Kernel kernels} that are written with the {@code regente.py} module.
 *
 * @param executable the path of the interpreter itself, not of a launcher such as {@code py} or a pyenv shim
 * @param prefix the directory that contains the installation's standard library
 */
public record PythonInstallation(Path executable, Path prefix) {
    /** The environment variable that names the interpreter. */
    public static final String VARIABLE = "REGENTE_PYTHON";

    /** The file name of the Python module that kernels import. */
    public static final String PACKAGE = "regente.py";

    private static final String PROBE = "import json,sys;sys.exit(1) if sys.version_info<(3,9) else"
            + " print(json.dumps([sys.executable,sys.base_prefix]))";

    /**
     * The bootstrap script. It reads {@code regente.py} and the kernel's sources from standard input, so that no files
     * need to be written.
     */
    private static final String BOOT = "import sys;sys.path[:]=filter(None,sys.path);import json,types;"
            + "p,f,k,c=json.loads(sys.stdin.buffer.readline());m=sys.modules['regente']=types.ModuleType('regente');"
            + "exec(compile(p,'regente.py','exec'),vars(m));m._serve(dict(f),k,c)";

    /**
     * Finds Python 3.9 or later. Uses the interpreter that {@value #VARIABLE} names or, if that variable is not set,
     * searches the PATH.
     *
     * @throws ScenarioException if there is none; the message says what to install
     */
    public static PythonInstallation find() {
        return find(System.getenv(VARIABLE), File.separatorChar == '\\', ProcessBuilder::new);
    }

    static PythonInstallation find(String named, boolean windows, Function<List<String>, ProcessBuilder> builder) {
        for (List<String> command : listCandidateCommands(named, windows)) {
            PythonInstallation found = probeInterpreter(command, builder);
            if (found != null) {
                return found;
            }
        }
        throw new ScenarioException(
                named == null || named.isEmpty()
                        ? "there is no Python 3.9 or later: install it from python.org, or with apt-get install python3,"
                                + " or set " + VARIABLE + " to its path"
                        : VARIABLE + " is " + named + ", which is not Python 3.9 or later");
    }

    /**
     * Returns the commands that may start Python, in the order in which to try them. On Windows, {@code python3} comes
     * last, because it is usually a stub that only opens the Microsoft Store; {@link #probeInterpreter} rejects that stub.
     */
    private static List<List<String>> listCandidateCommands(String named, boolean windows) {
        if (named != null && !named.isEmpty()) {
            return List.of(List.of(named));
        }
        return windows
                ? List.of(List.of("py", "-3"), List.of("python"), List.of("python3"))
                : List.of(List.of("python3"), List.of("python"));
    }

    /** Runs the given command to ask Python for its paths. Returns null if the command is not Python 3.9 or later. */
    private static PythonInstallation probeInterpreter(
            List<String> interpreter, Function<List<String>, ProcessBuilder> builder) {
        List<String> command = new ArrayList<>(interpreter);
        command.addAll(List.of("-I", "-c", PROBE));
        try {
            Process process = builder.apply(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            try (ChildProcess child = new ChildProcess(process)) {
                List<Value> paths = JsonValues.asList(JsonValues.read(child.readLine()));
                return new PythonInstallation(
                        Path.of(JsonValues.asString(paths.get(0))), Path.of(JsonValues.asString(paths.get(1))));
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            // The command does not exist, is too old a Python, or is not Python at all.
            return null;
        }
    }

    /** Returns the source code of {@code regente.py}. */
    public static String readModuleSource() {
        return Resources.readText(PythonInstallation.class, PACKAGE);
    }

    /**
     * Describes how to start a Python kernel. The kernel runs with a fixed hash seed. A second process runs it with
     * another seed, to detect code that depends on hash order.
     *
     * @param files the source code by file name, such as {@code bully.py}; the first file contains the kernel
     * @param kernel the name of the kernel's class, or an empty string if the file has only one kernel class
     * @param confined whether to restrict the kernel to the standard library and, on Linux, to limit its memory and
     *     forbid new processes
     * @param builder creates the {@link ProcessBuilder} for a command
     */
    public KernelLaunchSpec createLaunchSpec(
            Map<String, String> files,
            String kernel,
            boolean confined,
            Function<List<String>, ProcessBuilder> builder) {
        List<String> command = new ArrayList<>(List.of(executable.toString(), "-B", "-X", "utf8"));
        command.addAll(confined ? List.of("-S", "-c", BOOT) : List.of("-c", BOOT));
        Value sources = Value.seq(
                files.entrySet(),
                file -> new Value.Seq(List.of(JsonValues.of(file.getKey()), JsonValues.of(file.getValue()))));
        String preamble = JsonValues.write(new Value.Seq(
                List.of(JsonValues.of(readModuleSource()), sources, JsonValues.of(kernel), JsonValues.of(confined))));
        KernelLaunchSpec.Starter starter = twin -> {
            ProcessBuilder process = builder.apply(command);
            process.environment().put("PYTHONHASHSEED", twin ? "2" : "1");
            return process.start();
        };
        String digest = Sha256.of(preamble.getBytes(StandardCharsets.UTF_8));
        return new KernelLaunchSpec(files.keySet().iterator().next(), starter, preamble + "\n", true, digest);
    }
}
