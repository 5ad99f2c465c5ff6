package dev.regente.cli.sales;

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

/** A shop whose servers run in this process. Each test identifies its own sales by their notes. */
abstract class ShopFixture extends PagesFixture {
    static SalesClient manager;
    static LocalDate today;

    SellerPage shop;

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

    /** The amounts of this seller's recorded sales with this note. */
    static List<String> amountsOf(String seller, String note) throws Exception {
        List<String> found = new ArrayList<>();
        for (JsonNode sale : manager.fetchSales(new SalesQuery(null, null, seller, null, null, null, 500, null))
                .path("sales")) {
            if (sale.path("note").asText().equals(note)) {
                found.add(sale.path("amount").asText());
            }
        }
        return found;
    }

    /** This field of the recorded sales with this note. */
    static List<String> recorded(String note, String field) throws Exception {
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
    void startWithClock(int days) {
        browser.runBeforeEachPage(
                "const Real = Date; window.shift = " + Duration.ofDays(days).toMillis() + ";"
                        + "window.Date = class extends Real {"
                        + "  constructor(...given) { super(...(given.length ? given : [Real.now() + shift])) }"
                        + "  static now() { return Real.now() + shift } }");
    }

    void setClock(int days) {
        browser.executeScript(
                "window.shift = arguments[0]", Duration.ofDays(days).toMillis());
    }

    Object value(String id) {
        return browser.executeScript("return document.getElementById(arguments[0]).value", id);
    }
}
