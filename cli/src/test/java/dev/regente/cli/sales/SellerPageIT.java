package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Tests what the seller's page shows on slow networks and small screens. {@link SellingIT} tests what it records. */
class SellerPageIT extends ShopFixture {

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
        assertThat(amountsOf(SellerPage.ANA, "devagar")).containsExactly("7.70");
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
