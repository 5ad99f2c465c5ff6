package dev.regente.bench.sales;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code regente bench chaos}: injects random faults into running sales servers, and checks that no sale is lost or
 * recorded twice.
 */
@Command(
        name = "chaos",
        header = "Checks that no sale is lost or doubled under faults.",
        description = "Injects faults into sales servers while clients write and read, then checks that the"
                + " history is linearizable and that no sale was lost or doubled. The faults are kills,"
                + " pauses, network partitions, slow clients, lost or restored disks, full heaps and, if"
                + " Debian's package faketime is installed, clocks that are a day ahead.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 all checks passed, 1 a check failed, 2 invalid command line."})
public final class ChaosBench extends AbstractBenchmark {
    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3",
            description = "Number of nodes, 3 to 9; give several comma-separated values for one run each (default: 3).")
    private List<Integer> sizes;

    @Option(names = "--minutes", defaultValue = "10", description = "Length of the run in minutes (default: 10).")
    private double minutes;

    @Option(names = "--clients", defaultValue = "6", description = "Number of clients (default: 6).")
    private int clients;

    @Option(names = "--seed", defaultValue = "1", description = "Random seed for choosing the faults (default: 1).")
    private long seed;

    @Option(
            names = "--postgres",
            description = {
                "Use one shared PostgreSQL database, and also inject faults into it: refused"
                        + " connections, a full disk and read-only mode.",
                "The PostgreSQL programs must be on the PATH, and cannot run as root."
            })
    private boolean postgres;

    @Option(
            names = "--replace",
            description = {
                "Replace every machine once while the cluster runs: three nodes grow to five and shrink to three.",
                "After each change, one node loses its disk or has it restored from an older copy.",
                "No network faults are injected between the nodes in this mode."
            })
    private boolean replaces;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description =
                    "Write the clients' history to this file, for a linearizability checker such as Knossos or Porcupine. Requires a single"
                            + " value of --nodes.")
    private Path historyFile;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        sizes.forEach(size -> requireBetween("--nodes", size, 3, 9));
        if (replaces && (!sizes.equals(List.of(3)) || postgres)) {
            throw new IllegalArgumentException("--replace requires --nodes 3, and cannot be combined with --postgres");
        }
        requireBetween("--minutes", minutes, 0.01, 10_000);
        requireBetween("--clients", clients, 1, 64);
        if (historyFile != null) {
            if (sizes.size() > 1) {
                throw new IllegalArgumentException(
                        "--history records a single run, but --nodes " + sizes + " asks for several");
            }
            Files.write(
                    historyFile,
                    new byte[0]); // Create the file at once, so that an unwritable path fails before the run rather
            // than after it.
        }
        report.begin("Chaos", """
                Proxies between the servers, and between clients and servers, inject faults. Every few seconds, one node or a minority
                fails for 0.5 to 4 seconds. Meanwhile, clients record, read and count the same few sales on any node. The history must
                be linearizable: no recorded sale is lost or counted twice, and no sale exists that was answered with "not done".

                A gap is the longest time without an acknowledged sale, for all clients together, if only the coordinator fails. A
                client waits one second before it tries the next node.""");
        boolean held = true;
        for (int size : sizes) {
            Path directory = createTemporaryDirectory();
            try (PostgresServer database = postgres ? new PostgresServer(directory.resolve("postgres")) : null;
                    ChaosCluster cluster = new ChaosCluster(directory, size, replaces, seed, database)) {
                held &= new ChaosTestRunner(cluster, clients, seed, (long) (minutes * 60e9), historyFile)
                        .runAndReport(report);
            }
        }
        return held;
    }
}
