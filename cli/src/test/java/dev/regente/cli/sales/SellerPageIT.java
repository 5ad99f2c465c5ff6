package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.table.AmountParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests the seller's page in Chromium. Each test identifies its own sales by their notes. */
class SellerPageIT extends PagesFixture {
    private static SalesClient manager;

    private SellerPage shop;

    @BeforeAll
    static void startServers() throws Exception {
        cluster = RealCluster.inThisProcess();
        manager = cluster.client();
        manager.login("56789012345", "demo");
    }

    @BeforeEach
    void openShop() {
        shop = new SellerPage(browser);
    }

    /** The amounts of this seller's recorded sales with this note. */
    private static List<String> recorded(String seller, String note) throws Exception {
        List<String> found = new ArrayList<>();
        for (JsonNode sale : manager.fetchSales(new SalesQuery(null, null, seller, null, null, null, 500, null))
                .path("sales")) {
            if (sale.path("note").asText().equals(note)) {
                found.add(sale.path("amount").asText());
            }
        }
        return found;
    }

    /** Holds back each answer of a node until 5 s after its request, which is longer than the pages wait before they ask another. */
    private void slowDownAllNodes() {
        browser.runBeforeEachPage("""
                delete window.SharedWorker; // its requests would bypass this function
                const quick = window.fetch;
                window.fetch = async (url, options) => {
                  const late = new Promise((done, fail) => {
                    setTimeout(done, 5000);
                    options?.signal?.addEventListener('abort', () => fail(options.signal.reason));
                  });
                  return (await Promise.all([quick(url, options), late]))[0];
                };""");
    }

    @Test
    void slowAnswersAreUsedByAllPages() throws Exception {
        slowDownAllNodes();
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.sell("7,70", "devagar");
        browser.awaitText("#last", "7,70: registrada.");
        assertThat(recorded(SellerPage.ANA, "devagar")).containsExactly("7.70");
        browser.awaitText("#link", "Conectado");
        browser.click("#logout");

        page.logIn(cluster.address(1));
        browser.awaitText("#sellers", "Ana");
        browser.awaitText("#link", "Ao vivo");

        browser.open(cluster.address(1) + "/cluster");
        browser.awaitText("main", "coordena");
    }

    @Test
    void attemptsOfOneLoginShareAKey() {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.executeScript("""
                const original = window.fetch;
                window.sentKeys = [];
                window.fetch = async (url, options) => {
                  if (options?.body !== '{"cpf":"1"}') return original(url, options);
                  return sentKeys.push(options.headers['Idempotency-Key']) === 1 ? new Promise(() => {}) : Response.json({});
                };
                // A second copy of the module knows only the page's own node.
                import('/web/nodes.js?copy').then(async ({ ask }) => {
                  for (let i = 0; i < 2; i++) await ask('/api/session', { method: 'POST', body: { cpf: '1' }, millis: 100 });
                });""");
        browser.await("sentKeys.length === 3");

        assertThat(browser.evaluate("sentKeys.map((key) => sentKeys.indexOf(key)).join()"))
                .isEqualTo("0,0,2");
    }

    @Test
    void slowRequestIsSentTwiceWhileItsNodeIsAliveAndEndsWhenNobodyWaits() {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.awaitText("#link", "Conectado");
        browser.executeScript("""
                const real = window.fetch;
                Object.assign(window, { held: [], probes: 0, outcomes: [] });
                window.fetch = async (url, options) => {
                  if (url.endsWith('/api/cluster')) return window.probes++, new Response('{"leader": 3}');
                  if (!url.includes('/api/reports/')) return real(url, options);
                  return new Promise((answer, fail) => {
                    window.held.push({ answer, signal: options.signal });
                    options.signal.addEventListener('abort', fail);
                  });
                };
                window.leaving = new AbortController();
                import('/web/nodes.js').then(({ ask }) => [null, leaving.signal].forEach((signal) =>
                  ask('/api/reports/payments', { millis: 100, signal }).then(({ total }) => outcomes.push(total), () => outcomes.push('ended'))));""");
        browser.await("probes >= 30 && held.length >= 4");
        browser.executeScript("leaving.abort(); held[0].answer(Response.json({ total: 7 }))");
        browser.await("outcomes.length === 2");

        assertThat(browser.evaluate("[held.length, held[1].signal.aborted, outcomes.sort()].join()"))
                .isEqualTo("4,true,7,ended");
    }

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
        assertThat(recorded(SellerPage.ANA, "teclado")).containsExactly("199.90");
        browser.executeScript("location.reload()");
        browser.await("document.getElementById('store')?.value === 'martins-2'");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void pageFitsPhoneAndHasNoAccessibilityViolations() {
        browser.emulatePhone();
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.sell("1 50", "telefone");
        browser.awaitText("#sale-error", "O que quer dizer “1 50”?");
        takePictures("sell-phone");
        browser.click("#possible button");
        browser.awaitText("#last", "1,50: registrada.");
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("#own-sales li button");
        browser.awaitText("dialog", "Devolução de uma venda", "1,50");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("dialog button.primary");
        browser.awaitText("#last", "Devolução de R$ 1,50: registrada.");
        browser.awaitText("#own-sales", "devolvida");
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
        assertThat(recorded(SellerPage.ANA, "de novo")).containsExactly("1.50");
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
        assertThat(recorded(SellerPage.ANA, "muito acima")).isEmpty();
        browser.click("#possible button");
        browser.awaitText("#last", "1.501,50: registrada.");
        assertThat(recorded(SellerPage.ANA, "muito acima")).containsExactly("1501.50");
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
        assertThat(recorded(SellerPage.ANA, "duplo")).containsExactly("44.40");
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
        assertThat(recorded(SellerPage.ANA, "sem rede")).containsExactly("12.30");
        assertThat(recorded(SellerPage.JOAO, "sem rede")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void listIsUnknownAfterReloadWithoutNetwork() {
        browser.emulatePhone();
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.sell("6,50", "antes da queda");
        browser.awaitText("#last", "6,50: registrada.");
        // a request fails after ten seconds of attempts, which pass at once here
        browser.runBeforeEachPage(
                "window.working = fetch; window.late = 0; const now = performance.now.bind(performance);"
                        + "performance.now = () => now() + late;"
                        + "window.fetch = () => { late += 5000; return Promise.reject(new TypeError('no network')) }");
        browser.open(cluster.address(1) + "/sell");
        browser.awaitText("#own-sales", "Esta lista pode estar incompleta");
        browser.click("#language");
        browser.awaitText("#own-sales", "This list may be incomplete");
        assertThat(browser.readText("#own-sales") + browser.readText("#own-total"))
                .doesNotContain("No sale", "0");
        takePictures("sell-unknown");

        browser.executeScript("window.fetch = window.working");
        browser.awaitText("#own-sales", "antes da queda");
        assertThat(browser.readText("#own-sales")).doesNotContain("unknown");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void paymentMethodComesBeforeRecordOnEachScreen() {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        for (int[] size : new int[][] {{320, 380}, {390, 844}, {667, 375}, {844, 390}}) {
            browser.emulatePhone(size[0], size[1]);
            browser.executeScript("scrollTo(0, 0)");
            assertThat(List.of("#amount", "#payment", "#record")).allMatch(browser::isInsideWindow);
            assertThat(
                            browser.executeScript(
                                    "const [payment, record] = ['payment', 'record'].map(id =>"
                                            + " document.getElementById(id).getBoundingClientRect());"
                                            + "return payment.bottom <= record.top || payment.top < record.bottom && payment.right <= record.left"))
                    .as("above or to the left, at %d px", size[0])
                    .isEqualTo(true);
            assertThat(browser.isTooWide()).isFalse();
            takePictures("sell-" + size[0]);
        }
    }

    /** The list's answer is from before the sale, and arrives after it. */
    @Test
    void saleStaysInListThatWasLoading() {
        shop.logIn(cluster.address(1), SellerPage.ANA);
        shop.awaitList();
        browser.executeScript("const send = window.fetch; window.fetch = async (url, options) => {"
                + "const answer = await send(url, options);"
                + "if (options.method === 'GET' && String(url).includes('/api/sales?')) {"
                + "  window.isRead = true;"
                + "  await new Promise(done => { window.deliver = done });"
                + "  setTimeout(() => { window.isDelivered = true }, 300);"
                + "}"
                + "return answer};"
                + "document.dispatchEvent(new Event('sales-changed'))");
        browser.await("window.isRead === true");
        shop.sell("8,76", "enquanto carrega");
        browser.awaitText("#own-sales", "enquanto carrega");
        browser.executeScript("window.deliver()");
        browser.await("window.isDelivered === true");
        assertThat(browser.readText("#own-sales")).contains("enquanto carrega");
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
        assertThat(recorded(SellerPage.ANA, "corrigida")).containsExactly("33.10");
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
        assertThat(recorded(SellerPage.PEDRO, "sessão")).containsExactly("21.00");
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
        assertThat(recorded(SellerPage.ANA, "sem lugar")).containsExactly("7.00");
    }
}
