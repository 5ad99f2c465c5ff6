package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.cli.sales.ShopHistory.Event;
import dev.regente.cli.sales.TestShop.Result;
import dev.regente.sales.client.SalesCommand;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.support.Seeds;
import dev.regente.support.Sweep;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A manager who does what the import says gets the true total. Each test has a store of its own on real servers. */
class ImportHistoriesIT {
    @TempDir
    private static Path directory;

    private static RealCluster cluster;
    private static SalesClient client;
    private static List<String> connection;

    private TestShop shop;

    @BeforeAll
    static void start() throws Exception {
        cluster = RealCluster.inThisProcess("--zone", "America/Sao_Paulo");
        client = cluster.client();
        client.login(TestShop.MANAGER, "demo");
        String session = "--session-file=" + directory.resolve("session");
        connection = List.of("--servers=" + cluster.servers(), session, "--lang=en", "--deadline=5m");
        Stream<String> login = Stream.concat(Stream.of("login", "--cpf", TestShop.MANAGER), connection.stream());
        assertThat(new CommandLine(new SalesCommand(new ScriptedTerminal("demo")))
                        .setOut(new PrintWriter(new StringWriter()))
                        .execute(login.toArray(String[]::new)))
                .isZero();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void openShop() throws Exception {
        shop = new TestShop(client, connection, directory, cluster.address(1).toString());
    }

    /**
     * The columns are the {@link ShopHistory}, what the texts tell this manager, and by how much the total ends too high. No wording
     * can help the last four rows, because the import does not stop; {@code docs/sales/importing.md} names them.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ALL          LONG    DAY              1 PLAIN               | --again | 0
            NONE         NO_IDS  MONDAY_THEN_WEEK 1 PLAIN               | --again | 0
            NONE         SHORT   MONDAY_THEN_WEEK 1 TWICE               | --again | 0
            NONE         NO_IDS  DAY              2 PLAIN               | --all | 0
            NONE         LONG    UTC_DAY          1 PLAIN               | --all | 0
            NONE         LONG    MONDAY_THEN_WEEK 2 PLAIN               | --all | 0
            NONE         NO_IDS  MONDAY_THEN_WEEK 2 PLAIN               | --all, --again, delete recorded | 0
            SOME         LONG    UTC_DAY          1 PLAIN               | --again, delete recorded, --all | 0
            SOME         PER_DAY DAY              1 PLAIN               | --again, ignore ids | 0
            NONE         PER_TILL DAY             2 TWICE               | ignore ids, --all | 0
            NONE         LONG    DAY              1 AMOUNT_CORRECTED    | void, --again | 0
            NONE         NO_IDS  DAY              1 AMOUNT_CORRECTED    | void | 0
            NONE         LONG    SO_FAR           1 SALE_VOIDED         | --again | 0
            NONE         NO_IDS  SO_FAR           1 SALE_VOIDED         | delete voided, --again | 0
            TWO_SELLERS  NO_IDS  DAY              1 PLAIN               | delete other seller's, --again | 0
            NONE         LONG    UTC_DAY          1 BLIND_AGAIN         | --all | 0
            SOME         LONG    DAY              1 BLIND_ALL           | --again, void, ignore ids | 0
            NONE         NO_IDS  DAY              2 VOIDED_BY_MISTAKE   | --all, restore | 0
            NONE         NO_IDS  DAY              2 VOIDED_AND_REPEATED | --all | 0
            NONE         LONG    DAY              2 VOIDED_AND_REPEATED | --all | 0
            NONE         SHORT   DAY              1 VOIDED_TWICE        | --again | 0
            NONE         NO_IDS  DAY              2 WRONG_STORE         | --all | 0
            NONE         LONG    DAY              1 WRONG_STORE         | --again | 0
            SOME         LONG    DAY              1 ADVICE_OF_0_13      | --again | 0
            SOME         NO_IDS  DAY              2 ADVICE_OF_0_13      | --again, --all | 0
            NONE         LONG    DAY              1 LINE_REMOVED        | "" | 7
            OTHER_SELLER LONG    DAY              1 PLAIN               | "" | 261
            NONE         NO_IDS  DAY              1 TYPED_SALE_VOIDED   | "" | 41
            SOME         PER_TILL DAY             2 BLIND_AGAIN         | --again, ignore ids, --all | -35
            """)
    void managerWhoFollowsTheTextsGetsTheTrueTotal(String name, String steps, int excess) throws Exception {
        ShopHistory history = ShopHistory.parse(name);
        ImportingManager manager = new ImportingManager(shop, history);

        assertThat(liveAndFindExcess(history, manager)).as(shop::transcript).isEqualTo(excess);
        assertThat(manager.steps()).as(shop::transcript).isEqualTo(steps);
    }

    /** As many consecutive seeds as there are combinations run each of them once. */
    private static List<ShopHistory> drawHistories() {
        List<ShopHistory> all = ShopHistory.combinations();
        Collections.shuffle(all, new Random(1));
        return IntStream.of(Seeds.of(3, 120))
                .mapToObj(seed -> all.get(Math.floorMod(seed, all.size())))
                .toList();
    }

    @Test
    @Sweep
    void onlyACorrectionThatDoesNotStopEndsWithAnotherTotal() throws Exception {
        for (ShopHistory history : drawHistories()) {
            openShop();
            checkTotal(history);
        }
    }

    private void checkTotal(ShopHistory history) throws Exception {
        ImportingManager manager = new ImportingManager(shop, history);

        int excess = liveAndFindExcess(history, manager);

        int wrongLine = history.event() == Event.LINE_REMOVED ? ShopHistory.SURPLUS_AMOUNT : 0;
        assertThat(excess).as(() -> history + shop.transcript()).isEqualTo(manager.missedCorrection() ? wrongLine : 0);
    }

    private int liveAndFindExcess(ShopHistory history, ImportingManager manager) throws Exception {
        try {
            int truth = history.live(shop, manager);
            return shop.total() - truth;
        } catch (AssertionError e) {
            throw new AssertionError(history + ": " + e.getMessage() + shop.transcript(), e);
        }
    }

    private Result run(String file, String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("--store", shop.store));
        all.addAll(List.of(options));
        return shop.importFile(file.replace("#", shop.store), all);
    }

    @Test
    void importOfTheWrongColumnIsVoidedAndRepeated() throws Exception {
        String cards = "id,date,Gross,Net\n#-a,2021-09-23,100.00,97.00\n#-b,2021-09-23,50.00,48.00\n";
        run(cards, "--column=amount=Net");

        Result changed = run(cards, "--column=amount=Gross");
        shop.voidImport(shop.listImports().get(0));
        run(cards, "--column=amount=Gross", "--again");

        assertThat(ImportMessage.read(changed.err())).containsKey(ImportMessage.CHANGED);
        assertThat(shop.total()).isEqualTo(150);
    }

    /** Without its order ids, the file would count an order's total once for each item. */
    @Test
    void importOfOrdersIsVoidedAndRepeatedWithItsOrderIds() throws Exception {
        String orders = "store,Order ID,date,Item Name,Order Total\n"
                + "#,A1,2021-09-23,Tea,30.00\n#,A1,2021-09-23,Cup,30.00\n#,A2,2021-09-23,Tea,12.00\n";
        run(orders);
        shop.voidImport(shop.listImports().get(0));

        assertThat(run(orders).err()).contains("Use --again to record them again");
        run(orders, "--again");

        assertThat(shop.total()).isEqualTo(42);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--again", "--all"})
    void fileThatWasRecordedAgainAfterAVoidIsNotRecordedOnceMore(String choice) throws Exception {
        String till = "store,date,amount\n#,2021-09-24,10.00\n#,2021-09-24,40.00\n";
        run(till);
        shop.voidImport(shop.listImports().get(0));
        run(till, choice);

        Result repeated = run(till, "--all", "--json");

        assertThat(shop.total()).isEqualTo(50);
        assertThat(repeated.err()).isEmpty();
    }

    @Test
    void allRecordsAVoidedLineThatLooksLikeASaleOfAnotherTillOnce() throws Exception {
        String first = "date,product,amount\n2021-09-24,#,10.00\n2021-09-24,cake,25.00\n";
        run(first);
        shop.voidImport(shop.listImports().get(0));
        run("date,product,amount\n2021-09-24,# coffee,10.00\n");

        Result all = run(first, "--all");
        run(first, "--all");

        assertThat(shop.total()).isEqualTo(45);
        assertThat(ImportMessage.read(all.out())).containsKey(ImportMessage.RECORDED);
    }

    @ParameterizedTest
    @CsvSource({"note, ''", "id, ''", "note, 2021-09-21;25;#-tuesday", "id, 2021-09-21;25;#-tuesday"})
    void saleThatWasVoidedByItselfComesBackOnlyWithAll(String heading, String more) throws Exception {
        String monday = "date;amount;" + heading + "\n2021-09-20;10;#-tea\n2021-09-20;9000;#-error\n";
        int others = more.isEmpty() ? 10 : 35;
        run(monday);

        for (int round = 0; round < 2; round++) {
            voidSale(9000);
            assertThat(run(monday + more).status()).isEqualTo(1);
            assertThat(ImportMessage.read(run(monday + more, "--again").err())).containsKey(ImportMessage.STAYS_VOIDED);
            assertThat(ImportMessage.read(
                            run(monday + more, "--again", "--json").err()))
                    .containsKey(ImportMessage.STAYS_VOIDED);
            assertThat(shop.total()).isEqualTo(others);

            String rest = heading.equals("id") || more.isEmpty() ? more : "";
            assertThat(ImportMessage.read(run(monday + rest, "--all").err())).containsKey(ImportMessage.COMES_BACK);
            run(monday + rest, "--all");
            assertThat(shop.total()).isEqualTo(others + 9000);
        }
    }

    private void voidSale(int amount) throws Exception {
        for (JsonNode sale : shop.listSales()) {
            if (TestShop.amountOf(sale) == amount) {
                shop.manager.voidSale(sale.path("id").asText(), "wrong");
            }
        }
    }

    @Test
    void typedSaleThatWasVoidedForItsLineDoesNotHideIt() throws Exception {
        shop.type(TestShop.SELLER, LocalDate.of(2021, 9, 20), 10);
        voidSale(10);

        assertThat(run("store,date,amount\n#,2021-09-20,10.00\n").status()).isZero();

        assertThat(shop.total()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"note, true", "id, true", "note, false"})
    void fileWithTheWrongOrderOfDatesIsVoidedAndImportedRightly(String heading, boolean asAWhole) throws Exception {
        String file = "date,amount," + heading + "\n02/09/2021,10.00,#-a\n03/09/2021,25.00,#-b\n";
        run(file, "--month-first");
        assertThat(ImportMessage.read(run(file, "--day-first").err())).containsKey(ImportMessage.ELSEWHERE);
        if (asAWhole) {
            shop.voidImport(shop.listImports().get(0));
        } else {
            voidSale(10);
            voidSale(25);
        }

        assertThat(ImportMessage.read(run(file, "--day-first").err())).containsKey(ImportMessage.VOIDED);
        run(file, "--day-first", "--again");
        run(file, "--day-first");

        assertThat(shop.listSales())
                .map(sale -> sale.path("date").asText())
                .containsExactly("2021-09-03", "2021-09-02");
    }

    /** With its ids, the repeated file would take the other till's sales for its own. */
    @Test
    void undoNamesTheIdsThatAllHasIgnored() throws Exception {
        String second = "id,date,amount\n#-1,2021-09-24,10.00\n#-2,2021-09-24,35.00\n#-3,2021-09-24,7.00\n";
        run("id,date,amount\n#-1,2021-09-24,10.00\n#-2,2021-09-24,20.00\n");

        var told = ImportMessage.read(run(second, "--all").out());
        assertThat(told).containsKey(ImportMessage.REDO_WITHOUT_IDS);
        shop.voidImport(told.get(ImportMessage.VOID).get(0));
        Result stop = run(second, "--column=ignore=id");
        run(second, "--column=ignore=id", "--again");

        assertThat(stop.err()).contains("use --again to import only the other 2; if the earlier import was voided by");
        assertThat(shop.total()).isEqualTo(72);
    }

    @Test
    void ordinaryOverlapGetsNoWarningAndADryRunNoUndo() throws Exception {
        String monday = "date,amount\n2021-09-20,10.00\n";
        String week = monday + "2021-09-21,20.00\n";
        run(monday);

        Result dry = run(week, "--dry-run");
        Result dryAgain = run(week, "--dry-run", "--again");
        Result again = run(week, "--again");
        Result json = run(week + "2021-09-22,30.00\n", "--again", "--json");

        assertThat(ImportMessage.read(dry.out())).containsKeys(ImportMessage.EXAMPLE, ImportMessage.CHOOSE);
        assertThat(ImportMessage.read(dryAgain.out())).containsOnlyKeys(ImportMessage.OTHER, ImportMessage.EXAMPLE);
        assertThat(ImportMessage.read(again.out())).containsKeys(ImportMessage.QUESTION, ImportMessage.LEFT_OUT);
        assertThat(ImportMessage.read(again.err())).containsOnlyKeys(ImportMessage.OTHER);
        assertThat(dry.err() + dryAgain.err() + json.err()).isEmpty();
        assertThat(json.out().lines()).singleElement().asString().contains("\"alike\":2");
        assertThat(shop.total()).isEqualTo(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void stopOfALargeFileShowsTheLineThatLooksRecorded(int amount) throws Exception {
        StringBuilder file = new StringBuilder("store,date,amount\n");
        IntStream.rangeClosed(1, 20_001).forEach(each -> file.append("#,2021-09-25," + each + ".00\n"));
        shop.type(TestShop.SELLER, LocalDate.of(2021, 9, 25), amount);

        assertThat(run(file.toString()).err().lines().filter(line -> line.startsWith("  line ")))
                .singleElement()
                .asString()
                .endsWith(",2021-09-25," + amount + ".00");
    }

    /** As long as the week has recorded nothing, {@code --all} would ignore its ids, and double Monday. */
    @Test
    void allIsNotAdvisedAloneWhileItWouldIgnoreTheIds() throws Exception {
        String monday = "id,date,amount\n#-1,2021-09-20,25.00\n";
        String tuesday = "#-2,2021-09-21,10.00\n";
        run(monday);
        shop.type(TestShop.SELLER, LocalDate.of(2021, 9, 21), 10); // at another till

        Result dry = run(monday + tuesday + "#-3,2021-09-21,5.00\n", "--again", "--dry-run");
        Result again = run(monday + tuesday, "--again");
        run("id,date,amount\n" + tuesday, "--all");

        assertThat(ImportMessage.read(dry.err())).containsOnlyKeys(ImportMessage.NEW_IDS_DELETE);
        assertThat(ImportMessage.read(again.err() + again.out()))
                .containsKeys(ImportMessage.NEW_IDS_DELETE, ImportMessage.LEFT_OUT_REDO)
                .doesNotContainKey(ImportMessage.VOID);
        assertThat(shop.total()).isEqualTo(45);
    }
}
