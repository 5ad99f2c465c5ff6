package dev.regente.labs.process;

import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.Value;
import dev.regente.labs.definition.Lab;
import dev.regente.labs.judge.KernelFactory;
import dev.regente.labs.judge.StudentException;
import dev.regente.labs.judge.UnfinishedRunException;
import dev.regente.labs.source.PythonSubmission;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.Setting;
import dev.regente.sim.process.JsonMessage;
import dev.regente.sim.process.KernelFailure;
import dev.regente.sim.process.KernelLaunchSpec;
import dev.regente.sim.process.KernelProgram;
import dev.regente.sim.process.PythonInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Creates the {@linkplain Kernel kernels} of a student's Python solution. The kernels run in a separate Python process
 * that has only the standard library. The simulation stays in this JVM, so the process sees the events of a test but
 * not its scenario.
 */
public final class PythonKernelFactory implements KernelFactory, AutoCloseable {
    private final KernelLaunchSpec launch;
    /**
     * Whether a submission is being graded. During grading, a process that exits leaves the submission ungraded;
     * otherwise only the current run fails.
     */
    private final boolean grading;

    private volatile KernelProgram program;
    private volatile boolean timedOut;
    private volatile boolean running;
    private volatile Runnable afterEvent = () -> {};

    private PythonKernelFactory(KernelLaunchSpec launch, boolean grading) {
        this.launch = launch;
        this.grading = grading;
        this.program = new KernelProgram(launch, 1);
    }

    /** Creates a factory without a sandbox, for students who test their own code. */
    public static PythonKernelFactory createLocal(PythonSubmission student) {
        KernelLaunchSpec launch = PythonInstallation.find()
                .createLaunchSpec(student.files(), student.kernel(), true, command -> {
                    ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
                    builder.environment().keySet().removeIf(name -> name.startsWith("PYTHON"));
                    return builder;
                });
        return new PythonKernelFactory(launch, false);
    }

    /**
     * Creates a factory that runs a submission in the sandbox, where it can see the system's programs and the
     * interpreter, but not Regente.
     */
    public static PythonKernelFactory createSandboxed(
            PythonSubmission student, PythonInstallation found, Sandbox sandbox) throws IOException {
        // Resolve the symbolic links of a Python virtual environment. Expose only the library directories of Python's
        // installation prefix, because a prefix such as ~/.local also holds private files.
        PythonInstallation python = new PythonInstallation(
                found.executable().toRealPath(), found.prefix().toRealPath());
        List<Path> visible = new ArrayList<>(List.of(python.executable()));
        Stream.of("lib", "lib64")
                .map(python.prefix()::resolve)
                .filter(Files::exists)
                .forEach(visible::add);
        Function<List<String>, ProcessBuilder> builder =
                command -> sandbox.createProcessBuilder(sandbox.wrapCommand(command, visible))
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        return new PythonKernelFactory(python.createLaunchSpec(student.files(), student.kernel(), true, builder), true);
    }

    /**
     * Starts the Python process, which loads the student's files.
     *
     * @throws UnusableSubmissionException if the files have a syntax error, or raise another error outside the class's
     *     methods
     * @throws UnfinishedRunException if the process of a graded submission exits without reporting such an error
     */
    public void load(LocalizedTexts texts) throws UnusableSubmissionException {
        try {
            program.start();
        } catch (KernelFailure e) {
            if (grading && e.hasProcessEnded()) {
                throw createUnfinishedException(e.getMessage());
            }
            throw new UnusableSubmissionException(texts.format("not-loaded", texts.translate(e.getMessage())));
        }
    }

    @Override
    public Kernel<?> createKernel(Setting setting) {
        return new PythonKernel(program.createKernel(setting), afterEvent);
    }

    @Override
    public void beginRun(Lab lab, Lab.Test test, long seed) {
        if (running
                && !timedOut) { // The previous run was abandoned, and its thread may still be waiting for the process.
            program.close();
            program = new KernelProgram(launch, 1);
        }
        running = true;
    }

    @Override
    public void endRun() {
        running = false;
        if (grading && program.endReason() != null) {
            throw createUnfinishedException(program.endReason());
        }
    }

    @Override
    public List<String> warnings(LocalizedTexts texts) {
        return program.warnings().stream()
                .map(text -> texts.format("warning", texts.translate(text)))
                .toList();
    }

    @Override
    public void reportWarningsTo(Consumer<String> listener, LocalizedTexts texts) {
        Set<String> known = ConcurrentHashMap.newKeySet();
        afterEvent = () -> {
            if (known.addAll(program.warnings())) {
                warnings(texts).forEach(listener);
            }
        };
    }

    private UnfinishedRunException createUnfinishedException(String reason) {
        return timedOut
                ? new UnfinishedRunException(
                        "the submission exceeded the time limit", UnfinishedRunException.Reason.TIMEOUT)
                : new UnfinishedRunException(reason, UnfinishedRunException.Reason.OTHER);
    }

    /** Kills the process of a submission that hangs. Called by another thread. */
    public void killAfterTimeout() {
        timedOut = true;
        close();
    }

    @Override
    public void close() {
        program.close();
    }

    /** Wraps a Python kernel so that its errors are thrown as {@link StudentException}, like those of a Java kernel. */
    private record PythonKernel(Kernel<JsonMessage> kernel, Runnable afterEvent) implements Kernel<JsonMessage> {
        @Override
        public void on(Event<JsonMessage> event, Host<JsonMessage> host) {
            try {
                kernel.on(event, host);
                afterEvent.run();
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
