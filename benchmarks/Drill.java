import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs three instances of the Spring Boot example on this machine, kills the leader, redeploys all instances in turn, and
 * counts invoices: there must be exactly one for each five-second slot. Build the example first, then: {@code java benchmarks/Drill.java MINUTES}.
 */
public class Drill {
    private static final int NODES = 3;
    private static final int FIRST_PORT = 21701;
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Pattern LEADER = Pattern.compile("\"leader\":\"(\\d)\"");

    private final Path directory;
    private final Map<Integer, Process> instances = new HashMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    /** For each slot, the times at which its invoices appeared in the file. More than one is a duplicate. */
    private final Map<Instant, List<Instant>> seen = new TreeMap<>();

    private int lines;

    Drill(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] args) throws Exception {
        Duration time = Duration.ofMinutes(args.length == 0 ? 10 : Integer.parseInt(args[0]));
        Drill drill = new Drill(Files.createTempDirectory("invoices"));
        Runtime.getRuntime().addShutdownHook(new Thread(drill::killInstances));
        drill.run(time);
    }

    private void run(Duration time) throws Exception {
        for (int node = 1; node <= NODES; node++) {
            start(node);
        }
        for (int node = 1; node <= NODES; node++) {
            awaitReady(node);
        }
        recordInvoicesFor(PERIOD.multipliedBy(2));
        Instant end = Instant.now().plus(time);
        int kills = 0;
        int deployments = 0;
        while (Instant.now().isBefore(end)) {
            if (kills % 4 == 3 && deployments <= kills / 4) {
                for (int node = 1; node <= NODES; node++) {
                    instances.get(node).destroy();
                    instances.get(node).waitFor();
                    start(node);
                    awaitReady(node);
                }
                deployments++;
            } else {
                int leader = awaitLeader();
                instances.get(leader).destroyForcibly().waitFor();
                kills++;
                recordInvoicesFor(Duration.ofSeconds(7));
                start(leader);
                awaitReady(leader);
            }
            recordInvoicesFor(Duration.ofSeconds(8));
        }
        report(kills, deployments);
    }

    private void start(int node) throws IOException {
        StringBuilder peers = new StringBuilder();
        for (int each = 1; each <= NODES; each++) {
            peers.append(each == 1 ? "" : ",")
                    .append(each)
                    .append("=127.0.0.1:")
                    .append(FIRST_PORT + each);
        }
        instances.put(
                node,
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx128m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-jar",
                                Path.of("examples/spring-boot/target/invoices-1.jar")
                                        .toAbsolutePath()
                                        .toString(),
                                "--regente.node=" + node,
                                "--regente.peers=" + peers,
                                "--server.address=127.0.0.1",
                                "--server.port=" + port(node))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                directory.resolve("n" + node + ".log").toFile()))
                        .start());
    }

    private static int port(int node) {
        return FIRST_PORT + 10 + node;
    }

    private String fetchReadiness(int node) throws InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port(node) + "/actuator/health/readiness");
        try {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(2)).build(),
                    HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() == 200 ? answer.body() : "";
        } catch (IOException e) {
            return "";
        }
    }

    private void awaitReady(int node) throws Exception {
        while (fetchReadiness(node).isEmpty()) {
            recordInvoicesFor(Duration.ofMillis(100));
        }
    }

    private int awaitLeader() throws Exception {
        while (true) {
            for (int node = 1; node <= NODES; node++) {
                Matcher leader = LEADER.matcher(fetchReadiness(node));
                if (leader.find()) {
                    return Integer.parseInt(leader.group(1));
                }
            }
            recordInvoicesFor(Duration.ofMillis(100));
        }
    }

    /** Records new invoices for this long. */
    private void recordInvoicesFor(Duration time) throws Exception {
        Path file = directory.resolve("data/invoices.txt");
        Instant end = Instant.now().plus(time);
        do {
            Instant now = Instant.now();
            List<String> all = Files.exists(file) ? Files.readAllLines(file) : List.of();
            for (String line : all.subList(lines, all.size())) {
                Instant slot = Instant.parse(line.substring(line.indexOf(" of ") + " of ".length()));
                seen.computeIfAbsent(slot, any -> new ArrayList<>()).add(now);
            }
            lines = all.size();
            Thread.sleep(20);
        } while (Instant.now().isBefore(end));
    }

    private void report(int kills, int deployments) {
        List<Instant> slots = new ArrayList<>(seen.keySet());
        int missed = 0;
        for (int i = 1; i < slots.size(); i++) {
            missed += (int) (Duration.between(slots.get(i - 1), slots.get(i)).dividedBy(PERIOD) - 1);
        }
        long twice = seen.values().stream().filter(times -> times.size() > 1).count();
        List<Duration> late = new ArrayList<>();
        seen.forEach((slot, times) -> late.add(Duration.between(slot, times.get(0))));
        late.sort(null);
        System.out.println(
                "| scheduled runs | missed | run twice | leader kills | rolling deployments | median delay | longest delay |");
        System.out.println("|---|---|---|---|---|---|---|");
        System.out.printf(
                "| %d | %d | %d | %d | %d | %d ms | %.1f s |%n",
                slots.size(),
                missed,
                twice,
                kills,
                deployments,
                late.get(late.size() / 2).toMillis(),
                late.get(late.size() - 1).toMillis() / 1e3);
        System.exit(missed + twice == 0 ? 0 : 1);
    }

    private void killInstances() {
        instances.values().forEach(Process::destroyForcibly);
    }
}
