package dev.regente.bench.election;

import dev.regente.bench.tool.MarkdownReport;
import dev.regente.bench.tool.PostgresServer;
import dev.regente.election.lease.LeaseStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Measures the failover times of instances that elect their leader through a {@linkplain LeaseStore lease store}, and
 * counts their requests to that store. An instance reports only its own leadership, because the libraries with which
 * Regente is compared do not tell a follower who leads.
 *
 * @param programs builds the command lines of the instances
 * @param modes the ways in which the leader is removed; only {@code kill} and {@code stop} are kept
 * @param libraries the names of the other libraries to measure
 * @param count the number of trials (measured failovers) for each row of the report
 * @param trials creates the object that runs the trials of one row
 */
record LeaseStoreFailoverBench(
        NodeCommandFactory programs,
        List<String> modes,
        List<String> libraries,
        int count,
        BiFunction<FailoverTrials.Kind, NodeCluster.Command, FailoverTrials> trials) {
    private static final List<String> MODES = List.of("kill", "stop");

    /**
     * A configuration of Regente's instances.
     *
     * @param label the text that is appended to the algorithm in the table
     * @param store the URL of the lease store, in the form that {@link EmbeddedNode} accepts
     * @param cluster the prefix of the cluster name
     */
    record Variant(String label, String store, String cluster) {}

    LeaseStoreFailoverBench {
        if (modes.stream().noneMatch(MODES::contains)) {
            throw new IllegalArgumentException(
                    "--database and --kubernetes support only --mode kill and stop, not " + String.join(",", modes));
        }
        modes = modes.stream().filter(MODES::contains).toList();
    }

    /** Starts a PostgreSQL server in {@code directory}, and measures Regente and the other libraries on it. */
    boolean measureWithDatabase(MarkdownReport report, Path directory) throws IOException, InterruptedException {
        try (PostgresServer database = new PostgresServer(directory);
                OtherLibraries others = new OtherLibraries(programs, libraries, database.url())) {
            return measure(
                    report,
                    "Failover with a database",
                    "statements",
                    "*Statements* is the number of SQL statements that all instances send in a minute without"
                            + " failures, not counting BEGIN, COMMIT, SET and the pool's connection checks.",
                    List.of(new Variant("", database.url(), "bench")),
                    others,
                    database.startCountingStatements());
        } catch (SQLException e) {
            throw new IOException("PostgreSQL: " + e.getMessage(), e);
        }
    }

    /**
     * Measures each variant of Regente and each other library in turn. Returns whether all trials of Regente passed.
     *
     * @param counted the heading of the last column, which shows the requests per minute
     * @param meaning the explanation of that column for the report
     * @param counter returns the number of requests that the lease store has received so far
     */
    boolean measure(
            MarkdownReport report,
            String title,
            String counted,
            String meaning,
            List<Variant> variants,
            OtherLibraries others,
            LongSupplier counter)
            throws IOException, InterruptedException {
        report.begin(
                title,
                OtherLibraries.formatBuildHint(libraries),
                "Milliseconds from the signal until another instance leads. " + meaning);
        report.beginTable("program | level | instances | failure | trials | median | p99 | max"
                + " | changed again within 0.5 s | failed | " + counted);
        boolean passed = true;
        for (FailoverTrials each : createTrials(variants, others)) {
            passed &= runTrialsAndReport(report, each, counter) || libraries.contains(each.kind.program());
        }
        return passed;
    }

    private List<FailoverTrials> createTrials(List<Variant> variants, OtherLibraries others) throws IOException {
        ClusterOptions options = programs.options();
        List<FailoverTrials> all = new ArrayList<>();
        for (int size : options.sizes) {
            for (String failure : modes) {
                for (String algorithm : options.algorithms) {
                    for (String level : options.levels) {
                        for (Variant variant : variants) {
                            all.add(trials.apply(
                                    new FailoverTrials.Kind(algorithm + variant.label(), level, size, failure),
                                    programs.createLeaseStoreCommand(
                                            variant.store(), variant.cluster(), algorithm, level)));
                        }
                    }
                }
                for (String library : libraries) {
                    all.add(trials.apply(
                            new FailoverTrials.Kind(library, "-", size, failure), others.prepareNodeCommand(library)));
                }
            }
        }
        return all;
    }

    private boolean runTrialsAndReport(MarkdownReport report, FailoverTrials each, LongSupplier statements)
            throws IOException, InterruptedException {
        try (each) {
            double perMinute = each.measureIdleRatePerMinute(statements);
            for (int i = 0; i < count; i++) {
                each.runNextTrial();
            }
            report.addRow(
                    "%s | %d | %s | %d | %d | %.0f",
                    each.kind.formatCells(),
                    each.all.size(),
                    each.all.formatCells(),
                    each.changedAgain,
                    each.failed,
                    perMinute);
            return each.hasPassed(count);
        }
    }
}
