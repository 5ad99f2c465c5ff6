package dev.regente.examples.atm;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.demo.LocalCluster;
import dev.regente.examples.kit.demo.ScriptedDemo;
import dev.regente.kit.ProcessCluster;
import java.io.IOException;
import java.time.Duration;

/**
 * Demonstrates fencing on real processes. The {@linkplain dev.regente.examples.kit.server.ClusterNode coordinator} is
 * paused between its leadership check and its write. Another node is elected with a higher fencing token. The old
 * coordinator then resumes and tries to write, and the database rejects its outdated token.
 */
final class AtmDemo {
    private static final String ACCOUNT = "20230001";
    private static final String PASSWORD = "123456";
    private static final Duration MAX_PAUSE = Duration.ofSeconds(60);

    private AtmDemo() {}

    /**
     * Runs the steps of the demonstration on the local cluster of {@code lesson}, which prints each step and the final
     * checks.
     */
    static void run(ScriptedDemo lesson) throws IOException, InterruptedException {
        LocalCluster cluster = lesson.cluster();
        lesson.showStep("demo.start");
        int old = cluster.awaitCoordinator();
        lesson.showMessage("lesson.coordinator", old);
        try (ClusterClient client = lesson.createClient();
                LineConnection paused = lesson.connect(old);
                LineConnection control = lesson.connect(old)) {
            Line login = paused.call("LOGIN", ACCOUNT, PASSWORD);
            lesson.showStep("demo.pause", old);
            // On systems that cannot pause a process, the node's network is cut instead.
            boolean canPause = ProcessCluster.canPause();
            control.call("CONGELAR", String.valueOf(MAX_PAUSE.toMillis()), canPause ? "" : "rede");
            paused.send(Line.of("SAQUE", "saque-1", "100,00").toBytes());
            boolean reachedPause = lesson.awaitLine(lesson.format("log.frozen"));
            if (canPause) {
                cluster.processes().pause(old);
                lesson.showMessage("demo.paused", old);
            }
            lesson.showStep("demo.election");
            boolean elected = lesson.awaitLine("n[^" + old + "] " + lesson.format("log.elected", ""));
            client.login("LOGIN", ACCOUNT, PASSWORD);
            Line second = client.call("SAQUE", "saque-2", "950,00");
            lesson.showReply(second, second.isOk(), "demo.withdrawn");
            lesson.showStep("demo.resume", old);
            if (canPause) {
                cluster.processes().resume(old);
                lesson.showMessage("demo.resumed", old);
            }
            control.call("CONGELAR", "0");
            Line late = paused.receive();
            boolean refused = lesson.awaitLine(lesson.format("log.refused", ""));
            lesson.showReply(late, refused && !late.isOk(), "demo.refused", old);
            lesson.showStep("demo.repeat");
            Line repeated = client.call("SAQUE", "saque-1", "100,00");
            boolean isDeclined = repeated.isError("403") || repeated.isError("402");
            lesson.showReply(repeated, isDeclined, "demo.declined");
            Line balance = client.call("SALDO");
            lesson.showReply(balance, balance.isOk(), "demo.balance", balance.getText(1, ""));
            lesson.showStep("lesson.checks");
            lesson.reportCheck("demo.check.login", login.isOk());
            lesson.reportCheck("demo.check.paused", reachedPause);
            lesson.reportCheck("demo.check.served", elected && second.isOk());
            lesson.reportCheck("demo.check.refused", refused && !late.isOk());
            lesson.reportCheck("demo.check.repeated", isDeclined);
            lesson.reportCheck("demo.check.balance", balance.equals(Line.ok("50,00")));
        }
    }
}
