package dev.regente.bench.sales;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.ProcessUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The main class of the processes that {@link ImportBench} and {@link GrowthBench} measure. It calls the main method of
 * another class, and writes the CPU time, peak memory and peak heap of this process to a file when the process exits.
 */
public final class MeasuredProcess {
    /** The options with which the regente script runs {@code sales}, except for imports. */
    static final List<String> CLIENT_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-Xmx256m");

    /** The options with which the regente script runs {@code sales import}. */
    static final List<String> IMPORT_OPTIONS =
            List.of("-XX:TieredStopAtLevel=4", "-XX:FreqInlineSize=60", "-XX:InlineSmallCode=800", "-Xmx256m");

    /** The CPU time and peak memory of one run, and what it printed. */
    record Cost(double seconds, double mebibytes, double heapMebibytes, String printed) {}

    private MeasuredProcess() {}

    /**
     * Runs a program in a new JVM, with the password of the sample users as its input.
     *
     * @param directory receives the files of the measurement
     * @param expected a part of the output that shows that the program did all its work
     */
    static Cost run(
            Path directory,
            List<String> options,
            String classPath,
            String mainClass,
            List<String> arguments,
            String expected)
            throws IOException, InterruptedException {
        Path cost = directory.resolve("cost");
        Path output = directory.resolve("output");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> jvm = CommandLineArguments.of(java, "-XX:+UseSerialGC", options, "-cp", classPath);
        ProcessBuilder builder = new ProcessBuilder(
                CommandLineArguments.of(jvm, MeasuredProcess.class.getName(), cost, mainClass, arguments));
        // The figures hold for the options above, which these variables could contradict.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        Process process = builder.redirectInput(Files.writeString(directory.resolve("password"), "demo\n")
                        .toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int status = process.waitFor();
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (status != 0 || !printed.contains(expected)) {
                throw new IOException(arguments + " failed: " + printed);
            }
            String[] figures = Files.readString(cost).split(" ", -1);
            return new Cost(
                    Long.parseLong(figures[0]) / 1e3,
                    Long.parseLong(figures[1]) / 1024.0,
                    Long.parseLong(figures[2]) / 1024.0,
                    printed);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Runs the program. The arguments are the output file, the main class, and the arguments for that class. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> writeCost(Path.of(arguments[0]))));
        Object rest = Arrays.copyOfRange(arguments, 2, arguments.length);
        Class.forName(arguments[1]).getMethod("main", String[].class).invoke(null, rest);
    }

    private static void writeCost(Path file) {
        Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        long peak = ProcessUsage.readProcField(Path.of("/proc/self/status"), "VmHWM:");
        // Only the old generation supports a threshold. The young one fills up with garbage, whatever the program
        // keeps.
        long heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .mapToLong(pool -> pool.getPeakUsage().getUsed() / 1024)
                .sum();
        try {
            Files.writeString(file, cpu.toMillis() + " " + peak + " " + heap);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Splits a file into fields with FastCSV, and does nothing else. */
    public static final class FastCsvBaseline {
        private FastCsvBaseline() {}

        public static void main(String[] arguments) throws IOException {
            try (CsvReader<CsvRecord> csv =
                    CsvReader.builder().fieldSeparator(';').ofCsvRecord(Path.of(arguments[0]))) {
                System.out.println(csv.stream().count() - 1 + " lines");
            }
        }
    }
}
