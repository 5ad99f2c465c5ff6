package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests in Chromium that the pages tell the truth about returns, voids and stores. */
class CorrectionsOnPagesIT extends PagesFixture {
    private static SalesClient manager;

    @BeforeAll
    static void startServers() throws Exception {
        cluster = RealCluster.inThisProcess("--timeout=5s", "--preemption", "after-stable:6s");
        manager = cluster.client();
        manager.login("56789012345", "demo");
    }

    private static void voidSaleOf(String amount) throws Exception {
        JsonNode sales = manager.fetchSales(new SalesQuery(null, null, null, null, null, null, 500, null))
                .path("sales");
        JsonNode sale = sales.valueStream()
                .filter(each -> each.path("amount").asText().equals(amount))
                .findAny()
                .orElseThrow();
        manager.voidSale(sale.path("id").asText(), "engano");
    }

    private void openDay(String day) {
        browser.executeScript(
                "const day = document.getElementById('day'); day.value = arguments[0]; day.dispatchEvent(new Event('change'))",
                day);
    }

    @Test
    void saleShowsAsReturnedWhateverTheDayOfItsReturn() {
        SellerPage shop = new SellerPage(browser);
        shop.logIn(cluster.address(3), SellerPage.JOAO);
        shop.awaitList();
        browser.executeScript("document.getElementById('date').value = '2024-05-06'");
        shop.sell("50,00", "earlier");
        browser.awaitText("#last", "50,00: registrada");
        openDay("2024-05-06");
        browser.awaitText("#own-sales", "earlier", "Devolução…");
        browser.click("#own-sales button");
        browser.click("dialog .primary");
        browser.awaitText("#last", "Devolução de", "50,00: registrada");
        browser.awaitText("#own-sales", "earlier", "devolvida");

        browser.open(cluster.address(3) + "/sell");
        shop.awaitList();
        openDay("2024-05-06");
        browser.awaitText("#own-sales", "earlier");
        assertThat(browser.readText("#own-sales")).contains("devolvida").doesNotContain("Devolução…");
    }

    @Test
    void sellerLearnsThatManagerHasVoidedSale() throws Exception {
        SellerPage shop = new SellerPage(browser);
        shop.logIn(cluster.address(3), SellerPage.PEDRO);
        shop.awaitList();
        shop.sell("31,00", "wrong");
        browser.awaitText("#last", "31,00: registrada");
        browser.click("#own-sales [aria-label*=wrong]");
        voidSaleOf("31.00");

        browser.awaitText("#own-sales", "cancelada: engano");
        assertThat(browser.readText("#own-total")).doesNotContain("31,00");
        browser.click("dialog .primary");
        browser.awaitText("#last", "não registrada", "Esta venda já foi cancelada");
    }

    @Test
    void questionNamesWhatVoidAndRestoreWillChange(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("two.csv"),
                "loja;vendedor;data;valor\n"
                        + "martins-1;45678901234;13/03/2024;100,50\nmartins-1;45678901234;14/03/2024;1190,00\n");
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        browser.click("#import summary");
        browser.await("!!document.getElementById('import-file')");
        browser.find("#import-file").sendKeys(file.toString());
        browser.await("!!document.querySelector('#import-record:enabled')");
        browser.click("#import-record");
        browser.awaitText("#import tbody:has(button)", "two.csv");
        voidSaleOf("100.50");

        for (String next : new String[] {"Recuperar", "Cancelar"}) {
            browser.click("#import tbody button");
            browser.await("!!document.querySelector('dialog[open]')");
            assertThat(browser.readText("dialog")).contains("two.csv · 1 · ", "1.190,00");
            browser.replaceFieldText("#import-reason", "teste");
            browser.click("dialog .primary");
            browser.awaitText("#import tbody", next);
        }
    }

    @Test
    void twinStoreIsRefusedAndNamesakesShowTheirIds() throws Exception {
        manager.addStore("one", "Gêmea", "55555555000155", "atakadao");
        manager.addStore("other", "Gêmea", "55555555000255", "atakadao");
        page.logIn(cluster.address(3));
        browser.awaitText("#store", "Gêmea (one)", "Gêmea (other)");
        browser.click("#accounts summary");
        browser.click("#add-store");
        browser.replaceFieldText("#new-store", "gemea");
        browser.replaceFieldText("#new-cnpj", "55.555.555/0001-55");
        browser.click("dialog .primary");
        browser.awaitText("dialog .error", "A loja Gêmea já existe", "O id dela é one");
    }

    @Test
    void errorFollowsChangeOfLanguage() {
        browser.open(cluster.address(3) + "/");
        browser.awaitText("#login h1", "Entrar");
        browser.click("#login-form button");
        browser.awaitText("#login-error", "Digite os 11 dígitos");
        browser.click("#language");
        assertThat(browser.readText("#login-error")).startsWith("Type the 11 digits");
    }
}
