package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doCallRealMethod;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.log.LocalLog;
import dev.regente.sales.log.SalesLogException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The import on the pages: the preview of a file, and the batches that it gives. */
class ImportRoutesIT {
    private static final String PREVIEW = "/api/import-preview?file=march.csv";

    @TempDir
    private static Path directory;

    private static HttpFixture server;
    private static String seller;
    private static String manager;

    @BeforeAll
    static void start() {
        server = new HttpFixture(directory);
        seller = server.logIn(HttpFixture.ANA);
        manager = server.logIn(HttpFixture.LUCAS);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode preview(String token, String parameters, byte[] file) {
        HttpFixture.Answer answer = server.send(HttpRequest.newBuilder(server.uri(PREVIEW + parameters))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofByteArray(file))
                .build());
        assertThat(answer.status()).as(answer.json().toString()).isEqualTo(200);
        return answer.json();
    }

    private static JsonNode preview(String token, String parameters, String file) {
        return preview(token, parameters, file.replace('/', '\n').getBytes(StandardCharsets.UTF_8));
    }

    private static void record(JsonNode preview, String token) {
        preview.path("batches")
                .forEach(batch -> assertThat(server.post("/api/batches", token, batch.toString())
                                .status())
                        .isEqualTo(201));
    }

    @Test
    void fileIsShownThenRecordedOnceAndVoidedAsWhole() {
        String file =
                "loja;data;valor;tipo/martins-1;2026-02-03;50,00;venda/martins-1;2026-02-03;20,00;devolução/x;;1;";

        JsonNode shown = preview(seller, "", file);

        assertThat(shown.path("sales").asInt()).isEqualTo(2);
        assertThat(shown.path("total").asText()).isEqualTo("30.00");
        assertThat(shown.at("/returns/total").asText()).isEqualTo("-20.00");
        assertThat(shown.at("/bad/0/line").asInt()).isEqualTo(4);
        assertThat(shown.at("/columns/3/role").asText()).isEqualTo("kind");
        String list = "/api/sales?store=martins-1&from=2026-02-03&to=2026-02-03";
        assertThat(server.get(list, seller).json().path("sales")).isEmpty();

        record(shown, seller);

        assertThat(server.get(list, seller).json().path("sales")).hasSize(2);
        JsonNode again = preview(seller, "", file);
        assertThat(again.path("same").asInt()).isEqualTo(2);
        assertThat(again.path("batches")).isEmpty();
        String change = "/api/imports/" + shown.path("import").asText() + "/void";
        assertThat(server.post(change, manager, "{\"reason\":\"x\"}")
                        .json()
                        .path("changed")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void idsOfOtherTillAreAskedAboutAndItsSalesRecordedOnce() {
        String first = "id;loja;data;valor;produto/1;martins-1;2026-02-07;10,00;a/2;martins-1;2026-02-07;20,00;b";
        String other = "id;loja;data;valor;produto/1;martins-1;2026-02-07;10,00;a/9;martins-1;2026-02-07;44,00;c";
        String nextDay = "id;loja;data;valor;produto/1;martins-1;2026-02-08;11,00;d";
        record(preview(seller, "", first), seller);

        assertThat(preview(seller, "", first).path("left").asInt()).isZero();
        for (String file : new String[] {other, nextDay}) {
            JsonNode asked = preview(seller, "", file);
            assertThat(asked.at("/unusable/reason").asText()).isEqualTo("file-ids-used");
            assertThat(asked.at("/unusable/values").toString()).isEqualTo("[\"id\",\"1\"]");
        }
        assertThat(preview(seller, "&ids=same", other).path("left").asInt()).isEqualTo(1);
        String ignored = "&alike=true&columns=" + URLEncoder.encode("{\"id\":\"\"}", StandardCharsets.UTF_8);
        JsonNode all = preview(seller, ignored, other);
        assertThat(all.path("left").asInt()).isEqualTo(2);
        record(all, seller);
        assertThat(preview(seller, ignored, other).path("left").asInt()).isZero();
        String list = "/api/sales?store=martins-1&from=2026-02-07&to=2026-02-07";
        assertThat(server.get(list, seller).json().path("sales")).hasSize(4);
    }

    @Test
    void userSaysWhatColumnsMean() {
        String file = "Quando;Bruto;Obs/2026-02-05;70,00;a";

        JsonNode refused = preview(seller, "&store=martins-2", file);
        String names = URLEncoder.encode("{\"Quando\":\"date\",\"Bruto\":\"amount\"}", StandardCharsets.UTF_8);
        JsonNode read = preview(seller, "&store=martins-2&columns=" + names, file);

        assertThat(refused.at("/unusable/reason").asText()).isEqualTo("file-header");
        assertThat(refused.at("/unusable/messageKey").asText()).isEqualTo("file-amount");
        assertThat(refused.at("/unusable/headings")).hasSize(3);
        assertThat(read.path("total").asText()).isEqualTo("70.00");
        assertThat(read.path("from").asText()).isEqualTo("2026-02-05");
    }

    @Test
    void fileInDoubtHasNoBatchesUntilItIsAnswered() {
        String file = "loja;data;tipo;valor/martins-2;2026-01-09;Venda;50,00/martins-2;2026-01-09;Bônus;2,00";

        JsonNode asked = preview(seller, "", file);
        String skip = "[" + asked.at("/doubts/0/choices/1/answers/2") + "]";
        JsonNode answered = preview(seller, "&answers=" + URLEncoder.encode(skip, StandardCharsets.UTF_8), file);
        JsonNode guessed = preview(seller, "&answers=%5B%22guess%22%5D", file);

        assertThat(asked.at("/unusable/reason").asText()).isEqualTo("file-doubt");
        assertThat(asked.at("/doubts/0/choices/1/total").asText()).isEqualTo("2.00");
        assertThat(asked.has("batches")).isFalse();
        assertThat(answered.path("total").asText()).isEqualTo("50.00");
        assertThat(answered.path("skipped").asInt()).isEqualTo(1);
        assertThat(guessed.path("total").asText()).isEqualTo("52.00");
        assertThat(guessed.at("/batches/0/sales/0/id")).isEqualTo(answered.at("/batches/0/sales/0/id"));
        assertThat(server.post(PREVIEW + "&answers=%5B%22x%22%5D", seller, "x").status())
                .isEqualTo(400);
    }

    @Test
    void managerChoosesSeller() {
        String file = "loja;data;valor/martins-1;2026-01-20;5,00";

        assertThat(preview(manager, "", file).at("/unusable/reason").asText()).isEqualTo("file-seller");
        JsonNode read = preview(manager, "&seller=" + HttpFixture.JOAO, file);
        assertThat(read.at("/batches/0/sales/0/seller").asText()).isEqualTo(HttpFixture.JOAO);
    }

    @Test
    void hostileFileIsRefusedWithBoundedMemory() throws IOException {
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bomb)) {
            zip.putNextEntry(new ZipEntry("xl/sharedStrings.xml"));
            byte[] zeros = new byte[1 << 20];
            for (int i = 0; i < 100; i++) {
                zip.write(zeros);
            }
        }

        assertThat(preview(seller, "", bomb.toByteArray())
                        .at("/unusable/reason")
                        .asText())
                .isEqualTo("file-too-large");
        assertThat(preview(seller, "", "loja;valor/" + "martins-1;1,00/".repeat(20_001))
                        .at("/unusable/reason")
                        .asText())
                .isEqualTo("file-too-long");
        assertThat(preview(seller, "", "PK").at("/unusable/reason").asText()).isEqualTo("file-workbook");
        assertThat(server.post(PREVIEW, "none", "x").status()).isEqualTo(401);
    }

    @Test
    void timeInUtcGetsTheDayOfTheServersAndItsIdCountsOnTheDayOfTheDevice() {
        String file = "store,Created (UTC),Amount/martins-2,2026-01-01 01:30:00,90.00/";
        assertThat(server.get("/api/session", seller).json().path("zone").asText())
                .isEqualTo("America/Sao_Paulo");
        record(preview(seller, "&zone=UTC", file), seller);

        JsonNode again = preview(seller, "&deviceZone=UTC", file);

        assertThat(again.path("from").asText()).isEqualTo("2025-12-31");
        assertThat(again.path("same").asInt()).isEqualTo(1);
        assertThat(again.path("batches")).isEmpty();
    }

    @Test
    void eveningThatResemblesTheNextDayIsRecorded() {
        String headings = "store,Created (UTC),Amount/";
        String evening = headings + "martins-2,2025-11-14 00:20,20.00/martins-2,2025-11-14 00:50,35.00/";
        record(preview(seller, "", headings + "martins-2,2025-11-14 15:00,20.00/"), seller);

        for (String answer : List.of("", "&otherDays=new")) {
            assertThat(preview(seller, answer, evening).path("batches").findValuesAsText("amount"))
                    .containsExactly("20.00", "35.00");
        }
    }

    /** One selection may hold the totals of the other, and both together would then double the money. */
    @Test
    void otherLinesOfARecordedFileAreRefusedForAnotherStore() {
        String file = "data;valor;Canal/2025-09-03;50,00;a/2025-09-03;20,00;b/2025-09-04;35,00;a";
        String selection = "&answers=%%5B%%22sale=Canal=%s%%22,%%22skip=Canal=%s%%22%%5D";
        JsonNode first = preview(seller, "&store=martins-1" + selection.formatted("a", "b"), file);
        record(first, seller);

        JsonNode second = preview(seller, "&store=martins-2" + selection.formatted("b", "a"), file);

        assertThat(first.path("leftTotal").asText()).isEqualTo("85.00");
        assertThat(second.at("/unusable/reason").asText()).isEqualTo("file-recorded-elsewhere");
    }

    @Test
    void fileOfTheWrongStoreIsRefusedUntilItsImportIsVoided() {
        String file = "data;valor/2025-10-03;50,00/2025-10-04;20,00";
        JsonNode wrong = preview(seller, "&store=martins-1", file);
        record(wrong, seller);
        String change = "/api/imports/" + wrong.path("import").asText();

        assertThat(preview(seller, "&store=martins-2", file)
                        .at("/unusable/reason")
                        .asText())
                .isEqualTo("file-recorded-elsewhere");

        server.post(change + "/void", manager, "{\"reason\":\"x\"}");
        JsonNode right = preview(seller, "&store=martins-2", file);
        record(right, seller);

        assertThat(right.path("leftTotal").asText()).isEqualTo("70.00");
        assertThat(preview(seller, "&store=martins-2", file).path("left").asInt())
                .isZero();
        assertThat(server.post(change + "/restore", manager, "{\"reason\":\"x\"}")
                        .json()
                        .path("reason")
                        .asText())
                .isEqualTo("recorded-again");
    }

    @Test
    void fileWithIdsIsRecordedAfterAVoidAndACorrectionOfItsStore() {
        String file = "id;loja;data;valor/moved-a;martins-1;2025-07-03;50,00/moved-b;martins-1;2025-07-04;20,00";
        JsonNode wrong = preview(seller, "", file);
        record(wrong, seller);
        String id = wrong.path("import").asText();
        assertThat(server.get("/api/sales/moved-a", seller).json().has("void")).isFalse();
        server.post("/api/imports/" + id + "/void", manager, "{\"reason\":\"x\"}");

        String corrected = file.replace("martins-1", "martins-2");
        JsonNode right = preview(seller, "", corrected);
        record(right, seller);

        assertThat(server.get("/api/sales/moved-a", seller)
                        .json()
                        .at("/void/import")
                        .asText())
                .isEqualTo(id);
        assertThat(right.path("leftTotal").asText()).isEqualTo("70.00");
        assertThat(server.get("/api/sales?store=martins-2&from=2025-07-03&to=2025-07-04", seller)
                        .json()
                        .path("sales"))
                .hasSize(2);
        assertThat(preview(seller, "", corrected).path("left").asInt()).isZero();
    }

    @Test
    void previewAsksForTheEncodingAndTheDate() {
        byte[] text = "loja;data;valor;produto\nmartins-1;2025-09-01;5,00;Pão\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(preview(seller, "&deviceZone=UTC", text)
                        .at("/doubts/0/choices/0/text")
                        .asText())
                .isEqualTo("Pão");
        assertThat(preview(seller, "&deviceZone=UTC&encoding=windows-1252", text)
                        .at("/batches/0/sales/0/product")
                        .asText())
                .isEqualTo("Pão");
        assertThat(preview(seller, "", "loja;valor/martins-1;5,00")
                        .at("/doubts/0/kind")
                        .asText())
                .isEqualTo("date");
    }

    @Test
    void secondFileIsRefusedUntilTheFirstHasFailed(@TempDir Path own) throws Exception {
        SalesDatabase database = SalesDatabase.open(own.resolve("sales.db"), "n1");
        LocalLog log = spy(new LocalLog(database));
        try (HttpFixture slow = new HttpFixture(database, log)) {
            String token = slow.logIn(HttpFixture.ANA);
            Supplier<Integer> upload = () -> slow.post(PREVIEW, token, "PK").status();
            for (int round = 0; round < 2; round++) {
                CompletableFuture<Void> read = new CompletableFuture<>();
                doReturn(read).when(log).confirmRead();
                var first = CompletableFuture.supplyAsync(upload, work -> new Thread(work).start());
                var second = CompletableFuture.supplyAsync(upload, work -> new Thread(work).start());
                assertThat(CompletableFuture.anyOf(first, second).get(5, TimeUnit.MINUTES))
                        .isEqualTo(429);
                read.completeExceptionally(SalesLogException.notDone("no majority"));
                assertThat(List.of(first.join(), second.join())).containsExactlyInAnyOrder(429, 503);
                doCallRealMethod().when(log).confirmRead();
                assertThat(upload.get())
                        .as("the file is read, and found unusable")
                        .isEqualTo(200);
            }
        }
    }
}
