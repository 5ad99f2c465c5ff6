package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.VotingState;
import dev.regente.election.kernel.Value;
import dev.regente.kit.FreePorts;
import dev.regente.sales.domain.Cents;
import dev.regente.sales.domain.Command;
import dev.regente.sales.domain.CommandCodec;
import dev.regente.sales.domain.Cpf;
import dev.regente.sales.domain.Decision;
import dev.regente.sales.domain.Sale;
import dev.regente.sales.log.ReplicaWiring;
import dev.regente.sales.log.ReplicatedLog;
import dev.regente.sales.log.SalesLogException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Whole servers in one process, with real sockets and real disks. Starting three takes seconds: tests of a class share
 * them.
 */
final class TestCluster implements AutoCloseable {
    static final String ANA = "45678901234";
    static final String LUCAS = "56789012345";

    private static final List<String> PATIENT = List.of("--timeout=3s", "--preemption=after-stable:3100ms");

    /** An option for a single node, which leads at once: no pause of a busy machine then ends its leadership. */
    static final String ALONE = "--timeout=5m";

    private static final LocalDate DAY = LocalDate.of(2026, 1, 1);

    private static final ObjectMapper JSON = new ObjectMapper();
    static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofMinutes(1))
            .build();

    /** The response of a server. An empty body becomes an empty object. */
    record Answer(int status, JsonNode body, Optional<String> location) {}

    /** Sends one request; without a session if {@code token} is null. */
    static Answer ask(URI uri, String method, String token, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofMinutes(1))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        HttpResponse<String> answer = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(
                answer.statusCode(),
                JSON.readTree(answer.body().isEmpty() ? "{}" : answer.body()),
                answer.headers().firstValue("Location"));
    }

    static String login(String cpf, String password) {
        return "{\"cpf\":\"" + cpf + "\",\"password\":\"" + password + "\"}";
    }

    /** The address of a route on a node. */
    URI uri(int id, String path) {
        return URI.create("http://127.0.0.1:" + node(id).httpPort() + path);
    }

    /** Tests may record sales while nodes come and go. */
    final Map<Integer, SalesNode> nodes = new ConcurrentSkipListMap<>();

    final String peers;
    private final Path dir;
    private final IntFunction<List<String>> options;
    private final ReplicatedLog.Settings log;

    /** Creates nodes without starting them. These options are added to the usual ones. */
    TestCluster(Path dir, int size, ReplicatedLog.Settings log, IntFunction<List<String>> options) throws Exception {
        this.dir = dir;
        this.peers = FreePorts.peers(size);
        this.log = log;
        this.options = options;
    }

    /** Starts three nodes, and waits until any of them may stop. */
    static TestCluster start(Path dir, ReplicatedLog.Settings log, IntFunction<List<String>> options) throws Exception {
        TestCluster cluster = new TestCluster(dir, 3, log, options);
        for (int id = 1; id <= 3; id++) {
            cluster.start(id);
        }
        for (int id = 1; id <= 3; id++) {
            cluster.awaitReady(id);
        }
        return cluster;
    }

    Path data(int id) {
        return dir.resolve("n" + id);
    }

    void start(int id) throws StartException {
        start(id, peers);
    }

    /** Starts a node with other peers in its settings. */
    void start(int id, String itsPeers) throws StartException {
        List<String> all = new ArrayList<>(List.of(
                "--id=" + id,
                "--peers=" + itsPeers,
                "--http=127.0.0.1:0",
                "--data=" + data(id),
                "--demo-data",
                "--no-rehearsal",
                "--zone=UTC"));
        all.addAll(options.apply(id));
        if (all.stream().noneMatch(option -> option.startsWith("--cluster="))) {
            all.add("--cluster=test");
        }
        if (!all.containsAll(PATIENT)) {
            all.add("--preemption=after-stable:1s");
        }
        NodeSettings settings = NodeSettings.parse(all.toArray(String[]::new));
        settings.log = log;
        nodes.put(id, SalesNode.start(settings));
    }

    void stop(int id) {
        nodes.remove(id).close();
    }

    /** Does what {@code regente node replace} does for a stopped node. */
    void replaceDisk(int id) throws Exception {
        try (Election replacing = startReplacement(id, peers, false)) {
            await("replaced", () -> replacing.votingState().kind() == VotingState.Kind.VOTING);
        }
    }

    /** Starts the election of {@code regente node replace}. */
    Election startReplacement(int id, String itsPeers, boolean force) throws Exception {
        ElectionBuilder builder = Election.builder("test")
                .node(id)
                .peers(itsPeers)
                .safety(Safety.TOKENS)
                .preemption(Preemption.afterStable(Duration.ofSeconds(1)))
                .asksBeforeHandOff()
                .data(data(id))
                .protectsWritesOf(ReplicaWiring.NAME);
        return (force ? builder.replacesLostDiskRiskingRepeatedTokens() : builder.replacesLostDisk())
                .build()
                .start();
    }

    SalesNode node(int id) {
        return nodes.get(id);
    }

    boolean serves(int id) {
        return nodes.get(id).log().isServing();
    }

    /** Adds the times of a cluster whose coordinator outlasts the pauses of a busy machine. */
    static List<String> patient(String option) {
        return Stream.concat(PATIENT.stream(), Stream.of(option)).toList();
    }

    /** Waits until a node counts towards a majority, so that another one may stop. */
    void awaitReady(int id) throws Exception {
        await(
                "node " + id + " is ready",
                () -> ask(uri(id, "/health/ready"), "GET", null, "").status() == 200);
    }

    void awaitServingNode() throws Exception {
        await("somebody serves", () -> nodes.keySet().stream().anyMatch(this::serves));
    }

    /**
     * Records a sale on the node that serves, and retries until that succeeds. Returns whether the sale was there
     * already.
     */
    boolean record(String id) throws Exception {
        Sale sale = new Sale(id, new Cpf(ANA), "martins-1", new Cents(100), DAY, true);
        Value.Bytes payload = CommandCodec.encode(new Command.RecordSale(sale, DAY, 1));
        AtomicReference<Decision> decision = new AtomicReference<>();
        await("recorded " + id, () -> {
            decision.set(decide(payload));
            return decision.get() instanceof Decision.SaleRecorded;
        });
        return ((Decision.SaleRecorded) decision.get()).repeat();
    }

    /** Submits a command to the node that serves, and again if the lead ends meanwhile: commands recognize repeats. */
    Decision decide(Value.Bytes payload) throws Exception {
        AtomicReference<Decision> decision = new AtomicReference<>();
        await("decided", () -> {
            for (SalesNode node : nodes.values()) {
                try {
                    decision.set(
                            node.log().submit(payload).toCompletableFuture().join());
                    return true;
                } catch (CompletionException e) {
                    assertThat(e.getCause()).isInstanceOf(SalesLogException.class);
                }
            }
            return false;
        });
        return decision.get();
    }

    @Override
    public void close() {
        nodes.values().forEach(SalesNode::close);
        nodes.clear();
    }
}
