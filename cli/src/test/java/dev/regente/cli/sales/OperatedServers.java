package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.Main;
import dev.regente.cli.SharedClasses;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.TrustedNodes;
import dev.regente.support.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sales servers in processes of their own, which a test starts, stops, moves and repairs as an operator does. */
final class OperatedServers implements AutoCloseable {
    private static final int NODES = 6;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    /** A line that a server has logged, or that a command (node 0) has printed. */
    record Line(int node, String text) {}

    private final Path directory;
    private final IntFunction<List<String>> commonOptions;
    private final List<Integer> ports = FreePorts.find(3 * NODES);
    private final Map<Integer, Integer> electionPorts = new HashMap<>();
    private final Map<Integer, List<String>> options = new HashMap<>();
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final List<UUID> sales = new ArrayList<>();
    private final ProcessCluster processes;

    OperatedServers(Path directory, IntFunction<List<String>> commonOptions) throws IOException {
        this.directory = directory;
        this.commonOptions = commonOptions;
        IntStream.rangeClosed(1, NODES).forEach(id -> electionPorts.put(id, ports.get(NODES + id - 1)));
        processes = new ProcessCluster(directory, NODES, id -> toJava(true, join(List.of("server"), optionsOf(id))))
                .listener((id, text) -> lines.add(new Line(id, text)));
    }

    private static List<String> toJava(boolean isServer, List<String> arguments) {
        return SharedClasses.java(List.of("-Xmx128m", "-Dregente.endWithParent=" + isServer), Main.class, arguments);
    }

    static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    Path data(int id) {
        return directory.resolve("data of " + id);
    }

    String peers(int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> id + "=127.0.0.1:" + electionPorts.get(id))
                .collect(Collectors.joining(","));
    }

    /** Gives the node another address in all later results of {@link #peers}. */
    void chooseNewAddress(int id) {
        electionPorts.put(id, ports.get(2 * NODES + id - 1));
    }

    /** Returns the options with which the server was last started. */
    List<String> optionsOf(int id) {
        return options.get(id);
    }

    void start(int id, String peers, String... more) throws IOException {
        List<String> own = List.of(
                "--id=" + id,
                "--peers=" + peers,
                "--data=" + data(id),
                "--http=127.0.0.1:" + ports.get(id - 1),
                "--demo-data",
                "--no-rehearsal",
                "--timeout=5s",
                "--preemption=sticky");
        options.put(id, join(join(own, commonOptions.apply(id)), List.of(more)));
        startAgain(id);
    }

    void startAgain(int id) throws IOException {
        processes.start(id);
    }

    void stop(int id) {
        processes.stop(id);
        processes.awaitEnd(id);
    }

    void restart(int id, String peers) throws IOException {
        stop(id);
        start(id, peers);
        awaitReady(id);
    }

    void awaitReady(int... ids) {
        for (int id : ids) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address(id) + "/health/ready"))
                    .build();
            Await.await(
                    () -> {
                        try {
                            return HTTP.send(request, HttpResponse.BodyHandlers.discarding())
                                            .statusCode()
                                    == 200;
                        } catch (IOException e) {
                            return false;
                        }
                    },
                    () -> "node " + id + " is not ready: " + lines);
        }
    }

    private NodeAddress address(int id) {
        return new NodeAddress("http", "127.0.0.1", ports.get(id - 1));
    }

    /** Runs {@code regente} in a process, so that all its output, and no other, goes into the lines. Returns that output. */
    String run(int status, List<String> arguments) throws IOException, InterruptedException {
        Process command = new ProcessBuilder(toJava(false, arguments))
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            output.lines().forEach(text -> lines.add(new Line(0, text)));
            assertThat(command.waitFor()).as("%s: %s", arguments, output).isEqualTo(status);
            return output;
        } finally {
            command.destroyForcibly();
        }
    }

    /** Runs {@code regente server} with words that contain no spaces. */
    String run(String words) throws IOException, InterruptedException {
        return run(0, split("server " + words));
    }

    private static List<String> split(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    /** Waits until the node has logged a line with this text since {@link #takeLines}, and returns it. */
    String awaitLine(int id, String part) {
        Await.await(() -> findLines(id, part).findAny().isPresent(), () -> "no '" + part + "' in " + lines);
        return findLines(id, part).findFirst().orElseThrow();
    }

    private Stream<String> findLines(int id, String part) {
        return lines.stream()
                .filter(line -> line.node() == id && line.text().contains(part))
                .map(Line::text);
    }

    /** Waits until the node advises this action, and returns the arguments of the command as it is printed. */
    List<String> awaitCommand(int id, String action) {
        String start = "'regente server " + action + " ";
        String line = awaitLine(id, start);
        int from = line.indexOf(start);
        return split(line.substring(from + "'regente ".length(), line.indexOf('\'', from + 1)));
    }

    /** Returns the lines since the last call. */
    List<Line> takeLines() {
        List<Line> taken = List.copyOf(lines);
        taken.forEach(any -> lines.remove(0));
        return taken;
    }

    private SalesClient logIn(int id, String cpf) {
        SalesClient client = new SalesClient(
                new TrustedNodes(List.of(address(id))), RetryPolicy.withDeadline(LIMIT), Locale.ENGLISH, false);
        RealCluster.await("the sample data", () -> client.login(cpf, "demo") != null);
        return client;
    }

    /** Records a sale through this server. */
    void sell(int id) throws Exception {
        UUID sale = UUID.randomUUID();
        logIn(id, "45678901234").recordSale(Sale.datedToday(sale, "martins-1", "1.00"));
        sales.add(sale);
    }

    /** Waits until the server's own database has every sale of {@link #sell}. */
    void awaitAllSalesOn(int id) {
        SalesClient manager = logIn(id, "56789012345");
        assertThat(sales).isNotEmpty();
        for (UUID sale : sales) {
            RealCluster.await(
                    "node " + id + " has the sale " + sale,
                    () -> manager.fetchLocalCopyFrom(address(id), "/api/sales/" + sale + "?stale=true", LIMIT)
                            .isPresent());
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
