package dev.regente.cli.sales;

import dev.regente.page.Browser;
import java.time.LocalDate;

/** A page object for the manager's page in Portuguese, with the expected totals of the sample data. */
record ManagerPage(Browser browser) {
    /** Logs in, and shows the sales of all dates. */
    void logIn(String address) {
        logInAt(address + "/?period=all");
    }

    void logInAt(String url) {
        browser.open(url);
        browser.awaitText("#login h1", "Entrar");
        browser.replaceFieldText("#cpf", "567.890.123-45");
        browser.replaceFieldText("#password", "demo");
        browser.click("#login-form button");
    }

    void awaitSampleTotals() {
        browser.awaitText("#total", "1.670,00");
        browser.awaitText("#count", "9");
        browser.awaitText("#best-seller", "Ana", "560,00");
        browser.awaitText("#best-store", "Atakadão Leste", "530,00");
        browser.awaitText("#sellers", "Ana", "560,00", "Pedro", "530,00", "João", "330,00", "Maria", "250,00");
        browser.awaitText("#chains", "ATAKADAO", "680,00", "LOJAS MARTINS", "550,00", "MAX ATACADO", "440,00");
        browser.awaitText(
                "#stores", "Leste", "530,00", "Sul", "340,00", "Martins 2", "Martins 1", "210,00", "150,00", "100,00");
    }

    void typePeriod(LocalDate from, LocalDate to) {
        // a day is typed in the order in which the browser shows it, which depends on its language
        browser.executeScript(
                "document.getElementById('from').value = arguments[0]; document.getElementById('to').value = arguments[1]",
                from.toString(),
                to.toString());
    }

    void choose(String chain) {
        browser.executeScript(
                "const chain = document.getElementById('chain'); chain.value = arguments[0];"
                        + "chain.dispatchEvent(new Event('change'))",
                chain);
    }
}
