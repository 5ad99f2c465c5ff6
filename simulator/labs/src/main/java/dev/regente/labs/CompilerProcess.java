package dev.regente.labs;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** Compiles submissions in a {@link ChildJvm}: a file that stalls the compiler stops no other grading. */
final class CompilerProcess implements AutoCloseable {
    private final Sandbox sandbox;
    private final ScheduledExecutorService timer;
    private final long maxSeconds;
    private ChildJvm jvm;

    CompilerProcess(Sandbox sandbox, ScheduledExecutorService timer, long maxSeconds) {
        this.sandbox = sandbox;
        this.timer = timer;
        this.maxSeconds = maxSeconds;
    }

    /**
     * Compiles the files, and checks the byte code.
     *
     * @param sources the first declares the required class
     * @throws ChildJvm.Unfinished if the compiler does not end, or needs too much memory
     */
    Program compile(List<JavaSource> sources, String kernel, Words words) throws Program.Unusable {
        boolean fresh = jvm == null;
        try {
            return exchange(sources, kernel, words);
        } catch (ChildJvm.Unfinished e) {
            if (fresh || e.isEndless()) {
                throw e;
            }
            return compile(sources, kernel, words); // an earlier submission may have filled its memory
        }
    }

    private Program exchange(List<JavaSource> sources, String kernel, Words words) throws Program.Unusable {
        try {
            if (jvm == null) {
                jvm = new ChildJvm(sandbox, CompilerHost.class);
            }
            jvm.endAfter(maxSeconds, timer);
            Wire wire = jvm.wire();
            wire.flag(words.portuguese()).text(kernel).number(sources.size());
            for (JavaSource source : sources) {
                wire.text(source.name()).bytes(source.text().getBytes(StandardCharsets.UTF_8));
            }
            wire.flush();
            if (wire.flag()) {
                return Program.read(wire);
            }
            boolean question = wire.flag();
            throw new Program.Unusable(wire.text(), question);
        } catch (UncheckedIOException e) {
            ChildJvm.Unfinished failure = jvm == null ? ChildJvm.ended(e.getCause()) : jvm.failure(e.getCause());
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
