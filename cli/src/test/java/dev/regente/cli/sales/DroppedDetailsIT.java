package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.client.SalesCommand;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Follows the upgrade notes for an import that release 0.14 recorded without its details and its id. */
class DroppedDetailsIT {
    @TempDir
    private static Path directory;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = RealCluster.inThisProcess();
        sales("login", "--cpf", TestShop.MANAGER);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** The ids are those that 0.14.0 gave the two lines. The third line was typed, so the import left it out. */
    @ParameterizedTest
    @CsvSource({
        "2024-03-04, 1acceadf-27d0-32f7-9729-f60089a1b3d5, 1ad5477d-f1b0-3b40-9129-a317aeeed8bc, false",
        "2024-03-05, t-1, t-2, true"
    })
    void voidingEachSaleAndImportingAgainRestoresTheDetails(String day, String first, String second, boolean hasIds)
            throws Exception {
        SalesClient manager = cluster.client();
        manager.login(TestShop.MANAGER, "demo");
        List<SaleRow> recorded =
                List.of(plain(first, day, "10.00"), plain(second, day, "20.00"), plain("typed-" + day, day, "30.00"));
        manager.recordBatch(new SaleBatch(recorded), null, null);
        String text = """
                id,date,store,amount,payment,customer
                t-1,DAY,martins-1,10.00,pix,C-1
                t-2,DAY,martins-1,20.00,cash,C-2
                t-3,DAY,martins-1,30.00,cash,C-3
                """.replace("DAY", day);
        Path file =
                Files.writeString(directory.resolve(day + ".csv"), hasIds ? text : text.replaceAll("(?m)^.*?,", ""));

        assertThat(export(day)).anyMatch(line -> line.startsWith(first)).anyMatch(line -> line.startsWith(second));
        for (String id : List.of(first, second)) {
            sales("void", id, "--reason", "details", "--yes");
        }
        List<String> again =
                new ArrayList<>(List.of("import", file.toString(), "--seller", TestShop.SELLER, "--again"));
        again.addAll(hasIds ? List.of("--column", "ignore=id") : List.of());
        sales(again.toArray(String[]::new));

        assertThat(export(day))
                .filteredOn(line -> line.contains(",no,"))
                .map(line -> line.split(TestShop.SELLER + ",", -1)[1])
                .containsExactlyInAnyOrder("10.00,,,no,pix,C-1,,BRL", "20.00,,,no,cash,C-2,,BRL", "30.00,,,no,,,,BRL");
        assertThat(sales("imports")).contains(day + ".csv");
    }

    private static SaleRow plain(String id, String day, String amount) {
        return new SaleRow(0, id, "martins-1", amount, day, TestShop.SELLER, null, null, "", SaleDetails.NONE);
    }

    private static List<String> export(String day) throws Exception {
        Path file = directory.resolve("recorded.csv");
        sales("export", file.toString(), "--store", "martins-1", "--from", day, "--to", day);
        return Files.readAllLines(file);
    }

    private static String sales(String... arguments) {
        List<String> line = new ArrayList<>(List.of("--servers", cluster.servers(), "--lang", "en"));
        line.addAll(List.of("--session-file", directory.resolve("session").toString(), "--deadline", "5m"));
        line.addAll(List.of(arguments));
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        int status = new CommandLine(new SalesCommand(new ScriptedTerminal("demo")))
                .setOut(out)
                .setErr(out)
                .execute(line.toArray(String[]::new));
        assertThat(status).as("%s", said).isZero();
        return said.toString();
    }
}
