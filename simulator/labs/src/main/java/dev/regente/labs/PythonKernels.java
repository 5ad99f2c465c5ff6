package dev.regente.labs;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.process.JsonMessage;
import dev.regente.sim.process.KernelFailure;
import dev.regente.sim.process.KernelProgram;
import dev.regente.sim.process.Launch;
import dev.regente.sim.process.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a student's Python class in a process, with the standard library only. The simulation stays in this JVM, so the
 * process learns nothing of a test but its events.
 */
final class PythonKernels implements KernelFactory, AutoCloseable {
    private final Launch launch;
    /** Whether the end of the process leaves no result; else it only fails the run. */
    private final boolean grades;

    private volatile KernelProgram program;
    private volatile boolean timedOut;
    private volatile boolean running;

    private PythonKernels(Launch launch, boolean grades) {
        this.launch = launch;
        this.grades = grades;
        this.program = new KernelProgram(launch, 1);
    }

    /** Prepares the class for its own author, without a sandbox. */
    static PythonKernels local(PythonProgram student) {
        Launch launch = Python.find().launch(student.files(), student.kernel(), true, command -> {
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().keySet().removeIf(name -> name.startsWith("PYTHON"));
            return builder;
        });
        return new PythonKernels(launch, false);
    }

    /** Prepares a submission in the sandbox, where it sees the system's programs and the interpreter, and not Regente. */
    static PythonKernels sandboxed(PythonProgram student, Python found, Sandbox sandbox) throws IOException {
        // not the link of a virtual environment, and not all of a prefix such as ~/.local
        Python python =
                new Python(found.executable().toRealPath(), found.prefix().toRealPath());
        List<Path> visible = new ArrayList<>(List.of(python.executable()));
        Stream.of("lib", "lib64")
                .map(python.prefix()::resolve)
                .filter(Files::exists)
                .forEach(visible::add);
        Function<List<String>, ProcessBuilder> builder = command ->
                sandbox.builder(sandbox.command(command, visible)).redirectError(ProcessBuilder.Redirect.DISCARD);
        return new PythonKernels(python.launch(student.files(), student.kernel(), true, builder), true);
    }

    /**
     * Starts the process, which loads the files.
     *
     * @throws Program.Unusable after a syntax error, or another error outside of the class's methods
     * @throws ChildJvm.Unfinished if a submission's process ends without such a reason
     */
    void load(Words words) throws Program.Unusable {
        try {
            program.start();
        } catch (KernelFailure e) {
            if (grades && e.isEnd()) {
                throw unfinished(e.getMessage());
            }
            throw new Program.Unusable(words.say("not-loaded", words.reason(e.getMessage())));
        }
    }

    @Override
    public Kernel<?> kernel(Setting setting) {
        return new Student(program.kernel(setting));
    }

    @Override
    public void begin(Lab lab, Lab.Test test, long seed) {
        if (running && !timedOut) { // the last run was given up, and its thread may still wait for the process
            program.close();
            program = new KernelProgram(launch, 1);
        }
        running = true;
    }

    @Override
    public void end() {
        running = false;
        if (grades && program.ended() != null) {
            throw unfinished(program.ended());
        }
    }

    @Override
    public List<String> warnings(Words words) {
        return program.warnings().stream()
                .map(text -> words.say("warning", words.reason(text)))
                .toList();
    }

    private ChildJvm.Unfinished unfinished(String reason) {
        return timedOut
                ? new ChildJvm.Unfinished("it did not end in time", ChildJvm.End.TIMEOUT)
                : new ChildJvm.Unfinished(reason, ChildJvm.End.OTHER);
    }

    /** Kills the process of a submission that hangs. Called by another thread. */
    void timeOut() {
        timedOut = true;
        close();
    }

    @Override
    public void close() {
        program.close();
    }

    /** Throws the errors of the class as those of a Java class are thrown. */
    private record Student(Kernel<JsonMessage> kernel) implements Kernel<JsonMessage> {
        @Override
        public void on(Event<JsonMessage> event, Host<JsonMessage> host) {
            try {
                kernel.on(event, host);
            } catch (KernelFailure e) {
                throw new StudentException(e.getMessage());
            }
        }

        @Override
        public Value save() {
            try {
                return kernel.save();
            } catch (KernelFailure e) {
                throw new StudentException(e.getMessage());
            }
        }

        @Override
        public void restore(Value state) {
            kernel.restore(state);
        }
    }
}
