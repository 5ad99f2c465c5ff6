package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.Main;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Takes the manual's pictures of the pages of {@code regente demo}, for {@code .ci/pictures}. */
@EnabledIfSystemProperty(named = "regente.pictures", matches = ".+")
class DemoPicturesIT extends PagesFixture {
    @Test
    void pagesOfDemonstration() throws Exception {
        int port = FreePorts.find(1).get(0);
        List<String> words = List.of("demo", "--lang", "en", "--port", String.valueOf(port));
        Process demo = new ProcessBuilder(ProcessCluster.java(List.of(), Main.class.getName(), words))
                .redirectErrorStream(true)
                .start();
        try {
            String address = "http://127.0.0.1:" + port;
            BufferedReader output = demo.inputReader();
            assertThat(output.lines().anyMatch(line -> line.contains(address + "/cluster")))
                    .isTrue();
            sell(address);
            manage(address);
            killLeader(address);
        } finally {
            demo.getOutputStream().close();
            demo.waitFor();
        }
    }

    private void sell(String address) {
        browser.emulateViewport(1280, 640);
        SellerPage shop = new SellerPage(browser);
        shop.logIn(address, SellerPage.ANA);
        browser.click("#language");
        for (String sale : List.of("35.00 dinheiro", "199.90 pix")) {
            browser.click("#payment [value=" + sale.split(" ")[1] + "]");
            shop.sell(sale.split(" ")[0], "");
            browser.awaitText("#last", sale.split(" ")[0] + ": recorded");
        }
        browser.saveScreenshot("sell");
        browser.click("#language");
        browser.click("#logout");
    }

    private void manage(String address) {
        browser.emulateViewport(1280, 900);
        page.logInAt(address + "/");
        browser.awaitText("#payments", "Pix");
        browser.click("#language");
        browser.saveScreenshot("manager");
    }

    private void killLeader(String address) {
        browser.emulateViewport(1280, 760);
        browser.reduceMotion(false);
        browser.open(address + "/cluster");
        browser.awaitText("[data-node='3'] .state", "coordinates");
        browser.awaitText("#sell", "Start");
        browser.click("#sell");
        browser.await("parseInt(document.getElementById('acknowledged').textContent) > 50");
        browser.click("#picture [data-node='3']");
        browser.awaitText("#latest", "Node 3 lost", "node 2 elected");
        browser.await("document.getElementById('lost').textContent === '0'");
        browser.await("document.getElementById('slow').hidden && !!document.querySelector('#picture .crowned')");
        browser.saveScreenshot("cluster");
    }
}
