package dev.regente.bench.sales;

import dev.regente.bench.tool.Sleeper;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a three-node cluster of etcd, a replicated key-value store, on this machine. Its throughput is a baseline for
 * the throughput of the sales servers. Like the sales servers, etcd receives its writes over HTTP.
 */
final class EtcdCluster implements AutoCloseable {
    private static final int SERVERS = 3;

    private final List<Integer> ports = FreePorts.find(2 * SERVERS);
    private final ProcessCluster processes;

    /** Starts the servers, and waits until they accept requests. */
    EtcdCluster(Path program, Path directory) throws IOException, InterruptedException {
        processes = new ProcessCluster(directory, SERVERS, id -> buildCommand(program, directory, id));
        processes.startAll();
        long end = System.nanoTime() + 20_000_000_000L;
        while (!tryWrite()) {
            if (System.nanoTime() > end) {
                close();
                throw new IOException("etcd did not accept writes within 20 s: " + processes.lastLines(1));
            }
            Sleeper.sleepMillis(200);
        }
    }

    private boolean tryWrite() {
        try (LoadGenerator.Client client = createClient(1, 0)) {
            client.runOperation();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the path of the {@code etcd} executable, if it is on the PATH. */
    static Optional<Path> findProgram() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "etcd"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private List<String> buildCommand(Path program, Path directory, int id) {
        String client = "http://127.0.0.1:" + ports.get(id - 1);
        return List.of(
                program.toString(),
                "--name=m" + id,
                "--data-dir=" + directory.resolve("data-" + id),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peerUrl(id),
                "--initial-advertise-peer-urls=" + peerUrl(id),
                "--initial-cluster="
                        + processes.ids().stream()
                                .map(each -> "m" + each + "=" + peerUrl(each))
                                .collect(Collectors.joining(",")),
                "--initial-cluster-state=new",
                "--log-level=error");
    }

    private String peerUrl(int id) {
        return "http://127.0.0.1:" + ports.get(SERVERS + id - 1);
    }

    /**
     * Returns a factory for clients that write to etcd's current leader. The clients of one factory never write the
     * same key twice.
     */
    LoadGenerator.ClientFactory createClientFactory() throws IOException {
        int leader = findLeader();
        AtomicInteger made = new AtomicInteger(1);
        return number -> createClient(leader, made.getAndIncrement());
    }

    /** Returns a client of the given etcd server that puts a sale under a new key each time. */
    private LoadGenerator.Client createClient(int server, int number) throws IOException {
        HttpConnection connection = new HttpConnection(ports.get(server - 1), 0);
        return new LoadGenerator.Client() {
            private long next;

            @Override
            public void runOperation() throws IOException {
                String id = "sale-" + number + "-" + next++;
                String body = "{\"key\":\"" + encodeBase64(id) + "\",\"value\":\""
                        + encodeBase64(SalesLoadClients.buildSaleJson(id)) + "\"}";
                HttpConnection.Answer answer = connection.post("/v3/kv/put", null, body);
                if (answer.status() != 200) {
                    throw new IOException("etcd answered " + answer.status() + " " + answer.body());
                }
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    private int findLeader() throws IOException {
        for (int id : processes.ids()) {
            try (HttpConnection connection = new HttpConnection(ports.get(id - 1))) {
                String status =
                        connection.post("/v3/maintenance/status", null, "{}").body();
                if (status.matches("(?s).*\"member_id\":\"([0-9]+)\".*\"leader\":\"\\1\".*")) {
                    return id;
                }
            }
        }
        return 1;
    }

    private static String encodeBase64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        processes.close();
    }
}
