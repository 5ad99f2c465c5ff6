package dev.regente.examples.atm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.NoActiveNodeException;
import dev.regente.examples.kit.demo.CommandRunner;
import dev.regente.examples.kit.demo.EnglishScreen;
import dev.regente.examples.kit.demo.Script;
import dev.regente.examples.kit.demo.Terminal;
import dev.regente.examples.kit.demo.TerminalDialog;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import dev.regente.kit.FaultProxy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The menus of the client, and invalid command lines. */
class AtmClientIT {
    @TempDir
    Path dir;

    private static String runClient(TestCluster cluster, String language, String... lines) throws IOException {
        return runClient(cluster, language, new Script().type(lines));
    }

    private static String runClient(TestCluster cluster, String language, Script script) throws IOException {
        return script.play(AtmClientCommand.class, language, dialog -> {
            try (ClusterClient client = cluster.createClient(dialog)) {
                new AtmClientCommand().runMenusWith(dialog, client);
            }
        });
    }

    private TestCluster cluster(Clock clock, long dailyLimitCents) throws IOException {
        PasswordChecker passwords = new PasswordChecker(4, System::nanoTime);
        return new TestCluster(
                "atm",
                dir,
                1,
                node -> new AtmService(node, clock, dailyLimitCents, passwords, AtmServerCommand.SAMPLES));
    }

    @Test
    void englishClientShowsNoPortuguese() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            runClient(cluster, "pt", "20230002", "123456", "6", "20230001", "3", "s", "4");
            String shown = runClient(
                    cluster, "en", "20230001", "123456", "2", "5", "3", "7", "6", "20230002", "1", "y", "5", "4");

            assertThat(shown).containsSubsequence("to 20230002", "Deposit of", "Withdrawal of", "from 20230002");
            EnglishScreen.check(shown, AtmClientCommand.class, "");
        }
    }

    @Test
    void invalidInputIsAskedAgain() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            String shown = runClient(
                    cluster,
                    "pt",
                    new Script()
                            .type("20230001", "wrong!", "20230001", "123456")
                            .type("abc", "")
                            .type("1")
                            .type("2", "muito", "-5", "1 50", "100,5")
                            .type("3", "0.50")
                            .type("6", "20230002", "1", "x", "s")
                            .type("6", "404", "40400")
                            .type("2", "99999")
                            .type("5")
                            .type("7", "123456", "654321", "654312", "654321", "654321")
                            .type("4"));
            assertThat(shown)
                    .contains("[1] Saldo", "[2] Saque", "[3] Depósito", "[4] Sair")
                    .containsSubsequence(
                            "Matrícula ou senha incorreta",
                            "Logado.",
                            "Opção inválida.",
                            "Opção inválida.",
                            "Saldo: R$ 1.000,00",
                            "valor inválido",
                            "valor inválido",
                            "valor inválido",
                            "Saque de R$ 100,50 realizado.",
                            "Depósito de R$ 0,50 realizado.",
                            "Transferir R$ 1,00 para Cliente 20230002 (20230002)?",
                            "Responda s ou n.",
                            "Transferência de R$ 1,00 realizada.",
                            "Saldo: R$ 899,00",
                            "a matrícula deve ter",
                            "a conta de destino não existe",
                            "Limite diário de saque",
                            "Extrato",
                            "As duas senhas são diferentes.",
                            "Senha trocada.",
                            "Até logo.")
                    .doesNotContain("(end)");
            assertThat(runClient(
                            cluster,
                            "en",
                            new Script()
                                    .type("20230001", "wrong!", "20230001", "654321")
                                    .type("1")
                                    .type("2", "x", "99999")
                                    .type("6", "40400")
                                    .type("7", "654321", "short", "short")
                                    .type("4")))
                    .containsSubsequence(
                            "Wrong account number or password",
                            "Logged in.",
                            "[1] Balance",
                            "Balance: R$ 899,00",
                            "invalid amount: write it like 50,00",
                            "Daily limit exceeded: you can withdraw R$ 899,50 more today",
                            "there is no such account",
                            "the password must have 6 to 72 characters",
                            "Good-bye.");
        }
    }

    @Test
    void everyQuestionCanBeLeftAndNothingIsBooked() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            Script script = new Script().type("20230001", "123456");
            for (String leave : new String[] {"", "0", "sair"}) {
                script.type("2", leave, "3", leave, "6", leave, "6", "20230002", leave);
            }
            script.type("6", "20230002", "5", "n", "6", "20230002", "5", "", "7", "", "1", "4");
            assertThat(runClient(cluster, "pt", script))
                    .containsSubsequence("Saldo: R$ 1.000,00", "Até logo.")
                    .doesNotContain("realizad", "inválido", "(end)");
            assertThat(runClient(cluster, "pt", "")).contains("Até logo.").doesNotContain("(end)");
        }
    }

    @Test
    void accountsAreOpenedBeforeTheFirstLoginAndFromTheMenu() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            assertThat(runClient(
                            cluster,
                            "pt",
                            new Script()
                                    .type("nova", "abc", "7001", "Ana", "secret1", "secret1", "7001", "secret1")
                                    .type("8", "7001", "Bia", "secret1", "secret1")
                                    .type("8", "7002", "Bia", "secret1", "secret1", "4")))
                    .containsSubsequence(
                            "a matrícula deve ter",
                            "Conta 7001 aberta.",
                            "Boas-vindas, Ana!",
                            "esta matrícula já tem conta",
                            "Conta 7002 aberta.")
                    .doesNotContain("(end)");
        }
    }

    /** The reply is lost, and the customer does not want to wait for another node. */
    @Test
    void customerWhoGivesUpIsToldThatTheMoneyMayBeGone() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            Messages texts = new Messages("pt", AtmClientCommand.class);
            TerminalDialog dialog = new TerminalDialog(
                    texts, Terminal.of(InputStream.nullInputStream(), StandardCharsets.UTF_8, System.out));
            try (FaultProxy proxy = FaultProxy.to(cluster.address(1).resolve(), 1);
                    ClusterClient atm = new ClusterClient(
                            List.of(new HostPort("127.0.0.1", proxy.port())),
                            Duration.ofSeconds(1),
                            SocketFactory.getDefault(),
                            ClientCallbacks.NONE)) {
                atm.login("LOGIN", "20230001", "123456");
                cluster.stop(1);
                assertThatThrownBy(() -> atm.call("SAQUE", "id-1", "50,00"))
                        .isInstanceOfSatisfying(
                                NoActiveNodeException.class,
                                e -> assertThat(dialog.describeFailure(e))
                                        .contains("O serviço não responde.", "O dinheiro pode ter saído da conta"));
                assertThatThrownBy(() -> atm.call("SAQUE", "id-2", "50,00"))
                        .as("never sent")
                        .isInstanceOfSatisfying(
                                NoActiveNodeException.class,
                                e -> assertThat(dialog.describeFailure(e)).doesNotContain("dinheiro"));
            }
        }
    }

    @Test
    void expiredSessionAsksForPasswordAndNextUserIsNotCharged() throws IOException {
        try (TestCluster cluster = cluster(Clock.systemUTC(), 100_000)) {
            Script script = new Script()
                    .type("20230001", "123456", "2")
                    .then(cluster::timeOutConnections)
                    .type("50", "123456")
                    .then(cluster::timeOutConnections)
                    .type("2", "70", "", "20230002", "wrong!", "20230002", "123456", "1", "4");
            assertThat(runClient(cluster, "pt", script))
                    .containsSubsequence(
                            "Para continuar como 20230001, digite a senha",
                            "Saque de R$ 50,00 realizado.",
                            "Para continuar como 20230001, digite a senha",
                            "A sessão terminou; entre de novo.",
                            "Matrícula ou senha incorreta.",
                            "Boas-vindas, Cliente 20230002!",
                            "Saldo: R$ 1.000,00",
                            "Até logo.")
                    .doesNotContain("Saque de R$ 70,00", "(end)");
        }
    }

    /** If the client was closed before the reply arrived, its user must not withdraw the money again. */
    @Test
    void lastOperationIsShownAtNextLogin() throws IOException {
        Clock then = Clock.fixed(Instant.parse("2027-01-06T14:02:00Z"), ZoneOffset.UTC);
        try (TestCluster cluster = cluster(then, 200_000)) {
            assertThat(runClient(cluster, "pt", "20230001", "123456", "4")).doesNotContain("Sua última operação");
            try (ClusterClient lost = cluster.createClient()) {
                lost.login("LOGIN", "20230001", "123456");
                lost.call("SAQUE", "id-1", "R$ 1.000,00");
                lost.login("LOGIN", "20230002", "123456");
                lost.call("TRANSFERENCIA", "id-2", "20230001", "5");
            }
            assertThat(runClient(cluster, "pt", "20230001", "123456", "4"))
                    .contains("Sua última operação: saque de R$ 1.000,00, em 06/01/2027 14:02:00.");
            assertThat(runClient(cluster, "en", "20230001", "123456", "4"))
                    .contains("Your last operation: R$ 1.000,00 were withdrawn on 06/01/2027 14:02:00.");
        }
    }

    private static int run(Object command, ByteArrayOutputStream errors, String... words) {
        PrintStream before = System.err;
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            return CommandRunner.run(command, words);
        } finally {
            System.setErr(before);
        }
    }

    @Test
    void invalidAddressIsReportedInOneLine() {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        assertThat(run(new AtmClientCommand(), errors, "--servers", "nowhere:x"))
                .isEqualTo(2);
        assertThat(errors.toString(StandardCharsets.UTF_8))
                .isEqualTo("client: 'nowhere:x' is not an address like 127.0.0.1:50000" + System.lineSeparator());
    }

    @Test
    void invalidCommandLinesAreRejectedInOneLineWithStatus2() {
        for (String words : new String[] {
            "",
            "--nodes 0",
            "--nodes 99",
            "--nodes 3 --id 1",
            "--id 1 --peers 1=127.0.0.1:51000",
            "--id 1 --peers nonsense --data target/none",
            "--nodes 3 --lease soon",
            "--id 1 --peers 1=127.0.0.1:51000 --data target/none --store mysql:x",
            "--id 1 --peers 1=127.0.0.1:51000 --data target/none --password-cost 99",
            "--id 1 --peers 1=127.0.0.1:51000 --data target/none --connections 0",
            "--id 1 --peers 1=127.0.0.1:51000 --data target/none --idle 0",
            "--demo --nodes 2",
            "--demo --data target/none",
            "--wrong"
        }) {
            ByteArrayOutputStream errors = new ByteArrayOutputStream();
            assertThat(run(new AtmServerCommand(), errors, words.isEmpty() ? new String[0] : words.split(" ")))
                    .as(words)
                    .isEqualTo(2);
            assertThat(errors.toString(StandardCharsets.UTF_8).lines())
                    .as(words)
                    .hasSize(1);
        }
    }
}
