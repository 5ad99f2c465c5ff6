package dev.regente.examples.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.demo.Script;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The menus of the client, in Portuguese. */
class MailClientIT {
    @TempDir
    Path dir;

    private TestCluster start() throws IOException {
        return new TestCluster(
                "mail",
                dir,
                1,
                node -> new MailService(node, Clock.systemUTC(), 1_000_000, new PasswordChecker(4, System::nanoTime)));
    }

    private static String runClient(TestCluster cluster, String... lines) throws IOException {
        return runClient(cluster, 30, new Script().type(lines));
    }

    private static String runClient(TestCluster cluster, int patienceSeconds, Script script, String... options)
            throws IOException {
        MailClientCommand command = new MailClientCommand();
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of("--patience", String.valueOf(patienceSeconds)));
        new CommandLine(command).parseArgs(words.toArray(String[]::new));
        return script.play(MailClientCommand.class, "pt", dialog -> {
            try (ClusterClient client = cluster.createClient(dialog)) {
                command.runMenusWith(dialog, client);
            }
        });
    }

    @Test
    void accountIsRegisteredAndMailSentAndReadInMenus() throws IOException {
        try (TestCluster cluster = start()) {
            HostPort node = cluster.address(1);
            String host = node.host();
            String port = String.valueOf(node.port());
            String register = runClient(
                    cluster, "2", "1", host, port, "2", "Ana de Teste", "ana", "secret1", "secret1", "1", "n", "0");
            assertThat(register)
                    .contains("Cliente E-mail Service BSI Online", "1) Apontar Servidor", "2) Cadastrar Conta")
                    .contains("3) Acessar E-mail", "0) Sair")
                    .contains("Aponte primeiro o servidor")
                    .containsSubsequence("Serviço Disponível", "Conta cadastrada.")
                    .doesNotContain("(end)");
            String mail = runClient(
                    cluster,
                    30,
                    new Script()
                            .type("1", host, port)
                            .type("3", "ana", "secret1")
                            .type("4", "ana", "Oi", "Linha um", "Linha dois", ".", "")
                            .type("4", "nobody", "Oi", "x", ".", "", "0")
                            .type("5", "1", "", "0")
                            .type("6", "0"));
            assertThat(mail)
                    .contains("4) Enviar E-mail", "5) Receber E-mails", "6) Logout")
                    .containsSubsequence(
                            "Boas-vindas, Ana de Teste!",
                            "E-mail enviado com sucesso",
                            "Destinatário Inexistente",
                            "1 e-mail novo.",
                            "1) Ana de Teste: Oi",
                            "De: Ana de Teste (ana)",
                            "Assunto: Oi",
                            "Linha um\nLinha dois");
        }
    }

    private static Script loginScript(TestCluster cluster) {
        HostPort node = cluster.address(1);
        return new Script()
                .type("1", node.host(), String.valueOf(node.port()))
                .type("2", "Ana de Teste", "ana", "secret1", "secret1", "3", "ana", "secret1");
    }

    @Test
    void expiredSessionAsksOnlyForPassword() throws IOException {
        try (TestCluster cluster = start()) {
            Script script = new Script()
                    .type("2", "Ana de Teste", "ana", "secret1", "secret1", "3", "ana", "secret1")
                    .type("4", "ana", "Oi", "  Linha um", ".")
                    .then(cluster::timeOutConnections)
                    .type("", "wrong!", "secret1")
                    .then(cluster::timeOutConnections)
                    .type("7", "", "secret1")
                    .then(cluster::timeOutConnections)
                    .type("5", "secret1", "1", "", "0")
                    .then(cluster::timeOutConnections)
                    .type("7", "", "", "0");
            assertThat(runClient(cluster, 30, script, "--servers", "127.0.0.1:1"))
                    .containsSubsequence(
                            "A sessão terminou",
                            "Para continuar como ana, digite a senha",
                            "Senha incorreta!",
                            "Para continuar como ana, digite a senha",
                            "E-mail enviado com sucesso",
                            "A sessão terminou",
                            "1 e-mail enviado:",
                            "A sessão terminou",
                            "1 e-mail novo.",
                            "  Linha um",
                            "A sessão terminou",
                            "faça o LOGIN primeiro",
                            "1) Apontar Servidor")
                    .doesNotContain("(end)");
        }
    }

    @Test
    void unsentMailIsKeptWhileServerIsDownOrRecipientIsWrong() throws Exception {
        try (TestCluster cluster = start()) {
            Script script = loginScript(cluster)
                    .type("4", "anna", "x".repeat(201), "Oi", ".", "Corpo", ".")
                    .then(() -> cluster.stop(1))
                    .type("no such file", "")
                    .then(() -> {
                        cluster.start(1);
                        cluster.awaitActive();
                    })
                    .type("", "ana", "5", "1", "", "0", "6", "0");
            assertThat(runClient(cluster, 2, script))
                    .containsSubsequence(
                            "O assunto passa de 200",
                            "O arquivo no such file não existe",
                            "Nenhum servidor respondeu ainda.",
                            "Destinatário Inexistente",
                            "Outros destinatários do mesmo e-mail",
                            "E-mail enviado com sucesso",
                            "1) Ana de Teste: Oi",
                            "Corpo")
                    .doesNotContain("(end)");
        }
    }

    /** A long line, tabs and spaces arrive as they were typed; a saved attachment replaces no file. */
    @Test
    void nothingIsCutOrOverwritten() throws IOException {
        String line = "\t" + "x".repeat(12_001) + " ";
        Path attached = Files.writeString(dir.resolve("carta.txt"), "attached");
        Path existing = Files.writeString(dir.resolve("existing.txt"), "mine");
        Path folder = Files.createDirectory(dir.resolve("folder"));
        try (TestCluster cluster = start()) {
            Script script = loginScript(cluster)
                    .type("4", "ana", "Oi", line, ".", attached.toString())
                    .type("5", "1", existing.toString(), folder.toString(), "", "0", "6", "0");
            assertThat(runClient(cluster, 30, script))
                    .contains(line + "\n")
                    .containsSubsequence("Já existe o arquivo", "Anexo salvo em")
                    .doesNotContain("(end)");
        }
        assertThat(existing).hasContent("mine");
        assertThat(folder.resolve("carta.txt")).hasContent("attached");
    }

    @Test
    void takenUsernameIsAskedAgainAndSearchCoversAllFolders() throws IOException {
        try (TestCluster cluster = start()) {
            Script script = loginScript(cluster)
                    .type("4", "ana", "Reunião", "Às nove", ".", "", "4", "ana", "Almoço", "Ao meio-dia", ".", "")
                    .type("5", "0", "7", "as NOVE", "1", "", "0", "6")
                    .type("2", "Ana Outra", "ana", "ana2", "short", "short", "secret1", "secret1", "0");
            String shown = runClient(cluster, 30, script);
            assertThat(shown)
                    .containsSubsequence(
                            "1) Ana de Teste: Reunião  (",
                            "2) Ana de Teste: Almoço  (",
                            "1 e-mail enviado:",
                            "E-mails recebidos:",
                            "1) Ana de Teste: Reunião  (",
                            "Às nove",
                            "Este nome de usuário já está em uso.",
                            "a senha deve ter",
                            "Conta cadastrada.")
                    .doesNotContain("(end)");
        }
    }

    @Test
    void passwordsAreNotSentInClearTextToOtherMachines() throws IOException {
        try (TestCluster cluster = start()) {
            assertThat(runClient(cluster, "1", "192.0.2.1", "", "3", "0"))
                    .containsSubsequence("Para conectar a 192.0.2.1, use a opção --tls.", "Aponte primeiro o servidor");
        }
    }

    @Test
    void nextUserSeesNoMailOfPreviousUser() throws IOException {
        try (TestCluster cluster = start()) {
            String host = cluster.address(1).host();
            String port = String.valueOf(cluster.address(1).port());
            String both = runClient(
                    cluster,
                    30,
                    new Script()
                            .type("1", host, port)
                            .type("2", "Ana de Teste", "ana", "secret1", "secret1")
                            .type("2", "Bia de Teste", "bia", "secret2", "secret2")
                            .type("3", "ana", "secret1")
                            .type("4", "ana", "Segredo", "x", ".", "")
                            .type("5", "0")
                            .type("6")
                            .type("3", "bia", "secret2")
                            .type("5")
                            .type("6", "0"));
            String ofBia = both.substring(both.indexOf("Boas-vindas, Bia"));
            assertThat(both).contains("1) Ana de Teste: Segredo");
            assertThat(ofBia).contains("Nenhum e-mail novo.").doesNotContain("Segredo");
        }
    }

    @Test
    void receivedMailIsKeptUntilDeleted() throws IOException {
        try (TestCluster cluster = start()) {
            runClient(
                    cluster,
                    30,
                    loginScript(cluster).type("4", "ana", "Reunião", "Às nove", ".", "", "5", "0", "6", "0"));
            HostPort node = cluster.address(1);
            String[] login = {"1", node.host(), String.valueOf(node.port()), "3", "ana", "secret1"};
            assertThat(runClient(cluster, 30, new Script().type(login).type("5", "1", "a", "6", "0")))
                    .as("after a log-out, in another window")
                    .containsSubsequence(
                            "Nenhum e-mail novo.", "1) Ana de Teste: Reunião", "Às nove", "E-mail apagado.")
                    .doesNotContain("(end)");
            assertThat(runClient(cluster, 30, new Script().type(login).type("5", "7", "reuniao", "6", "0")))
                    .containsSubsequence("Nenhum e-mail novo.", "1 e-mail enviado:", "Reunião (recebido)")
                    .doesNotContain("1) Ana de Teste");
        }
    }

    @Test
    void subjectIsShownInOneLine() throws IOException {
        try (TestCluster cluster = start()) {
            Script script = loginScript(cluster)
                    .then(() -> {
                        try (ClusterClient other = cluster.createClient()) {
                            other.login("LOGIN", "ana", "secret1");
                            other.call("ENVIAR", "id1", "ana", "linha um\n2) Chefe Silva: aumento", "corpo");
                        }
                    })
                    .type("5", "1", "", "0", "6", "0");
            assertThat(runClient(cluster, 30, script))
                    .contains("1) Ana de Teste: linha um 2) Chefe Silva: aumento")
                    .doesNotContain("\n2) Chefe");
        }
    }

    @Test
    void serversOfCommandLineNeedNoMenuChoice() throws IOException {
        try (TestCluster cluster = start()) {
            assertThat(runClient(
                            cluster, 30, new Script().type("3", "nobody", "wrong!", "0"), "--servers", "127.0.0.1:1"))
                    .containsSubsequence("Serviço Disponível", "1) Apontar Servidor", "Username não existe!")
                    .doesNotContain("Aponte primeiro");
        }
    }

    @Test
    void failedLoginReturnsToMenu() throws IOException {
        try (TestCluster cluster = start()) {
            String host = cluster.address(1).host();
            String port = String.valueOf(cluster.address(1).port());
            String shown = runClient(cluster, "1", host, port, "3", "nobody", "wrong!", "0");
            assertThat(shown).containsSubsequence("Username não existe!", "1) Apontar Servidor");
            assertThat(shown).doesNotContain("(end)");
        }
    }

    @Test
    void invalidUsernameIsRejectedBeforePasswordIsAsked() throws IOException {
        try (TestCluster cluster = start()) {
            HostPort node = cluster.address(1);
            String port = String.valueOf(node.port());
            assertThat(runClient(cluster, "1", node.host(), port, "2", "Ana de Teste", "ana b", "", "0"))
                    .contains("sem espaços")
                    .doesNotContain("Senha:", "(end)");
        }
    }

    @Test
    void invalidPortIsRejected() throws IOException {
        try (TestCluster cluster = start()) {
            assertThat(runClient(cluster, "1", "127.0.0.1", "99999", "3", "0"))
                    .containsSubsequence("Serviço indisponível", "Aponte primeiro o servidor");
            assertThat(runClient(cluster, "1", "127.0.0.1", "1", "0"))
                    .as("at once, without a search")
                    .contains("Serviço indisponível")
                    .doesNotContain("no active node");
        }
    }
}
