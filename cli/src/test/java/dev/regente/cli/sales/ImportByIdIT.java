package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.client.SalesCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code regente sales import --by-id} against real servers. Each test has sales of its own days. */
class ImportByIdIT {
    private static final String HEADER =
            "id,date,store,seller,amount,product,note,voided,payment,customer,original,currency";

    @TempDir
    private static Path directory;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = RealCluster.inThisProcess();
        sales(0, "login", "--cpf", "56789012345");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String sales(int status, String... arguments) {
        List<String> line = new ArrayList<>(List.of("--servers", cluster.servers(), "--lang", "en"));
        line.addAll(List.of("--session-file", directory.resolve("session").toString(), "--deadline", "5m"));
        line.addAll(List.of(arguments));
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        int result = new CommandLine(new SalesCommand(new ScriptedTerminal("demo")))
                .setOut(out)
                .setErr(out)
                .execute(line.toArray(String[]::new));
        assertThat(result).as("%s", said).isEqualTo(status);
        return said.toString();
    }

    private static String merge(int status, List<String> lines, String... options) throws Exception {
        Path file = Files.writeString(directory.resolve("n3.csv"), HEADER + "\n" + String.join("\n", lines) + "\n");
        List<String> words = new ArrayList<>(List.of("import", file.toString(), "--by-id"));
        words.addAll(List.of(options));
        return sales(status, words.toArray(String[]::new));
    }

    private static List<String> exported(String day) throws Exception {
        Path file = directory.resolve("all.csv");
        sales(0, "export", file.toString(), "--from", day, "--to", day);
        List<String> lines = Files.readAllLines(file);
        assertThat(lines.get(0)).isEqualTo(HEADER);
        return lines.subList(1, lines.size());
    }

    private static String sale(String id, String day, String amount, String voided) {
        return id + "," + day + ",martins-1,45678901234," + amount + ",,," + voided + ",,,,BRL";
    }

    @Test
    void onlyMissingIdsAreRecordedThoughAllSalesLookAlike() throws Exception {
        String day = "2021-03-01";
        List<String> all = IntStream.range(0, 700)
                .mapToObj(n -> sale("a" + n, day, "10.00", "no"))
                .toList();
        merge(0, all.subList(0, 620));
        merge(0, List.of(sale("meanwhile", day, "10.00", "no")));

        assertThat(merge(0, all, "--dry-run")).contains("80 would be recorded, 620 are there already");
        assertThat(merge(0, all)).contains("80 recorded, 620 were there already, 0 left out");
        assertThat(merge(0, all)).contains("0 recorded, 700 were there already");
        assertThat(exported(day)).hasSize(701).containsAll(all);
    }

    @Test
    void everyFieldComesBackAsItWasExported() throws Exception {
        List<String> lines = new ArrayList<>(List.of(
                "007,2021-03-02,martins-1,45678901234,1234.50,\"Total, \"\"big\"\"\",'=1+1,no,Pix,João; Maria,,BRL",
                "1e5,2021-03-02,martins-1,45678901234,-4.00,,,no,,,007,BRL"));
        for (int n = 0; n < 120; n++) {
            lines.add("long" + n + ",2021-03-02,martins-1,45678901234,1.00," + "茶".repeat(100) + "," + "茶".repeat(200)
                    + ",no,," + "茶".repeat(100) + ",,BRL");
        }
        merge(0, lines);
        assertThat(exported("2021-03-02")).containsExactlyInAnyOrderElementsOf(lines);
        assertThat(merge(0, lines)).contains("0 recorded, 122 were there already");
    }

    @Test
    void recordedSalesNeverChangeAndDifferencesAreNamed() throws Exception {
        String day = "2021-03-03";
        merge(0, List.of(sale("b1", day, "1.00", "no"), sale("b2", day, "2.00", "no"), sale("b3", day, "3.00", "no")));
        sales(0, "void", "b1", "--reason", "typed twice", "--yes");
        List<String> file = List.of(
                sale("b1", day, "1.00", "no"),
                sale("b2", day, "2.00", "yes"),
                sale("b3", day, "9.00", "no"),
                sale("b4", day, "4.00", "yes"),
                sale("b5", day, "5.00", "no").replace("martins-1", "lost-store"),
                sale("b6", day, "6.00", "no"),
                sale("b2", "2021-03-04", "2.00", "no"));

        assertThat(merge(1, file))
                .contains(
                        "line 3: b2: this sale is voided in the file but not on the servers",
                        "line 4: b3: another sale has this id")
                .contains("line 6: b5: there is no store lost-store", "line 8: b2: ")
                .contains("1 recorded, 1 were there already, 5 left out");
        merge(0, file, "--skip-bad");
        assertThat(exported(day))
                .containsExactlyInAnyOrder(
                        sale("b1", day, "1.00", "yes"),
                        sale("b2", day, "2.00", "no"),
                        sale("b3", day, "3.00", "no"),
                        sale("b6", day, "6.00", "no"));
    }

    @Test
    void exportInAnotherCurrencyIsRefusedAndOneThatNamesNoneIsRead() throws Exception {
        String line = sale("e1", "2021-03-06", "1.00", "no");
        Path older = Files.writeString(
                directory.resolve("older.csv"), (HEADER + "\n" + line).replaceAll(",(currency|BRL)", ""));

        assertThat(merge(1, List.of(line.replace("BRL", "EUR")))).contains("its amounts are in EUR");
        assertThat(sales(0, "import", older.toString(), "--by-id")).contains("1 recorded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "c2,2021-03-05,martins-1,45678901234,1",
                "c2,05/03/2021,martins-1,45678901234,1.00,,,no,,,,BRL",
                ",2021-03-05,martins-1,45678901234,1.00,,,no,,,,BRL",
                "c2,2021-03-05,martins-1,45678901234,1.00,\"open,,no,,,,BRL"
            })
    void nothingOfADamagedFileIsRecorded(String line) throws Exception {
        assertThat(merge(1, List.of(sale("c1", "2021-03-05", "1.00", "no"), line)))
                .contains("Not done", "line 3 is not in the export format");
        assertThat(exported("2021-03-05")).isEmpty();
    }
}
