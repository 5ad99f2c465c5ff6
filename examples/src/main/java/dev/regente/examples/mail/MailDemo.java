package dev.regente.examples.mail;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.demo.ScriptedDemo;
import java.io.IOException;
import java.util.List;

/**
 * A scripted demonstration of redelivery, run on real server processes. It kills the
 * {@linkplain dev.regente.examples.kit.server.ClusterNode coordinator} after a recipient has fetched mails but not
 * confirmed them, and checks that the new coordinator delivers those mails again.
 */
final class MailDemo {
    private static final String PASSWORD = "secret1";

    private MailDemo() {}

    static void runScript(ScriptedDemo lesson) throws IOException, InterruptedException {
        try (ClusterClient client = lesson.createClient()) {
            lesson.showStep("demo.start");
            client.call("CADASTRO", "Ana Primeira", "ana", PASSWORD);
            client.call("CADASTRO", "Bia Segunda", "bia", PASSWORD);
            client.login("LOGIN", "ana", PASSWORD);
            sendMail(lesson, client, 1, "demo.sent");
            sendMail(lesson, client, 2, "demo.sent");
            lesson.showStep("demo.kill");
            client.login("LOGIN", "bia", PASSWORD);
            Line first = client.call("RECEBER");
            showMails(lesson, first);
            int old = lesson.cluster().awaitCoordinator();
            lesson.killNode(old);
            lesson.showStep("demo.redeliver");
            Line second = client.call("RECEBER");
            lesson.showMessage("lesson.coordinator", lesson.cluster().awaitCoordinator());
            showMails(lesson, second);
            Line confirmed = client.call(
                    "CONFIRMAR",
                    second.getNestedLinesFrom(2).stream()
                            .map(mail -> mail.getText(0))
                            .toList());
            lesson.showReply(confirmed, confirmed.isOk(), "demo.confirmed", confirmed.getText(1, ""));
            Line after = client.call("RECEBER");
            lesson.showReply(after, after.equals(Line.ok("0")), "demo.empty");
            lesson.showStep("demo.repeat");
            client.login("LOGIN", "ana", PASSWORD);
            sendMail(lesson, client, 2, "demo.sent-again");
            List<Line> sent = client.call("ENVIADOS").getNestedLinesFrom(1);
            lesson.showMessage("demo.sent-count", sent.size());
            lesson.showStep("lesson.checks");
            lesson.reportCheck("demo.check.same", first.size() == 4 && first.equals(second));
            lesson.reportCheck("demo.check.confirmed", confirmed.equals(Line.ok("2")) && after.equals(Line.ok("0")));
            lesson.reportCheck("demo.check.once", sent.size() == 2);
            lesson.reportCheck("demo.check.other", lesson.cluster().awaitCoordinator() != old);
        }
    }

    private static void sendMail(ScriptedDemo lesson, ClusterClient client, int number, String sentence)
            throws IOException {
        String subject = lesson.format(number == 1 ? "demo.subject.1" : "demo.subject.2");
        Line reply = client.call("ENVIAR", "m" + number, "bia", subject, lesson.format("demo.body"));
        lesson.showReply(reply, reply.isOk(), sentence, subject);
    }

    private static void showMails(ScriptedDemo lesson, Line reply) {
        List<Line> mails = reply.isOk() ? reply.getNestedLinesFrom(2) : List.of();
        List<String> subjects =
                mails.stream().map(mail -> '"' + mail.getText(2) + '"').toList();
        lesson.showReply(reply, reply.isOk(), "demo.received", mails.size(), String.join(", ", subjects));
    }
}
