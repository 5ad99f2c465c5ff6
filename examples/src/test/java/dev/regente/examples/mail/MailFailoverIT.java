package dev.regente.examples.mail;

import static dev.regente.examples.kit.Replies.OK;
import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Coordinators stop while clients send and receive: every mail arrives exactly once. */
class MailFailoverIT {
    private static final int SENDERS = 3;
    private static final int EACH = 40;
    private static final String PASSWORD = "secret1";

    @TempDir
    Path dir;

    private final AtomicInteger sent = new AtomicInteger();

    @Test
    void everyMailArrivesOnce() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(SENDERS + 1);
        try (TestCluster cluster = new TestCluster(
                "mail",
                dir,
                TestCluster.Setup.withShortTimes(dir.resolve("mail.db")),
                3,
                node -> new MailService(
                        node, Clock.systemUTC(), 1_000_000, new PasswordChecker(4, System::nanoTime)))) {
            try (ClusterClient client = cluster.createClient()) {
                for (String name : List.of("box", "user0", "user1", "user2")) {
                    assertThat(client.call("CADASTRO", "Ana de Teste", name, PASSWORD))
                            .is(OK);
                }
            }
            List<Future<?>> senders = new ArrayList<>();
            for (int i = 0; i < SENDERS; i++) {
                int number = i;
                senders.add(threads.submit(() -> send(cluster, number)));
            }
            Future<Map<String, String>> receiver = threads.submit(() -> receive(cluster));
            for (int stop = 1; stop <= 2; stop++) {
                int due = stop * SENDERS * EACH / 3;
                await(() -> sent.get() >= due || receiver.isDone());
                int coordinator = cluster.awaitActive();
                cluster.stop(coordinator);
                cluster.start(coordinator);
            }
            for (Future<?> each : senders) {
                each.get();
            }
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < SENDERS; i++) {
                for (int k = 0; k < EACH; k++) {
                    expected.add("user" + i + " " + k);
                }
            }
            assertThat(receiver.get().values()).containsExactlyInAnyOrderElementsOf(expected);
        } finally {
            threads.shutdownNow();
        }
    }

    private Void send(TestCluster cluster, int number) throws IOException {
        try (ClusterClient client = cluster.createClient()) {
            assertThat(client.login("LOGIN", "user" + number, PASSWORD)).is(OK);
            for (int i = 0; i < EACH; i++) {
                Line reply = client.call("ENVIAR", "id-" + i, "box", String.valueOf(i), "body");
                assertThat(reply).as("%s", reply).is(OK);
                sent.incrementAndGet();
            }
        }
        return null;
    }

    /** Returns the received mails by number, so that a repeated one counts once. */
    private static Map<String, String> receive(TestCluster cluster) throws IOException {
        Map<String, String> received = new TreeMap<>();
        try (ClusterClient client = cluster.createClient()) {
            assertThat(client.login("LOGIN", "box", PASSWORD)).is(OK);
            while (received.size() < SENDERS * EACH) {
                List<Line> page = client.call("RECEBER").getNestedLinesFrom(2);
                for (Line mail : page) {
                    received.put(mail.getText(0), mail.getText(5) + " " + mail.getText(2));
                }
                client.call(
                        "CONFIRMAR", page.stream().map(mail -> mail.getText(0)).toList());
            }
            assertThat(client.call("RECEBER")).isEqualTo(Line.ok("0"));
        }
        return received;
    }
}
