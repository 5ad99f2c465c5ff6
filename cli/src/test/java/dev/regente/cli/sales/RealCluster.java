package dev.regente.cli.sales;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.bench.sales.SalesCluster;
import dev.regente.cli.SharedClasses;
import dev.regente.kit.ProcessCluster;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.NodeStatus;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.client.model.TrustedAuthorities;
import dev.regente.sales.client.model.TrustedNodes;
import dev.regente.sales.server.ServerCommand;
import dev.regente.support.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Three real servers with the sample data. By default, each is a process with the class path of the test. */
public final class RealCluster implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final SalesCluster servers;
    private final List<Thread> threads = new ArrayList<>();
    private final String scheme;
    private final TrustedAuthorities trust;

    private RealCluster(Path directory, String scheme, TrustedAuthorities trust, String... more) throws IOException {
        this.scheme = scheme;
        this.trust = trust;
        List<String> arguments = new ArrayList<>(List.of(more));
        // a node that returns takes the lead soon
        if (!arguments.contains("--preemption")) {
            arguments.addAll(List.of("--preemption", "after-stable:1s"));
        }
        arguments.add("--no-rehearsal");
        servers = new SalesCluster(directory, 3).withServerOptions(id -> arguments);
    }

    /** Starts all nodes and waits until the principal serves and holds the sample data. */
    public static RealCluster start(Path directory, String... more) throws Exception {
        return start(directory, id -> SharedClasses.options(), more);
    }

    /** @param build the JVM options with the class path of a node, asked for at each of its starts */
    static RealCluster start(Path directory, IntFunction<List<String>> build, String... more) throws Exception {
        return new RealCluster(directory, "http", TrustedAuthorities.ofDefaultTrustStore(), more).startProcesses(build);
    }

    /** Starts servers with HTTPS. The options name their certificates, which {@code trust} accepts. */
    static RealCluster https(Path directory, TrustedAuthorities trust, String... options) throws Exception {
        return new RealCluster(directory, "https", trust, options).startProcesses(id -> SharedClasses.options());
    }

    /**
     * Starts servers in this process, for tests that kill none: this is much faster. Close the cluster, or
     * they would write into the log that a later test of this process checks.
     */
    static RealCluster inThisProcess(String... more) throws Exception {
        Path parent = Files.createDirectories(Path.of("target", "servers"));
        Path directory = Files.createTempDirectory(parent, "");
        RealCluster cluster = new RealCluster(directory, "http", TrustedAuthorities.ofDefaultTrustStore(), more);
        for (int id = 3; id > 0; id--) {
            String[] words = cluster.servers.buildServerArguments(directory, id).stream()
                    .skip(1)
                    .toArray(String[]::new);
            Thread server = new Thread(
                    () -> new CommandLine(new ServerCommand())
                            .setCaseInsensitiveEnumValuesAllowed(true)
                            .execute(words),
                    "server-" + id);
            server.setDaemon(true);
            cluster.threads.add(server);
            server.start();
        }
        cluster.awaitReady();
        return cluster;
    }

    private RealCluster startProcesses(IntFunction<List<String>> build) throws Exception {
        servers.withJvmOptions(id -> OperatedServers.join(List.of("-Xmx128m"), build.apply(id)));
        try {
            for (int id = 3; id > 0; id--) {
                servers.processes().start(id); // the principal first: it need not take over from another
            }
            awaitReady();
            return this;
        } catch (Throwable e) {
            processes().ids().forEach(id -> System.out.println(processes().lastLines(id)));
            close();
            throw e;
        }
    }

    private void awaitReady() throws Exception {
        awaitServing(3);
        SalesClient client = client();
        await("the sample data", () -> {
            client.login("56789012345", "demo");
            return true;
        });
        // a node that started late may not listen yet, and gets its vote only while both others run
        await(
                "all nodes may vote",
                () -> client().fetchStatus().stream()
                        .allMatch(view -> view.hasResponded() && !view.cluster().hasNonNull("noVote")));
    }

    /** The date of the sample sale with this number, from 1 to 9. The last one is of the day of the first start. */
    LocalDate sampleDate(int number) throws Exception {
        SalesClient manager = client();
        manager.login("56789012345", "demo");
        for (JsonNode sale : manager.fetchSales(new SalesQuery(null, null, null, null, null, null, 500, null))
                .path("sales")) {
            if (sale.path("id").asText().equals("demo-" + number)) {
                return LocalDate.parse(sale.path("date").asText());
            }
        }
        throw new AssertionError("no sample sale " + number);
    }

    /** A client that knows all nodes. */
    public SalesClient client() {
        List<NodeAddress> all = processes().ids().stream().map(this::node).toList();
        return new SalesClient(new TrustedNodes(all), RetryPolicy.withDeadline(LIMIT), Locale.ENGLISH, false, trust);
    }

    /** The nodes' addresses as the option {@code --servers} takes them. */
    public String servers() {
        return processes().ids().stream().map(this::address).collect(Collectors.joining(","));
    }

    /** The nodes' election addresses as the option {@code --peers} takes them. */
    String peers() {
        List<String> words = servers.buildServerArguments(Path.of(""), 1);
        return words.get(words.indexOf("--peers") + 1);
    }

    public ProcessCluster processes() {
        return servers.processes();
    }

    public String address(int id) {
        return node(id).toString();
    }

    private NodeAddress node(int id) {
        return new NodeAddress(scheme, "127.0.0.1", servers.httpPort(id));
    }

    /** The node that reports that it serves. */
    public Optional<Integer> serving() throws Exception {
        for (NodeStatus view : client().fetchStatus()) {
            if (view.hasResponded() && view.cluster().path("serving").asBoolean()) {
                return Optional.of(view.cluster().path("self").asInt());
            }
        }
        return Optional.empty();
    }

    public void awaitServing(int id) throws Exception {
        await("node " + id + " serves", () -> serving().equals(Optional.of(id)));
    }

    /** Restarts killed nodes and waits until all nodes follow one that serves. */
    public void restartAll() throws Exception {
        processes().startAll();
        await("all nodes follow one", () -> {
            Optional<Integer> leader = serving();
            return leader.isPresent()
                    && client().fetchStatus().stream()
                            .allMatch(view -> view.hasResponded()
                                    && view.cluster().path("leader").asInt() == leader.get());
        });
    }

    /** Kills the coordinator and returns its number. */
    public int killCoordinator() throws Exception {
        // asked only once: during a leadership transfer nobody serves
        AtomicInteger node = new AtomicInteger();
        await("a coordinator", () -> {
            serving().ifPresent(node::set);
            return node.get() > 0;
        });
        processes().kill(node.get());
        return node.get();
    }

    /** Waits until a condition is true. An exception counts as false, until the time limit. */
    public static void await(String what, Callable<Boolean> condition) {
        AtomicReference<Exception> last = new AtomicReference<>();
        Await.await(
                () -> {
                    try {
                        return condition.call();
                    } catch (Exception e) {
                        last.set(e);
                        return false;
                    }
                },
                () -> what + "; the last exception was " + last.get());
    }

    @Override
    public void close() {
        servers.close();
        threads.forEach(Thread::interrupt);
        Await.await("the servers have stopped", () -> threads.stream().noneMatch(Thread::isAlive));
    }
}
