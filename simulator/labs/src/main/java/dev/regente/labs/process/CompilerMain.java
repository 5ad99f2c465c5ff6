package dev.regente.labs.process;

import dev.regente.labs.program.CompiledSubmission;
import dev.regente.labs.program.OutputCapture;
import dev.regente.labs.source.JavaSource;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The main class of the child JVM that the grader starts to compile students' submissions and to check their byte code.
 * This JVM never runs a submission.
 */
final class CompilerMain {
    private static final long MAX_SECONDS = 30;

    private CompilerMain() {}

    /** Handles compilation requests from the grader until the grader exits. */
    public static void main(String[] args) throws IOException {
        PrintStream report = System.err;
        GraderChannel wire = new GraderChannel(System.in, new FileOutputStream(FileDescriptor.out));
        OutputCapture.captureStandardStreams();
        CpuTimeWatchdog limit = CpuTimeWatchdog.start(report, MAX_SECONDS);
        while (true) {
            LocalizedTexts texts = new LocalizedTexts(wire.readBoolean());
            String kernel = wire.readString();
            List<JavaSource> sources = new ArrayList<>();
            for (int left = wire.readInt(); left > 0; left--) {
                sources.add(JavaSource.of(
                        wire.readString(), new String(wire.readBytes(), java.nio.charset.StandardCharsets.UTF_8)));
            }
            limit.beginStep();
            try {
                CompiledSubmission program = CompiledSubmission.compile(sources, kernel, texts);
                wire.writeBoolean(true);
                wire.writeProgram(program);
            } catch (UnusableSubmissionException e) {
                wire.writeBoolean(false).writeBoolean(e.needsReview()).writeString(e.getMessage());
            }
            limit.endStep();
            wire.flush();
        }
    }
}
