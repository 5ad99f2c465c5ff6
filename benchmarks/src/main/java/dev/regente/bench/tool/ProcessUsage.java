package dev.regente.bench.tool;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The resources that a process has used so far. Memory, threads and bytes are 0 unless the operating system reports
 * them, as Linux does.
 *
 * @param atNanos the time of the measurement, from {@code System.nanoTime()}
 * @param cpu the processor time; Linux counts it in steps of 10 ms
 * @param residentKib the memory that is in RAM, in KiB
 * @param threads the number of threads
 * @param writtenBytes the bytes written to sockets, files and pipes
 */
public record ProcessUsage(long atNanos, Duration cpu, long residentKib, long threads, long writtenBytes) {

    /**
     * The mean usage of several processes during a measurement.
     *
     * @param cpuMillis milliseconds of processor time per second
     * @param bytes bytes written per second
     * @param residentMib the memory in RAM at the end of the measurement, in MiB
     * @param threads the number of threads at the end of the measurement
     */
    public record Mean(double cpuMillis, double bytes, double residentMib, double threads) {}

    /** Returns the resources that a process has used so far. */
    public static ProcessUsage of(ProcessHandle process) {
        Duration cpu = process.info()
                .totalCpuDuration()
                .or(() -> askPs(process))
                .orElseThrow(() -> new IllegalStateException("cannot read the CPU time of process " + process.pid()
                        + ": it has exited, or the system does not report it"));
        long now = System.nanoTime();
        Path status = Path.of("/proc", Long.toString(process.pid()), "status");
        Path io = status.resolveSibling("io");
        return new ProcessUsage(
                now,
                cpu,
                readProcField(status, "VmRSS:"),
                readProcField(status, "Threads:"),
                readProcField(io, "wchar:"));
    }

    /** On macOS, Java knows the processor time only of its own process. */
    private static Optional<Duration> askPs(ProcessHandle process) {
        ProcessBuilder ps = new ProcessBuilder("ps", "-o", "time=", "-p", Long.toString(process.pid()));
        try (InputStream output = ps.start().getInputStream()) {
            return parseTime(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Parses a time of {@code ps}: hours, minutes and seconds, or on macOS minutes and seconds with a fraction. */
    static Optional<Duration> parseTime(String text) {
        Matcher time = Pattern.compile("(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)").matcher(text.strip());
        return time.matches() ? Optional.of(Duration.parse(time.replaceFirst("PT0$1H$2M$3S"))) : Optional.empty();
    }

    /** Returns the mean usage between two measurements. Both lists must have the same processes in the same order. */
    public static Mean computeMean(List<ProcessUsage> before, List<ProcessUsage> after) {
        return new Mean(
                computeMeanPerSecond(before, after, cost -> cost.cpu.toNanos() / 1e6),
                computeMeanPerSecond(before, after, cost -> cost.writtenBytes),
                after.stream().mapToLong(ProcessUsage::residentKib).average().orElse(0) / 1024,
                after.stream().mapToLong(ProcessUsage::threads).average().orElse(0));
    }

    private static double computeMeanPerSecond(
            List<ProcessUsage> before, List<ProcessUsage> after, ToDoubleFunction<ProcessUsage> of) {
        return IntStream.range(0, after.size())
                .mapToDouble(i -> (of.applyAsDouble(after.get(i)) - of.applyAsDouble(before.get(i)))
                        / ((after.get(i).atNanos - before.get(i).atNanos) / 1e9))
                .average()
                .orElse(0);
    }

    /**
     * Returns the number on the line that starts with {@code name} (such as {@code VmRSS:}) in a file below {@code
     * /proc}. Returns 0 if the file or the line is missing.
     */
    public static long readProcField(Path file, String name) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(name))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0; // only Linux has this file
        }
    }
}
