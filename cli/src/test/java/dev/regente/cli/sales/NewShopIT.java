package dev.regente.cli.sales;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.cli.Main;
import dev.regente.cli.SharedClasses;
import dev.regente.kit.FreePorts;
import dev.regente.kit.ProcessCluster;
import dev.regente.sales.client.model.NodeAddress;
import dev.regente.sales.client.model.RetryPolicy;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.TrustedNodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manager's page of a server without sample data, from the first login to the first import. */
class NewShopIT extends PagesFixture {
    private static final String MANAGER = "11122233344";
    private static final String PASSWORD = "a long password";

    @TempDir
    private Path directory;

    private List<String> server(String arguments) {
        Stream<String> data = Stream.of("--data", directory.resolve("data").toString());
        return SharedClasses.java(
                List.of("-Xmx128m"),
                Main.class,
                Stream.concat(Stream.of(("server " + arguments).split(" ")), data)
                        .toList());
    }

    private void createManager() throws Exception {
        Process command = new ProcessBuilder(server("init-manager --cpf " + MANAGER + " --name Rosa --birth-year 1970"))
                .redirectInput(Files.writeString(directory.resolve("password"), PASSWORD + "\n")
                        .toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(command.waitFor()).as(output).isZero();
    }

    @Test
    void managerIsLedToFirstStoreAndSellerAndImportsWithoutStoreColumn() throws Exception {
        List<Integer> ports = FreePorts.find(2);
        String http = "127.0.0.1:" + ports.get(0);
        List<String> node =
                server("--id 1 --currency eur --no-rehearsal --peers 1=127.0.0.1:" + ports.get(1) + " --http " + http);
        try (ProcessCluster servers = new ProcessCluster(directory, 1, id -> node)) {
            servers.startAll();
            RealCluster.await(
                    "the server listens", () -> Files.readString(servers.log(1)).contains("is ready"));
            RealCluster.await(
                    "the advice to create a manager",
                    () -> Files.readString(servers.log(1))
                            .contains(
                                    "regente server init-manager --data \"" + directory.resolve("data") + "\" --cpf"));
            createManager();
            SalesClient client = new SalesClient(
                    new TrustedNodes(List.of(NodeAddress.parse(http))),
                    RetryPolicy.withDeadline(Duration.ofMinutes(5)),
                    Locale.ENGLISH,
                    false);
            RealCluster.await("the manager exists", () -> {
                client.login(MANAGER, PASSWORD);
                return true;
            });
            assertThat(Files.readString(servers.log(1))).containsOnlyOnce("has no manager");
            browser.open("http://" + http + "/");
            browser.awaitText("#login h1", "Entrar");
            browser.replaceFieldText("#cpf", MANAGER);
            browser.replaceFieldText("#password", PASSWORD);
            browser.click("#login-form button");

            browser.awaitText("#first-steps", "Passo 1 de 2");
            browser.click("#first-step");
            browser.replaceFieldText("#new-store", "Padaria Sul");
            browser.replaceFieldText("#new-cnpj", "66.666.666/0001-66");
            browser.click("dialog .primary");
            browser.awaitText("#first-steps", "Passo 2 de 2", "/sell");
            browser.click("#first-step");
            browser.replaceFieldText("#new-name", "Ana");
            browser.replaceFieldText("#new-cpf", "45678901234");
            browser.replaceFieldText("#new-year", "1990");
            browser.replaceFieldText("#new-password", PASSWORD);
            browser.click("dialog .primary");
            browser.await("document.getElementById('first-steps').hidden");
            browser.click("#accounts summary");
            browser.awaitText("#store-list", "Padaria Sul", "padaria-sul");
            assertThat(browser.findAccessibilityViolations()).isEmpty();

            browser.click("#import summary");
            browser.await("document.getElementById('import-file') !== null");
            Path file = Files.writeString(directory.resolve("day.csv"), "Data;Vendedor;Valor\n13/03/2024;Ana;12,50\n");
            browser.find("#import-file").sendKeys(file.toString());
            browser.awaitText("#import", "Padaria Sul: 1 venda", "12,50");
            assertThat(browser.readText("#import .found")).contains("€").doesNotContain("R$");
            assertThat(client.currency()).hasToString("EUR");
            Path reais = Files.writeString(
                    directory.resolve("reais.csv"), "Data;Vendedor;Valor (R$)\n13/03/2024;Ana;12,50\n");
            browser.find("#import-file").sendKeys(reais.toString());
            browser.awaitText("#import .error", "Os valores estão em R$, mas a moeda da loja é EUR");
            assertThat(browser.drainConsoleErrors()).isEmpty();
        }
    }
}
