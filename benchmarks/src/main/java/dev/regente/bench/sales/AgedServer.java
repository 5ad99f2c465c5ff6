package dev.regente.bench.sales;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A sales server in a process of its own, which {@link AgeBench} fills over HTTP and measures. */
final class AgedServer implements AutoCloseable {
    private static final int BATCH = 500;
    private static final int SALES_PER_DAY = 2_800;
    private static final int LONG_WAIT_MILLIS = 600_000;
    private static final LocalDate FIRST = LocalDate.of(2010, 1, 1);
    private static final Pattern LIVE_BYTES = Pattern.compile("Total +\\d+ +(\\d+)");

    private final SalesCluster cluster;
    private final Path journal;
    private final int sales;
    private String seller;
    private String manager;
    private int sold;

    AgedServer(Path directory, int sales) throws IOException {
        this.cluster = new SalesCluster(directory, 1)
                .withJvmOptions(id -> List.of("-Xmx256m", "-Xmn80m"))
                .withServerOptions(id -> List.of("--no-rehearsal"));
        this.journal = directory.resolve("node-1/replica-journal.journal");
        this.sales = sales;
    }

    /** Starts the server and records its sales. Then repeats a batch, which adds no sale, until the log is compacted. */
    void fill() throws IOException, InterruptedException {
        cluster.processes().start(1);
        cluster.awaitPreferredLeader();
        seller = cluster.logInAsSeller();
        manager = cluster.logInAsManager();
        try (HttpConnection connection = new HttpConnection(cluster.httpPort(1), LONG_WAIT_MILLIS)) {
            for (int from = 0; from < sales; from += BATCH) {
                requireSuccess(connection.post("/api/batches", seller, formatBatch(from)));
            }
            String repeated = formatBatch(0);
            for (long before = 0, size = Files.size(journal);
                    size >= before;
                    before = size, size = Files.size(journal)) {
                requireSuccess(connection.post("/api/batches", seller, repeated));
            }
        }
    }

    private String formatBatch(int from) {
        return IntStream.range(from, Math.min(sales, from + BATCH))
                .mapToObj(AgedServer::formatSale)
                .collect(Collectors.joining(",", "{\"id\":\"batch-" + from + "\",\"sales\":[", "]}"));
    }

    private static String formatSale(int number) {
        return "{\"id\":\"age-" + (100_000_000 + number) + "\",\"store\":\"martins-" + (1 + number % 2)
                + "\",\"amount\":\"" + (1 + number % 300)
                + ".90\",\"payment\":\"" + (number % 3 == 0 ? "cash" : "pix") + "\",\"customer\":\"customer "
                + number % 20_000
                + "\",\"date\":\"" + FIRST.plusDays(number / SALES_PER_DAY) + "\"}";
    }

    private static void requireSuccess(HttpConnection.Answer answer) throws IOException {
        if (answer.status() >= 300) {
            throw new IOException("the server answered " + answer.status() + " " + answer.body());
        }
    }

    /** Returns the megabytes of the heap that are in use after a full collection. */
    double measureHeap() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process process = new ProcessBuilder(
                        jcmd, Long.toString(cluster.processes().process(1).pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher total = LIVE_BYTES.matcher(output);
        if (!total.find()) {
            throw new IOException("jcmd did not measure the heap: " + output);
        }
        return Long.parseLong(total.group(1)) / 1e6;
    }

    /** Stops the server, starts it, and waits until a login succeeds. */
    void restart() throws IOException, InterruptedException {
        cluster.processes().stop(1);
        cluster.processes().awaitEnd(1);
        cluster.processes().start(1);
        cluster.awaitPreferredLeader();
    }

    /** Records one sale with a payment method, without a retry. */
    void sell() throws IOException {
        try (HttpConnection connection = cluster.connect()) {
            requireSuccess(connection.post("/api/sales", seller, formatSale(sales + sold++)));
        }
    }

    /** Reads a page near the end of the list, behind all later days. */
    void readLatePage() throws IOException {
        get("/api/sales?after=" + FIRST + "." + BATCH);
    }

    /** Runs a report that reads every sale each time, because it has too many groups to be remembered. */
    void report() throws IOException {
        get("/api/reports/customers");
    }

    private void get(String path) throws IOException {
        try (HttpConnection connection = new HttpConnection(cluster.httpPort(1), LONG_WAIT_MILLIS)) {
            requireSuccess(connection.get(path, manager));
        }
    }

    /** Exports all sales, and counts the lines without keeping them. */
    void export() throws IOException {
        URLConnection connection = URI.create("http://127.0.0.1:" + cluster.httpPort(1) + "/api/sales.csv")
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Authorization", "Bearer " + manager);
        connection.setReadTimeout(LONG_WAIT_MILLIS);
        try (BufferedReader text =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
            long lines = text.lines().count();
            if (lines <= sales) {
                throw new IOException("the export of " + sales + " sales has only " + lines + " lines");
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
