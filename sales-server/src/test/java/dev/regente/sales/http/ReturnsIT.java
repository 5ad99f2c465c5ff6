package dev.regente.sales.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.http.HttpFixture.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Returns, payments, customers and whole imports, over HTTP. */
class ReturnsIT {
    @TempDir
    Path dir;

    private HttpFixture server;
    private String ana;
    private String lucas;

    @BeforeEach
    void start() {
        server = fixture(dir);
        ana = server.logIn(HttpFixture.ANA);
        lucas = server.logIn(HttpFixture.LUCAS);
    }

    /** Subclasses use another kind of store. */
    HttpFixture fixture(Path directory) {
        return new HttpFixture(directory);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Answer sell(String id, String amount, String more) {
        String body = "{\"id\": \"%s\", \"store\": \"martins-1\", \"amount\": \"%s\", \"date\": \"2026-02-27\"%s}"
                .formatted(id, amount, more.replace('\'', '"'));
        return server.post("/api/sales", ana, body);
    }

    private String total() {
        return server.get("/api/reports/network?from=2026-02-27&to=2026-02-27", lucas)
                .json()
                .path("total")
                .asText();
    }

    @Test
    void returnIsSubtractedFromTotalAndLinkedToSale() {
        assertThat(sell("a", "100.00", ", 'payment': 'pix', 'customer': 'Bia'").status())
                .isEqualTo(201);
        Answer back = sell("r", "30.00", ", 'payment': 'pix', 'returned': true, 'original': 'a'");
        assertThat(back.status()).as(back.json().toString()).isEqualTo(201);
        assertThat(back.json().path("amount").asText()).isEqualTo("-30.00");
        assertThat(back.json().path("original").asText()).isEqualTo("a");
        assertThat(sell("r", "30.00", ", 'payment': 'pix', 'returned': true, 'original': 'a'")
                        .status())
                .as("a repeat")
                .isEqualTo(200);
        assertThat(sell("r2", "70.01", ", 'returned': true, 'original': 'a'").reason())
                .isEqualTo("return-too-large");
        assertThat(sell("b", "1.00", ", 'original': 'a'").reason()).isEqualTo("bad-original");
        assertThat(total()).isEqualTo("70.00");
        String day = "?from=2026-02-27&to=2026-02-27";
        assertThat(server.get("/api/sales" + day, ana).json().findValuesAsText("refunded"))
                .containsExactly("30.00");
        assertThat(server.get("/api/reports/payments" + day, lucas).json().path("payments"))
                .hasToString("[{\"name\":\"pix\",\"count\":2,\"total\":\"70.00\"}]");
        assertThat(server.get("/api/reports/customers" + day, lucas).json().path("customers"))
                .hasToString("[{\"name\":\"Bia\",\"count\":1,\"total\":\"100.00\"}]");
        assertThat(server.get("/api/sales.csv" + day, lucas).response().body())
                .contains(",-30.00,,,no,,pix,,a,BRL\r\n");
    }

    @Test
    void breakdownsCountOnlyTheirStoreOrChain() {
        String paid = ", 'payment': 'pix', 'customer': 'Bia'";
        sell("a", "100.00", paid);
        sell("r", "30.00", paid + ", 'returned': true");
        for (String store : new String[] {"martins-2", "atakadao-leste"}) {
            String body =
                    "{'id': '%s', 'store': '%1$s', 'amount': '5.00', 'date': '2026-02-27'%s}".formatted(store, paid);
            assertThat(server.post("/api/sales", ana, body.replace('\'', '"')).status())
                    .isEqualTo(201);
        }
        var lists = Map.of("payments", "payments", "customers", "customers", "best-seller", "ranking");
        var totals = Map.of("", "80.00", "&store=martins-1", "70.00", "&chain=lojas-martins", "75.00");
        lists.forEach((report, list) -> {
            String path = "/api/reports/" + report + "?from=2026-02-27&to=2026-02-27";
            totals.forEach((filter, total) -> {
                var answer = server.get(path + filter, lucas).json();
                assertThat(answer.path("total").asText()).as(report + filter).isEqualTo(total);
                assertThat(answer.path(list).findValuesAsText("total"))
                        .as(report + filter)
                        .containsExactly(total);
            });
            assertThat(server.get(path + "&store=none", lucas).reason()).isEqualTo("unknown-store");
            assertThat(server.get(path + "&store=martins-1&chain=atakadao", lucas)
                            .reason())
                    .isEqualTo("two-filters");
        });
    }

    /** Sellers see their own sales only, and so no amount of another's. */
    @Test
    void refusedReturnTellsAmountOnlyToSellerOfSale() {
        assertThat(sell("a", "123.45", "").status()).isEqualTo(201);
        String body = "{\"id\": \"r\", \"store\": \"martins-1\", \"amount\": \"200\", \"returned\": true, \"original\":"
                + " \"a\"}";
        assertThat(server.post("/api/sales", server.logIn(HttpFixture.ANA), body)
                        .detail())
                .contains("only 123.45");
        Answer other = server.post("/api/sales", server.logIn(HttpFixture.JOAO), body);
        assertThat(other.reason()).isEqualTo("return-too-large");
        assertThat(other.json().toString()).doesNotContain("123");
    }

    private Answer importBatch(String batch, String source, String... sales) {
        StringBuilder body =
                new StringBuilder("{\"id\": \"" + batch + "\"" + source.replace('\'', '"') + ", \"sales\": [");
        for (String id : sales) {
            body.append(id.equals(sales[0]) ? "" : ", ")
                    .append("{\"id\": \"" + id + "\", \"seller\": \"" + HttpFixture.ANA
                            + "\", \"store\": \"martins-1\", \"amount\": \"10.00\", \"date\": \"2026-02-27\"}");
        }
        return server.post("/api/batches", lucas, body + "]}");
    }

    /** Its owner reads its total, and a manager voids it as a whole. */
    @Test
    void onlyImporterAndManagersAddToImport() {
        String body = "{\"id\": \"%s\", \"import\": \"may\", \"sales\": [{\"id\": \"%s\", \"store\": \"martins-1\","
                + " \"amount\": \"10.00\", \"date\": \"2026-02-27\"}]}";
        assertThat(server.post("/api/batches", ana, body.formatted("b1", "s1")).status())
                .isEqualTo(201);
        String joao = server.logIn(HttpFixture.JOAO);
        assertThat(server.post("/api/batches", joao, body.formatted("b2", "s2")).status())
                .isEqualTo(403);
        assertThat(server.post("/api/batches", ana, body.formatted("b3", "s3")).status())
                .isEqualTo(201);
        assertThat(importBatch("b4", ", 'import': 'may'", "s4").status()).isEqualTo(201);
        assertThat(total()).isEqualTo("30.00");
    }

    @Test
    void importTellsItsDaysAndWhichOfItsSalesWereVoidedByThemselves() {
        importBatch("b1", ", 'import': 'may'", "alone", "together");
        sell("typed", "10.00", "");
        for (String what : new String[] {"sales/alone", "sales/typed"}) {
            server.post("/api/" + what + "/void", lucas, "{\"reason\": \"wrong\"}");
        }
        server.post("/api/imports/may/void", lucas, "{\"reason\": \"wrong file\"}");

        assertThat(server.get("/api/sales?from=2026-02-27&to=2026-02-27", lucas)
                        .json()
                        .path("sales"))
                .map(sale -> sale.path("id").asText() + " " + sale.path("voided") + " "
                        + sale.at("/void/alone").asBoolean())
                .containsExactly("typed true false", "together true false", "alone true true");
        assertThat(server.get("/api/imports/may", lucas).json().path("stores"))
                .hasToString("[{\"id\":\"martins-1\",\"from\":\"2026-02-27\",\"to\":\"2026-02-27\"}]");
    }

    @Test
    void importIsListedVoidedAndRestored() {
        String source = ", 'import': 'may', 'file': 'maio.csv'";
        assertThat(importBatch("b1", source, "s1", "s2").status()).isEqualTo(201);
        assertThat(importBatch("b2", source, "s2", "s3").json().path("recorded").asInt())
                .isEqualTo(1);
        importBatch("b3", "", "s4");
        Answer listed = server.get("/api/imports", lucas);
        assertThat(listed.json().path("imports")).hasSize(1);
        assertThat(listed.json().path("imports").get(0).toString())
                .contains("\"file\":\"maio.csv\"", "\"count\":3", "\"total\":\"30.00\"", "\"voided\":false");
        assertThat(server.get("/api/imports", ana).status()).isEqualTo(403);
        assertThat(server.get("/api/imports/may", ana).status()).isEqualTo(403);
        String reason = "{\"reason\": \"arquivo errado\"}";
        assertThat(server.post("/api/imports/may/void", ana, reason).status()).isEqualTo(403);
        assertThat(server.post("/api/imports/may/void", lucas, reason).json())
                .hasToString("{\"id\":\"may\",\"changed\":3,\"more\":false}");
        assertThat(total()).isEqualTo("10.00");
        assertThat(server.get("/api/imports/may", lucas)
                        .json()
                        .path("void")
                        .path("reason")
                        .asText())
                .isEqualTo("arquivo errado");
        assertThat(server.post("/api/imports/may/restore", lucas, reason)
                        .json()
                        .path("changed")
                        .asInt())
                .isEqualTo(3);
        assertThat(total()).isEqualTo("40.00");
        assertThat(server.post("/api/imports/june/void", lucas, reason).reason())
                .isEqualTo("unknown-import");
    }

    @Test
    void importIsNotRestoredBesideTheSameSales() {
        String reason = "{\"reason\": \"x\"%s}";
        importBatch("b1", ", 'import': 'may'", "s1", "s2");
        server.post("/api/imports/may/void", lucas, reason.formatted(""));
        importBatch("b2", ", 'import': 'again'", "t1", "t2");

        Answer refused = server.post("/api/imports/may/restore", lucas, reason.formatted(""));

        assertThat(refused.reason()).isEqualTo("recorded-again");
        assertThat(total()).isEqualTo("20.00");
        server.post("/api/imports/may/restore", lucas, reason.formatted(", \"alike\": true"));
        assertThat(total()).as("after a confirmation").isEqualTo("40.00");
    }

    /** The 2,001st sale is the only one of 7.00, and belongs to the second step of a restore. */
    @ParameterizedTest
    @CsvSource({"0, 7.00, 409, 7.00", "1, 7.00, 409, 20007.00", "1, 8.00, 200, 20015.00"})
    void noStepOfARestoreCountsASaleTwice(int stepsBefore, String amount, int status, String total) {
        String reason = "{\"reason\": \"x\"}";
        String one = "{\"id\": \"%1$s\", \"import\": \"%2$s\", \"sales\": [{\"id\": \"%1$s\", \"seller\": \""
                + HttpFixture.ANA + "\", \"store\": \"martins-1\", \"amount\": \"%3$s\", \"date\": \"2026-02-27\"}]}";
        for (String batch : List.of("a", "b", "c", "d")) {
            importBatch(
                    batch,
                    ", 'import': 'may'",
                    IntStream.range(0, 500).mapToObj(i -> batch + i).toArray(String[]::new));
        }
        server.post("/api/batches", lucas, one.formatted("last", "may", "7.00"));
        server.post("/api/imports/may/void", lucas, reason);
        server.post("/api/imports/may/void", lucas, reason);
        for (int step = 0; step < stepsBefore; step++) {
            server.post("/api/imports/may/restore", lucas, reason);
        }
        server.post("/api/batches", lucas, one.formatted("later", "again", amount));

        assertThat(server.post("/api/imports/may/restore", lucas, reason).status())
                .isEqualTo(status);
        assertThat(total()).isEqualTo(total);
    }
}
