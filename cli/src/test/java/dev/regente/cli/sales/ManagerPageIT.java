package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.sales.client.model.Sale;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.SaleBatch;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The manager's page in Chromium. Tests that need the unchanged sample data run before those that add sales. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManagerPageIT extends PagesFixture {
    private static final String LUCAS = "56789012345";

    @BeforeAll
    static void startServers() throws Exception {
        cluster = RealCluster.inThisProcess();
    }

    @Test
    @Order(1)
    void loginAndPeriodWorkWithKeyboardAlone() throws Exception {
        browser.open(cluster.address(3) + "/?period=all");
        browser.awaitText("#login h1", "Entrar");
        assertThat(browser.focusedElementId()).isEqualTo("cpf");
        browser.pressKeys(LUCAS, Keys.TAB, "wrong", Keys.ENTER);
        browser.awaitText("#login-error", "O CPF ou a senha não confere");
        browser.await("document.activeElement.id === 'password'");
        browser.pressKeys("demo", Keys.ENTER);
        page.awaitSampleTotals();
        browser.tabTo("from");
        page.typePeriod(cluster.sampleDate(2), cluster.sampleDate(3));
        browser.pressKeys(Keys.ENTER);
        browser.awaitText("#total", "280,00");
        browser.awaitText("#count", "2");
        browser.awaitText("#spans", cluster.sampleDate(2).getDayOfMonth() + " ", "180");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(1)
    void allFiguresAreOfChosenChainOrStore() throws Exception {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        page.choose("max-atacado");
        browser.awaitText("#total", "440,00");
        browser.awaitText("#best-store", "Max Atacado Sul", "340,00");
        assertThat(browser.readText("#stores")).doesNotContain("Atakadão");
        awaitSumOfEachList(440, "payments", "sellers", "stores");
        browser.click("#store option:last-child");
        browser.awaitText("#period-name", "Max Atacado Sul");
        browser.awaitText("#total", "340,00");
        awaitSumOfEachList(340, "payments", "sellers");
        assertThat(browser.readText(".figures") + browser.readText(".columns"))
                .doesNotContain("Melhor loja", "Redes", "Lojas");
        takePictures("manager-store");
        browser.emulatePhone();
        takePictures("manager-store-phone");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.emulateDesktop();
        browser.click("#store option:first-child");
        page.typePeriod(cluster.sampleDate(4), cluster.sampleDate(4));
        browser.click("#period button");
        browser.awaitText("#count", "0");
        browser.awaitText("#best-store", "nenhuma venda");
        browser.click("#all");
        page.awaitSampleTotals();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Waits until the page shows exactly these rankings, and each adds up to the total. */
    private void awaitSumOfEachList(int total, String... ids) {
        browser.await(
                "[...document.querySelectorAll('.columns .card:not([hidden]) > div:not(.chart)')].map(list => list.id + ' '"
                        + " + [...list.querySelectorAll('td.number')].reduce((sum, cell) => sum + +cell.textContent.replace(/\\D/g, ''), 0) / 100)"
                        + ".join() === '" + String.join(" " + total + ",", ids) + " " + total + "'");
    }

    @Test
    @Order(1)
    void periodAppliesToAllFiguresAndIncompleteDateIsRejected() throws Exception {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        page.typePeriod(cluster.sampleDate(1).plusDays(1), cluster.sampleDate(5));
        browser.click("#period button");
        browser.awaitText("#total", "770,00");
        assertThat(
                        browser.evaluateLong(
                                "[...document.querySelectorAll('#spans .value')].reduce((sum, bar) => sum + +bar.textContent, 0)"))
                .as("the bars are of the period, not of whole months")
                .isEqualTo(770);
        browser.click("#all");
        page.awaitSampleTotals();
        browser.focus("#from");
        browser.pressKeys("15", Keys.ENTER);
        browser.awaitText("#work-error", "A data inicial não existe.");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(1)
    void pageIsUsableOnPhoneAndInBothLanguages() throws Exception {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        takePictures("manager-desktop");
        browser.click("#language");
        browser.awaitText("#work h1", "Sales reports");
        browser.awaitText("#total", "1,670.00");
        assertThat(browser.executeScript("return document.documentElement.lang"))
                .isEqualTo("en");
        browser.emulatePhone();
        RealCluster.await("letters of the chart that can be read", () -> (Boolean) browser.executeScript(
                "return [...document.querySelectorAll('.chart th')].every(t => t.getBoundingClientRect().height > 9)"
                        + " && document.querySelectorAll('.chart th').length > 1"));
        takePictures("manager-phone");
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        assertThat((Boolean)
                        browser.executeScript("return document.querySelector('#total').getBoundingClientRect().bottom"
                                + " < document.querySelector('#period').getBoundingClientRect().top"))
                .as("the figures before the filters")
                .isTrue();
        browser.open(cluster.address(3) + "/cluster");
        browser.awaitText("[data-node='3'] .state", "coordinates");
        takePictures("cluster-phone");
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /**
     * The changes of coordinator that the cluster page derives from events. Each event is observer, number,
     * millisecond, kind, node, term and reason.
     */
    @ParameterizedTest
    @Order(1)
    @CsvSource(delimiter = '|', textBlock = """
        a kill          | 1 1 0 leader 3 1; 2 1 0 leader 3 1; 2 2 90 suspect 3 0 connection-closed; 2 3 91 leader 0 0; 2 4 130 elected 2 2 | 3>2 lost 40 connection-closed
        a hand-off      | 2 1 0 elected 2 2; 3 1 5 leader 2 2; 2 2 50 revoked 2 2 handed-off; 3 2 52 suspect 2 0 handed-off; 3 3 60 elected 3 3 | 2>3 planned 8 handed-off
        no longer there | 1 1 0 leader 3 1; 1 2 40 leader 0 0 silent; 1 3 70 leader 2 2 | 3>2 lost 30 silent
        then restarted  | 2 1 0 leader 3 1; 2 2 90 suspect 3 0 silent; 2 3 99 elected 2 2; 2 1 500 started 2 0; 2 2 510 suspect 1 0 silent; 2 3 520 leader 1 3 | 2>1 lost 10 silent, 3>2 lost 9 silent
        one is unknown  | 1 1 0 leader 2 1; 3 1 50 started 3 0; 3 2 60 suspect 1 0 silent; 3 3 70 elected 3 4 |
        a term skipped  | 1 1 0 leader 3 1; 1 2 40 leader 0 0 silent; 1 3 70 leader 2 4 | 3>2 lost 30 silent
        a new token     | 3 1 0 elected 3 1; 3 2 40 revoked 3 1 renewed; 3 3 41 elected 3 2 | 3>3 planned null renewed
        the first one   | 3 1 0 started 3 0; 3 2 40 elected 3 1 |
        """)
    void coordinatorChangesAreDerivedFromEvents(String what, String events, String changes) {
        browser.open(cluster.address(3) + "/cluster");
        String found =
                String.valueOf(browser.evaluate("import('/web/changes.js').then(({changes}) => changes('" + events
                        + "'.split('; ').map(line => line.split(' ')).map(([observer, number, millis, kind, node, term, text])"
                        + " => ({observer: +observer, number: +number, millis: +millis, kind, node: +node, term: +term, text:"
                        + " text ?? ''}))).filter(one => one.was).map(one => `${one.was}>${one.node} ${one.planned ? 'planned'"
                        + " : 'lost'} ${one.millis} ${one.reason}`).join(', '))"));
        assertThat(found).as(what).isEqualTo(changes == null ? "" : changes);
    }

    @Test
    @Order(1)
    void contentSecurityPolicyForbidsInlineScripts() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        HttpResponse<String> page = client.send(
                HttpRequest.newBuilder(URI.create(cluster.address(1) + "/")).build(),
                HttpResponse.BodyHandlers.ofString());

        String policy = page.headers().firstValue("Content-Security-Policy").orElseThrow();
        assertThat(policy)
                .contains("default-src 'none'", "script-src 'self';", "connect-src 'self' ", cluster.address(2))
                .doesNotContain("unsafe", "*");
        assertThat(page.body()).doesNotContainPattern("<script(?![^>]* src=)").doesNotContainPattern(" on[a-z]+=");
        assertThat(page.headers().firstValue("X-Frame-Options")).contains("DENY");
    }

    @Test
    @Order(2)
    void textOfUsersIsShownAndNotExecuted() throws Exception {
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        String name = "<img src=x onerror=\"document.title='run'\"><b>Loja & Cia</b>";
        manager.addStore("odd", name, "99999999000199", "atakadao");
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "odd", "1.00"));

        page.logIn(cluster.address(3));
        browser.awaitText("#stores", name);
        browser.awaitText("#sales", name);

        assertThat(browser.executeScript("return document.title")).isEqualTo("Regente");
        assertThat(browser.findAll("#stores img, #stores b, #sales img, #store img"))
                .isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void managerClosesAccount() throws Exception {
        String cpf = "11122233344";
        cluster.client().signUp(cpf, "Eva", 1990, "secret");
        SalesClient seller = cluster.client();
        seller.login(cpf, "secret");
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        browser.click("#accounts summary");
        browser.awaitText("#users", "Lucas", "Gerente", "Eva", cpf);
        browser.click("#users [aria-label$=Eva]");
        browser.awaitText("dialog", "Encerrar esta conta?", "Eva");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("dialog button.primary");
        browser.awaitText("#users", "Encerrada");
        assertThatThrownBy(seller::fetchStores).isInstanceOf(SalesException.class);
        browser.click("#users .voided button");
        browser.replaceFieldText("#open-password", "nova senha");
        browser.click("dialog button.primary");
        browser.await("!document.querySelector('#users .voided')");
        seller.login(cpf, "nova senha");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void managerAddsAccountAndStore() throws Exception {
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        browser.click("#accounts summary");
        browser.click("#add-account");
        browser.click("dialog button.primary");
        browser.awaitText("dialog .error", "Preencha este campo.");
        browser.replaceFieldText("#new-name", "Rui <b>Novo</b>");
        browser.replaceFieldText("#new-cpf", "222.333.444-05");
        browser.replaceFieldText("#new-year", "1999");
        browser.replaceFieldText("#new-password", "abc");
        browser.click("dialog button.primary");
        browser.awaitText("dialog .error", "Uma senha tem de 4 a 72");
        assertThat(browser.focusedElementId()).isEqualTo("new-password");
        browser.pressKeys("secret");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.click("dialog button.primary");
        browser.awaitText("#users", "Rui <b>Novo</b>", "22233344405");
        browser.click("#add-store");
        browser.replaceFieldText("#new-store", "Loja do Rui");
        browser.replaceFieldText("#new-cnpj", "66.666.666/0001-66");
        browser.click("dialog button.primary");
        browser.awaitText("#store", "Loja do Rui");
        SalesClient seller = cluster.client();
        seller.login("22233344405", "secret");
        browser.click("#add-store");
        browser.replaceFieldText("#new-store", "Loja do Rui");
        browser.replaceFieldText("#new-cnpj", "66.666.666/0002-66");
        browser.click("dialog button.primary");
        browser.await("document.querySelector('#store option[value=loja-do-rui-2]') !== null");
        assertThat(seller.fetchStores()).extracting("id").contains("loja-do-rui", "loja-do-rui-2");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void endOfSessionLeavesOnlyLogin() throws Exception {
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        browser.click("#sales button");
        browser.awaitText("dialog", "Cancelar esta venda?");
        browser.replaceFieldText("#void-reason", "engano");
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        manager.resetPassword(LUCAS, "demo");
        // another request may learn of the end first, and close the dialog
        browser.executeScript("document.querySelector('dialog[open] button.primary')?.click()");
        browser.awaitText("#login-error", "A sessão terminou; entre de novo.");
        browser.await("!document.querySelector('dialog')"); // removed by an event that follows its closing
        browser.awaitText("#link", "Ao vivo de ");
    }

    @Test
    @Order(2)
    void filtersSurviveBackAndHideOlderFigures() {
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        page.choose("max-atacado");
        browser.await("location.search === '?period=all&chain=max-atacado'");
        browser.open(cluster.address(3) + "/cluster");
        browser.navigateBack();
        browser.await("document.getElementById('chain')?.value === 'max-atacado'");
        browser.awaitText("#total", "440,00");
        browser.executeScript("window.fetch = () => new Promise(() => {})");
        browser.click("#last-month");
        browser.awaitText("#busy", "Carregando…");
        browser.await("getComputedStyle(document.getElementById('total')).visibility === 'hidden'");
        assertThat(browser.readText("#total") + browser.readText("#stores") + browser.readText("#sales"))
                .isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Chromium's headless shell has no back/forward cache, so the test sends the events of one. */
    @Test
    @Order(1)
    void pageThatReturnsFromTheBrowsersCacheListensAgain() {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        assertThat(browser.executeScript("""
                        const sent = [], {postMessage} = MessagePort.prototype;
                        MessagePort.prototype.postMessage = function (message) {
                          sent.push(...Object.keys(message));
                          postMessage.call(this, message);
                        };
                        for (const type of ['pagehide', 'pageshow']) dispatchEvent(new PageTransitionEvent(type, {persisted: true}));
                        return sent;""")).isEqualTo(List.of("leaves", "token"));
    }

    @Test
    @Order(1)
    void printHasNoButtonsAndChartHasWholeLabels() {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        browser.emulatePrintMedia(true);
        assertThat(browser.findAll("button, nav a")).noneMatch(WebElement::isDisplayed);
        assertThat(browser.readText("#total")).contains("1.670,00");
        browser.emulatePrintMedia(false);
        for (int days : List.of(1, 9, 10, 21, 31, 45, 120)) {
            assertThat(browser.evaluate("""
                            import('/web/charts.js').then(({bars}) => {
                              const chart = document.getElementById('spans'), box = each => each.getBoundingClientRect();
                              bars(chart, Array.from({length: %d}, (_, i) => ({label: '28 dez', total: 1000 + 13000 * i, count: 1})), 'x');
                              const all = box(chart), labels = [...chart.querySelectorAll('text, th, .number')].map(box);
                              const meet = (a, b) => Math.min(a.right, b.right) > Math.max(a.left, b.left) + 1
                                && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top) + 1;
                              return labels.filter(a => a.left >= all.left - 1 && a.right <= all.right + 1 && a.top >= all.top - 1
                                && a.bottom <= all.bottom + 1 && !labels.some(b => a !== b && meet(a, b))).length;
                            })""".formatted(days)))
                    .as("the days and totals that can be read, of %d days", days)
                    .isEqualTo(2L * days);
        }
    }

    /** A browser opens at most six connections to a node. Event streams of many tabs must not use them all. */
    @Test
    @Order(2)
    void sevenTabsReceiveEvents() throws Exception {
        int tabs = 7;
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        for (int tab = 1; tab < tabs; tab++) {
            browser.duplicateTab();
            browser.awaitText("#link", "Ao vivo");
            browser.awaitText("#sellers", "Ana");
        }
        int before = Integer.parseInt(browser.readText("#count"));
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "1.00"));
        for (int tab = 0; tab < tabs; tab++) {
            browser.awaitText("#count", Integer.toString(before + 1));
            browser.switchTab();
        }
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void newSaleKeepsLoadedLines() throws Exception {
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        for (int i = 0; i < 20; i++) {
            seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "1.00"));
        }
        page.logIn(cluster.address(3));
        RealCluster.await("a page of lines", () -> browser.countElements("#sales tr") == 25);
        browser.click("#more");
        RealCluster.await("more lines", () -> browser.countElements("#sales tr") > 25);
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "777.00"));
        browser.awaitText("#sales", "777,00");
        assertThat(browser.findAll("#sales tr")).hasSizeGreaterThan(25);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void saleIsShownBeforeItIsVoidedWithReason() throws Exception {
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "martins-1", "4321.00"));
        page.logIn(cluster.address(3));
        browser.awaitText("#sales", "4.321,00");
        browser.click("#sales tr:first-child button");
        browser.awaitText("dialog", "4.321,00");
        browser.click("dialog button[type=submit]");
        browser.awaitText("dialog .error", "Diga o motivo");
        browser.replaceFieldText("#void-reason", "digitada duas vezes");
        browser.click("dialog button[type=submit]");
        browser.awaitText("#sales tr:first-child", "cancelada: digitada duas vezes");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void saleOfNewStoreAppearsWithStoreName() throws Exception {
        page.logIn(cluster.address(3));
        browser.awaitText("#link", "Ao vivo de ");
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        manager.addStore("opened-today", "Loja Nova", "88888888000188", "atakadao");
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        seller.recordSale(Sale.datedToday(UUID.randomUUID(), "opened-today", "888.00"));
        browser.awaitText("#sales", "888,00");
        assertThat(browser.readText("#sales")).contains("Loja Nova").doesNotContain("opened-today");
        assertThat(browser.readText("#store")).as("what can be asked for").contains("Loja Nova");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void bestStoresAreShownAndOthersOnRequest() throws Exception {
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        for (int i = 0; i < 25; i++) {
            manager.addStore("small-" + i, "Pequena " + i, "99999999000" + (100 + i), "atakadao");
            seller.recordSale(Sale.datedToday(UUID.randomUUID(), "small-" + i, "0.10"));
        }
        page.logIn(cluster.address(3));
        browser.awaitText("#stores", "Atakadão Leste");
        assertThat(browser.findAll("#stores tr")).hasSize(20);
        browser.click("#stores button");
        RealCluster.await("all stores", () -> browser.countElements("#stores tr") > 25);
        assertThat(browser.readText("#stores")).contains("Pequena 24");
        assertThat(browser.findAll("#stores button")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void oldSaleOfNewStoreAppearsWithStoreName() throws Exception {
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        manager.recordBatch(
                new SaleBatch(
                        IntStream.range(0, 60).mapToObj(ManagerPageIT::anySale).toList()),
                null,
                null);
        page.logIn(cluster.address(3));
        RealCluster.await("a page of lines", () -> browser.countElements("#sales tr") == 25);
        manager.addStore("opened-late", "Loja Tardia", "77777777000177", "atakadao");
        SalesClient seller = cluster.client();
        seller.login("45678901234", "demo");
        seller.recordSale(new Sale(UUID.randomUUID(), "opened-late", "1.00", "2001-01-01"));
        while (browser.find("#more").isDisplayed()) {
            long before = browser.countElements("#sales tr");
            browser.click("#more");
            RealCluster.await("more than " + before + " lines", () -> browser.countElements("#sales tr") > before);
        }
        assertThat(browser.readText("#sales")).contains("Loja Tardia").doesNotContain("opened-late");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    private static SaleRow anySale(int line) {
        String id = UUID.randomUUID().toString();
        return new SaleRow(line, id, "martins-1", "1.00", null, "45678901234", null, null, "", SaleDetails.NONE);
    }

    @Test
    @Order(2)
    void figuresFollowAnImportThatIsVoidedElsewhereAndSayWhenTheyAreOverdue() throws Exception {
        SalesClient manager = cluster.client();
        manager.login(LUCAS, "demo");
        UUID id = UUID.randomUUID();
        SaleRow sale = new SaleRow(
                1,
                "elsewhere",
                "martins-1",
                "321.00",
                "2011-10-05",
                "45678901234",
                null,
                null,
                "",
                new SaleDetails(false, null, null, null));
        manager.recordBatch(new SaleBatch(List.of(sale)), id, "wrong.csv");
        page.logIn(cluster.address(3));
        browser.awaitText("#spans", "out 2011");
        browser.awaitText("#link", "Ao vivo");
        browser.executeScript("""
                const real = window.fetch;
                const released = new Promise((done) => { window.release = done; });
                window.fetch = (url, options) => url.includes('/api/reports/') ? released.then(() => real(url, options)) : real(url, options);""");

        manager.voidOrRestoreImport(id.toString(), "wrong file", false, false);

        browser.awaitText("#link.lost", "desatualizados");
        browser.emulatePhone();
        assertThat(browser.isTooWide()).isFalse();
        browser.executeScript("release()");
        browser.await("!document.getElementById('spans').textContent.includes('2011')");
        browser.awaitText("#link.live", "Ao vivo");
    }
}
