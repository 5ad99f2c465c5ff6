package dev.regente.labs.process;

import dev.regente.labs.judge.UnfinishedRunException;
import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Compiles submissions in a {@link ChildJvm}, so that a file that makes the compiler hang does not block the grading of
 * other submissions.
 */
public final class CompilerProcess implements AutoCloseable {
    private final Sandbox sandbox;
    private final ScheduledExecutorService timer;
    private final long maxSeconds;
    private ChildJvm jvm;

    public CompilerProcess(Sandbox sandbox, ScheduledExecutorService timer, long maxSeconds) {
        this.sandbox = sandbox;
        this.timer = timer;
        this.maxSeconds = maxSeconds;
    }

    /**
     * Compiles the files, and checks the byte code.
     *
     * @param sources the files to compile; the first one declares the class with the student's algorithm
     * @param kernel the simple name of that class
     * @throws UnfinishedRunException if the compiler hangs or runs out of memory
     */
    public CompiledSubmission compile(List<JavaSource> sources, String kernel, LocalizedTexts texts)
            throws UnusableSubmissionException {
        boolean fresh = jvm == null;
        try {
            return requestCompilation(sources, kernel, texts);
        } catch (UnfinishedRunException e) {
            if (fresh || e.isCpuLimitExceeded()) {
                throw e;
            }
            // An earlier submission may have used up the compiler's memory, so try again in a new JVM.
            return compile(sources, kernel, texts);
        }
    }

    private CompiledSubmission requestCompilation(List<JavaSource> sources, String kernel, LocalizedTexts texts)
            throws UnusableSubmissionException {
        try {
            if (jvm == null) {
                jvm = new ChildJvm(sandbox, CompilerMain.class);
            }
            jvm.killAfter(TimeUnit.SECONDS.toNanos(maxSeconds), timer);
            GraderChannel wire = jvm.wire();
            wire.writeBoolean(texts.portuguese()).writeString(kernel).writeLong(sources.size());
            for (JavaSource source : sources) {
                wire.writeString(source.name()).writeBytes(source.text().getBytes(StandardCharsets.UTF_8));
            }
            wire.flush();
            if (wire.readBoolean()) {
                return wire.readProgram();
            }
            boolean needsReview = wire.readBoolean();
            throw new UnusableSubmissionException(wire.readString(), needsReview);
        } catch (UncheckedIOException e) {
            UnfinishedRunException failure = jvm == null
                    ? ChildJvm.createUnexpectedExitException(e.getCause())
                    : jvm.diagnoseFailure(e.getCause());
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.close();
            jvm = null;
        }
    }
}
