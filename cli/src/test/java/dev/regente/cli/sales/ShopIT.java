package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/**
 * Tests the pages under shop conditions: barcode scanners, phones and wrong clocks. Each test identifies its own sales
 * by their notes.
 */
class ShopIT extends PagesFixture {
    private static SalesClient manager;
    private static LocalDate today;

    private SellerPage shop;

    @BeforeAll
    static void startServers() throws Exception {
        // it is about noon in this shop, so its date does not change during the tests
        ZoneOffset zone = ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());
        // No server fails here. With the default timeout, a busy machine causes elections, which a login may not
        // outlast.
        cluster = RealCluster.inThisProcess("--zone=" + zone, "--timeout", "5s", "--preemption", "after-stable:6s");
        today = LocalDate.now(zone);
        manager = cluster.client();
        manager.login("56789012345", "demo");
    }

    @BeforeEach
    void openShop() {
        shop = new SellerPage(browser);
    }

    /** This field of the recorded sales with this note. */
    private static List<String> recorded(String note, String field) throws Exception {
        List<String> found = new ArrayList<>();
        for (JsonNode sale : manager.fetchSales(new SalesQuery(null, null, null, null, null, null, 500, null))
                .path("sales")) {
            if (sale.path("note").asText().equals(note)) {
                found.add(sale.path(field).asText());
            }
        }
        return found;
    }

    /** Lets the device's wall clock be off by some days, which {@link #setClock} changes. */
    private void startWithClock(int days) {
        browser.runBeforeEachPage(
                "const Real = Date; window.shift = " + Duration.ofDays(days).toMillis() + ";"
                        + "window.Date = class extends Real {"
                        + "  constructor(...given) { super(...(given.length ? given : [Real.now() + shift])) }"
                        + "  static now() { return Real.now() + shift } }");
    }

    private void setClock(int days) {
        browser.executeScript(
                "window.shift = arguments[0]", Duration.ofDays(days).toMillis());
    }

    private Object value(String id) {
        return browser.executeScript("return document.getElementById(arguments[0]).value", id);
    }

    @Test
    void scannedCodeIsNeverRecordedWithoutQuestion() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        for (String usual : List.of("[]", "[900, 1200, 5000000, 5000000, 5000000]")) {
            browser.executeScript("localStorage.setItem('regente.usual', arguments[0])", usual);
            browser.replaceFieldText("#note", "leitor");
            browser.executeScript("document.getElementById('amount').select()");
            browser.focus("#amount");
            for (String code : List.of("7891234567895", "0098765", "012", "78912342", "2000123", "4011", "4011")) {
                browser.pressKeys(code, Keys.ENTER);
                browser.awaitText("#sale-error", "“" + code + "”", "código");
                boolean mayBeAmount = !code.startsWith("0") && code.length() < 9;
                assertThat(browser.countElements("#possible button")).as(code).isEqualTo(mayBeAmount ? 1 : 0);
            }
        }
        browser.executeScript("localStorage.removeItem('regente.usual')");
        shop.sell("789.123,42", "leitor");
        browser.awaitText("#sale-error", "789.123,42 é um valor alto");
        shop.sell("4011", "leitor");
        assertThat(shop.waiting()).isZero();
        browser.click("#possible button");
        browser.awaitText("#last", "4.011,00: registrada.");
        assertThat(recorded("leitor", "amount")).containsExactly("4011.00");
    }

    @Test
    void openQuestionChangesItsLanguage() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.sell("12.345,60", "idioma");
        browser.awaitText("#sale-error", "12.345,60 é um valor alto");
        browser.click("#language");

        assertThat(browser.readText("#sale-error")).contains("12,345.60").doesNotContain("valor");
        assertThat(browser.readText("#possible button")).contains("12,345.60");
        browser.click("#possible button");
        browser.awaitText("#last", "12,345.60: recorded.");
        assertThat(recorded("idioma", "amount")).containsExactly("12345.60");
    }

    /** The device's clock is off by these days: when the page opens, at the sale, and when the sale is sent. */
    @ParameterizedTest
    @CsvSource({"-3, 0, 0", "2, 0, 0", "0, 400, 0", "0, -5, 3"})
    void saleHasShopsDateWhateverDevicesClockDoes(int atFirst, int atSale, int atSending) throws Exception {
        String note = "relógio " + List.of(atFirst, atSale, atSending);
        startWithClock(atFirst);
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.executeScript("window.working = window.fetch");
        shop.cutNetwork();
        setClock(atSale);
        shop.sell("11,00", note);
        browser.awaitText("#clock", "O relógio deste aparelho mudou");
        setClock(atSending);
        browser.executeScript("window.fetch = window.working");
        browser.awaitText("#last", "11,00: registrada.");
        shop.sell("12,00", note);
        browser.awaitText("#last", "12,00: registrada.");

        assertThat(recorded(note, "date")).containsExactly(today.toString(), today.toString());
        assertThat(value("date")).isEqualTo(today.toString());
        assertThat(browser.readText("#clock")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** In a sleep the wall clock goes on, and the monotonic one does not. */
    @Test
    void saleAfterNightsSleepHasNewDate() throws Exception {
        startWithClock(-1);
        // the servers' answers come from yesterday, too
        browser.runBeforeEachPage("const send = fetch; window.fetch = async (url, options) => {"
                + "const answer = await send(url, options);"
                + "if (!shift || options.method !== 'GET' || !url.includes('/api/session')) return answer;"
                + "const body = await answer.json();"
                + "return Response.json({...body, now: body.now.replace(/^.{10}/, '" + today.minusDays(1) + "')}) }");
        shop.logIn(cluster.address(1), SellerPage.ANA);
        assertThat(value("date")).isEqualTo(today.minusDays(1).toString());
        setClock(0);
        shop.sell("13,00", "de manhã");
        browser.awaitText("#own-sales", "de manhã");

        assertThat(recorded("de manhã", "date")).containsExactly(today.toString());
        assertThat(value("date")).isEqualTo(today.toString());
    }

    @Test
    void resultStandsBelowAmountAboveKeyboard() {
        browser.emulatePhoneWithKeyboard();
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.holdUndo();
        browser.focus("#amount");
        browser.pressKeys("78912342", Keys.ENTER);
        browser.awaitText("#sale-error", "código");
        assertThat(browser.isInsideWindow("#question")).isTrue();
        String ring = "return getComputedStyle(document.getElementById('amount')).outlineColor";
        Object ringOfError = browser.executeScript(ring);
        takePictures("sell-keyboard-question");
        browser.focus("#amount");
        browser.pressKeys("19,90", Keys.ENTER);
        browser.awaitText("#last", "19,90: registrada.");

        assertThat(List.of("#amount", "#last", "#undo")).allMatch(browser::isInsideWindow);
        assertThat(browser.executeScript(ring)).isNotEqualTo(ringOfError);
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.pressKeys(Keys.TAB);
        assertThat(browser.focusedElementId()).isEqualTo("product");
        takePictures("sell-keyboard");
        browser.awaitText("#link", "Conectado");
        assertThat(browser.readText("body"))
                .doesNotContainIgnoringCase("cluster")
                .doesNotContain("127.0.0.1");
        browser.emulateViewport(1280, 720);
        takePictures("sell-desktop");
    }

    /** A second line would push the result of a sale below the keyboard. */
    @Test
    void headerKeepsToOneLineInBothLanguages() {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        for (String lost : List.of("Sem conexão", "No connection")) {
            for (int width : List.of(320, 375, 440)) {
                browser.emulatePhone(width, 380);
                assertThat(browser.executeScript(
                                "document.getElementById('link').textContent = arguments[0];"
                                        + "const top = document.querySelector('.top');"
                                        + "return top.offsetHeight < 60 && top.scrollWidth <= arguments[1]",
                                lost,
                                width))
                        .as("%s at %d px", lost, width)
                        .isEqualTo(true);
            }
            browser.click("#language");
        }
    }

    @Test
    void returnNeedsNoMinusKey() throws Exception {
        browser.emulatePhone();
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.click("#returned");
        browser.awaitText("#record", "Devolver");
        shop.sell("8,00", "sem menos");
        browser.awaitText("#last", "Devolução de R$ 8,00: registrada.");
        shop.sell("9,00", "sem menos");
        browser.awaitText("#last", "9,00: registrada.");

        assertThat(recorded("sem menos", "amount")).containsExactlyInAnyOrder("-8.00", "9.00");
    }

    @Test
    void paymentMethodsAreSummedWithTheirReturns() {
        shop.logIn(cluster.address(1), SellerPage.JOAO);
        shop.holdUndo();
        for (String amount : List.of("31,00", "42,00", "50,00")) {
            browser.click("#payment [value=pix]");
            shop.sell(amount, "pago");
            browser.awaitText("#last", amount + ": registrada.");
            assertThat(value("payment"))
                    .as("the next customer may pay otherwise")
                    .isEqualTo("");
        }
        browser.click("#undo");
        browser.awaitText("#last", "R$ 50,00: desfeita.");
        browser.click("#logout");
        page.logIn(cluster.address(1));

        browser.awaitText("#payments", "Pix (4 lançamentos)", "73,00", "Não informado");
        assertThat(
                        browser.evaluate(
                                "import('/web/payments.js').then(({paymentLines}) => paymentLines({total: '10', count: 4,"
                                        + " payments: [{name: 'PIX', total: '1.10', count: 1}, {name: 'cheque', total: '3', count: 1},"
                                        + " {name: 'pix', total: '2.20', count: 1}]}).map(line => line.name + ' ' + line.total))"))
                .isEqualTo(List.of("Não informado 3.70", "Pix 3.30", "cheque 3.00"));
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void managersPageOpensOnShopsMonthAndNamesIt() throws Exception {
        startWithClock(-45);
        browser.emulateViewport(1280, 720);
        page.logInAt(cluster.address(1) + "/");

        browser.awaitText("#period-name", "Este mês: ", today.getDayOfMonth() + " de ", " de " + today.getYear());
        assertThat(List.of(value("from"), value("to")))
                .containsExactly(today.withDayOfMonth(1).toString(), today.toString());
        assertThat(cluster.sampleDate(9)).isEqualTo(today);
        browser.awaitText("#stores", "Lojas Martins 1");
        takePictures("manager-month");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("#all");
        browser.awaitText("#period-name", "Todas as vendas");
        assertThat(browser.evaluate("location.search")).isEqualTo("?period=all");
    }
}
