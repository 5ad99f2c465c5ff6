package dev.regente.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line for each test class to the file that {@code -Dregente.times} names: its processor seconds, its elapsed
 * seconds and its name. JUnit finds this listener as a service. It needs Linux.
 *
 * <p>The processor time includes all descendants of the JVM, running or exited. It misses those that leave their
 * parent, as PostgreSQL and Wine's server do.
 */
public final class ProcessorTimes implements TestExecutionListener {
    private static final double TICKS_PER_SECOND = 100;

    private record Start(double processorSeconds, long nanos) {}

    private final Optional<Path> file =
            Optional.ofNullable(System.getProperty("regente.times")).map(Path::of);
    private final Map<String, Start> running = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (file.isPresent()) {
            findTopLevelClass(test)
                    .ifPresent(name -> running.put(name, new Start(readProcessorSeconds(), System.nanoTime())));
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        findTopLevelClass(test).filter(running::containsKey).ifPresent(name -> append(name, running.remove(name)));
    }

    private static Optional<String> findTopLevelClass(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof ClassSource source
                        && !source.getClassName().contains("$")
                ? Optional.of(source.getClassName())
                : Optional.empty();
    }

    private void append(String name, Start start) {
        // The sum falls if a descendant outlives its parent.
        double processor = Math.max(0, readProcessorSeconds() - start.processorSeconds());
        double elapsed = (System.nanoTime() - start.nanos()) / 1e9;
        String line = String.format(Locale.ROOT, "%.2f %.2f %s\n", processor, elapsed, name);
        try {
            Files.writeString(file.orElseThrow(), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the processor time that this JVM and its descendants have used so far. */
    static double readProcessorSeconds() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                        .mapToLong(ProcessorTimes::readTicks)
                        .sum()
                / TICKS_PER_SECOND;
    }

    /** Adds the fields utime, stime, cutime and cstime of proc_pid_stat(5). The last two are those of exited children. */
    private static long readTicks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
                    .skip(11)
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException _) {
            return 0; // it has just exited, and counts for its parent
        }
    }
}
