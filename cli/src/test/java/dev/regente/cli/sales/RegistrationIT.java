package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.sales.client.model.SalesClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests in Chromium how accounts are created where a manager must approve them. */
class RegistrationIT extends PagesFixture {
    private static final String LUCAS = "56789012345";
    /** Loses the answer to the first request that creates an account. */
    private static final String LOSE_ANSWER = """
            const send = fetch;
            let isLost = false;
            window.fetch = async (url, options) => {
              const answer = await send(url, options);
              if (isLost || answer.status !== 201) return answer;
              isLost = true;
              throw new TypeError('lost');
            }""";

    @BeforeAll
    static void startServers() throws Exception {
        cluster =
                RealCluster.inThisProcess("--registration=managers", "--timeout=5s", "--preemption", "after-stable:6s");
    }

    private void fillAccount(String name, String password) {
        browser.replaceFieldText("#new-name", name);
        browser.replaceFieldText("#new-year", "1990");
        browser.replaceFieldText("#new-password", password);
    }

    private void approve(String cpf, String password) {
        browser.replaceFieldText("#approve-cpf", cpf);
        browser.replaceFieldText("#approve-password", password);
        browser.click("dialog[open] .primary");
    }

    @ParameterizedTest
    @CsvSource({"/sell, 99988877701", "/, 99988877702"})
    void managerApprovesUnknownCpfOnTheSameScreen(String path, String cpf) {
        browser.open(cluster.address(1) + path);
        browser.awaitText("#login h1", "Entrar");
        browser.replaceFieldText("#cpf", cpf);
        browser.replaceFieldText("#password", "abcd");
        browser.click("#login-form button");
        browser.awaitText("#register", "Cadastre-se");
        browser.click("#register");
        fillAccount("Rita", "abcd");
        browser.replaceFieldText("#new-again", "abce");
        browser.click("dialog .primary");
        browser.awaitText("dialog .error", "As senhas não conferem");
        browser.replaceFieldText("#new-again", "abcd");
        browser.click("dialog .primary");
        browser.awaitText("dialog[open]", "Um gerente precisa autorizar", "Rita", cpf, "Vendedor");

        approve(LUCAS, "wrong");
        browser.awaitText("dialog[open] .error", "a senha não confere");
        approve(SellerPage.ANA, "demo");
        browser.awaitText("dialog[open] .error", "Só um gerente");
        browser.executeScript(LOSE_ANSWER);
        approve(LUCAS, "demo");

        browser.await(SellerPage.OPEN);
        browser.awaitText("#who", "Rita");
        assertThat(browser.drainConsoleErrors()).isEmpty();
    }

    @Test
    void newAccountSurvivesLostAnswerAndKeepsItsPasswordAsTyped() throws Exception {
        page.logIn(cluster.address(3));
        browser.awaitText("#sellers", "Ana");
        browser.click("#accounts summary");
        browser.executeScript(LOSE_ANSWER);
        browser.click("#add-account");
        fillAccount("Rui", "abcd ");
        browser.replaceFieldText("#new-cpf", "999.888.777-03");
        browser.click("dialog .primary");
        browser.await("!document.querySelector('dialog')");
        browser.awaitText("#users", "Rui");
        SalesClient seller = cluster.client();
        seller.login("99988877703", "abcd ");
        assertThat(seller.session().name()).isEqualTo("Rui");

        browser.click("#add-account");
        fillAccount("Rui", "another password");
        browser.replaceFieldText("#new-cpf", "99988877703");
        browser.click("dialog .primary");
        browser.awaitText("dialog .error", "Este CPF já está cadastrado");
    }
}
