package dev.regente.bench.tool;

import dev.regente.sim.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base class of the benchmark commands. It provides the report, the temporary directories and the common options. A
 * benchmark exits with 0 on success, 1 after a failure, and 2 for invalid options.
 */
@Command(mixinStandardHelpOptions = true)
public abstract class AbstractBenchmark implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory for temporary data; choose one on the disk to be measured (default: the temporary directory).")
    private Path dir;

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the results to this Markdown file.")
    private Path out;

    private final List<Path> directories = new ArrayList<>();

    /**
     * Runs the measurement.
     *
     * @return false if a guarantee of the measured system did not hold
     * @throws IllegalArgumentException if the options are invalid
     */
    protected abstract boolean measure(MarkdownReport report) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        MarkdownReport report = MarkdownReport.of(spec, ensureBaseDirectory());
        try {
            boolean passed = measure(report);
            report.finish(out);
            if (passed) {
                directories.forEach(this::deleteOrWarn);
            }
            return passed ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (IOException e) {
            throw new IOException(e.getMessage() + (directories.isEmpty() ? "" : "; logs are in " + directories), e);
        }
    }

    private void deleteOrWarn(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            warn("cannot delete " + directory + " (" + e + "); delete it yourself");
        }
    }

    /** Creates a directory for data and logs. It is deleted after a successful measurement. */
    protected final Path createTemporaryDirectory() throws IOException {
        directories.add(Files.createTempDirectory(ensureBaseDirectory(), "regente-bench-"));
        return directories.get(directories.size() - 1);
    }

    private Path ensureBaseDirectory() throws IOException {
        return Files.createDirectories(dir == null ? Path.of(System.getProperty("java.io.tmpdir")) : dir);
    }

    /** Throws if the value of an option is less than {@code min} or greater than {@code max}. */
    public static void requireBetween(String option, double value, double min, double max) {
        if (!(value >= min && value <= max)) {
            throw new IllegalArgumentException(option + " must be between " + formatNumber(min) + " and "
                    + formatNumber(max) + ", not " + formatNumber(value));
        }
    }

    private static String formatNumber(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
    }

    /**
     * Returns the median element of {@code results}, when they are ordered by the number that {@code figure} extracts.
     * For an even number of results, returns the higher of the two middle elements.
     */
    protected static <T> T selectMedian(List<T> results, ToDoubleFunction<T> figure) {
        return results.stream()
                .sorted(Comparator.comparingDouble(figure))
                .toList()
                .get(results.size() / 2);
    }

    /** Prints a warning to standard error, such as the reason for a failed trial. */
    protected final void warn(String text) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + text);
        spec.commandLine().getErr().flush();
    }
}
