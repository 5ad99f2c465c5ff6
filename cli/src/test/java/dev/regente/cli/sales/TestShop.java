package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A new store on real servers, with the real commands. */
final class TestShop {
    static final String MANAGER = "56789012345";
    static final String SELLER = "12345678901";
    static final String OTHER_SELLER = "23456789012";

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
    private final StringBuilder transcript = new StringBuilder();

    /** @param connection the options with which the command is logged in as the manager */
    TestShop(SalesClient manager, List<String> connection, Path directory) throws SalesException {
        this.manager = manager;
        this.connection = connection;
        this.directory = directory;
        int number = STORES.incrementAndGet();
        store = "s" + number;
        manager.addStore(store, "Shop " + number, String.valueOf(90_000_000_000_000L + number), "atakadao");
    }

    Result importFile(String text, List<String> options) throws IOException {
        Path file = Files.writeString(directory.resolve(store + ".csv"), text);
        transcript.append('\n').append(text);
        List<String> line = new ArrayList<>(List.of("import", file.toString(), "--seller", SELLER));
        line.addAll(options);
        return run(new ImportCommand(), line);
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
