package dev.regente.bench.sales;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import dev.regente.bench.tool.ProcessUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * The main class of the processes that the import benchmark ({@link ImportBench}) measures. It calls the main method of
 * another class, and writes the CPU time, peak memory and peak heap of this process to a file when the process exits.
 */
public final class MeasuredProcess {
    private MeasuredProcess() {}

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
