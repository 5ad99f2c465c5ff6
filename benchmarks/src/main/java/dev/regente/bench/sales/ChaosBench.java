package dev.regente.bench.sales;

import dev.regente.bench.tool.Measurement;
import dev.regente.bench.tool.PostgresServer;
import dev.regente.bench.tool.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente bench chaos}: injects faults into sales servers and checks that no sale is lost. */
@Command(
        name = "chaos",
        header = "Checks that no sale is lost or doubled under faults.",
        description = "Injects faults into sales servers, while clients write and read, and checks what they saw:"
                + " linearizable, nothing lost, nothing doubled. Servers are killed, paused, cut off and kept busy, get old"
                + " copies of their disks or lose them, get full heaps and, if Debian's package faketime is installed, clocks that are a day"
                + " ahead.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 all held, 1 something did not, 2 the command line is wrong."})
public final class ChaosBench extends Measurement {
    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "3",
            description = "Number of nodes, 3 to 9; several are measured one after the other (3).")
    private List<Integer> sizes;

    @Option(names = "--minutes", defaultValue = "10", description = "Length of the run in minutes (10).")
    private double minutes;

    @Option(names = "--clients", defaultValue = "6", description = "Number of clients (6).")
    private int clients;

    @Option(names = "--seed", defaultValue = "1", description = "Seed for the faults (1).")
    private long seed;

    @Option(
            names = "--postgres",
            description = {
                "Let all nodes share a PostgreSQL, which then refuses connections, has a full disk or is read-only",
                "for a while. Its programs must be on the PATH; they do not run as root."
            })
    private boolean postgres;

    @Option(
            names = "--replace",
            description = {
                "Replace every machine once while the cluster runs: three nodes grow to five and shrink to three.",
                "After each change a node loses its disk, or gets it back as it was before.",
                "The links between the nodes have no faults then."
            })
    private boolean replaces;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Also write what the clients saw to this file, which Knossos and Porcupine can check;"
                    + " for one number of --nodes.")
    private Path historyFile;

    @Override
    protected boolean measure(Report report) throws IOException, InterruptedException {
        sizes.forEach(size -> between("--nodes", size, 3, 9));
        if (replaces && (!sizes.equals(List.of(3)) || postgres)) {
            throw new IllegalArgumentException("--replace is for --nodes 3, each with its own database");
        }
        between("--minutes", minutes, 0.01, 10_000);
        between("--clients", clients, 1, 64);
        if (historyFile != null) {
            if (sizes.size() > 1) {
                throw new IllegalArgumentException("--history is for one run, and --nodes " + sizes + " are several");
            }
            Files.write(historyFile, new byte[0]); // fails now rather than after the run
        }
        report.begin("Chaos", """
                Proxies between all servers, and before the HTTP port of each, inject faults. Every few seconds, one node or a minority
                fails for 0.5 to 4 seconds. Meanwhile, clients record, read and count the same few sales on any node. The history must
                be linearizable: no recorded sale is lost or counted twice, and no sale exists that was answered with "not done".

                A gap is the longest time without an acknowledged sale, for all clients together, if only the coordinator fails. A
                client waits one second before it tries the next node.""");
        boolean held = true;
        for (int size : sizes) {
            Path directory = newDirectory();
            try (PostgresServer database = postgres ? new PostgresServer(directory.resolve("postgres")) : null;
                    ChaosCluster cluster = new ChaosCluster(directory, size, replaces, seed, database)) {
                held &= new ChaosRun(cluster, clients, seed, (long) (minutes * 60e9), historyFile).run(report);
            }
        }
        return held;
    }
}
