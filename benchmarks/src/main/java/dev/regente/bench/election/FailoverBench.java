package dev.regente.bench.election;

import dev.regente.bench.tool.AbstractBenchmark;
import dev.regente.bench.tool.MarkdownReport;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code regente bench failover}: measures how long a cluster takes to replace its leader. A trial is one measured
 * failover. For comparison, the command can also measure baseline programs ({@link BaselineNode}), which only send the
 * same messages and make the same disk writes as real nodes. The report calls them "bare programs", and the options
 * call their result the "floor".
 */
@Command(
        name = "failover",
        header = "Measures how long a failover takes.",
        description = "Kills or stops the leader and measures how long the others take to agree on a new one.")
public final class FailoverBench extends AbstractBenchmark {
    private static final List<String> MODES = List.of("kill", "pause", "stop", "hand-off", "floor");
    private static final String EMBEDDED = ", embedded";
    private static final String BARE = ", bare programs";
    private static final String OWN = "own program";

    @Mixin
    private ClusterOptions options;

    @Option(
            names = "--trials",
            defaultValue = "20",
            description = "Number of trials for each row of the table (default: 20).")
    private int trials;

    @Option(
            names = "--mode",
            split = ",",
            defaultValue = "kill,pause,stop,hand-off",
            description =
                    "How the leader is removed: kill (SIGKILL), pause (SIGSTOP, later SIGCONT), stop (SIGTERM), hand-off (a leadership"
                            + " transfer) or floor (a transfer between the baseline programs of --floor). The modes pause and stop are not available on Windows"
                            + " (default: kill,pause,stop,hand-off).")
    private List<String> modes;

    @Option(
            names = "--floor",
            description = "Also measure the fastest possible failover for the modes kill, stop and hand-off, using bare"
                    + " programs that send the same"
                    + " messages and make the same disk writes, and do nothing else.")
    private boolean floor;

    @Option(
            names = "--embedded",
            description = "Also measure a sample application that embeds Regente and runs with default JVM options.")
    private boolean embedded;

    @Option(
            names = "--program",
            paramLabel = "COMMAND",
            description =
                    "Also measure a program of yours that embeds the library, such as 'java -jar app.jar {id} {peers}"
                            + " {data}': it must print its events as JSON lines, like regente node --events json."
                            + " --safety does not apply to this program.")
    private String ownProgram;

    @Option(
            names = "--beside",
            split = ",",
            description = "Also measure other libraries: curator, jgroups, sofa-jraft; with --database, shedlock and"
                    + " spring-integration; with --kubernetes, fabric8.")
    private List<String> libraries = List.of();

    @Option(
            names = "--database",
            description = "Measure instances that use PostgreSQL as their lease store, instead of voting among"
                    + " themselves, and count their SQL statements. PostgreSQL must be on the PATH, and does not run as"
                    + " root. Supports only the"
                    + " modes kill and stop, without --floor and --embedded.")
    private boolean withDatabase;

    @Option(
            names = "--kubernetes",
            description =
                    "Measure instances that elect their leader through Leases on the Kubernetes cluster of KUBECONFIG,"
                            + " both with and without direct connections between the instances."
                            + " Needs kubectl, and the right to read /metrics.")
    private boolean withKubernetes;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Seed for the random waits between trials (default: 1).")
    private long seed;

    @Override
    protected boolean measure(MarkdownReport report) throws IOException, InterruptedException {
        validateOptions();
        NodeCommandFactory programs = NodeCommandFactory.of(options);
        if (withDatabase || withKubernetes) {
            LeaseStoreFailoverBench failover =
                    new LeaseStoreFailoverBench(programs, modes, libraries, trials, this::createTrials);
            return withDatabase
                    ? failover.measureWithDatabase(report, createTemporaryDirectory())
                    : KubernetesFailoverBench.measure(failover, report, createTemporaryDirectory());
        }
        try (OtherLibraries others = new OtherLibraries(programs, libraries, null)) {
            String title = libraries.isEmpty() ? "Failover" : "Failover compared with other libraries";
            report.begin(title, OtherLibraries.formatBuildHint(libraries), buildExplanation());
            report.beginTable("algorithm | level | nodes | failure | trials | majority: median | p99 | max"
                    + " | all: median | p99 | max | changed again within 0.5 s | failed");
            List<List<FailoverTrials>> groups = createGroups(programs, others);
            for (List<FailoverTrials> group : groups) {
                runGroup(report, group);
            }
            reportComparison(report, groups, ownProgram != null);
            reportPausedLeaders(report, groups);
            groups.stream()
                    .flatMap(List::stream)
                    .forEach(each -> each.slow.reportOutliers(report, each.kind, each.all));
            return groups.stream()
                    .filter(group -> !libraries.contains(group.get(0).kind.program()))
                    .allMatch(group -> group.stream().allMatch(each -> each.hasPassed(trials)));
        }
    }

    /**
     * Returns the explanatory paragraph above the first table of the report. Normally the paragraph also explains
     * leadership transfers and the baseline programs ({@link BaselineNode}). In a comparison with other libraries, it
     * explains each of these only if it is measured.
     */
    private String buildExplanation() {
        boolean handOffs = libraries.isEmpty() || modes.contains("hand-off");
        boolean bare = libraries.isEmpty() || floor || modes.contains("floor");
        return "Milliseconds from the signal" + (handOffs ? " or request" : "")
                + " until a *majority* of the running nodes, and *all* of them, report the same new leader. *stop* is a"
                + " graceful shutdown (SIGTERM)"
                + (handOffs ? "; a *hand-off* transfers the leadership without stopping a process." : ".")
                + (bare
                        ? " *Bare programs* only send the same messages and make the same writes: the minimum for this"
                                + " machine and disk."
                        : "");
    }

    private void validateOptions() {
        options.validate();
        if (withDatabase && withKubernetes) {
            throw new IllegalArgumentException("give --database or --kubernetes, not both");
        }
        requireBetween("--trials", trials, 1, 10_000);
        if (ownProgram != null && !(ownProgram.contains("{id}") && ownProgram.contains("{peers}"))) {
            throw new IllegalArgumentException(
                    "the command of --program must contain {id} and {peers}, which are replaced for each node");
        }
        for (String mode : modes) {
            if (!MODES.contains(mode)) {
                throw new IllegalArgumentException(
                        "unknown --mode '" + mode + "': use one of " + String.join(", ", MODES));
            }
        }
        if ((floor || modes.contains("floor")) && options.sizes.contains(2)) {
            throw new IllegalArgumentException(
                    "--floor and --mode floor need at least 3 nodes, because 1 survivor of 2 is not a majority");
        }
    }

    /** Returns all trials to run. Trials whose results are compared with each other form one group. */
    private List<List<FailoverTrials>> createGroups(NodeCommandFactory programs, OtherLibraries others)
            throws IOException {
        List<String> failures = new ArrayList<>(modes);
        failures.remove("floor");
        if (!ProcessCluster.canPause() && failures.removeAll(List.of("pause", "stop"))) {
            warn("skipping the modes pause and stop, because Windows has no signals");
        }
        List<List<FailoverTrials>> groups = new ArrayList<>();
        for (int nodes : options.sizes) {
            if (modes.contains("floor")) {
                groups.add(List.of(
                        createTrials("bully" + BARE, "-", nodes, "hand-off", programs.createBareNodeCommand(false))));
            }
            for (String failure : failures) {
                for (String algorithm : options.algorithms) {
                    for (String level : options.levels) {
                        groups.add(createGroup(programs, algorithm, level, nodes, failure));
                    }
                }
                for (String library : failure.equals("hand-off") ? List.<String>of() : libraries) {
                    groups.add(List.of(createTrials(library, "-", nodes, failure, others.prepareNodeCommand(library))));
                }
            }
        }
        return groups;
    }

    private List<FailoverTrials> createGroup(
            NodeCommandFactory programs, String algorithm, String level, int nodes, String failure) {
        List<FailoverTrials> group = new ArrayList<>();
        NodeCluster.Command node = switch (failure) {
            case "pause" -> programs.createNodeCommand(algorithm, level, "--probe", "1ms");
            case "hand-off" -> programs.createNodeCommand(algorithm, level, "--commands");
            default -> programs.createNodeCommand(algorithm, level);
        };
        group.add(createTrials(algorithm, level, nodes, failure, node));
        if (embedded && (failure.equals("kill") || failure.equals("stop"))) {
            group.add(createTrials(
                    algorithm + EMBEDDED, level, nodes, failure, programs.createEmbeddedCommand(algorithm, level)));
        }
        if (ownProgram != null && (failure.equals("kill") || failure.equals("stop"))) {
            group.add(createTrials(OWN, "-", nodes, failure, NodeCommandFactory.createUserCommand(ownProgram)));
        }
        if (floor && !failure.equals("pause")) {
            group.add(createTrials(algorithm + BARE, "-", nodes, failure, programs.createBareNodeCommand(false)));
        }
        return group;
    }

    private FailoverTrials createTrials(
            String name, String level, int nodes, String failure, NodeCluster.Command command) {
        return createTrials(new FailoverTrials.Kind(name, level, nodes, failure), command);
    }

    private FailoverTrials createTrials(FailoverTrials.Kind kind, NodeCluster.Command command) {
        return new FailoverTrials(
                kind, seed, () -> new NodeCluster(kind.nodes(), createTemporaryDirectory(), command), this::warn);
    }

    /**
     * Runs all trials of a group, and adds one row to the report for each program in the group. The programs take
     * turns, one trial at a time, so that a temporary slowdown of the machine affects all of them alike.
     */
    private void runGroup(MarkdownReport report, List<FailoverTrials> group) throws IOException, InterruptedException {
        try {
            for (int i = 0; i < trials; i++) {
                for (FailoverTrials each : group) {
                    each.runNextTrial();
                }
            }
        } finally {
            group.forEach(FailoverTrials::close);
        }
        group.forEach(each -> report.addRow(
                "%s | %d | %s | %s | %d | %d",
                each.kind.formatCells(),
                each.all.size(),
                each.majority.formatCells(),
                each.all.formatCells(),
                each.changedAgain,
                each.failed));
    }

    private static void reportComparison(MarkdownReport report, List<List<FailoverTrials>> groups, boolean withOwn) {
        if (groups.stream().allMatch(group -> group.size() == 1)) {
            return;
        }
        report.addLine(
                "\nMedian milliseconds until all nodes agree on the new leader. The bare programs are the baseline:"
                        + " they only send the same messages and make the same disk writes. Each ratio compares the time to its left"
                        + " with that baseline.");
        report.beginTable("algorithm | safety level | nodes | failure | bare programs | regente node | ratio"
                + " | embedded library, default JVM options | ratio"
                + (withOwn ? " | your program (--program) | ratio" : ""));
        for (List<FailoverTrials> group : groups) {
            double bare = findMedian(group, BARE);
            String cells = formatCell(bare) + " | " + formatTimeAndRatio(findMedian(group.subList(0, 1), ""), bare);
            String own = withOwn ? " | " + formatTimeAndRatio(findMedian(group, OWN), bare) : "";
            report.addRow(
                    "%s | %s | %s%s",
                    group.get(0).kind.formatCells(), cells, formatTimeAndRatio(findMedian(group, EMBEDDED), bare), own);
        }
    }

    /**
     * Returns the median time of the program whose name ends with {@code suffix}, or NaN if no such program was
     * measured.
     */
    private static double findMedian(List<FailoverTrials> group, String suffix) {
        return group.stream()
                .filter(each -> each.kind.program().endsWith(suffix) && each.all.size() > 0)
                .mapToDouble(each -> each.all.quantile(0.5))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static String formatTimeAndRatio(double millis, double bare) {
        return formatCell(millis) + " | " + formatCell(millis / bare);
    }

    private static String formatCell(double value) {
        return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%.1f", value);
    }

    private static void reportPausedLeaders(MarkdownReport report, List<List<FailoverTrials>> groups) {
        List<FailoverTrials> paused = groups.stream()
                .flatMap(List::stream)
                .filter(each -> each.stepDownTimes.size() > 0)
                .toList();
        if (!paused.isEmpty()) {
            report.addLine(
                    "\nAfter the pause: milliseconds until the old leader reported that it no longer leads, and the results of"
                            + " its first `isLeader()`.");
            report.beginTable(
                    "algorithm | level | nodes | trials | median ms | p99 ms | max ms | isLeader() calls checked |"
                            + " calls that wrongly returned true");
            paused.forEach(each -> report.addRow(
                    "%s | %s | %d | %d | %s | %d | %d",
                    each.kind.program(),
                    each.kind.level(),
                    each.kind.nodes(),
                    each.stepDownTimes.size(),
                    each.stepDownTimes.formatCells(),
                    each.probeResults,
                    each.wrongProbeResults));
        }
    }
}
