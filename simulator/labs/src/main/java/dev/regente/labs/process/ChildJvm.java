package dev.regente.labs.process;

import dev.regente.labs.judge.UnfinishedRunException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A child JVM that compiles or runs a student's submission in a {@link Sandbox}. It has a small heap, no environment
 * variables and an empty working directory.
 */
public final class ChildJvm implements AutoCloseable {
    /**
     * The class path of the current JVM with absolute paths, so that it also works for a process that starts in another
     * directory.
     */
    public static final String CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));

    private static final int MAX_MESSAGE = 2_000;

    private final Process process;
    private final GraderChannel wire;
    private ScheduledFuture<?> timeout;
    private volatile boolean timedOut;

    /** Starts a JVM that runs the class {@code main}. */
    ChildJvm(Sandbox sandbox, Class<?> main) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx96m",
                "-Xss1m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xshare:auto",
                "-Dfile.encoding=UTF-8",
                "-cp",
                CLASS_PATH,
                main.getName()));
        try {
            process = sandbox.createProcessBuilder(sandbox.wrapCommand(command)).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        wire = new GraderChannel(process.getInputStream(), process.getOutputStream());
    }

    /**
     * Schedules the process to be killed after the given amount of wall-clock time, and cancels any earlier
     * such limit. The only purpose of this limit is to stop a process that hangs.
     */
    void killAfter(long nanos, ScheduledExecutorService timer) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        timeout = timer.schedule(
                () -> {
                    timedOut = true;
                    process.destroyForcibly();
                },
                nanos,
                TimeUnit.NANOSECONDS);
    }

    /** Returns the channel to the child JVM, which uses that JVM's standard input and output. */
    GraderChannel wire() {
        return wire;
    }

    /**
     * Returns an exception that explains why the connection to the process was lost. Waits up to ten seconds for the
     * process to exit.
     */
    UnfinishedRunException diagnoseFailure(IOException cause) {
        try {
            if (!timedOut && process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == CpuTimeWatchdog.EXCEEDED) {
                return new UnfinishedRunException(
                        new String(process.getErrorStream().readNBytes(MAX_MESSAGE), StandardCharsets.UTF_8),
                        UnfinishedRunException.Reason.CPU_LIMIT);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return timedOut
                ? new UnfinishedRunException(
                        "the submission exceeded the time limit", UnfinishedRunException.Reason.TIMEOUT)
                : createUnexpectedExitException(cause);
    }

    /** Returns the exception for a process that exited by itself or did not start. */
    static UnfinishedRunException createUnexpectedExitException(IOException cause) {
        return new UnfinishedRunException(
                "the submission's process exited unexpectedly: " + cause, UnfinishedRunException.Reason.OTHER);
    }

    @Override
    public void close() {
        if (timeout != null) {
            timeout.cancel(false);
        }
        process.destroyForcibly();
    }
}
