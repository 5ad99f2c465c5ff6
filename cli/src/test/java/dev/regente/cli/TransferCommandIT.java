package dev.regente.cli;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.Eligibility;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Preemption;
import dev.regente.election.Security;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.Candidate;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.kit.FreePorts;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** {@code regente node transfer} and {@code members}, with a majority and with a database. */
class TransferCommandIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    @TempDir
    Path directory;

    private final List<Election> nodes = new ArrayList<>();
    private List<String> options = List.of();

    @AfterEach
    void stopNodes() {
        nodes.forEach(Election::close);
    }

    private String run(int status, String... words) {
        return InProcess.run(
                status, Stream.concat(Stream.of(words), options.stream()).toList());
    }

    private Election start(ElectionBuilder builder, String name) throws Exception {
        Election node = builder.instanceName(name).withoutWarmUp().build();
        nodes.add(node);
        return node.start();
    }

    private JdbcRegister useDatabase() {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + directory.resolve("leases.db") + "?busy_timeout=60000");
        options = List.of("--database", database.getUrl(), "--cluster", "orders", "--timeout", "10s");
        return JdbcRegister.of(database);
    }

    private static ElectionBuilder onStore(LeaseStore store) {
        return Election.builder("orders").register(store).bind("127.0.0.1:0").lease(LONG);
    }

    @Test
    void majorityTransfersByNumberOrName() throws Exception {
        String peers = FreePorts.peers(3);
        String key = directory.resolve("cluster.key").toString();
        run(0, "key", key);
        for (int id = 1; id <= 3; id++) {
            start(
                    Election.builder("sales")
                            .node(id)
                            .peers(peers)
                            .data(directory.resolve("n" + id))
                            .security(Security.key(Path.of(key)))
                            .timeout(Duration.ofSeconds(5))
                            .preemption(Preemption.afterStable(LONG)),
                    id == 1 ? "São Paulo" : "twin");
        }
        await(() -> nodes.stream()
                .allMatch(it ->
                        it.leadership().leader().isPresent() && it.whyMute().isEmpty()));
        options = List.of("--peers", peers, "--timeout", "5s");
        assertThat(run(1, "server", "transfer", "1")).contains("no node answers");

        options = List.of("--peers", peers, "--timeout", "5s", "--key", key);
        assertThat(run(0, "server", "members")).contains("[São Paulo]", "[twin]");
        assertThat(run(1, "server", "transfer", "twin")).contains("nodes 2 and 3 have the name 'twin'");
        assertThat(run(1, "server", "transfer", "9")).contains("there are node 1 [São Paulo], node 2 [twin]");
        assertThat(run(2, "server", "transfer", "")).contains("is empty");
        for (int repeated = 0; repeated < 2; repeated++) {
            assertThat(run(0, "server", "transfer", "São Paulo"))
                    .contains("done: node 1 [São Paulo] leads", "node 3 is the preferred leader");
            await(nodes.get(0)::isLeader);
        }
        await(() -> nodes.stream()
                .allMatch(it ->
                        it.leadership().term() == nodes.get(0).leadership().term()));
        assertThat(run(0, "node", "transfer", "--cluster", "sales"))
                .contains("done: node 3 [twin] leads")
                .doesNotContain("preferred");
        await(nodes.get(2)::isLeader);
    }

    @Test
    void databaseListsLiveInstancesAndTransfersByName() throws Exception {
        JdbcRegister store = useDatabase();
        Election first = start(onStore(store).advertise("http://a"), "orders-a");
        await(first::isLeader);
        Election second = start(onStore(store).advertise("http://b"), "orders-b");
        Election unfit = start(onStore(store).eligibleWhen(() -> Eligibility.notEligible("warming up")), "orders-c");
        await(() -> first.explain().toString().matches(".*n2=connected.*n3=connected.*"));
        LeaseStore.Session session = store.open("orders");
        Candidate model = session.candidates().get(0);
        Candidate killed = new Candidate(4, 4, "127.0.0.1:" + unfit.port(), 1, model.settings(), model.secret());
        session.join(killed);
        session.storeName(killed, "orders-b");

        assertThat(run(0, "node", "members").lines().filter(line -> line.contains(" voter ")))
                .hasSize(3)
                .anyMatch(line -> line.matches("1 .* leads, answers \\[orders-a]"));
        assertThat(run(1, "node", "transfer", "orders-c")).contains("the leader, node 1 [orders-a], answers: ");
        await(first::isLeader);
        assertThat(run(0, "node", "transfer", "orders-b")).contains("done: node 2 [orders-b] leads");
        await(second::isLeader);
        assertThat(run(1, "node", "remove", "3")).contains("leave when they stop");

        assertThat(second.services()).containsKey(NodeId.of(1));
        first.close();
        await(() -> !second.services().containsKey(NodeId.of(1)));
    }

    @Test
    void instancesWithoutConnectionsShowTheirNamesButCannotTransfer() throws Exception {
        JdbcRegister store = useDatabase().withoutPort();
        await(start(onStore(store), "orders-a")::isLeader);
        Election second = onStore(store).instanceName("b \"2\"").build();
        nodes.add(second);
        try (ElectionHttp http = ElectionHttp.start(second, new Counters(), 0)) {
            second.start();
            await(() -> second.leadership().leader().isPresent());
            assertThat(get(http, "/leader")).contains("\"name\":\"b \\\"2\\\"\",\"leaderName\":\"orders-a\"");
            assertThat(get(http, "/metrics"))
                    .contains("regente_instance_info{cluster=\"orders\",node=\"2\",name=\"b \\\"2\\\"\"} 1")
                    .doesNotContain("node=\"1\"");
        }
        assertThat(run(0, "node", "members")).contains("leads, renews its entry [orders-a]", "[b \"2\"]");
        assertThat(run(2, "node", "transfer")).contains("has no connections", "open a port");

        options = options.subList(0, 2);
        assertThat(run(2, "node", "members")).contains("--database needs --cluster");
        assertThat(run(1, "node", "members", "--cluster", "ordres")).contains("no instance of the cluster 'ordres'");
    }

    private static String get(ElectionHttp http, String path) throws Exception {
        try (InputStream in = URI.create("http://127.0.0.1:" + http.address().getPort() + path)
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
