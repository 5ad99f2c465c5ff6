package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.client.model.TrustedAuthorities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The pages in Chromium, over HTTPS, while nodes are killed. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PagesFailoverIT extends PagesFixture {
    @TempDir
    private static Path directory;

    @BeforeAll
    static void startServers() throws Exception {
        Keytool certificate = Keytool.certificate(directory, "right", "ip:127.0.0.1");
        List<String> options = new ArrayList<>(List.of(certificate.options()));
        // so that the coordinator does not change because the machine is busy: the page shows the latest change
        options.addAll(List.of("--demo-controls", "--timeout", "900ms", "--lease", "2s"));
        cluster = RealCluster.https(
                directory.resolve("cluster"),
                TrustedAuthorities.ofFile(certificate.certificate()),
                options.toArray(String[]::new));
        cluster.processes().listener(PagesFailoverIT::restartOnRequest);
    }

    /** Does what the program that started the nodes does: a node prints the request of the cluster page. */
    private static void restartOnRequest(int from, String line) {
        if (line.equals("demo restart 3")) {
            try {
                cluster.processes().start(3);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @BeforeEach
    void awaitWholeCluster() throws Exception {
        cluster.restartAll();
        cluster.awaitServing(3);
    }

    @Test
    void clusterPageSaysWhatIsAtRiskAndWhatIsUnknown() throws Exception {
        browser.open(cluster.address(3) + "/cluster");
        browser.awaitText("#coordinator-why", "prontos para assumir");

        // ReadinessIT shows that a node with a broken link to the coordinator answers like this.
        browser.executeScript("const send = fetch; window.fetch = async (url, options) => {"
                + "const answer = await send(url, options);"
                + "if (!url.endsWith('/api/cluster')) return answer;"
                + "const status = await answer.json();"
                + "return Response.json({ ...status, hearsay: status.self === 1 }) }");
        browser.awaitText(
                "#coordinator-why", "O nó 1 não recebe nada do coordenador. Mais uma falha interrompe as vendas.");

        cluster.processes().kill(1);
        browser.awaitText("#coordinator-why", "O nó 1 não responde. Mais uma falha interrompe as vendas.");

        cluster.processes().kill(2);
        browser.awaitText("#nodes [data-node='3']", "não conhece coordenador", "desconhecido");
        assertThat(cluster.client().fetchStatus())
                .filteredOn(view -> view.hasResponded())
                .singleElement()
                .matches(view -> view.cluster().path("term").asLong() > 0, "keeps the last term");
    }

    @Test
    void figuresAreNotCalledLiveWithoutCoordinator() throws Exception {
        page.logIn(cluster.address(1));
        browser.awaitText("#sellers", "Ana");

        cluster.processes().kill(2);
        cluster.processes().kill(3);
        browser.awaitText("#link", "Valores desatualizados: sem coordenador");

        cluster.restartAll();
        browser.awaitText("#link", "Ao vivo de ");
    }

    @Test
    void pageContinuesWithOtherNodeAfterCoordinatorIsKilled() throws Exception {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        browser.awaitText("#link", cluster.address(3).substring("https://".length()));

        cluster.processes().kill(3);

        browser.awaitText("#link", "Ao vivo de 127.0.0.1:");
        browser.click("#all");
        RealCluster.await(
                "another node serves the page",
                () -> !browser.readText("#link").contains(cluster.address(3).substring("https://".length())));
        browser.click("#all");
        page.awaitSampleTotals();
        assertThat(browser.readText("#work-error")).isEmpty();

        browser.click("#import summary");
        browser.await("document.getElementById('import-file') !== null");
        String sale = "Loja;Vendedor;Data;Valor\nmartins-1;45678901234;13/03/2024;12,50\n";
        browser.find("#import-file")
                .sendKeys(Files.writeString(directory.resolve("day.csv"), sale).toString());
        browser.awaitText("#import .found", "1 venda", "12,50");
        browser.click("#nav a[href='/cluster']");
        browser.awaitText("#coordinator", "O nó 2 coordena");

        cluster.processes().start(3);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void nodesAreKilledRestartedAndPausedFromClusterPage() throws Exception {
        browser.reduceMotion(false);
        browser.open(cluster.address(1) + "/cluster");
        browser.awaitText("[data-node='3'] .state", "coordena");
        browser.focus("[data-node='3'] [data-wish='kill']");
        browser.pressKeys(Keys.ENTER);
        browser.awaitText("[data-node='3'] .state", "não responde");
        browser.awaitText("[data-node='2'] .state", "coordena");
        browser.awaitText("[data-node='1'] .state", "segue o nó 2");
        browser.awaitText("#latest", "Nó 3 perdido → nó 2 eleito", " ms");
        // On a busy machine, a killed process can fall silent before its connections are closed.
        browser.await(
                "/As conexões com o nó 3 caíram|O nó 3 ficou em silêncio/.test(document.querySelector('#latest').textContent)");
        assertThat(browser.countElements("#latest .failed"))
                .as("a loss, in red")
                .isEqualTo(1);
        takePictures("cluster-one-dead");
        browser.open(cluster.address(1) + "/cluster"); // a page that never heard of node 3
        browser.await("!!document.querySelector(\"#picture .down[data-node='3']\")");
        browser.click("#picture [data-node='3']");
        browser.awaitText("[data-node='3'] .state", "coordena");
        browser.awaitText("#latest", "O nó 2 passou a liderança ao nó 3");
        assertThat(browser.countElements("#latest .failed"))
                .as("planned, and not red")
                .isZero();
        browser.awaitText("#changes", "Nó 3 perdido → nó 2 eleito");
        browser.awaitText("#events", "Este nó foi eleito");
        assertThat(browser.executeScript("return document.querySelector('#latest').textContent")
                        .toString())
                .doesNotContain("Suspeita-se que o nó 2");
        takePictures("cluster-desktop");
        browser.click("#details");
        browser.awaitText("#events", "é o titular e voltou: pede a liderança");
        browser.click("#details");

        browser.pressKeys("f");
        browser.awaitText("#full", "Sair da tela cheia");
        browser.saveScreenshot("cluster-stage");
        browser.pressKeys(Keys.ESCAPE);
        browser.awaitText("#full", "Tela cheia");

        // a command is not given up on when it takes long
        browser.executeScript("const send = fetch; window.fetch = async (url, options) => {"
                + "if (url.includes('/api/demo/pause')) await new Promise(done => setTimeout(done, 1600));"
                + "return send(url, options) }");
        browser.click("[data-node='3'] [data-wish='pause']");
        browser.awaitText("[data-node='3'] .state", "não responde");
        browser.awaitText("[data-node='2'] .state", "coordena");
        browser.awaitText("[data-node='3'] .state", "coordena");
        assertThat(browser.readText("#demo-error")).isEmpty();
        // a paused node can be back before the page marks it as down
        assertThat(browser.executeScript("return import('/web/model.js').then(model => {"
                        + "const back = {silent: false, wish: null}; model.markDown(back); return back.silent })"))
                .isEqualTo(false);
        assertThat(browser.drainConsoleErrors()).isEmpty();
        assertThat(browser.findAccessibilityViolations()).isEmpty();
    }

    @Test
    void sellersPageLoadsWhileItsNodeIsDown() throws Exception {
        SellerPage shop = new SellerPage(browser);
        shop.logIn(cluster.address(1), SellerPage.ANA);
        browser.await("!!navigator.serviceWorker.controller"
                + " && JSON.parse(localStorage.getItem('regente.nodes'))?.every(node => node.http)");
        cluster.processes().kill(1);

        browser.open(cluster.address(1) + "/sell");

        browser.await(SellerPage.OPEN);
        browser.awaitText("#own-total", "lançamento");
        browser.awaitText("#link", "Conectado");
        cluster.restartAll();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** {@code -Dregente.long=true} lets them type 300 sales, in a minute without servers at the end. */
    @Test
    @Order(Integer.MAX_VALUE) // other tests know the totals of the sample data
    void saleIsRecordedOnceWhileCoordinatorsAreKilled() throws Exception {
        boolean isLong = Boolean.getBoolean("regente.long");
        int rounds = isLong ? 100 : 12;
        List<String> sellers = List.of(SellerPage.ANA, SellerPage.JOAO, SellerPage.PEDRO);
        SellerPage shop = new SellerPage(browser);
        browser.emulatePhone();
        shop.logIn(cluster.address(1), sellers.get(0));
        for (String seller : sellers.subList(1, 3)) {
            browser.duplicateTab();
            browser.executeScript("sessionStorage.clear()");
            shop.logIn(cluster.address(1), seller);
        }
        browser.switchTab();
        List<String> typed = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (round % 25 == 5) {
                cluster.killCoordinator();
            } else if (round % 25 == 20) {
                cluster.processes().startAll();
            }
            for (String seller : sellers) {
                shop.sell("1,00", "turno " + round);
                typed.add(seller + " turno " + round);
                browser.switchTab();
            }
        }
        cluster.restartAll();
        cluster.processes().ids().forEach(cluster.processes()::kill);
        for (String seller : sellers) {
            browser.await("!!navigator.serviceWorker.controller");
            browser.open(cluster.address(1) + "/sell");
            browser.await(SellerPage.OPEN);
            shop.sell("1,00", "sem servidor");
            typed.add(seller + " sem servidor");
            browser.switchTab();
        }
        Thread.sleep(isLong ? 60_000 : 1_000);
        assertThat(shop.waiting()).isGreaterThanOrEqualTo(3);
        cluster.restartAll();
        for (int tab = 0; tab < 3; tab++) {
            browser.open(cluster.address(1) + "/sell");
            browser.switchTab();
        }
        shop.awaitNoneWaiting();

        assertThat(recordedToday()).containsExactlyInAnyOrderElementsOf(typed);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    /** Seller and note of each sale that has a note. */
    private static List<String> recordedToday() throws Exception {
        SalesClient manager = cluster.client();
        manager.login("56789012345", "demo");
        List<String> found = new ArrayList<>();
        for (JsonNode sale : manager.fetchSales(new SalesQuery(null, null, null, null, null, null, 500, null))
                .path("sales")) {
            if (sale.has("note")) {
                found.add(sale.path("seller").asText() + " " + sale.path("note").asText());
            }
        }
        return found;
    }

    @Test
    void pageLoadsByItselfOnceClusterServesAgain() throws Exception {
        page.logIn(cluster.address(1));
        browser.awaitText("#sellers", "Ana");
        cluster.processes().kill(2);
        cluster.processes().kill(3);
        page.choose("max-atacado");
        browser.duplicateTab();
        for (int tab = 0; tab < 2; tab++) {
            RealCluster.await(
                    "the page says that nobody serves",
                    () -> !browser.readText("#work-error").isEmpty());
            browser.switchTab();
        }
        cluster.processes().start(2);
        cluster.processes().start(3);
        browser.awaitText("#sellers", "Ana");
        browser.awaitText("#store", "Atakadão Leste");
        assertThat(browser.readText("#work-error")).isEmpty();
        browser.switchTab();
        browser.awaitText("#best-store", "Max Atacado Sul");
        assertThat(browser.readText("#work-error")).isEmpty();
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }
}
