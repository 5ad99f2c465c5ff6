package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** While nodes are killed, the seller's page loses and repeats no sale, and the cluster page says what is at risk. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SaleFailoverIT extends FailoverFixture {
    /** {@code -Dregente.long=true} lets them type 300 sales, in a minute without servers at the end. */
    @Test
    @Order(1)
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
    @Order(2) // the nodes that it kills need not start again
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
}
