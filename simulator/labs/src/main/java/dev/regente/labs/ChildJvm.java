package dev.regente.labs;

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
 * A child JVM that compiles or runs a submission in the sandbox. It has a small heap, no environment variables and an
 * empty working directory.
 */
final class ChildJvm implements AutoCloseable {
    /** The class path of this JVM, for a process that starts in another directory. */
    static final String CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));

    private static final int MAX_MESSAGE = 2_000;

    private final Process process;
    private final Wire wire;
    private ScheduledFuture<?> timeout;
    private volatile boolean timedOut;

    /** The reason why a process exited. */
    enum End {
        /** One call of the student's code exceeded its CPU time limit. */
        CPU_LIMIT,
        /** The process was killed because it exceeded its wall-clock time limit. */
        TIMEOUT,
        /** The process exited by itself, or the operating system killed it. */
        OTHER
    }

    /** Thrown when the process of a submission exits or is killed before it has replied, so that there is no result. */
    static final class Unfinished extends RuntimeException {
        private final End end;

        Unfinished(String message, End end) {
            super(message);
            this.end = end;
        }

        /** Returns whether one call exceeded its CPU time limit. A retry would fail in the same way. */
        boolean isCpuLimitExceeded() {
            return end == End.CPU_LIMIT;
        }

        boolean isTimeout() {
            return end == End.TIMEOUT;
        }
    }

    /** Starts the process with this main class. */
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
            process = sandbox.builder(sandbox.command(command)).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        wire = new Wire(process.getInputStream(), process.getOutputStream());
    }

    /**
     * Kills the process after this many seconds, replacing any earlier limit. This only guards against processes that
     * hang.
     */
    void killAfter(long seconds, ScheduledExecutorService timer) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        timeout = timer.schedule(
                () -> {
                    timedOut = true;
                    process.destroyForcibly();
                },
                seconds,
                TimeUnit.SECONDS);
    }

    Wire wire() {
        return wire;
    }

    /**
     * Returns an exception that explains why the connection to the process was lost. Waits up to ten seconds for the
     * process to exit.
     */
    Unfinished diagnoseFailure(IOException cause) {
        try {
            if (!timedOut && process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == CpuTimeWatchdog.EXCEEDED) {
                return new Unfinished(
                        new String(process.getErrorStream().readNBytes(MAX_MESSAGE), StandardCharsets.UTF_8),
                        End.CPU_LIMIT);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return timedOut ? new Unfinished("it did not end in time", End.TIMEOUT) : unexpectedExit(cause);
    }

    /** Returns the exception for a process that exited by itself or did not start. */
    static Unfinished unexpectedExit(IOException cause) {
        return new Unfinished("its program ended: " + cause, End.OTHER);
    }

    @Override
    public void close() {
        if (timeout != null) {
            timeout.cancel(false);
        }
        process.destroyForcibly();
    }
}
