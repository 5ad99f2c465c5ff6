package dev.regente.bench.election;

import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.election.lease.LeaseStore;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts nodes of other libraries that elect a leader. Their programs, in {@code benchmarks/other-libraries}, report
 * the leader in the same format as Regente's nodes. Some of the libraries use a {@linkplain LeaseStore lease store}.
 * {@link #close} stops the ZooKeeper servers that Curator needs.
 */
final class OtherLibraries implements AutoCloseable {
    private static final String PACKAGE = "dev.regente.comparison.";
    private static final String CURATOR = "curator";
    private static final Map<String, String> PROGRAMS = new TreeMap<>(
            Map.of("jgroups", "JGroupsMember", "sofa-jraft", "SofaJRaftNode", CURATOR, "CuratorParticipant"));
    private static final Map<String, String> PROGRAMS_WITH_DATABASE =
            new TreeMap<>(Map.of("shedlock", "ShedLockInstance", "spring-integration", "SpringIntegrationInstance"));

    private final List<String> java;
    private final List<String> times;
    private final Map<String, String> programs;
    private final List<Object> database;
    private Process zooKeeper;
    private String zooKeeperAddresses = "";

    /**
     * Prepares to run the named libraries. Throws if a name is unknown or the libraries are not built yet.
     *
     * @param url the URL of the lease store, or null to measure the libraries that need no lease store
     */
    OtherLibraries(NodeCommandFactory nodes, List<String> names, String url) {
        programs = url == null
                ? PROGRAMS
                : url.startsWith(EmbeddedNode.KUBERNETES)
                        ? Map.of("fabric8", "Fabric8Elector")
                        : PROGRAMS_WITH_DATABASE;
        database = url == null
                ? List.of()
                : List.of(url, nodes.options().timing.lease().toMillis());
        for (String name : names) {
            if (!programs.containsKey(name)) {
                throw new IllegalArgumentException("unknown library '" + name + "' in --beside: use one or more of "
                        + String.join(", ", programs.keySet())
                        + (url == null
                                ? "; with --database, " + String.join(", ", PROGRAMS_WITH_DATABASE.keySet())
                                : ""));
            }
        }
        Path target = nodes.launcher().resolveSibling("benchmarks/other-libraries/target");
        if (!names.isEmpty() && !Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalArgumentException("--beside needs the other libraries, which are not built yet. Run:"
                    + " mvn -q -f benchmarks/other-libraries package (downloads 90 MB)");
        }
        String jars = target.resolve("classes") + File.pathSeparator + target.resolve("lib") + File.separator + "*";
        java = CommandLineArguments.of(nodes.jvm().get(0), "-Xms0", "-Xmx256m", "-cp", jars);
        times = CommandLineArguments.of(
                nodes.options().timing.heartbeat().toMillis(),
                nodes.options().timing.timeout().toMillis());
    }

    /**
     * Returns a sentence for the top of a report that tells readers how to build the other libraries, or an empty
     * string if no other library is measured.
     */
    static String formatBuildHint(List<String> names) {
        return names.isEmpty()
                ? ""
                : "Build the other libraries first: `mvn -q -f benchmarks/other-libraries package`.";
    }

    /**
     * Returns the command that runs a node of the named library. For Curator, it first starts the ZooKeeper servers.
     */
    NodeCluster.Command prepareNodeCommand(String name) throws IOException {
        if (name.equals(CURATOR) && zooKeeper == null) {
            // ZooKeeper exits when its standard input closes, so it does not outlive this program
            zooKeeper = new ProcessBuilder(CommandLineArguments.of(java, PACKAGE + "ZooKeeperServers", times.get(0)))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            zooKeeperAddresses = zooKeeper.inputReader(StandardCharsets.UTF_8).readLine();
            if (zooKeeperAddresses == null) {
                throw new IOException("ZooKeeper did not start");
            }
        }
        List<Object> servers = name.equals(CURATOR) ? List.of(zooKeeperAddresses) : database;
        String program = PACKAGE + programs.get(name);
        return (id, peers, data) -> CommandLineArguments.of(java, program, id, peers, data, times, servers);
    }

    @Override
    public void close() {
        if (zooKeeper != null) {
            zooKeeper.destroyForcibly();
        }
    }
}
