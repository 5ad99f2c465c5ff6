package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.bench.sales.SalesCluster;
import dev.regente.cli.SharedClasses;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.TrustedNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads the most expensive files to three servers with the default heap, and checks that sales continue. */
class BadUploadsIT {
    private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";
    private static final String SHARED = "<c t='s'><v>0</v></c>";
    private static final String ONE = "<c><v>1</v></c>";

    private final HttpClient http = HttpClient.newHttpClient();
    private SalesCluster cluster;
    private String token;

    private static byte[] workbook(String rows, String strings) throws IOException {
        Map<String, String> parts = Map.of(
                "[Content_Types].xml",
                "<Types><Override PartName='/s.xml' ContentType='" + TYPE + "sharedStrings+xml'/></Types>",
                "xl/workbook.xml",
                "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>"
                        + "<sheets><sheet name='S' r:id='a'/></sheets></workbook>",
                "xl/_rels/workbook.xml.rels",
                "<Relationships><Relationship Id='a' Target='sheet.xml'/></Relationships>",
                "s.xml",
                "<sst>" + strings + "</sst>",
                "xl/sheet.xml",
                "<worksheet><sheetData><row><c t='str'><v>valor</v></c><c t='str'><v>note</v></c></row>" + rows
                        + "</sheetData></worksheet>");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(text(part.getValue()));
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String string(String text) {
        return "<si><t>" + text + "</t></si>";
    }

    private static Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("an exponent", workbook("<row><c><v>1E999999999</v></c></row>", ""));
        files.put("a far column", workbook("<row><c r='ZZZZZZ2'><v>1</v></c></row>", ""));
        files.put("a far string", workbook("<row><c t='s'><v>2000000000</v></c></row>", ""));
        files.put("many cells", workbook("<row>" + "<c/>".repeat(7_000_000) + "</row>", ""));
        files.put("many strings", workbook("<row><c t='s'><v>2999999</v></c></row>", "<si/>".repeat(3_000_000)));
        files.put("a long text", workbook("<row>" + SHARED + "</row>", string("x".repeat(30_000_000))));
        files.put(
                "a text in each row",
                workbook(("<row>" + ONE + SHARED + "</row>").repeat(19_000), string("語".repeat(200))));
        files.put(
                "a long text in each row",
                workbook(("<row>" + SHARED + "</row>").repeat(19_000), string("語".repeat(30_000))));
        files.put("deep XML", workbook("<a>".repeat(9_000_000), ""));
        files.put("spaces in amounts", text("valor;x\n" + ("1" + " ".repeat(1_000) + "x;\n").repeat(4_000)));
        files.put("spaces in a date", text("valor;data\n1;1" + " ".repeat(70) + "x\n"));
        files.put("open quotes", text("valor\n" + "\",\"\"\n".repeat(19_000)));
        files.put(
                "many headings",
                text("valor" + ";a".repeat(990) + "\n" + ("x" + ";a".repeat(990) + "\n").repeat(2_000)));
        return files;
    }

    private HttpRequest request(int node, String routing, byte[] file) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(node)
                        + "/api/import-preview?store=martins-1&" + routing + "=true"))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofByteArray(file))
                .build();
    }

    /** Repeats an upload until the node reads it: on a busy machine, the coordinator may change. */
    private JsonNode upload(int node, byte[] file) throws Exception {
        AtomicReference<HttpResponse<String>> answer = new AtomicReference<>();
        RealCluster.await("an answer of node " + node, () -> {
            if (!cluster.processes().runs(node)) {
                return true;
            }
            answer.set(http.send(request(node, "stale", file), HttpResponse.BodyHandlers.ofString()));
            return !List.of(401, 429, 503).contains(answer.get().statusCode());
        });
        assertThat(cluster.processes().runs(node))
                .as(cluster.processes().lastLines(node))
                .isTrue();
        assertThat(answer.get().statusCode())
                .as(cluster.processes().lastLines(node))
                .isEqualTo(200);
        return new ObjectMapper().readTree(answer.get().body());
    }

    private SalesClient seller() throws Exception {
        List<NodeAddress> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new NodeAddress("http", "127.0.0.1", cluster.httpPort(id)))
                .toList();
        SalesClient client = new SalesClient(
                new TrustedNodes(nodes), RetryPolicy.withDeadline(Duration.ofMinutes(5)), Locale.ENGLISH, false);
        RealCluster.await("the sample data", () -> client.login("45678901234", "demo") != null);
        return client;
    }

    @Test
    void nodesLiveThroughEveryFileWhileSalesGoOn(@TempDir Path directory) throws Exception {
        AtomicBoolean selling = new AtomicBoolean(true);
        try (SalesCluster servers = new SalesCluster(directory, 3)
                .withJvmOptions(id -> OperatedServers.join(
                        SharedClasses.options(), List.of("-Xmx256m", "-Xmn80m", "-XX:+ExitOnOutOfMemoryError")))
                .withServerOptions(id -> List.of("--no-rehearsal"))) {
            cluster = servers;
            servers.processes().startAll();
            SalesClient seller = seller();
            token = seller.session().token();
            FutureTask<List<UUID>> sold = new FutureTask<>(() -> {
                List<UUID> ids = new ArrayList<>();
                do {
                    ids.add(UUID.randomUUID());
                    seller.recordSale(Sale.datedToday(ids.get(ids.size() - 1), "martins-1", "1.00"));
                    Thread.sleep(200);
                } while (selling.get());
                return ids;
            });
            new Thread(sold, "seller").start();

            int turn = 0;
            for (Map.Entry<String, byte[]> file : files().entrySet()) {
                int node = 1 + turn++ % 3;
                JsonNode answer = upload(node, file.getValue());
                assertThat(answer.has("unusable")
                                || answer.path("badCount").asInt() > 0
                                || answer.path("sales").asInt() == 19_000)
                        .as(file.getKey())
                        .isTrue();
                assertThat(upload(node, text("data;valor\n2026-03-02;5,00\n"))
                                .path("total")
                                .asText())
                        .as("after " + file.getKey())
                        .isEqualTo("5.00");
            }
            byte[] largest = text("valor;x\n" + ("1;" + "x".repeat(1_990) + "\n").repeat(2_000));
            CompletableFuture.allOf(IntStream.range(0, 90)
                            .mapToObj(i -> http.sendAsync(
                                            request(1 + i % 3, "forward", largest),
                                            HttpResponse.BodyHandlers.discarding())
                                    // a node may close connections for which it has no memory
                                    .exceptionally(closed -> null))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();

            selling.set(false);
            for (int node = 1; node <= 3; node++) {
                assertThat(upload(node, text("data;valor\n2026-03-02;5,00\n"))
                                .path("total")
                                .asText())
                        .isEqualTo("5.00");
            }
            for (UUID id : sold.get()) {
                assertThat(seller.fetchSale(id.toString()).path("amount").asText())
                        .isEqualTo("1.00");
            }
        } finally {
            selling.set(false);
        }
    }
}
