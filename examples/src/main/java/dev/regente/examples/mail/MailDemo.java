package dev.regente.examples.mail;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.demo.Lesson;
import java.io.IOException;
import java.util.List;

/** Demonstrates redelivery on real processes: the next coordinator delivers a mail again until it is confirmed. */
final class MailDemo {
    private static final String PASSWORD = "secret1";

    private MailDemo() {}

    static void run(Lesson lesson) throws IOException, InterruptedException {
        try (ClusterClient client = lesson.client()) {
            lesson.showStep("demo.start");
            client.call("CADASTRO", "Ana Primeira", "ana", PASSWORD);
            client.call("CADASTRO", "Bia Segunda", "bia", PASSWORD);
            client.login("LOGIN", "ana", PASSWORD);
            lesson.show(client.call("ENVIAR", "m1", "bia", "Um", "Corpo um"));
            lesson.show(client.call("ENVIAR", "m2", "bia", "Dois", "Corpo dois"));
            lesson.showStep("demo.kill");
            client.login("LOGIN", "bia", PASSWORD);
            Line first = client.call("RECEBER");
            lesson.show(first);
            int old = lesson.cluster().coordinator();
            lesson.kill(old);
            lesson.showStep("demo.redeliver");
            Line second = client.call("RECEBER");
            lesson.show(second);
            Line confirmed = client.call(
                    "CONFIRMAR",
                    second.lines(2).stream().map(mail -> mail.text(0)).toList());
            lesson.show(confirmed);
            Line after = client.call("RECEBER");
            lesson.show(after);
            lesson.showStep("demo.repeat");
            client.login("LOGIN", "ana", PASSWORD);
            lesson.show(client.call("ENVIAR", "m2", "bia", "Dois", "Corpo dois"));
            List<Line> sent = client.call("ENVIADOS").lines(1);
            lesson.check("demo.check.same", first.size() == 4 && first.equals(second));
            lesson.check("demo.check.confirmed", confirmed.equals(Line.ok("2")) && after.equals(Line.ok("0")));
            lesson.check("demo.check.once", sent.size() == 2);
            lesson.check("demo.check.other", lesson.cluster().coordinator() != old);
        }
    }
}
