package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.regente.sales.client.controller.ImportCommand;
import dev.regente.sales.client.controller.SalesAction;
import dev.regente.sales.client.controller.SalesOptions;
import dev.regente.sales.client.controller.VoidCommands;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A new store on real servers, with the real commands. */
final class TestShop {
    static final String MANAGER = "56789012345";
    static final String SELLER = "12345678901";
    static final String OTHER_SELLER = "23456789012";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final AtomicInteger STORES = new AtomicInteger();

    /** The exit status and the outputs of a command. */
    record Result(int status, String out, String err) {}

    /** Like {@code regente sales}, but without the other subcommands, whose setup takes longer than a small import. */
    @CommandLine.Command(name = "sales")
    private static final class Sales {
        @SuppressWarnings("UnusedVariable") // picocli reads it
        @CommandLine.Mixin(name = SalesAction.OPTIONS)
        final SalesOptions options = new SalesOptions(null);
    }

    final String store;
    final SalesClient manager;
    private final List<String> connection;
    private final Path directory;
    private final String server;
    private final StringBuilder transcript = new StringBuilder();

    /** @param connection the options with which the command is logged in as the manager */
    TestShop(SalesClient manager, List<String> connection, Path directory, String server) throws SalesException {
        this.server = server;
        this.manager = manager;
        this.connection = connection;
        this.directory = directory;
        int number = STORES.incrementAndGet();
        store = "s" + number;
        manager.addStore(store, "Shop " + number, String.valueOf(90_000_000_000_000L + number), "atakadao");
    }

    TestShop openAnother() throws SalesException {
        return new TestShop(manager, connection, directory, server);
    }

    /** Imports a file, and checks that it records what the previews of the command and of the page have said. */
    Result importFile(String text, List<String> options) throws Exception {
        Path file = Files.writeString(directory.resolve(store + ".csv"), text);
        List<String> line = new ArrayList<>(List.of("import", file.toString(), "--seller", SELLER));
        line.addAll(options);
        transcript.append('\n').append(text);
        if (options.contains("--dry-run")) {
            return run(new ImportCommand(), line);
        }
        int length = transcript.length();
        Stream<String> dryRun = Stream.concat(line.stream(), Stream.of("--dry-run", "--json"));
        Result preview = run(new ImportCommand(), dryRun.distinct().toList());
        transcript.setLength(length);
        JsonNode page = previewOnPage(text, options);
        int count = listSales().size();
        int total = total();

        Result result = run(new ImportCommand(), line);

        if (result.status() == 0) {
            String recorded = (listSales().size() - count) + " sales, " + (total() - total) + ".00";
            assertThat(describe(JSON.readTree(preview.out()).path("file")))
                    .as("the command's preview")
                    .isEqualTo(recorded);
            // Unlike --all and --again, the page always asks before it ignores ids.
            if (!page.at("/unusable/reason").asText().startsWith("file-ids-")) {
                assertThat(describe(page)).as("the page's preview").isEqualTo(recorded);
            }
        }
        return result;
    }

    private static String describe(JsonNode preview) {
        return preview.path("left").asInt() + " sales, "
                + preview.path("leftTotal").asText();
    }

    private JsonNode previewOnPage(String text, List<String> options) throws Exception {
        List<String> answers = options.stream()
                .filter(option -> option.matches("--(column=|store-name=|\\w+-first).*"))
                .map(option -> option.substring(2))
                .toList();
        String query = "?forward=true&file=" + store + ".csv&store=" + store + "&seller=" + SELLER + "&alike="
                + options.contains("--all")
                + (options.contains("--again") ? "&ids=same" : "")
                + "&answers=" + URLEncoder.encode(JSON.writeValueAsString(answers), StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create(server + "/api/import-preview" + query))
                .header("Authorization", "Bearer " + manager.session().token())
                .POST(HttpRequest.BodyPublishers.ofString(text))
                .build();
        // Like the page, wait for a coordinator: on a busy machine, the servers may be electing one.
        AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
        RealCluster.await("a coordinator answers the preview", () -> {
            last.set(HTTP.send(request, HttpResponse.BodyHandlers.ofString()));
            return last.get().statusCode() != 503;
        });
        HttpResponse<String> answer = last.get();
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return JSON.readTree(answer.body());
    }

    void voidImport(String id) {
        Result result = run(new VoidCommands.VoidSales(), List.of("void", "--import", id, "--reason", "wrong"));
        assertThat(ImportMessage.read(result.err() + result.out())).containsOnlyKeys(ImportMessage.AFTER_VOID);
    }

    void restoreImport(String id) {
        Result result = run(new VoidCommands.Restore(), List.of("restore", "--import", id, "--reason", "right"));
        assertThat(result.status()).isZero();
    }

    private Result run(SalesAction command, List<String> line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = new CommandLine(new Sales())
                .addSubcommand(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.concat(line.stream(), connection.stream()).toArray(String[]::new));
        transcript.append("$ " + String.join(" ", line) + "\n" + err + out);
        assertThat(status).as("%s", err).isLessThan(2);
        return new Result(status, out.toString(), err.toString());
    }

    /** Records a sale as a seller's page does, and returns its id. */
    String type(String seller, LocalDate day, int amount) throws SalesException {
        String id = UUID.randomUUID().toString();
        SaleRow sale =
                new SaleRow(0, id, store, amount + ".00", day.toString(), seller, null, null, "", SaleDetails.NONE);
        manager.recordBatch(new SaleBatch(List.of(sale)), null, null);
        return id;
    }

    /** Returns the ids of this store's imports that are not voided. */
    List<String> listImports() throws SalesException {
        List<String> ids = new ArrayList<>();
        for (JsonNode one : manager.fetchImports().path("imports")) {
            if (one.path("file").asText().equals(store + ".csv")
                    && !one.path("voided").asBoolean()) {
                ids.add(one.path("id").asText());
            }
        }
        return ids;
    }

    /** Returns the sales that are not voided. */
    List<JsonNode> listSales() throws SalesException {
        JsonNode page = manager.fetchSales(new SalesQuery(null, null, null, store, null, null, 500, null));
        return page.path("sales")
                .valueStream()
                .filter(sale -> !sale.path("voided").asBoolean())
                .toList();
    }

    static int amountOf(JsonNode sale) {
        return new BigDecimal(sale.path("amount").asText()).intValueExact();
    }

    int total() throws SalesException {
        return listSales().stream().mapToInt(TestShop::amountOf).sum();
    }

    /** Returns the files, commands and outputs so far. */
    String transcript() {
        return transcript.toString();
    }
}
