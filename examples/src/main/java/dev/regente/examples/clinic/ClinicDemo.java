package dev.regente.examples.clinic;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.client.ClusterClient;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.demo.LocalCluster;
import dev.regente.examples.kit.demo.ScriptedDemo;
import java.io.IOException;

/**
 * Demonstrates the clinic's read-only mode on real processes. Two of three nodes are killed, so no leader can be
 * elected. The remaining node can still look up the bookings, but cannot change them.
 */
final class ClinicDemo {
    private static final String CPF = "12312312312";
    private static final String PASSWORD = "secret1";

    private ClinicDemo() {}

    /**
     * Runs the steps of the demonstration on the local cluster of {@code lesson}, which prints each step and the final
     * checks.
     */
    static void run(ScriptedDemo lesson) throws IOException, InterruptedException {
        lesson.showStep("demo.start");
        LocalCluster cluster = lesson.cluster();
        try (ClusterClient client = lesson.createClient()) {
            Line specialty = client.call("LISTA").getNestedLinesFrom(1).get(0);
            Line bookingRequest = Line.of(
                    "AGEND", CPF, "Ana", specialty.getText(0), specialty.getText(2), specialty.getText(1), "id-1");
            Line booked = client.call(bookingRequest);
            showAppointment(lesson, booked, "OK-300", "demo.booked");
            Line password = client.call("SENHA", CPF, PASSWORD);
            if (!password.isOk() && client.call(bookingRequest).isOk()) {
                // The connection was lost, for example because another node became the leader. Only the connection that
                // made the booking may set the password, so the condition above has repeated the booking.
                password = client.call("SENHA", CPF, PASSWORD);
            }
            lesson.showReply(password, password.isOk(), "demo.password");
            int first = cluster.awaitCoordinator();
            lesson.showStep("demo.kill");
            lesson.killNode(first);
            int second = cluster.awaitCoordinator();
            client.login("LOGIN", CPF, PASSWORD);
            Line found = client.call("BUSCA", CPF);
            lesson.showMessage("lesson.coordinator", second);
            showAppointment(lesson, found, "OK-302", "demo.found");
            lesson.showStep("demo.minority");
            lesson.killNode(second);
            int last = 6 - first - second;
            try (LineConnection alone = lesson.connect(last)) {
                while (!alone.call("LOGIN", CPF, PASSWORD).isOk()) {
                    // Retry until the node notices that the other nodes are gone and answers in read-only mode.
                }
                Line degraded = alone.call("BUSCA", CPF);
                showAppointment(lesson, degraded, "OK-302", "demo.read-only");
                Line cancel = alone.call("CANCEL", CPF);
                lesson.showReply(cancel, cancel.isError("503"), "demo.not-cancelled");
                lesson.showStep("demo.return");
                cluster.startNode(first);
                lesson.showMessage("demo.started", first);
                Line cancelled = client.call("CANCEL", CPF);
                showAppointment(lesson, cancelled, "OK-301", "demo.cancelled");
                lesson.showStep("lesson.checks");
                lesson.reportCheck("demo.check.booked", booked.verb().equals("OK-300"));
                lesson.reportCheck("demo.check.known", found.slice(1, 8).equals(booked.sliceFrom(1)));
                lesson.reportCheck(
                        "demo.check.read", degraded.slice(1, 8).equals(booked.sliceFrom(1)) && degraded.size() == 9);
                lesson.reportCheck("demo.check.unchanged", cancel.isError("503"));
                lesson.reportCheck("demo.check.cancelled", cancelled.verb().equals("OK-301"));
            }
        }
    }

    /** Prints a sentence with the date and time of the appointment in a reply. */
    private static void showAppointment(ScriptedDemo lesson, Line reply, String expectedVerb, String sentence) {
        lesson.showReply(
                reply, reply.verb().equals(expectedVerb), sentence, reply.getText(5, ""), reply.getText(7, ""));
    }
}
