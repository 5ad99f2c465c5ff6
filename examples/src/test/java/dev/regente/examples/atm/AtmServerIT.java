package dev.regente.examples.atm;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.examples.kit.Replies.refused;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import dev.regente.kit.FaultProxy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cash machine with three nodes, real sockets and the lines that clients send. */
class AtmServerIT {
    private static final String PASSWORD = "123456";

    @TempDir
    static Path dir;

    private static TestCluster cluster;
    private static int accounts = 1000;

    /** All tests use a database that release 0.1 created. */
    @BeforeAll
    static void start() throws IOException {
        try (InputStream older = AtmServerIT.class.getResourceAsStream("/released/0.1/atm.db")) {
            Files.copy(older, dir.resolve("atm.db"));
        }
        cluster = new TestCluster(
                "atm",
                dir,
                3,
                node -> new AtmService(
                        node,
                        Clock.systemUTC(),
                        100_000,
                        new PasswordChecker(4, System::nanoTime),
                        AtmServerCommand.SAMPLES));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Opens a new account with this balance. */
    private static String openAccount(String amount) throws IOException {
        String number = String.valueOf(++accounts);
        try (ClusterClient client = cluster.createClient()) {
            assertThat(client.call("ABRIR", number, "Cliente", PASSWORD)).isEqualTo(Line.ok("Conta aberta"));
            assertThat(client.login("LOGIN", number, PASSWORD)).is(OK);
            assertThat(client.call("DEPOSITO", "first", amount)).is(OK);
        }
        return number;
    }

    private static LineConnection connect() throws IOException {
        return cluster.connect();
    }

    private static LineConnection logIn(String number) throws IOException {
        LineConnection connection = connect();
        assertThat(connection.call("LOGIN", number, PASSWORD).verb()).isEqualTo("OK");
        return connection;
    }

    @Test
    void dataOfFirstReleaseIsKept() throws IOException {
        try (LineConnection atm = connect()) {
            assertThat(atm.call("LOGIN", "9001", "zelia-second")).isEqualTo(Line.ok("Logado", "Zélia Prado"));
            assertThat(atm.call("DEPOSITO", "d1", "250,50"))
                    .as("a repeat")
                    .isEqualTo(Line.ok("250,50", "Depósito de R$ 250,50 realizado"));
            assertThat(atm.call("SALDO")).isEqualTo(Line.ok("200,00"));
            String at = "05/01/2026 12:34:56";
            assertThat(atm.call("EXTRATO"))
                    .isEqualTo(Line.ok(
                            Line.of(at, "Transferência de R$ 0,50 para 20230001 realizada", "200,00"),
                            Line.of(at, "Saque de R$ 50,00 realizado", "200,50"),
                            Line.of(at, "Depósito de R$ 250,50 realizado", "250,50")));
        }
    }

    @Test
    void repliesAreAsDocumented() throws IOException {
        String other = openAccount("1,00");
        String own = openAccount("1000,00");
        try (LineConnection atm = connect()) {
            assertThat(atm.call("SALDO")).isEqualTo(Line.of("ERRO", "401", "faça o LOGIN primeiro"));
            assertThat(atm.call("LOGIN", own, "wrong!")).isEqualTo(Line.of("ERRO", "401", "Falha"));
            assertThat(atm.call("LOGIN", own, PASSWORD)).isEqualTo(Line.ok("Logado", "Cliente"));
            assertThat(atm.call("SALDO")).isEqualTo(Line.ok("1000,00"));
            assertThat(atm.call("SAQUE", "s1", "50,00")).isEqualTo(Line.ok("950,00", "Saque de R$ 50,00 realizado"));
            assertThat(atm.call("DEPOSITO", "d1", "0.5")).isEqualTo(Line.ok("950,50", "Depósito de R$ 0,50 realizado"));
            assertThat(atm.call("TRANSFERENCIA", "t1", other, "10,00"))
                    .isEqualTo(Line.ok("940,50", "Transferência de R$ 10,00 para " + other + " realizada"));
            assertThat(atm.call("SAQUE", "s2", "940,51"))
                    .isEqualTo(Line.of("ERRO", "402", "Saldo insuficiente: seu saldo é R$ 940,50"));
            assertThat(atm.call("SAQUE", "s3", "950,01")).as("daily limit").is(refused("403"));
            assertThat(atm.call("TRANSFERENCIA", "t2", "999", "1")).is(refused("404"));
            assertThat(atm.call("TRANSFERENCIA", "t2", own, "1")).is(refused("400"));
            Line statement = atm.call("EXTRATO");
            assertThat(statement.getNestedLinesFrom(1).stream().map(entry -> entry.getText(2)))
                    .containsExactly("940,50", "950,50", "950,00", "1000,00");
            assertThat(atm.call("FOO")).is(refused("400"));
            assertThat(atm.call("SAIR")).isEqualTo(Line.ok("Até logo"));
        }
        try (LineConnection atm = logIn(other)) {
            assertThat(atm.call("SALDO")).isEqualTo(Line.ok("11,00"));
            assertThat(atm.call("EXTRATO").getNestedLinesFrom(1).get(0).getText(1))
                    .isEqualTo("Transferência de R$ 10,00 de " + own + " recebida");
        }
    }

    @Test
    void inactiveNodesRedirectToActiveNode() throws IOException {
        int active = cluster.awaitActive();
        for (int id = 1; id <= 3; id++) {
            if (id != active) {
                try (LineConnection atm = new LineConnection(cluster.address(id))) {
                    Line reply = atm.call("SALDO");
                    while (reply.isError("503")) { // it does not know the coordinator yet
                        reply = atm.call("SALDO");
                    }
                    assertThat(reply)
                            .isEqualTo(Line.of(
                                    "ERRO", "307", cluster.address(active).toString()));
                }
            }
        }
    }

    @Test
    void balanceIsKeptByServerAlone() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection one = logIn(number);
                LineConnection two = logIn(number)) {
            assertThat(one.call("SAQUE", "a", "10,00").getText(1)).isEqualTo("20,00");
            assertThat(two.call("SALDO").getText(1)).isEqualTo("20,00");
        }
    }

    @Test
    void invalidAmountsAreRejected() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection atm = logIn(number)) {
            for (String amount : List.of(
                    "-1", "0", "0,00", "NaN", "Infinity", "1e3", "1,005", "", ",5", "1,", "99999999999", "1.000")) {
                for (String verb : List.of("SAQUE", "DEPOSITO")) {
                    assertThat(atm.call(verb, "id", amount))
                            .as(verb + " " + amount)
                            .is(refused("400"));
                }
                assertThat(atm.call("TRANSFERENCIA", "id", "20230001", amount))
                        .as(amount)
                        .is(refused("400"));
            }
            assertThat(atm.call("SALDO").getText(1)).isEqualTo("30,00");
        }
    }

    @Test
    void lineMayArriveInPieces() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection atm = connect()) {
            byte[] login = Line.of("LOGIN", number, PASSWORD).toBytes();
            byte[] balance = Line.of("SALDO").toBytes();
            for (byte one : login) {
                atm.send(new byte[] {one});
            }
            assertThat(atm.receive()).is(OK);
            byte[] both = new byte[2 * balance.length];
            System.arraycopy(balance, 0, both, 0, balance.length);
            System.arraycopy(balance, 0, both, balance.length, balance.length);
            atm.send(both);
            assertThat(atm.receive().getText(1)).isEqualTo("30,00");
            assertThat(atm.receive().getText(1)).isEqualTo("30,00");
        }
    }

    @Test
    void disconnectBeforeLoginDoesNotAffectOthers() throws IOException {
        String number = openAccount("30,00");
        for (int i = 0; i < 20; i++) {
            try (LineConnection gone = connect()) {
                gone.send("[\"LOGIN\",".getBytes(StandardCharsets.UTF_8));
            }
        }
        try (LineConnection atm = logIn(number)) {
            assertThat(atm.call("SALDO").getText(1)).isEqualTo("30,00");
        }
    }

    @Test
    void thousandSilentClientsDoNotBlockOthers() throws IOException {
        String number = openAccount("30,00");
        HostPort active = cluster.address(cluster.awaitActive());
        List<LineConnection> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 1000; i++) {
                silent.add(new LineConnection(active));
            }
            silent.get(500).send("[\"SAL".getBytes(StandardCharsets.UTF_8));
            try (LineConnection atm = logIn(number)) {
                assertThat(atm.call("SALDO").getText(1)).isEqualTo("30,00");
            }
            assertThat(silent.get(0).call("NOS")).is(OK);
        } finally {
            silent.forEach(LineConnection::close);
        }
    }

    @Test
    void passwordsAreHashedAndGuessingIsLimited() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection atm = connect()) {
            for (int i = 0; i < 5; i++) {
                assertThat(atm.call("LOGIN", number, "guess" + i)).isEqualTo(Line.of("ERRO", "401", "Falha"));
                assertThat(atm.call("LOGIN", "77777777", "guess" + i)).isEqualTo(Line.of("ERRO", "401", "Falha"));
            }
            assertThat(atm.call("LOGIN", number, PASSWORD)).is(refused("423"));
            assertThat(atm.call("LOGIN", "77777777", "x"))
                    .as("an unknown number looks the same")
                    .is(refused("423"));
        }
        for (int id = 1; id <= 3; id++) {
            String log = Files.readString(dir.resolve("n" + id + "/atm.log"));
            assertThat(log).doesNotContain(PASSWORD, "guess");
        }
        try (var files = Files.list(dir)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(PASSWORD);
            }
        }
    }

    @Test
    void invalidRequestGetsErrorReply() throws IOException {
        try (LineConnection atm = connect()) {
            for (String nonsense :
                    List.of("", "x", "{}", "[]", "[1,", "[[]]", "[null]", "\"SALDO\"", "[\"SALDO\"] []")) {
                atm.send((nonsense + "\n").getBytes(StandardCharsets.UTF_8));
                assertThat(atm.receive()).as(nonsense).is(refused("400"));
            }
            assertThat(atm.call("LOGIN"))
                    .isEqualTo(Line.of("ERRO", "400", "o pedido está incompleto: falta um texto na posição 1"));
            assertThat(atm.call("SAQUE", "id", List.of())).is(refused("400"));
        }
    }

    @Test
    void accountsStatementsAndPasswordsSurviveFailOver() throws Exception {
        String number = openAccount("30,00");
        try (LineConnection atm = logIn(number)) {
            assertThat(atm.call("ABRIR", number, "Outra pessoa", "654321")).is(refused("409"));
            assertThat(atm.call("TROCAR", "wrong", "654321")).is(refused("401"));
            assertThat(atm.call("TROCAR", PASSWORD, "12345")).is(refused("400"));
            assertThat(atm.call("TROCAR", PASSWORD, "654321")).isEqualTo(Line.ok("Senha trocada"));
        }
        int active = cluster.awaitActive();
        cluster.stop(active);
        try (ClusterClient atm = cluster.createClient()) {
            assertThat(atm.login("LOGIN", number, PASSWORD)).is(refused("401"));
            assertThat(atm.login("LOGIN", number, "654321")).is(OK);
            assertThat(atm.call("SALDO").getText(1)).isEqualTo("30,00");
            assertThat(atm.call("EXTRATO").getNestedLinesFrom(1)).hasSize(1);
        } finally {
            cluster.start(active);
        }
    }

    @Test
    void repeatedWithdrawalIsDoneOnce() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection lost = logIn(number)) {
            lost.send(Line.of("SAQUE", "once", "10,00").toBytes()); // and the reply is never read
        }
        try (LineConnection atm = logIn(number)) {
            Line first = atm.call("SAQUE", "once", "10,00");
            assertThat(first).isEqualTo(Line.ok("20,00", "Saque de R$ 10,00 realizado"));
            assertThat(atm.call("SAQUE", "once", "10")).isEqualTo(first);
            assertThat(atm.call("SAQUE", "once", "11,00")).is(refused("409"));
            assertThat(atm.call("SALDO").getText(1)).isEqualTo("20,00");
            assertThat(atm.call("SAQUE", "no spaces please", "1")).is(refused("400"));
        }
    }

    @Test
    void repeatedPasswordChangeGetsSameReply() throws IOException {
        String number = openAccount("30,00");
        try (LineConnection atm = logIn(number)) {
            Line changed = Line.ok("Senha trocada");
            assertThat(atm.call("TROCAR", PASSWORD, "654321", "once")).isEqualTo(changed);
            assertThat(atm.call("TROCAR", PASSWORD, "654321", "once"))
                    .as("the old one is not right any more")
                    .isEqualTo(changed);
            assertThat(atm.call("TROCAR", PASSWORD, "654321", "twice")).is(refused("401"));
            assertThat(atm.call("TROCAR", "654321", "another", "later")).isEqualTo(changed);
            assertThat(atm.call("TROCAR", PASSWORD, "654321", "once")).isEqualTo(changed);
            assertThat(atm.call("LOGIN", number, "another"))
                    .as("a repeat changes nothing")
                    .is(OK);
            assertThat(atm.call("TROCAR", "another", "654321", "first"))
                    .as("the id of a deposit")
                    .is(refused("409"));
            assertThat(atm.call("EXTRATO").getNestedLinesFrom(1))
                    .as("no money moved")
                    .hasSize(1);
        }
    }

    @Test
    void repeatedOpeningCreatesOneAccount() throws IOException {
        String number = String.valueOf(++accounts);
        try (LineConnection atm = connect()) {
            for (int i = 0; i < 2; i++) {
                assertThat(atm.call("ABRIR", number, "Cliente", PASSWORD)).isEqualTo(Line.ok("Conta aberta"));
            }
            assertThat(atm.call("ABRIR", number, "Outra pessoa", PASSWORD)).is(refused("409"));
        }
    }

    /** After reconnecting, the client must log in, and the old password is no longer valid. */
    @Test
    void clientRetriesPasswordChangeWithNewPassword() throws Exception {
        String number = openAccount("30,00");
        HostPort active = cluster.address(cluster.awaitActive());
        Path log = dir.resolve("n" + cluster.awaitActive() + "/atm.log");
        ExecutorService machine = Executors.newSingleThreadExecutor();
        try (FaultProxy proxy = FaultProxy.to(active.resolve(), 1);
                ClusterClient atm = new ClusterClient(
                        List.of(new HostPort("127.0.0.1", proxy.port())),
                        Duration.ofMinutes(1),
                        SocketFactory.getDefault(),
                        ClientCallbacks.NONE)) {
            assertThat(atm.login("LOGIN", number, PASSWORD)).is(OK);
            int before = changes(log);
            proxy.toCaller().cut();
            Future<Line> reply =
                    machine.submit(() -> atm.changePassword("654321", "TROCAR", PASSWORD, "654321", "once"));
            await("the server changes it", () -> changes(log) != before);
            proxy.heal();
            proxy.reset();
            assertThat(reply.get()).isEqualTo(Line.ok("Senha trocada"));
            assertThat(atm.call("SALDO")).isEqualTo(Line.ok("30,00"));
        } finally {
            machine.shutdownNow();
        }
    }

    private static int changes(Path log) throws IOException {
        return Files.readString(log).split("TROCAR", -1).length;
    }

    @Test
    void concurrentTransfersDoNotOverdrawAccount() throws Exception {
        String number = openAccount("100,00");
        String other = openAccount("1,00");
        ExecutorService machines = Executors.newFixedThreadPool(2);
        try {
            List<Callable<Integer>> work = new ArrayList<>();
            for (String machine : List.of("a", "b")) {
                work.add(() -> {
                    int sent = 0;
                    try (LineConnection atm = logIn(number)) {
                        for (int i = 0; i < 20; i++) {
                            Line reply = atm.call("TRANSFERENCIA", machine + i, other, "7,00");
                            assertThat(reply.isOk() || reply.isError("402"))
                                    .as("%s", reply)
                                    .isTrue();
                            sent += reply.isOk() ? 1 : 0;
                        }
                    }
                    return sent;
                });
            }
            int sent = 0;
            for (Future<Integer> one : machines.invokeAll(work)) {
                sent += one.get();
            }
            assertThat(sent).as("14 times 7 are 98").isEqualTo(14);
        } finally {
            machines.shutdownNow();
        }
        try (LineConnection first = logIn(number);
                LineConnection second = logIn(other)) {
            assertThat(first.call("SALDO").getText(1)).isEqualTo("2,00");
            assertThat(second.call("SALDO").getText(1)).isEqualTo("99,00");
        }
    }
}
