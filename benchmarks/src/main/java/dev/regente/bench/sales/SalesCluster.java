package dev.regente.bench.sales;

import dev.regente.bench.tool.CommandLineArguments;
import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs a cluster of sales servers with demo data, each in its own process on this machine. The initial node with the
 * highest id is the preferred leader: it is the cluster's leader whenever it is healthy.
 */
public final class SalesCluster implements AutoCloseable {
    private static final String SELLER = "45678901234";
    private static final String MANAGER = "56789012345";
    private static final Pattern TOKEN = Pattern.compile("\"token\":\"([A-Za-z0-9_-]+)\"");

    private static final long READY_NANOS = 180_000_000_000L;

    private final Path directory;
    private final int size;
    private final List<Integer> electionPorts;
    private final List<Integer> httpPorts;
    private final ProcessCluster processes;
    private IntFunction<String> peers;
    private IntFunction<List<String>> jvm = id -> List.of();
    private volatile IntFunction<List<String>> arguments = id -> List.of();
    private IntFunction<List<String>> prefix = id -> List.of();
    private String mainClass = "dev.regente.cli.Main";

    /** Creates a cluster on free ports, without starting any node. Data and logs go to {@code directory}. */
    public SalesCluster(Path directory, int size) throws IOException {
        this(directory, size, FreePorts.find(2 * size));
    }

    /**
     * Creates a cluster on the given ports. The first half are the HTTP ports, and the second half the election ports.
     *
     * @param size the initial number of nodes; if there are ports for more, those nodes can join later, starting as
     *     observers
     */
    public SalesCluster(Path directory, int size, List<Integer> ports) throws IOException {
        this.directory = directory;
        this.size = size;
        int all = ports.size() / 2;
        httpPorts = ports.subList(0, all);
        electionPorts = ports.subList(all, 2 * all);
        processes = new ProcessCluster(directory, all, this::buildCommand);
        String first = formatPeers(processes.ids().subList(0, size));
        peers = id -> id <= size ? first : first + "," + formatPeers(List.of(id)) + "/observer";
    }

    /** Returns the election addresses of the given nodes in the format of {@code --peers}. */
    String formatPeers(List<Integer> nodes) {
        return nodes.stream()
                .map(id -> id + "=127.0.0.1:" + electionPorts.get(id - 1))
                .collect(Collectors.joining(","));
    }

    /**
     * Sets a function that returns additional JVM options for a node id. The function is called at each start of a
     * node.
     */
    public SalesCluster withJvmOptions(IntFunction<List<String>> options) {
        jvm = options;
        return this;
    }

    /**
     * Sets a function that returns additional options of {@code regente server} for a node id. The function is called
     * at each start of a node.
     */
    public SalesCluster withServerOptions(IntFunction<List<String>> more) {
        arguments = more;
        return this;
    }

    /** Overrides each node's {@code --peers}, for example to route its connections through proxies. */
    SalesCluster withPeers(IntFunction<String> addresses) {
        peers = addresses;
        return this;
    }

    /**
     * Runs the nodes as {@link MemoryLeakingNode}s, whose heap can be filled on request.
     *
     * @param wordsBefore given a node id, returns a prefix for that node's command line, such as {@code env NAME=VALUE}
     */
    SalesCluster withChaosNodes(IntFunction<List<String>> wordsBefore) {
        mainClass = MemoryLeakingNode.class.getName();
        prefix = wordsBefore;
        return this;
    }

    private List<String> buildCommand(int id) {
        boolean endsWithParent =
                !mainClass.equals(MemoryLeakingNode.class.getName()); // MemoryLeakingNode does that itself
        List<String> options = CommandLineArguments.of("-Dregente.endWithParent=" + endsWithParent, jvm.apply(id));
        return CommandLineArguments.of(
                prefix.apply(id), ProcessCluster.java(options, mainClass, buildServerArguments(directory, id)));
    }

    /** Returns the arguments of the program {@code regente} that run node {@code id}. */
    public List<String> buildServerArguments(Path directory, int id) {
        String http = "127.0.0.1:" + httpPort(id);
        Path data = directory.resolve("node-" + id);
        List<String> words = CommandLineArguments.of(
                "server", "--id", id, "--peers", peers.apply(id), "--http", http, "--data", data);
        return CommandLineArguments.of(words, "--demo-data", arguments.apply(id));
    }

    /**
     * Runs {@code regente node replace} for a node whose disk was lost, with the peers that the node was first started
     * with.
     */
    void replaceDisk(int id) throws IOException, InterruptedException {
        List<String> words = CommandLineArguments.of(
                CommandLineArguments.of("node", "replace", "--cluster", "sales", "--safety", "tokens", "--id", id),
                CommandLineArguments.of("--peers", peers.apply(id), "--data", directory.resolve("node-" + id)));
        Path log = directory.resolve("replace-" + id + ".log");
        Process command = new ProcessBuilder(ProcessCluster.java(List.of(), "dev.regente.cli.Main", words))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (command.waitFor() != 0) {
                throw new IOException("node replace failed on node " + id + ": " + Files.readString(log));
            }
        } finally {
            command.destroyForcibly();
        }
    }

    /** Returns the server processes, which the caller can start, kill and pause. */
    public ProcessCluster processes() {
        return processes;
    }

    /** Returns the ports at which the nodes listen for each other, node 1 first. */
    List<Integer> electionPorts() {
        return electionPorts;
    }

    /** Returns the HTTP port of a node on the loopback interface. */
    public int httpPort(int id) {
        return httpPorts.get(id - 1);
    }

    /** Returns the id of the preferred leader, which is the highest id among the initial nodes. */
    public int preferredLeaderId() {
        return size;
    }

    /** Opens an HTTP connection to the preferred leader. */
    HttpConnection connect() throws IOException {
        return new HttpConnection(httpPort(preferredLeaderId()));
    }

    /**
     * Opens an HTTP connection without timeouts to the preferred leader. It is meant for {@link LoadGenerator}, which
     * applies its own time limit.
     */
    HttpConnection connectWithoutTimeouts() throws IOException {
        return new HttpConnection(httpPort(preferredLeaderId()), 0);
    }

    /**
     * Waits until the preferred leader leads and has loaded the demo data.
     *
     * @throws IOException if that takes more than three minutes; the message contains the node's last output
     */
    void awaitPreferredLeader() throws IOException, InterruptedException {
        long end = System.nanoTime() + READY_NANOS;
        while (true) {
            try {
                logInAsManager();
                return;
            } catch (IOException e) {
                if (System.nanoTime() > end) {
                    throw new IOException(
                            "the preferred leader did not start serving within three minutes: "
                                    + processes.lastLines(preferredLeaderId()),
                            e);
                }
                Sleeper.sleepMillis(200);
            }
        }
    }

    /** Logs in as a sample seller, and returns the session token. */
    String logInAsSeller() throws IOException {
        return logIn(SELLER);
    }

    /** Logs in as the sample manager, and returns the session token. */
    String logInAsManager() throws IOException {
        return logIn(MANAGER);
    }

    private String logIn(String cpf) throws IOException {
        try (HttpConnection connection = connect()) {
            HttpConnection.Answer answer =
                    connection.post("/api/session", null, "{\"cpf\":\"" + cpf + "\",\"password\":\"demo\"}");
            Matcher token = TOKEN.matcher(answer.body());
            if (answer.status() != 200 || !token.find()) {
                throw new IOException("the login failed with status " + answer.status() + " " + answer.body());
            }
            return token.group(1);
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
