package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The pages in Chromium, over HTTPS, while nodes are killed. */
class PagesFailoverIT extends FailoverFixture {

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
