package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that at a width of 360 pixels no amount, name or button of any screen is cut off or out of sight. */
class NarrowScreenIT extends PagesFixture {
    private static String findCutOff;

    private final Set<String> cutOff = new TreeSet<>();

    @BeforeAll
    static void startServers() throws Exception {
        cluster = RealCluster.inThisProcess("--timeout=5s", "--preemption", "after-stable:6s");
        try (InputStream script = NarrowScreenIT.class.getResourceAsStream("cut-off.js")) {
            findCutOff = new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void check(String screen) {
        browser.awaitFrame();
        ((List<?>) browser.evaluate(findCutOff)).forEach(text -> cutOff.add(screen + ", " + text));
    }

    /** Presses the first match as soon as there is one, wherever it lies. */
    private void press(String css) {
        browser.await("(button => !!button && !button.disabled && (button.click(), true))(document.querySelector(\""
                + css + "\"))");
    }

    private void checkDialog(String button) {
        press(button);
        browser.await("!!document.querySelector('dialog[open]')");
        check(button);
        press("dialog[open] .buttons [type=button]");
        browser.await("!document.querySelector('dialog')");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pt-BR", "en"})
    void everythingCanBeSeen(String language, @TempDir Path directory) throws Exception {
        browser.emulatePhone(360, 740);
        browser.open(cluster.address(3) + "/sell");
        browser.awaitText("#login h1", "Entrar");
        if (language.equals("en")) {
            press("#language");
        }
        visitRegistration();
        visitSellersPage();
        visitManagersPage();
        visitImport(
                directory.resolve("vendas_de_fevereiro_do_caixa_principal_" + language + ".csv"), language.length());
        browser.open(cluster.address(3) + "/cluster");
        browser.awaitText("[data-node='3'] h3", language.equals("en") ? "principal" : "titular");
        check("cluster");

        assertThat(cutOff).isEmpty();
    }

    private void logIn(String cpf) {
        browser.replaceFieldText("#cpf", cpf);
        browser.replaceFieldText("#password", "demo");
        press("#login-form button");
    }

    private void visitRegistration() {
        logIn("99988877766");
        browser.await("!document.getElementById('register').hidden");
        check("login");
        checkDialog("#register");
    }

    private void visitSellersPage() {
        logIn(SellerPage.ANA);
        browser.await(SellerPage.OPEN);
        SellerPage shop = new SellerPage(browser);
        shop.chooseStore("max-atacado-centro");
        shop.sell("45,67", "a note that is longer than the screen is wide, by far");
        browser.await("document.getElementById('last').className === 'recorded'");
        for (String amount : List.of("12.345,67", "99.999.999,99")) {
            browser.replaceFieldText("#amount", amount);
            check("sale");
        }
        press("#record");
        check("question");
        checkDialog("#own-sales button");
        press("#logout");
    }

    private void visitManagersPage() {
        browser.open(cluster.address(3) + "/?period=all");
        browser.await("!!document.getElementById('cpf')");
        logIn("56789012345");
        browser.awaitText("#sellers", "Ana");
        press("#accounts summary");
        browser.awaitText("#users", "Lucas");
        for (String button : List.of("#sales button", "#users button", "#add-account", "#add-store")) {
            checkDialog(button);
        }
        check("reports");
    }

    private void visitImport(Path file, int day) throws Exception {
        Files.writeString(
                file,
                "loja;vendedor;data;valor bruto;valor líquido\n"
                        + "Max Atacado Centro;45678901234;1%d/02/2024;1.234.567,89;1.200.000,00\n".formatted(day)
                        + "Max Atacado Sul;45678901234;2%d/02/2024;12.345,67;12.000,00\n".formatted(day));
        press("#import summary");
        browser.await("!!document.getElementById('import-file')");
        browser.find("#import-file").sendKeys(file.toString());
        browser.await("!!document.querySelector('[data-answer]')");
        check("import's question");
        press("[data-answer*=bruto]");
        browser.await("!!document.querySelector('#import-record:enabled')");
        press("#import details summary");
        check("import's preview");
        press("#import-record");
        browser.awaitText("#import tbody:has(button)", file.getFileName().toString());
        checkDialog("#import tbody button");
        check("latest imports");
    }
}
