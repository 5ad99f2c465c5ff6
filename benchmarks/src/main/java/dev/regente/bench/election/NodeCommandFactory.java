package dev.regente.bench.election;

import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.election.picocli.DurationConverter;
import dev.regente.sim.files.Resources;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Builds the command lines of the nodes to be measured. A command either runs the launcher (the {@code regente}
 * script), or starts the JVM directly with the options and class path that the launcher would use.
 *
 * @param jvm the start of the command line that the launcher would use: the java executable, the JVM options and the
 *     class path
 */
record NodeCommandFactory(ClusterOptions options, Path launcher, List<String> jvm) {
    private static final String MAIN = "dev.regente.cli.Main";

    /**
     * Creates a factory. To learn the JVM options and class path of a node, it runs the launcher in a mode that only
     * prints the command line.
     */
    static NodeCommandFactory of(ClusterOptions options) throws IOException {
        String launcher = System.getProperty("regente.launcher");
        if (launcher == null) {
            throw new IllegalArgumentException(
                    "benchmarks must be started with the launcher script: run regente bench ...");
        }
        // With /u, cmd prints Unicode in place of the console's code page, which Java does not know.
        boolean windows = File.separatorChar == '\\';
        File script = new File(launcher);
        ProcessBuilder query = windows
                ? new ProcessBuilder("cmd", "/d", "/u", "/c", ".\\" + script.getName(), "node")
                        .directory(script.getParentFile())
                : new ProcessBuilder(launcher, "node");
        query.redirectError(ProcessBuilder.Redirect.INHERIT);
        query.environment().put("REGENTE_PRINT", "1");
        List<String> words = new ArrayList<>(query.start()
                .inputReader(windows ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8)
                .lines()
                .toList());
        if (!words.contains(MAIN)) {
            throw new IOException(launcher + " did not print the command line of a node when run with REGENTE_PRINT=1");
        }
        // Append the benchmark's jar after the node's jars, so that the JVM can still use its class data sharing
        // archive.
        int classPath = words.indexOf("-cp") + 1;
        words.set(
                classPath,
                words.get(classPath) + File.pathSeparator + Resources.findCodeLocation(NodeCommandFactory.class));
        return new NodeCommandFactory(options, Path.of(launcher), words.subList(0, words.indexOf(MAIN)));
    }

    /** Returns the command that runs {@code regente node} through the launcher. */
    NodeCluster.Command createLauncherCommand(String algorithm, String level) {
        return (id, peers, data) -> CommandLineArguments.of(
                launcher,
                "node",
                buildNodeOptions(algorithm, level, options.timing.lease()),
                "--id",
                id,
                "--peers",
                peers,
                "--data",
                data);
    }

    /** Returns the command that runs {@code regente node} without the launcher. */
    NodeCluster.Command createNodeCommand(String algorithm, String level, String... more) {
        return createNodeCommand(algorithm, level, options.timing.lease(), List.of(more));
    }

    /** Returns the command that runs {@code regente node} without the launcher, and with another lease. */
    NodeCluster.Command createNodeCommand(String algorithm, String level, Duration lease, List<String> more) {
        List<String> start =
                CommandLineArguments.of(jvm, MAIN, "node", buildNodeOptions(algorithm, level, lease), more);
        return (id, peers, data) -> CommandLineArguments.of(start, "--id", id, "--peers", peers, "--data", data);
    }

    private List<String> buildNodeOptions(String algorithm, String level, Duration lease) {
        List<String> times = CommandLineArguments.of(
                "--heartbeat",
                DurationConverter.format(options.timing.heartbeat()),
                "--timeout",
                DurationConverter.format(options.timing.timeout()),
                "--lease",
                DurationConverter.format(lease));
        return CommandLineArguments.of("--events", "json", "--algorithm", algorithm, "--safety", level, times);
    }

    /** Returns the command that runs {@link EmbeddedNode} like a typical application, without JVM options. */
    NodeCluster.Command createEmbeddedCommand(String algorithm, String level) {
        List<String> plain = List.of(jvm.get(0), "-cp", jvm.get(jvm.indexOf("-cp") + 1));
        return createEmbeddedCommand(plain, algorithm, level, EmbeddedNode.ONE_ELECTION);
    }

    /** Returns the command that runs {@link EmbeddedNode} with the given number of named elections. */
    NodeCluster.Command createManyElectionsCommand(String algorithm, String level, int elections) {
        return createEmbeddedCommand(
                CommandLineArguments.of(jvm, "-Xms8m", "-Xmx512m", "-Xmn32m"), algorithm, level, elections);
    }

    private NodeCluster.Command createEmbeddedCommand(
            List<String> java, String algorithm, String level, int elections) {
        List<String> settings = CommandLineArguments.of(
                algorithm,
                level,
                elections,
                options.timing.heartbeat().toMillis(),
                options.timing.timeout().toMillis(),
                options.timing.lease().toMillis());
        return (id, peers, data) ->
                CommandLineArguments.of(java, EmbeddedNode.class.getName(), id, peers, data, settings);
    }

    /** Returns the command that runs {@link EmbeddedNode} with a lease store. */
    NodeCluster.Command createLeaseStoreCommand(String url, String cluster, String algorithm, String level) {
        // Use this program's class path, because the launcher's class path for nodes has no JDBC driver.
        List<String> java = List.of(jvm.get(0), "-Xms0", "-Xmx256m", "-cp", System.getProperty("java.class.path"));
        NodeCluster.Command program = createEmbeddedCommand(java, algorithm, level, EmbeddedNode.ONE_ELECTION);
        Path name = Path.of(cluster + "-" + algorithm + "-" + level);
        return (id, peers, data) -> program.buildCommandLine(id, url, name);
    }

    /** Returns the command that runs {@link BaselineNode}, with the configured heartbeats or without any. */
    NodeCluster.Command createBareNodeCommand(boolean heartbeats) {
        long millis = heartbeats ? options.timing.heartbeat().toMillis() : 0;
        return (id, peers, data) -> CommandLineArguments.of(jvm, BaselineNode.class.getName(), id, peers, data, millis);
    }

    /**
     * Returns a command that runs the user's own program. The placeholders <code>{id}</code>, <code>{peers}</code> and
     * <code>{data}</code> in the given command line are replaced for each node.
     */
    static NodeCluster.Command createUserCommand(String command) {
        List<String> words = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+")
                .matcher(command)
                .results()
                .map(word -> word.group().replaceAll("^(['\"])(.*)\\1$", "$2"))
                .toList();
        return (id, peers, data) -> words.stream()
                .map(word ->
                        word.replace("{id}", "" + id).replace("{peers}", peers).replace("{data}", data.toString()))
                .toList();
    }

    /** Returns the command that runs the main method of the given class, without arguments. */
    NodeCluster.Command createMainClassCommand(Class<?> main) {
        return (id, peers, data) -> CommandLineArguments.of(jvm, main.getName());
    }
}
