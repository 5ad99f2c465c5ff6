package dev.regente.examples.mail;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the mail service with three nodes, real sockets and the lines that clients send. */
class MailServerIT {
    private static final String PASSWORD = "secret1";
    /** A fixed clock: all mails of these tests are sent in the same second. */
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2030-05-06T12:34:56Z"), ZoneOffset.UTC);

    private static final long QUOTA_BYTES = 6_000_000;

    @TempDir
    static Path dir;

    private static TestCluster cluster;
    private static int users;

    /** All tests use a database that release 0.1 created. */
    @BeforeAll
    static void start() throws IOException {
        try (InputStream older = MailServerIT.class.getResourceAsStream("/released/0.1/mail.db")) {
            Files.copy(older, dir.resolve("mail.db"));
        }
        cluster = new TestCluster(
                "mail",
                dir,
                3,
                node -> new MailService(node, CLOCK, QUOTA_BYTES, new PasswordChecker(4, System::nanoTime)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static LineConnection connect() throws IOException {
        return cluster.connect();
    }

    /** Registers a new user. */
    private static String registerUser() throws IOException {
        String username = "user" + ++users;
        try (LineConnection mail = connect()) {
            assertThat(mail.call("CADASTRO", "Ana de Teste", username, PASSWORD))
                    .isEqualTo(Line.ok("Conta cadastrada"));
        }
        return username;
    }

    private static LineConnection logIn(String username) throws IOException {
        LineConnection mail = connect();
        assertThat(mail.call("LOGIN", username, PASSWORD)).isEqualTo(Line.ok("Seja Bem Vindo", "Ana de Teste"));
        return mail;
    }

    @Test
    void dataOfFirstReleaseIsKept() throws IOException {
        String day = "05-01-2026";
        String time = "12:34:56";
        try (LineConnection mail = connect()) {
            assertThat(mail.call("LOGIN", "otto", "otto-secret")).isEqualTo(Line.ok("Seja Bem Vindo", "Otto Prado"));
            assertThat(mail.call("RECEBER"))
                    .isEqualTo(Line.ok(
                            "1",
                            Line.of(
                                    "1",
                                    "Zélia Prado",
                                    "Olá [1]",
                                    day,
                                    time,
                                    "zelia",
                                    "otto",
                                    "Linha um\nlinha dois, \"ç\"",
                                    "")));
            assertThat(mail.call("LOGIN", "zelia", "zelia-secret")).is(OK);
            assertThat(mail.call("ENVIADOS"))
                    .isEqualTo(Line.ok(
                            Line.of("otto", "Olá [1]", day, time, "a receber"),
                            Line.of("otto, zelia", "Dois", day, time, "a receber")));
        }
    }

    @Test
    void repliesAreAsDocumented() throws IOException {
        String bia = registerUser();
        try (LineConnection mail = connect()) {
            assertThat(mail.call("TESTE")).isEqualTo(Line.ok("Serviço Disponível"));
            assertThat(mail.call("VERIFICAR", "carla")).isEqualTo(Line.ok("livre"));
            assertThat(mail.call("CADASTRO", "Carla", "carla", PASSWORD)).is(refused("400"));
            assertThat(mail.call("CADASTRO", "Carla Teste \u001b[2J", "carla", PASSWORD))
                    .as("no commands to terminals")
                    .is(refused("400"));
            assertThat(mail.call("CADASTRO", "Carla e C", "carla", PASSWORD)).is(refused("400"));
            assertThat(mail.call("CADASTRO", "Carla Teste", "car la", PASSWORD)).is(refused("400"));
            assertThat(mail.call("CADASTRO", "Carla Teste", "carla", "12345")).is(refused("400"));
            assertThat(mail.call("CADASTRO", "Carla Teste", "carla", PASSWORD)).isEqualTo(Line.ok("Conta cadastrada"));
            assertThat(mail.call("VERIFICAR", "CARLA")).isEqualTo(Line.ok("em uso"));
            assertThat(mail.call("RECEBER")).is(refused("401"));
            assertThat(mail.call("LOGIN", "nobody", PASSWORD))
                    .isEqualTo(Line.of("ERRO", "401", "Username não existe!"));
            assertThat(mail.call("LOGIN", "carla", "wrong!")).isEqualTo(Line.of("ERRO", "401", "Senha incorreta!"));
            assertThat(mail.call("LOGIN", "carla", PASSWORD)).isEqualTo(Line.ok("Seja Bem Vindo", "Carla Teste"));
            assertThat(mail.call("ENVIAR", "m1", bia, "Oi", "Tudo bem?"))
                    .isEqualTo(Line.ok("E-mail enviado com sucesso", "06-05-2030", "12:34:56"));
            assertThat(mail.call("ENVIAR", "m2", "nobody", "Oi", "?"))
                    .isEqualTo(Line.of("ERRO", "404", "Destinatário Inexistente"));
            assertThat(mail.call("ENVIADOS").getNestedLinesFrom(1).get(0))
                    .isEqualTo(Line.of(bia, "Oi", "06-05-2030", "12:34:56", "a receber"));
            assertThat(mail.call("LOGOUT")).isEqualTo(Line.ok("Logout"));
            assertThat(mail.call("ENVIAR", "m3", bia, "Oi", "?")).is(refused("401"));
            assertThat(mail.call("TESTE")).as("the connection stays").is(OK);
            assertThat(mail.call("LOGIN", bia, PASSWORD)).is(OK);
            assertThat(mail.call("RECEBER"))
                    .isEqualTo(Line.ok(
                            "1",
                            Line.of(
                                    "1",
                                    "Carla Teste",
                                    "Oi",
                                    "06-05-2030",
                                    "12:34:56",
                                    "carla",
                                    bia,
                                    "Tudo bem?",
                                    "")));
            assertThat(mail.call("CONFIRMAR", List.of("1"))).isEqualTo(Line.ok("1"));
            assertThat(mail.call("CONFIRMAR", "1")).isEqualTo(Line.ok("0"));
            assertThat(mail.call("RECEBER")).isEqualTo(Line.ok("0"));
        }
    }

    @Test
    void takenUsernameIsRejected() throws IOException {
        String name = registerUser();
        try (LineConnection thief = connect()) {
            assertThat(thief.call("CADASTRO", "Outra Pessoa", name, "another1"))
                    .isEqualTo(Line.of("ERRO", "409", "Username já existe!"));
            assertThat(thief.call("CADASTRO", "Ana de Teste", name.toUpperCase(java.util.Locale.ROOT), "another1"))
                    .is(refused("409"));
            assertThat(thief.call("CADASTRO", "Ana de Teste", name, PASSWORD))
                    .as("the repeat of a request whose reply was lost")
                    .isEqualTo(Line.ok("Conta cadastrada"));
        }
        logIn(name).close();
    }

    @Test
    void mailboxIsAccessibleToOwnerOnly() throws IOException {
        String owner = registerUser();
        String other = registerUser();
        try (LineConnection sender = logIn(other)) {
            assertThat(sender.call("ENVIAR", "a", owner, "s", "b")).is(OK);
            assertThat(sender.call("RECEBER", owner))
                    .as("one's own box, whatever is asked")
                    .isEqualTo(Line.ok("0"));
            assertThat(sender.call("CONFIRMAR", "1")).isEqualTo(Line.ok("0"));
        }
        try (LineConnection nobody = connect()) {
            assertThat(nobody.call("RECEBER", owner)).is(refused("401"));
            assertThat(nobody.call("CONFIRMAR", "1")).is(refused("401"));
        }
        try (LineConnection mail = logIn(owner)) {
            assertThat(mail.call("RECEBER").getText(1)).isEqualTo("1");
        }
    }

    @Test
    void twoMailsInOneSecondBothArrive() throws IOException {
        String owner = registerUser();
        String sender = registerUser();
        try (LineConnection mail = logIn(sender)) {
            Line first = mail.call("ENVIAR", "one", owner, "first", "b");
            Line second = mail.call("ENVIAR", "two", owner, "second", "b");
            assertThat(first)
                    .isEqualTo(second)
                    .isEqualTo(Line.ok("E-mail enviado com sucesso", "06-05-2030", "12:34:56"));
            assertThat(mail.call("ENVIAR", "two", owner, "second", "b"))
                    .as("a repeat is one mail")
                    .isEqualTo(second);
            assertThat(mail.call("ENVIAR", "two", owner, "second", "another")).is(refused("409"));
            assertThat(mail.call("ENVIAR", "two", owner, "another", "b")).is(refused("409"));
            assertThat(mail.call("ENVIAR", "two", sender, "second", "b")).is(refused("409"));
            assertThat(mail.call("ENVIAR", "two", owner, "second", "b", Line.of("notes.txt", "bm90ZXM=")))
                    .as("another attachment makes it another mail")
                    .is(refused("409"));
        }
        try (LineConnection mail = logIn(owner)) {
            assertThat(mail.call("RECEBER").getNestedLinesFrom(2).stream().map(each -> each.getText(2)))
                    .containsExactly("first", "second");
        }
    }

    @Test
    void longMailAndManyMailsArriveComplete() throws IOException {
        String owner = registerUser();
        String sender = registerUser();
        String kilobyte = "ação de graças \n".repeat(60);
        String twoMegabytes = "x".repeat(2 * 1024 * 1024);
        try (LineConnection mail = logIn(sender)) {
            for (int i = 0; i < 250; i++) {
                assertThat(mail.call("ENVIAR", "k" + i, owner, "mail " + i, kilobyte))
                        .is(OK);
            }
            assertThat(mail.call("ENVIAR", "long", owner, "long", twoMegabytes)).is(OK);
            assertThat(mail.call("ENVIAR", "longer", owner, "longer", twoMegabytes + "x"))
                    .is(refused("400"));
        }
        List<String> subjects = new ArrayList<>();
        try (LineConnection mail = logIn(owner)) {
            for (Line page = mail.call("RECEBER"); page.size() > 2; page = mail.call("RECEBER")) {
                for (Line each : page.getNestedLinesFrom(2)) {
                    subjects.add(each.getText(2));
                    assertThat(each.getRawText(7)).isEqualTo(each.getText(2).equals("long") ? twoMegabytes : kilobyte);
                }
                assertThat(mail.call(
                                "CONFIRMAR",
                                page.getNestedLinesFrom(2).stream()
                                        .map(each -> each.getText(0))
                                        .toList()))
                        .is(OK);
            }
        }
        assertThat(subjects)
                .hasSize(251)
                .doesNotHaveDuplicates()
                .startsWith("mail 0", "mail 1")
                .endsWith("long");
    }

    @Test
    void logsHaveNoPasswordsAndNoBodies() throws IOException {
        String owner = registerUser();
        try (LineConnection mail = logIn(owner)) {
            assertThat(mail.call("ENVIAR", "p", owner, "s", "a very private matter"))
                    .is(OK);
            assertThat(mail.call("RECEBER")).is(OK);
            assertThat(mail.call("CONFIRMAR", "1")).is(OK);
            assertThat(mail.call("LOGIN", owner, "no-secret")).isNot(OK);
        }
        StringBuilder logs = new StringBuilder();
        for (int id = 1; id <= 3; id++) {
            logs.append(Files.readString(dir.resolve("n" + id + "/mail.log")));
        }
        assertThat(logs.toString())
                .doesNotContain("private matter", PASSWORD, "no-secret")
                .containsPattern("n\\d cliente 127\\.0\\.0\\.1:\\d+ conectado")
                .containsPattern("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} n\\d CADASTRO " + owner)
                .contains("LOGIN " + owner + " ok", "LOGIN " + owner + " falhou", "ENVIAR de " + owner)
                .contains("RECEBER " + owner + " 1 de 1", "CONFIRMAR " + owner + " 1");
        try (var files = Files.list(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(PASSWORD);
            }
        }
    }

    @Test
    void mailIsRemovedOnlyAfterConfirmation() throws Exception {
        String owner = registerUser();
        try (LineConnection mail = logIn(owner)) {
            assertThat(mail.call("ENVIAR", "once", owner, "s", "b")).is(OK);
            mail.send(Line.of("RECEBER").toBytes()); // and the connection breaks before the reply is read
        }
        Line again;
        try (LineConnection mail = logIn(owner)) {
            again = mail.call("RECEBER");
            assertThat(again.getText(1)).isEqualTo("1");
        }
        int active = cluster.awaitActive();
        cluster.stop(active);
        try (ClusterClient mail = cluster.createClient()) {
            assertThat(mail.login("LOGIN", owner, PASSWORD)).is(OK);
            assertThat(mail.call("RECEBER"))
                    .as("from the next node, the same mail")
                    .isEqualTo(again);
            assertThat(mail.call("CONFIRMAR", "1")).isEqualTo(Line.ok("1"));
            assertThat(mail.call("ENVIAR", "twice", owner, "s", "b")).is(OK);
            assertThat(mail.call("RECEBER").getNestedLinesFrom(2).get(0).getText(0))
                    .as("no number comes twice")
                    .isEqualTo("2");
        } finally {
            cluster.start(active);
        }
    }

    @Test
    void invalidMailsAreRejected() throws IOException {
        String owner = registerUser();
        try (LineConnection mail = logIn(owner)) {
            for (Line wrong : List.of(
                    Line.of("ENVIAR", "a", owner, " ", "b"),
                    Line.of("ENVIAR", "a", owner, "s", " \n"),
                    Line.of("ENVIAR", "a", " ", "s", "b"),
                    Line.of("ENVIAR", "a", List.of(), "s", "b"),
                    Line.of("ENVIAR", "an id", owner, "s", "b"),
                    Line.of("ENVIAR", "a", owner, "s".repeat(201), "b"),
                    Line.of("ENVIAR", "a", owner, "s", "b", "no attachment"),
                    Line.of("ENVIAR", "a", owner, "s", "b", List.of()),
                    Line.of("ENVIAR", "a", owner, "s", "b", List.of("name")),
                    Line.of("ENVIAR", "a", owner, "s", "b", List.of("name", List.of())))) {
                Line reply = mail.call(wrong);
                assertThat(reply).as("%s: %s", wrong, reply).is(refused("400"));
                assertThat(reply.getText(2)).startsWith("Falha no envio do e-mail: ");
            }
            assertThat(mail.call("RECEBER")).isEqualTo(Line.ok("0"));
        }
    }

    @Test
    void recipientsAttachmentsSearchAndQuotaWork() throws IOException {
        String a = registerUser();
        String b = registerUser();
        String c = registerUser();
        try (LineConnection mail = logIn(a)) {
            Line attachment = Line.of("notes.txt", "bm90ZXM=");
            assertThat(mail.call("ENVIAR", "all", a + ", " + b + ";" + c + " " + a, "plans", "body", attachment))
                    .is(OK);
            assertThat(mail.call("ENVIAR", "none", List.of(b, "nobody"), "s", "b"))
                    .isEqualTo(Line.of("ERRO", "404", "Destinatário Inexistente: nobody"));
            assertThat(mail.call("BUSCAR", "PLANS").getNestedLinesFrom(1)).hasSize(1);
            assertThat(mail.call("BUSCAR", "%").getNestedLinesFrom(1)).isEmpty();
            assertThat(mail.call("ENVIAR", "accents", a, "FÉRIAS", "body")).is(OK);
            assertThat(mail.call("BUSCAR", "FÉRIAS").getNestedLinesFrom(1)).hasSize(1);
            assertThat(mail.call("BUSCAR", "férias").getNestedLinesFrom(1)).hasSize(1);
            Line received = mail.call("RECEBER").getNestedLinesFrom(2).get(0);
            assertThat(Line.parse(received.getText(8).getBytes(StandardCharsets.UTF_8))
                            .getNestedLinesFrom(0))
                    .containsExactly(attachment);
        }
        for (String recipient : List.of(b, c)) {
            try (LineConnection mail = logIn(recipient)) {
                assertThat(mail.call("RECEBER").getText(1)).as("all or none").isEqualTo("1");
                assertThat(mail.call("CONFIRMAR", "1")).is(OK);
            }
        }
        String megabytes = "x".repeat(1_900_000);
        try (LineConnection mail = logIn(a)) {
            for (int i = 0; i < 3; i++) {
                assertThat(mail.call("ENVIAR", "q" + i, b, "s", megabytes)).is(OK);
            }
            Line full = mail.call("ENVIAR", "q3", List.of(c, b), "s", megabytes);
            assertThat(full)
                    .isEqualTo(Line.of("ERRO", "507", "Falha no envio do e-mail: a caixa de " + b + " está cheia"));
        }
        try (LineConnection mail = logIn(c)) {
            assertThat(mail.call("RECEBER")).as("all or none").isEqualTo(Line.ok("0"));
        }
    }
}
