package dev.regente.labs;

import dev.regente.sim.process.Python;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Grades submissions, each in a process of its own. Several threads may use it. */
final class Grader implements AutoCloseable {
    private static final String MAC = "HmacSHA256";
    /** The seed of {@code lab test}. */
    private static final long PUBLIC_SEED = 1;

    private final Lab lab;
    private final List<? extends SourceFile> starters;
    private final long secretSeed;
    private final Sandbox sandbox;
    private final long maxSeconds;
    private final Words words;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final BlockingQueue<CompilerProcess> compilers = new LinkedBlockingQueue<>();
    private volatile boolean trustsPython;
    private Python interpreter;

    /**
     * Creates a grader.
     *
     * @param starters the classes that students start with
     * @param secret determines the seeds of the hidden tests; empty for those of the other tests
     * @param maxSeconds after which a submission that hangs is ended, and not graded
     */
    Grader(Lab lab, List<? extends SourceFile> starters, byte[] secret, Sandbox sandbox, long maxSeconds, Words words) {
        this.lab = lab;
        this.starters = starters;
        this.secretSeed = seed(secret);
        this.sandbox = sandbox;
        this.maxSeconds = maxSeconds;
        this.words = words;
    }

    /** Sets whether submissions in Python run also where there is no sandbox. */
    void trustPython(boolean trusts) {
        trustsPython = trusts;
    }

    /** Returns a seed that nobody can predict without the secret. It is the same for all students. */
    private static long seed(byte[] secret) {
        if (secret.length == 0) {
            return PUBLIC_SEED;
        }
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(secret, MAC));
            byte[] hash = mac.doFinal("hidden tests".getBytes(StandardCharsets.UTF_8));
            return 1 + (java.nio.ByteBuffer.wrap(hash).getInt() & 0x3fffffffL);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Compiles and tests a submission. */
    Grade grade(Submission submission, Sources sources) {
        try {
            PythonProgram python = PythonProgram.in(sources, lab.kernel(), starters, words);
            if (python != null) {
                return test(submission, python);
            } else if (sources.files().isEmpty() && !sources.others().isEmpty()) {
                return Grade.ungraded(
                        submission, List.of(), words.say("not-java", String.join(", ", first(sources.others()))));
            }
            return test(submission, compile(Selection.of(sources.files(), lab.kernel(), starters, words)));
        } catch (Program.Unusable e) {
            return new Grade(submission, List.of(), e.getMessage(), !e.isQuestion(), List.of());
        } catch (ChildJvm.Unfinished e) {
            return Grade.ungraded(submission, List.of(), words.reason(e.getMessage()));
        }
    }

    private static List<String> first(List<String> names) {
        return names.subList(0, Math.min(10, names.size()));
    }

    private Program compile(List<JavaSource> files) throws Program.Unusable {
        CompilerProcess idle = compilers.poll();
        CompilerProcess compiler = idle == null ? new CompilerProcess(sandbox, timer, maxSeconds) : idle;
        try {
            return compiler.compile(files, lab.kernel(), words);
        } finally {
            compilers.add(compiler);
        }
    }

    private Grade test(Submission submission, Program program) {
        try (KernelProcess process = new KernelProcess(program, sandbox, timer, maxSeconds)) {
            return test(submission, lab, process, program.warnings());
        }
    }

    /** No scan of Python code can be relied on, so it runs only in the sandbox, unless the teacher has waived that. */
    private Grade test(Submission submission, PythonProgram program) throws Program.Unusable {
        if (!sandbox.isolates() && !trustsPython) {
            throw Program.Unusable.question(words.say("python-needs-sandbox", sandbox.remedy(words)));
        }
        try (PythonKernels kernels = PythonKernels.sandboxed(program, interpreter(), sandbox)) {
            Future<?> limit = timer.schedule(kernels::timeOut, maxSeconds, TimeUnit.SECONDS);
            try {
                kernels.load(words);
                return test(submission, lab.inPython(), kernels, List.of());
            } finally {
                limit.cancel(false);
            }
        } catch (ScenarioException | IOException e) {
            throw Program.Unusable.question(words.reason(e.getMessage()));
        }
    }

    private synchronized Python interpreter() {
        if (interpreter == null) {
            interpreter = Python.find();
        }
        return interpreter;
    }

    private Grade test(Submission submission, Lab worded, KernelFactory kernels, List<String> known) {
        Set<String> warnings = new LinkedHashSet<>(known);
        List<Judge.Verdict> verdicts = new ArrayList<>();
        try {
            Judge judge = new Judge(worded, kernels);
            for (Lab.Test test : worded.tests()) {
                verdicts.add(judge(judge, test));
                if (!test.hidden()) { // a warning could tell the student what a hidden test does
                    warnings.addAll(kernels.warnings(words));
                }
            }
            return new Grade(submission, List.copyOf(verdicts), null, true, List.copyOf(warnings));
        } catch (ChildJvm.Unfinished e) {
            return Grade.ungraded(submission, verdicts, words.reason(e.getMessage()));
        }
    }

    /** Runs a test, and once more if its process ended, as when the system has no memory left. */
    private Judge.Verdict judge(Judge judge, Lab.Test test) {
        long seed = test.hidden() ? secretSeed : PUBLIC_SEED;
        try {
            return judge.judge(test, seed);
        } catch (ChildJvm.Unfinished e) {
            if (e.isTimeout()) {
                throw e;
            }
            return judge.judge(test, seed);
        }
    }

    @Override
    public void close() throws IOException {
        compilers.forEach(CompilerProcess::close);
        timer.shutdownNow();
    }
}
