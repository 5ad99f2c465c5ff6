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

/** A separate JVM with little memory, no environment variables and an empty working directory, in the sandbox. */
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

    /** Why a process ended. */
    enum End {
        /** A step took too much processor time. */
        ENDLESS_STEP,
        /** It was ended after its time limit. */
        TIMEOUT,
        /** It ended by itself, or the system ended it. */
        OTHER
    }

    /** Thrown when the process ended, or was ended, before it had answered: there is no result. */
    static final class Unfinished extends RuntimeException {
        private final End end;

        Unfinished(String message, End end) {
            super(message);
            this.end = end;
        }

        /** Whether a step used all of its processor time, as it will each time. */
        boolean isEndless() {
            return end == End.ENDLESS_STEP;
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

    /** Ends the process after this time, in place of an earlier limit. Only for processes that hang. */
    void endAfter(long seconds, ScheduledExecutorService timer) {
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

    /** Returns why the connection to the process ended. */
    Unfinished failure(IOException cause) {
        try {
            if (!timedOut && process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == HandlerLimit.EXCEEDED) {
                return new Unfinished(
                        new String(process.getErrorStream().readNBytes(MAX_MESSAGE), StandardCharsets.UTF_8),
                        End.ENDLESS_STEP);
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return timedOut ? new Unfinished("it did not end in time", End.TIMEOUT) : ended(cause);
    }

    /** Returns the failure of a process that ended by itself, or did not start. */
    static Unfinished ended(IOException cause) {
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
