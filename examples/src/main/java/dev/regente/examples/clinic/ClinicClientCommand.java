package dev.regente.examples.clinic;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.demo.ClientCommand;
import dev.regente.examples.kit.demo.Menu;
import dev.regente.examples.kit.demo.TerminalDialog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;

/**
 * {@code regente clinic client}: shows the clinic's menus to patients and staff. All business rules are enforced by the
 * server.
 */
@Command(name = "client", description = "Runs the clinic's appointment client in a terminal.")
public final class ClinicClientCommand extends ClientCommand {
    /** The number of fields that one booking takes in a reply of the server. */
    private static final int BOOKING_SIZE = 7;

    /** Whether the staff is logged in. */
    private boolean staff;

    @Override
    protected int defaultPort() {
        return ClinicServerCommand.PORT;
    }

    @Override
    protected void runMenus() throws IOException {
        new Menu(dialog.format("title"))
                .addItem("1", () -> runAndLogOut(this::bookAppointment))
                .addItem("2", () -> runAndLogOut(() -> showBookings(logIn())))
                .addItem("3", () -> runAndLogOut(() -> cancelBooking(logIn())))
                .addExitItem("4")
                .addItem("5", () -> runAndLogOut(() -> moveBooking(logIn())))
                .addItem("6", () -> runAndLogOut(this::runStaffMenu))
                .showUntilExit(dialog);
    }

    /** Runs an action and then logs out, because the next user of this terminal may be another patient. */
    private void runAndLogOut(Menu.Action action) throws IOException {
        try {
            action.run();
        } finally {
            staff = false;
            client.logout();
        }
    }

    // --- patients

    private void bookAppointment() throws IOException {
        Line list = client.call("LISTA");
        if (!list.isOk()) {
            showReply(list);
            return;
        }
        List<Line> all = list.getNestedLinesFrom(1);
        for (int i = 0; i < all.size(); i++) {
            Line each = all.get(i);
            dialog.showMessage(
                    "specialty",
                    i + 1,
                    dialog.translate(each.getText(0)),
                    dialog.translate(each.getText(1)),
                    each.getText(2));
        }
        Line chosen = all.get(dialog.askNumber(all.size(), "ask.specialty") - 1);
        String cpf = dialog.ask(Booking::validateCpf, "ask.cpf");
        String name = dialog.ask(Booking::validateName, "ask.name");
        String id = UUID.randomUUID().toString();
        String day;
        Line request;
        Line reply;
        do {
            String date = dialog.askLine("ask.date", chosen.getText(2)).strip();
            day = date.isEmpty() ? chosen.getText(2) : date;
            request = Line.of("AGEND", cpf, name, chosen.getText(0), day, chosen.getText(1), id);
            reply = client.call(request);
            showReply(reply);
            // All other fields were validated above, so code 400 means that the date is invalid.
        } while (reply.isError("400"));
        if (reply.verb().equals("ERRO-110") && dialog.confirm("ask.wait")) {
            request = Line.of("ESPERA", cpf, name, chosen.getText(0), day, chosen.getText(1), id);
            reply = client.call(request);
            if (reply.verb().equals("OK")) {
                dialog.showMessage("waiting", reply.getText(2));
            } else {
                // A place has become free in the meantime.
                showReply(reply);
            }
        }
        if (reply.isOk()) {
            showCode(callOnBookingConnection(request, Line.of("CODIGO", cpf, chosen.getText(0))));
            askToLinkPassword(cpf, request);
        }
    }

    /** Shows the access code in {@code reply}, with which the patient can manage a booking without a password. */
    private void showCode(Line reply) {
        dialog.showResult(reply, "code", reply.getText(1, ""));
    }

    /**
     * Asks the patient to create a password or to enter the existing one, so that the password also gives access to the
     * given booking.
     */
    private void askToLinkPassword(String cpf, Line booking) throws IOException {
        boolean done = staff;
        while (!done) {
            String password = dialog.askSecret("ask.password.first");
            done = dialog.showResult(
                    callOnBookingConnection(booking, Line.of("SENHA", cpf, password)), "password.kept");
        }
    }

    /**
     * Sends a request that is allowed only on the connection that made the booking. If that connection was lost,
     * repeats the booking on the new connection first.
     */
    private Line callOnBookingConnection(Line booking, Line request) throws IOException {
        Line reply = client.call(request);
        return reply.isError("401") && client.call(booking).isOk() ? client.call(request) : reply;
    }

    /** Asks for a CPF, and then for a password or booking code if the server requires one. Returns the CPF. */
    private String logIn() throws IOException {
        String cpf = dialog.ask(Booking::validateCpf, "ask.cpf");
        while (client.call("BUSCA", cpf).isError("401")) {
            logIn(cpf, "ask.password");
        }
        return cpf;
    }

    private boolean logIn(String user, String question) throws IOException {
        Line reply = client.login("LOGIN", user, dialog.askSecret(question));
        if (!reply.isOk()) {
            dialog.showRefusal(reply);
            return false;
        }
        reply.getTextsFrom(1).forEach(notice -> dialog.show("* " + dialog.translate(notice)));
        return true;
    }

    private void showBookings(String cpf) throws IOException {
        showReply(client.call("BUSCA", cpf));
    }

    private void cancelBooking(String cpf) throws IOException {
        Line booking = chooseBooking(cpf, "ask.cancel");
        Line cancelled =
                client.call("CANCEL", cpf, booking.getText(3), UUID.randomUUID().toString());
        if (cancelled.isOk() && cancelled.getText(1).equals("ESPERA")) {
            dialog.showMessage("left", dialog.translate(cancelled.getText(4)), cancelled.getText(5));
        } else {
            showReply(cancelled);
        }
    }

    private void moveBooking(String cpf) throws IOException {
        Line booking = chooseBooking(cpf, "ask.move");
        Line moved;
        do {
            moved = client.call("REMARCAR", cpf, booking.getText(3), dialog.ask("ask.date.new"));
            showReply(moved);
        } while (moved.isError("400"));
    }

    /** Shows a patient's bookings, and returns the one whose number the user types. */
    private Line chooseBooking(String cpf, String question) throws IOException {
        Line found = client.call("BUSCA", cpf);
        showReply(found);
        List<Line> all = parseBookings(found);
        if (all.isEmpty()) {
            throw new TerminalDialog.Cancelled();
        }
        return all.get(dialog.askNumber(all.size(), question) - 1);
    }

    // --- the staff

    private void runStaffMenu() throws IOException {
        staff = logIn("equipe", "ask.password.staff");
        if (staff) {
            new Menu(dialog.format("title.staff"))
                    .addItem("staff.1", this::showAgenda)
                    .addItem("staff.2", this::bookAppointment)
                    .addItem("staff.3", () -> cancelBooking(logIn()))
                    .addItem("staff.4", () -> moveBooking(logIn()))
                    .addItem("staff.5", this::fetchAndShowAccessCode)
                    .addItem("staff.6", this::resetPassword)
                    .addItem("staff.7", () -> closeOrReopenDay("FECHAR"))
                    .addItem("staff.8", () -> closeOrReopenDay("REABRIR"))
                    .addItem("staff.9", this::showAuditLog)
                    .addExitItem("staff.0")
                    .showUntilExit(dialog);
        }
    }

    private void showAgenda() throws IOException {
        String typed = dialog.askLine("ask.day").strip();
        String day = typed.equals("*") ? "" : typed.isEmpty() ? "hoje" : typed;
        Line all = client.call("AGENDA", day);
        if (!all.isOk()) {
            dialog.showRefusal(all);
            return;
        }
        String heading = "";
        for (Line each : all.getNestedLinesFrom(1)) {
            String next = dialog.format(
                    "agenda.day",
                    each.getText(4),
                    dialog.translate(each.getText(5)),
                    dialog.translate(each.getText(3)));
            if (!next.equals(heading)) {
                dialog.show(next);
            }
            heading = next;
            dialog.showMessage("agenda." + each.verb(), each.getText(6), each.getText(2), each.getText(1));
        }
        dialog.showMessage("bookings", all.getNestedLinesFrom(1).size());
    }

    /**
     * Asks for a patient and one of the patient's bookings, and shows the access code that the server returns for it.
     */
    private void fetchAndShowAccessCode() throws IOException {
        String cpf = logIn();
        showCode(client.call("CODIGO", cpf, chooseBooking(cpf, "ask.code").getText(3)));
    }

    private void resetPassword() throws IOException {
        dialog.showMessage("reset.hint");
        String cpf = dialog.ask(Booking::validateCpf, "ask.cpf");
        dialog.showResult(client.call("SENHA", cpf, dialog.askNewPassword()), "reset.done");
    }

    /** Asks for a day, and closes it for bookings (verb FECHAR) or opens it again (verb REABRIR). */
    private void closeOrReopenDay(String verb) throws IOException {
        String day = dialog.ask("ask." + verb);
        Line reply = client.call(verb, day);
        dialog.showResult(reply, "done." + verb, day, reply.isOk() ? Integer.parseInt(reply.getText(1)) : 0);
    }

    private void showAuditLog() throws IOException {
        for (Line each : client.call("AUDITORIA").getNestedLinesFrom(1)) {
            dialog.showMessage(
                    "change",
                    each.getText(0),
                    each.getText(1),
                    dialog.translate(each.getText(2)),
                    dialog.translate(each.getText(3, "")));
        }
    }

    // --- output

    private static List<Line> parseBookings(Line reply) {
        List<Line> all = new ArrayList<>();
        for (int i = 1; reply.isOk() && i + BOOKING_SIZE <= reply.size(); i += BOOKING_SIZE) {
            all.add(reply.slice(i, i + BOOKING_SIZE));
        }
        return all;
    }

    /** Shows the message for the reply code, the bookings, and any note in the reply on how stale the data may be. */
    private void showReply(Line reply) {
        dialog.showRefusal(reply);
        List<Line> all = parseBookings(reply);
        for (int i = 0; i < all.size(); i++) {
            Line booking = all.get(i);
            dialog.showMessage(
                    "booking." + booking.verb(),
                    i + 1,
                    booking.getText(2),
                    dialog.translate(booking.getText(3)),
                    booking.getText(4),
                    dialog.translate(booking.getText(5)),
                    booking.getText(6));
        }
        if (reply.isOk() && (reply.size() - 1) % BOOKING_SIZE == 1) {
            dialog.show("(" + dialog.translate(reply.getText(reply.size() - 1)) + ")");
        }
    }
}
