package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.observe.Health;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Real nodes in one process, with a record of all leaderships, also those of clones. */
final class WatchedCluster implements AutoCloseable {
    private final Path directory;
    private final Algorithm algorithm;
    private final Map<Integer, String> addresses = new TreeMap<>();
    private final Map<Integer, Election> nodes = new TreeMap<>();
    private final Map<Integer, AttachedStore> stores = new TreeMap<>();
    private final List<Lead> leads = new CopyOnWriteArrayList<>();
    private final List<String> overlaps = new CopyOnWriteArrayList<>();

    /** Starts the nodes. */
    WatchedCluster(Path directory, int size, Algorithm algorithm) throws Exception {
        this.directory = directory;
        this.algorithm = algorithm;
        for (int id = 1; id <= size; id++) {
            chooseAddress(id);
        }
        for (int id = 1; id <= size; id++) {
            start(id);
        }
    }

    /** Gives a node a new address in the settings of all nodes that start from now on. */
    void chooseAddress(int id) throws IOException {
        addresses.put(id, "127.0.0.1:" + LoopbackPorts.find(1).get(0));
    }

    String address(int id) {
        return addresses.get(id);
    }

    Path data(int id) {
        return directory.resolve("n" + id);
    }

    Election node(int id) {
        return nodes.get(id);
    }

    AttachedStore store(int id) {
        return stores.get(id);
    }

    void start(int id) throws ElectionStartException {
        stores.put(id, new AttachedStore());
        nodes.put(id, builder(id, data(id), store(id)).build().start());
    }

    /** Starts another process of a node from a copy of its directory. The caller closes it. */
    Election startClone(int id, String bind) throws Exception {
        Path copy = Files.createTempDirectory(directory, "clone").resolve("data");
        copy(data(id), copy);
        return builder(id, copy, new AttachedStore()).bind(bind).build().start();
    }

    static void copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    private ElectionBuilder builder(int id, Path data, AttachedStore store) {
        return Election.builder("healing")
                .node(id)
                .peers(addresses)
                .algorithm(algorithm)
                .heartbeat(Duration.ofMillis(50))
                .timeout(Duration.ofMillis(300))
                .lease(Duration.ofMillis(300))
                .withoutWarmUp()
                .data(data)
                .attach(store.attachment)
                .onElected(this::elected);
    }

    private synchronized void elected(Lead lead) {
        for (Lead earlier : leads) {
            // a leadership never begins again, so one that is valid after the other was has overlapped with it
            if (earlier.token() == lead.token() || (lead.isValid() && earlier.isValid())) {
                overlaps.add(earlier + " and " + lead);
            }
        }
        leads.add(lead);
    }

    void stop(int id) {
        store(id).release();
        nodes.remove(id).close();
    }

    void awaitReady() {
        await(
                () -> nodes.values().stream()
                        .allMatch(node -> Health.whyNotReady(node).isEmpty()),
                this::explain);
    }

    void awaitConnected() {
        AwaitElection.awaitVoters(List.copyOf(nodes.values()));
    }

    /** Waits for a leadership that begins from now on, so that the running nodes have voted. */
    void awaitNextLeader() {
        long before = leads.stream().mapToLong(Lead::token).max().orElse(0);
        await(
                () -> {
                    nodes.values().stream()
                            .filter(Election::isLeader)
                            .forEach(leader -> leader.control().request(new ElectionRequest.TermFloor(before)));
                    return nodes.values().stream()
                            .anyMatch(node -> node.lead()
                                    .filter(lead -> lead.token() > before)
                                    .isPresent());
                },
                this::explain);
    }

    private List<String> explain() {
        return nodes.values().stream().map(node -> node.explain().toString()).toList();
    }

    void assertOneLeaderAtATime() {
        assertThat(leads).isNotEmpty();
        assertThat(overlaps).isEmpty();
    }

    @Override
    public void close() {
        new ArrayList<>(nodes.keySet()).forEach(this::stop);
    }
}
