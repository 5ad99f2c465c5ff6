package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesQuery;
import dev.regente.sales.client.view.LocalizedMessages;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the import on the manager's page, from choosing a file to voiding its sales. */
class ImportPageIT extends PagesFixture {
    @TempDir
    private Path directory;

    @BeforeAll
    static void startServers() throws Exception {
        cluster = RealCluster.inThisProcess("--zone", "America/Sao_Paulo");
    }

    @Test
    void fileIsCorrectedOnPageThenRecordedAndTakenBack() throws Exception {
        Path file = Files.writeString(
                directory.resolve("caixa.csv"),
                "Loja;Data;Bruto;Tipo\nmartins-1;05/02/2024;50,00;Venda\nmartins-1;06/02/2024;20,00;Devolução\nx;;1;\n");
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        browser.click("#import summary");
        browser.await("document.getElementById('import-file') !== null");

        browser.find("#import-file").sendKeys(file.toString());
        browser.awaitText("#import .error", "Qual coluna tem o valor de cada venda?");
        choose("[aria-labelledby='import-heading-2']", "amount");
        browser.awaitText("#import .error", "Nenhuma coluna traz o vendedor");
        choose("#import-seller", "45678901234");
        browser.awaitText("#import .found", "2 vendas", "30,00");
        assertThat(browser.readText("#import"))
                .contains("Devoluções entre elas: 1", "Linha 4: “x”: não existe esta loja");
        takePictures("import");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.emulatePhone();
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        browser.emulateDesktop();
        assertThat(browser.find("#import-record").isEnabled())
                .as("with bad lines")
                .isFalse();
        browser.click("#import .check input");
        browser.click("#import-record");

        browser.awaitText("#import-status", "Vendas registradas: 2");
        browser.awaitText("#total", "1.700,00");
        browser.awaitText("#import tbody", "caixa.csv", "30,00");
        browser.click("#import tbody button");
        browser.await("!!document.querySelector('dialog[open]')");
        browser.replaceFieldText("#import-reason", "arquivo errado");
        browser.click("dialog .primary");
        browser.awaitText("#import tbody", "Recuperar");
        browser.awaitText("#total", "1.670,00");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void questionIsAnsweredOnceAndAskedAgainOnlyAtNewValue() throws Exception {
        String text = "Loja;Vendedor;Data;Tipo;Cobrado;Valor\nmartins-1;45678901234;13/03/2024;Venda;100,00;97,00\n"
                + "martins-1;45678901234;13/03/2024;<b>Bônus</b>;5,00;5,00\n";
        openImport();

        upload("first.csv", text);
        browser.awaitText("#import .doubt", "Qual coluna traz o valor da venda?", "Cobrado", "105,00", "102,00");
        assertThat(browser.readText("#import")).contains("<b>Bônus</b>").doesNotContain("Registrar");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        takePictures("import-doubt");
        browser.emulatePhone();
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        browser.emulateDesktop();
        press("[data-answer='column=amount=Cobrado']");
        press("[data-answer='skip=Tipo=<b>Bônus</b>']");
        browser.awaitText("#import .found", "1 venda", "100,00");
        press("#import-record");
        browser.awaitText("#import-status", "Vendas registradas: 1");
        browser.awaitText("#import tbody", "first.csv");
        press("#import tbody button");
        browser.await("!!document.querySelector('dialog[open]')");
        browser.replaceFieldText("#import-reason", "teste");
        browser.click("dialog .primary");
        browser.await("!document.querySelector('dialog')"); // the total may still be that from before the import
        browser.awaitText("#total", "1.670,00");

        upload("second.csv", text.replace("100,00", "99,00"));
        browser.awaitText("#import .found", "second.csv", "99,00");
        upload("third.csv", text + "martins-1;45678901234;14/03/2024;Prêmio;7,00;7,00\n");
        browser.awaitText("#import .doubt", "Prêmio");
        assertThat(browser.executeScript("return document.querySelectorAll('[data-answer]').length")
                        .toString())
                .isEqualTo("3");
        press("#import-forget");
        browser.awaitText("#import .doubt", "Qual coluna traz o valor da venda?");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void saleThatWasVoidedByItselfIsLeftOutUnlessTheBoxIsTicked() throws Exception {
        String headings = "Loja;Vendedor;Data;Valor\n";
        String sale = "martins-1;45678901234;2024-04-%d;%d,00\n";
        openImport();
        upload("friday.csv", headings + sale.formatted(19, 9000));
        recordAndAwaitTotal("friday.csv", "10.670,00");
        SalesClient manager = cluster.client();
        manager.login(TestShop.MANAGER, "demo");
        SalesQuery friday = new SalesQuery("2024-04-19", "2024-04-19", null, "martins-1", null, null, 1, null);
        manager.voidSale(manager.fetchSales(friday).at("/sales/0/id").asText(), "erro");

        upload("april.csv", headings + sale.formatted(19, 9000) + sale.formatted(20, 15));

        browser.awaitText("#import-alike", "canceladas uma a uma: 1");
        browser.awaitText("#import-left", "Vendas a registrar: 1", "15,00");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        press("#import-alike input");
        browser.awaitText("#import-record", "Registrar 2 vendas");
        browser.awaitText("#total", "1.670,00");
    }

    @Test
    void encodingAndMissingDatesAreAskedAboutOnce() throws Exception {
        String text =
                "Loja;Vendedor;Descrição;Valor\nmartins-1;45678901234;Pão;%1$d,00\nmartins-1;45678901234;Pão;-%1$d,00\n";
        openImport();
        Path first = Files.write(directory.resolve("dos.csv"), text.formatted(3).getBytes(Charset.forName("IBM850")));
        browser.find("#import-file").sendKeys(first.toString());

        browser.awaitText("#import .doubt", "Em qual codificação", "Descrição IBM850");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        press("[data-answer='encoding=IBM850']");
        browser.awaitText("#import .doubt", "O arquivo não tem datas");
        press("[data-answer='today']");
        browser.awaitText("#import .found", "dos.csv");
        press("#import-record");
        browser.awaitText("#import-status", "Vendas registradas: 2");

        Path second =
                Files.write(directory.resolve("next.csv"), text.formatted(4).getBytes(Charset.forName("IBM850")));
        browser.await("document.getElementById('import-file').disabled === false");
        browser.find("#import-file").sendKeys(second.toString());
        browser.awaitText("#import", "next.csv: 2 vendas", "IBM850, por exemplo: Pão");

        // The other tests expect the sample sales.
        SalesClient manager = cluster.client();
        manager.login(TestShop.MANAGER, "demo");
        manager.voidOrRestoreImport(manager.fetchImports().at("/imports/0/id").asText(), "teste", false, false);
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void lineThatLooksRecordedIsShownWithTheQuestion() throws Exception {
        String sale = "id;Loja;Vendedor;Created (UTC);Valor\n%s;martins-1;45678901234;2024-05-%s;45,00\n";
        openImport();
        upload("7.csv", sale.formatted("tx-a", "07 15:00"));
        browser.awaitText("#import .found", "7.csv");
        press("#import-record");
        browser.awaitText("#import-status", "Vendas registradas: 1");
        browser.awaitText("#total", "1.715,00");

        upload("8.csv", sale.formatted("tx-b", "08 00:30"));
        browser.awaitText("#import-alike", "Linha 2: tx-b;martins-1", "Estas mesmas vendas já foram digitadas");
        browser.awaitText("#import", "Não há nada para registrar");
        press("#import .doubt input");

        browser.awaitText("#import", "Registrar 1 venda");

        // The other tests expect the sample sales.
        // The preview has a table too.
        browser.awaitText("#import tbody:has(button)", "7.csv");
        press("#import tbody button");
        browser.await("!!document.querySelector('dialog[open]')");
        browser.replaceFieldText("#import-reason", "teste");
        browser.click("dialog .primary");
        browser.awaitText("#total", "1.670,00");
    }

    /** A row of {@link ImportHistoriesIT}: ids restart on each till, and the second till's Monday is followed by its week. */
    @Test
    void managerWhoFollowsThePageGetsTheTrueTotal() throws Exception {
        String headings = "id;Loja;Vendedor;Data;Valor;Produto\n";
        String sale = "%d;martins-1;45678901234;%d/06/2024;%d,00;<b>Pão</b>\n";
        String monday = sale.formatted(1, 17, 25);
        String tuesday = sale.formatted(2, 18, 10);
        openImport();
        upload("till-1.csv", headings + sale.formatted(1, 17, 30) + tuesday);
        recordAndAwaitTotal("till-1.csv", "1.710,00");
        upload("monday.csv", headings + monday);
        browser.awaitText("#import .error", "Se os ids recomeçam a cada dia ou em cada caixa, ignore a coluna");
        press("#import .buttons button");
        recordAndAwaitTotal("monday.csv", "1.735,00");

        // The page remembers to ignore the ids of files with these headings.
        upload("week.csv", headings + monday + tuesday);
        browser.awaitText(
                "#import-alike",
                "Linha 2: " + monday.strip(),
                "Linha 3: " + tuesday.strip(),
                new LocalizedMessages(Locale.forLanguageTag("pt")).formatMessage("import.ask-alike"),
                "Algumas: apague do arquivo todas as vendas já registradas, escolha-o de novo e marque a opção");
        browser.executeScript("document.getElementById('import-alike').scrollIntoView()");
        takePictures("import-alike");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        browser.emulatePhone();
        assertThat(browser.isTooWide()).as("sideways scrolling on a phone").isFalse();
        browser.emulateDesktop();
        upload("rest.csv", headings + tuesday);
        browser.awaitText(
                "#import-alike", "Linha 2: " + tuesday.strip(), "Nenhuma (as vendas registradas são de outro caixa");
        press("#import-alike input");
        recordAndAwaitTotal("rest.csv", "1.745,00");
        browser.awaitText("#import-status", "estava errada, cancele esta importação");

        // A void changes which lines of an open file look recorded. The other tests expect the sample sales.
        upload("week.csv", headings + monday + tuesday);
        browser.awaitText("#import", "week.csv: 2 vendas", "Não há nada para registrar");
        browser.executeScript("document.getElementById('stores').scrollIntoView()");
        takePictures("rankings");
        for (String total : new String[] {"1.735,00", "1.710,00", "1.670,00"}) {
            String latest = (String) browser.executeScript(
                    "return document.querySelector('#import tr:not(.voided) td + td').textContent");
            press("#import tr:not(.voided) button");
            browser.await("!!document.querySelector('dialog[open]')");
            browser.replaceFieldText("#import-reason", "teste");
            browser.await(
                    "(({ top, bottom }) => Math.abs(top + bottom - innerHeight) < 2)(document.querySelector('dialog').getBoundingClientRect())");
            browser.click("dialog .primary");
            browser.awaitText("#total", total);
            browser.await("[...document.querySelectorAll('#import .voided')].some((row) => row.textContent.includes('"
                    + latest + "'))");
        }
        browser.awaitText("#import-record", "Registrar 2 vendas");
        browser.awaitText("#import-status", "marque a coluna que significa “id da venda”");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    private void recordAndAwaitTotal(String file, String total) {
        browser.awaitText("#import .found", file);
        press("#import-record");
        browser.awaitText("#total", total);
        browser.awaitText("#import tbody:has(button)", file);
    }

    @Test
    void nothingIsOfferedForRecordingUntilTheSumIsTheTillsTotal() throws Exception {
        openImport();
        upload(
                "till.csv",
                "Loja;Vendedor;Data;Subtotal;Frete;Total\nPadaria Azul;45678901234;13/03/2024;40,00;5,00;45,00\n");
        browser.awaitText("#import .doubt", "Padaria Azul");
        choose("#import-store", "martins-1");
        press("[data-answer='store-name=Padaria Azul=martins-1']");
        browser.awaitText("#import", "1 venda", "A coluna Frete não entra no total");

        choose("#import-total", "muito");
        browser.awaitText("#import .error", "Escreva o total como");
        choose("#import-total", "40,00");
        browser.awaitText("#import .error", "45,00", "40,00", "Nada é registrado");
        assertThat(browser.readText("#import")).contains("Frete").doesNotContain("Registrar");
        assertThat(browser.findAccessibilityViolations()).isEmpty();
        press("[data-answer='column=amount=Subtotal']");
        browser.awaitText("#import .found", "1 venda", "40,00");
        assertThat(browser.find("#import-record").isEnabled()).isTrue();
    }

    @Test
    void pageShowsTheRoleOfEachColumnAndNamesTheUnusedOnes() throws Exception {
        String roles =
                "return [...document.querySelectorAll('#import td select')].map((one) => one.selectedOptions[0].text).join('; ')";
        openImport();

        upload(
                "roles.csv",
                "Date (UTC);Time;nome_produto;valor;canal;nome_vendedor\n2024-03-13;01:30;Café;1,00;app;45678901234\n");
        browser.awaitText("#import .error", "De qual loja");
        assertThat(browser.executeScript(roles).toString())
                .startsWith("data (automático); não usada (automático); produto (automático); valor (automático)");
        choose("#import-store", "martins-1");
        browser.awaitText("#import", "1 venda", "Colunas não usadas: canal.");
        assertThat(browser.executeScript(roles))
                .hasToString("data; usada para ler outras colunas; produto; valor; não usada; vendedor");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void amountBesideAQuantityHasANoteThatLeadsToTheOtherSum() throws Exception {
        openImport();
        upload("items.csv", "Loja;Vendedor;Quantidade;Valor;Data\nmartins-1;45678901234;100;12,50;13/03/2024\n");
        browser.awaitText("#import", "Se Valor for o preço de uma unidade", "1.250,00");
        browser.awaitText("#import .found", "12,50");

        choose("[aria-labelledby='import-heading-3']", "unit-price");

        browser.awaitText("#import .found", "1.250,00");
        assertThat(browser.readText("#import")).doesNotContain("Se Valor for");
    }

    @Test
    void fileIsNotSentAgainAfterItsAnswerWasLost() throws Exception {
        openImport();
        browser.executeScript("const real = window.fetch; window.uploads = 0; window.fetch = (url, options) => {"
                + " if (!String(url).includes('import-preview')) return real(url, options);"
                + " window.uploads++; return Promise.reject(new TypeError('the connection ended')); }");

        upload("any.csv", "loja;valor\nmartins-1;1,00\n");

        browser.awaitText("#import-status", "não foi enviado de novo");
        assertThat(browser.executeScript("return window.uploads").toString()).isEqualTo("1");
    }

    private void openImport() {
        page.logIn(cluster.address(3));
        page.awaitSampleTotals();
        browser.click("#import summary");
    }

    private void upload(String name, String text) throws Exception {
        browser.await("document.getElementById('import-file')?.disabled === false");
        browser.find("#import-file")
                .sendKeys(Files.writeString(directory.resolve(name), text).toString());
    }

    private void press(String button) {
        browser.await("document.querySelector(\"" + button + "\")?.disabled === false");
        browser.executeScript("document.querySelector(arguments[0]).click()", button);
    }

    private void choose(String select, String value) {
        browser.await("document.querySelector(\"" + select + "\")?.disabled === false");
        browser.executeScript(
                "const field = document.querySelector(arguments[0]); field.value = arguments[1];"
                        + " field.dispatchEvent(new Event('change'))",
                select,
                value);
    }
}
