package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.table.AmountParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The seller's page records each sale once, with the amount and the date that the seller meant. */
class SellingIT extends ShopFixture {
    @Test
    void saleIsTypedWithKeyboardAlone() throws Exception {
        browser.open(cluster.address(1) + "/");
        browser.awaitText("#login h1", "Entrar");
        browser.pressKeys(SellerPage.ANA, Keys.TAB, "demo", Keys.ENTER);
        browser.await(SellerPage.OPEN);
        shop.chooseStore("martins-2");
        browser.focus("#amount");
        browser.pressKeys("199,90", Keys.TAB, "camisa <b>azul</b>", Keys.TAB, "teclado", Keys.ENTER);
        browser.awaitText("#last", "199,90: registrada.");
        browser.awaitText("#own-sales", "199,90", "camisa <b>azul</b>", "Lojas Martins 2");
        assertThat(browser.readText("#own-sales li")).as("when it was typed").containsPattern("\\d\\d:\\d\\d");
        assertThat(browser.focusedElementId()).as("ready for the next sale").isEqualTo("amount");
        assertThat(amountsOf(SellerPage.ANA, "teclado")).containsExactly("199.90");
        browser.executeScript("location.reload()");
        browser.await("document.getElementById('store')?.value === 'martins-2'");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** What is typed after a question or an error replaces the text that was asked about. */
    @Test
    void correctedValueReplacesTheOneAskedAbout() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.replaceFieldText("#note", "de novo");
        for (String unclear : List.of("1 50", "abc", "-1,50")) {
            browser.focus("#amount");
            browser.pressKeys(unclear, Keys.ENTER);
            browser.await("!document.getElementById('question').hidden");
            browser.pressKeys("1,50");
            assertThat(browser.executeScript("return document.getElementById('amount').value"))
                    .isEqualTo("1,50");
            browser.executeScript("document.getElementById('amount').value = ''");
        }
        browser.pressKeys("1,50", Keys.ENTER);
        browser.awaitText("#last", "1,50: registrada.");
        assertThat(amountsOf(SellerPage.ANA, "de novo")).containsExactly("1.50");
    }

    @Test
    void valueFarAboveUsualOnesIsAskedAboutOnce() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        for (String amount : List.of("20,00", "35,00", "28,00")) {
            shop.sell(amount, "de costume");
            browser.awaitText("#last", amount + ": registrada.");
        }
        shop.sell("1501,50", "muito acima");
        browser.awaitText("#sale-error", "R$ 1.501,50 está muito acima dos valores de costume.");
        assertThat(amountsOf(SellerPage.ANA, "muito acima")).isEmpty();
        browser.click("#possible button");
        browser.awaitText("#last", "1.501,50: registrada.");
        assertThat(amountsOf(SellerPage.ANA, "muito acima")).containsExactly("1501.50");
    }

    /** The page reads an amount exactly as the sales client does. */
    @Test
    void amountsAreReadAsByTheClient() {
        List<String> written = new ArrayList<>(List.of(
                "199,90", "1 50", "1.234", "R$ 1.234,50", "1,234.50", "12.345.678", "１２,５０", "5 reais", "-5", "0,00"));
        Random random = new Random(34);
        String signs = "0123456789012345678900.,.,.,' $-R";
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            for (int length = 1 + random.nextInt(11); length > 0; length--) {
                text.append(signs.charAt(random.nextInt(signs.length())));
            }
            written.add(text.toString());
        }
        List<String> expected = written.stream()
                .map(text -> AmountParser.normalizeUserInput(text)
                        .map(amount -> amount.replace(',', '.'))
                        .orElse("?"))
                .toList();
        browser.open(cluster.address(1) + "/sell");
        browser.executeScript("window.written = arguments[0]", written);
        assertThat(browser.evaluate(
                        "import('/web/amount.js').then(({readAmount}) => written.map(text => readAmount(text)"
                                + " ?? '?'))"))
                .isEqualTo(expected);
        assertThat(expected).filteredOn(amount -> !amount.equals("?")).hasSizeGreaterThan(2_000);
    }

    @Test
    void clicksAndUndoLeaveOneSaleAndItsReturn() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.holdUndo();
        // no time passes between the clicks
        browser.executeScript(
                "document.getElementById('amount').value = '44,40'; document.getElementById('note').value ="
                        + " 'duplo'; const now = performance.now(); performance.now = () => now;"
                        + " for (let i = 0; i < 3; i++) document.getElementById('record').click(); delete performance.now");
        browser.awaitText("#last", "44,40: registrada.");
        assertThat(browser.readText("#sale-error")).isEmpty();
        browser.click("#undo");
        browser.awaitText("#last", "R$ 44,40: desfeita.");
        assertThat(amountsOf(SellerPage.ANA, "duplo")).containsExactly("44.40");
        assertThat(List.of(browser.readText("#own-sales li"), browser.readText("#own-sales li + li")))
                .allSatisfy(
                        line -> assertThat(line).containsOnlyOnce("desfeita").doesNotContain("devol"));
        takePictures("sell-undone");
        browser.click("#logout");
        page.logIn(cluster.address(1));
        browser.awaitText("#sales", "duplo", "desfeita");
        assertThat(browser.readText("#sales tr")).doesNotContain("devol");
        assertThat(browser.readText("#sales tr")).as("when it was typed").containsPattern("\\d\\d:\\d\\d");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void saleWithoutNetworkWaitsForItsSeller() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.cutNetwork();
        shop.sell("12,30", "sem rede");
        browser.awaitText("#last", "12,30: ainda não registrada. Nenhum servidor responde.");
        browser.awaitText("#waiting", "12,30", "sem rede");
        browser.replaceFieldText("#product", "começada");
        browser.click("#logout");
        browser.open(cluster.address(1) + "/sell");
        browser.awaitText("#others", "Uma venda de Ana espera neste aparelho");
        shop.enter(SellerPage.JOAO);
        assertThat(browser.executeScript("return document.getElementById('product').value"))
                .isEqualTo("");
        shop.sell("1,00", "outra pessoa");
        browser.awaitText("#last", "1,00: registrada.");
        assertThat(shop.waiting()).isOne();
        browser.click("#logout");
        shop.enter(SellerPage.ANA);
        browser.awaitText("#own-sales", "sem rede");
        shop.awaitNoneWaiting();
        assertThat(browser.readText("#others")).isEmpty();
        assertThat(amountsOf(SellerPage.ANA, "sem rede")).containsExactly("12.30");
        assertThat(amountsOf(SellerPage.JOAO, "sem rede")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void refusedSaleIsCorrected() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.executeScript("document.getElementById('store').append(new Option('Fechada', 'closed-store'))");
        shop.chooseStore("closed-store");
        shop.sell("33,10", "corrigida");
        browser.awaitText("#last", "33,10: não registrada. Esta loja não existe.");
        browser.click("#waiting-sales button");
        shop.chooseStore("martins-1");
        browser.click("#record");
        browser.awaitText("#last", "33,10: registrada.");
        assertThat(shop.waiting()).isZero();
        assertThat(amountsOf(SellerPage.ANA, "corrigida")).containsExactly("33.10");
    }

    @Test
    void saleSurvivesEndOfSession() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.PEDRO);
        shop.awaitList();
        manager.resetPassword(SellerPage.PEDRO, "demo");
        shop.sell("21,00", "sessão");
        browser.awaitText("#login-error", "A sessão terminou; entre de novo.");
        assertThat(shop.waiting()).isOne();
        shop.enter(SellerPage.PEDRO);
        browser.awaitText("#own-sales", "sessão");
        assertThat(amountsOf(SellerPage.PEDRO, "sessão")).containsExactly("21.00");
        shop.awaitNoneWaiting();
    }

    @Test
    void sellsWithoutStorageAndWarns() throws Exception {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.executeScript(
                "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError') };"
                        + "window.working = window.fetch");
        shop.cutNetwork();
        shop.sell("7,00", "sem lugar");
        browser.awaitText("#fragile", "Este navegador não guarda dados");
        browser.executeScript("window.fetch = window.working");
        browser.awaitText("#last", "7,00: registrada.");
        assertThat(browser.readText("#fragile")).isEmpty();
        assertThat(amountsOf(SellerPage.ANA, "sem lugar")).containsExactly("7.00");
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
}
