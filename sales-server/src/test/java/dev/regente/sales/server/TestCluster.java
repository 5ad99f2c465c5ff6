package dev.regente.sales.server;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Leadership;
import dev.regente.election.Preemption;
import dev.regente.election.Safety;
import dev.regente.election.VotingState;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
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
import dev.regente.sales.replica.ReplicaConfig;
import dev.regente.support.Cluster;
import dev.regente.support.ClusterTimes;
import dev.regente.support.NodeView;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/**
 * A {@link Cluster} of whole sales servers, with real sockets and real disks. Starting three takes seconds: tests of a
 * class share them.
 */
final class TestCluster extends Cluster<SalesNode> {
    static final String ANA = "45678901234";
    static final String LUCAS = "56789012345";

    /** An option for a single node, which leads at once: no pause of a busy machine then ends its leadership. */
    static final String ALONE = "--timeout=" + ClusterTimes.ENDLESS.timeout().toSeconds() + "s";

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

    final String peers;
    private final Path dir;
    private final IntFunction<List<String>> options;
    private final ReplicatedLog.Settings log;

    /** Creates nodes with the usual settings, without starting them. */
    TestCluster(Path dir, int size) throws Exception {
        this(dir, size, ReplicatedLog.Settings.DEFAULTS, _ -> List.of());
    }

    /** Creates nodes without starting them. These options are added to the usual ones. */
    TestCluster(Path dir, int size, ReplicatedLog.Settings log, IntFunction<List<String>> options) throws Exception {
        super(size);
        this.dir = dir;
        this.peers = FreePorts.peers(size);
        this.log = log;
        this.options = options;
    }

    Path data(int id) {
        return dir.resolve("n" + id);
    }

    /** Starts a node with other peers in its settings. */
    void start(int id, String itsPeers) throws StartException {
        add(id, launch(id, itsPeers));
    }

    @Override
    protected SalesNode launch(int id) throws StartException {
        return launch(id, peers);
    }

    private SalesNode launch(int id, String itsPeers) throws StartException {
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
        all.addAll(times().toOptions());
        all.add("--preemption=after-stable:" + times().holdDown().toMillis() + "ms");
        NodeSettings settings = NodeSettings.parse(all.toArray(String[]::new));
        settings.log = createLogSettings();
        settings.maxHold = times().maxHold();
        return SalesNode.start(settings);
    }

    /** Lets the log's own limits, at which a coordinator steps down or gives up a transfer, last as long as the timeout. */
    private ReplicatedLog.Settings createLogSettings() {
        ReplicaConfig.Timing given = log.replica().timing();
        long timeout = times().timeout().toNanos();
        ReplicaConfig.Timing timing = new ReplicaConfig.Timing(
                given.beat(),
                given.fetch(),
                Math.max(given.open(), timeout),
                Math.max(given.write(), timeout),
                Math.max(given.handOff(), timeout),
                given.stepDown(),
                given.silence());
        return new ReplicatedLog.Settings(
                new ReplicaConfig(timing, log.replica().limits()), log.compactAfterBytes(), log.compactAfterEntries());
    }

    /** A server can vote once it is ready, and leads once it serves. */
    @Override
    protected NodeView view(int id, SalesNode node) throws Exception {
        Explanation state = node.election().explain();
        Leadership known = node.election().leadership();
        return new NodeView(
                id,
                known.leader().map(NodeId::number).orElse(0),
                known.term(),
                node.log().isServing(),
                isReady(id),
                peer -> state.detail("n" + peer).equals(Optional.of("connected")),
                state);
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
                .timeout(times().timeout())
                .preemption(Preemption.afterStable(times().holdDown()))
                .asksBeforeHandOff()
                .data(data(id))
                .protectsWritesOf(ReplicaWiring.NAME);
        return (force ? builder.replacesLostDiskRiskingRepeatedTokens() : builder.replacesLostDisk())
                .build()
                .start();
    }

    boolean serves(int id) {
        return node(id).log().isServing();
    }

    /** Waits until a node counts towards a majority. */
    void awaitReady(int id) {
        await("node " + id + " is ready", () -> isReady(id));
    }

    private boolean isReady(int id) throws Exception {
        return ask(uri(id, "/health/ready"), "GET", null, "").status() == 200;
    }

    /**
     * Makes a node the coordinator of all running nodes. For the principal, that saves the wait for its hold-down. A
     * transfer is refused until its target has caught up.
     */
    void transferTo(int target) {
        await("node " + target + " serves", () -> {
            int leader = awaitLeader();
            if (leader != target) {
                node(leader).election().handOff(target).join();
            }
            return leader == target;
        });
    }

    void awaitServingNode() throws Exception {
        await(
                "somebody serves",
                () -> nodes().values().stream().anyMatch(node -> node.log().isServing()));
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
            for (SalesNode node : nodes().values()) {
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
}
