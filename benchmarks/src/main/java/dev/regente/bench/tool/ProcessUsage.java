package dev.regente.bench.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The resources that a process has used so far. Memory, threads and bytes are 0 unless the operating system reports
 * them, as Linux does.
 *
 * @param cpu processor time; Linux counts it in steps of 10 ms
 * @param residentKib memory in RAM
 * @param writtenBytes bytes written to sockets, files and pipes
 */
public record ProcessUsage(long atNanos, Duration cpu, long residentKib, long threads, long writtenBytes) {

    /**
     * The mean usage of several processes. CPU time and bytes are rates per second; memory and threads are the values
     * at the end of the measurement.
     */
    public record Mean(double cpuMillis, double bytes, double residentMib, double threads) {}

    /** Returns the resources that a process has used so far. */
    public static ProcessUsage of(ProcessHandle process) {
        Duration cpu = process.info()
                .totalCpuDuration()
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

    /** Returns the number after a name in a file below {@code /proc}, or 0 if the file or the name is missing. */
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
