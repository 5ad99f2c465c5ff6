package dev.regente.examples.atm;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.demo.ClientCommand;
import dev.regente.examples.kit.demo.Menu;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Consumer;
import picocli.CommandLine.Command;

/**
 * {@code regente atm client}: shows the cash machine's menus to a customer. All business rules are enforced by the
 * server.
 */
@Command(
        name = "client",
        header = "Runs the cash machine in a terminal.",
        description = "Runs the cash machine in a terminal. Given any node, it finds the coordinator.")
public final class AtmClientCommand extends ClientCommand {

    @Override
    protected int defaultPort() {
        return AtmServerCommand.PORT;
    }

    @Override
    protected void runMenus() throws IOException {
        login();
        new Menu(dialog.format("title"))
                .addItem("1", () -> handleReply(client.call("SALDO"), this::showBalance))
                .addItem("2", () -> askAmountAndSend("SAQUE"))
                .addItem("3", () -> askAmountAndSend("DEPOSITO"))
                .addExitItem("4")
                .addItem("5", () -> handleReply(client.call("EXTRATO"), this::showStatement))
                .addItem("6", this::transfer)
                .addItem("7", this::changePassword)
                .addItem("8", this::openAccount)
                .showUntilExit(dialog);
        dialog.showMessage("bye");
    }

    /** Asks for an account number and a password until a login succeeds. */
    private void login() throws IOException {
        while (true) {
            String number = dialog.ask("ask.matricula");
            if (number.equalsIgnoreCase(dialog.format("new"))) {
                openAccount();
                continue;
            }
            Line reply = client.login("LOGIN", number, dialog.askSecret("ask.password"));
            if (reply.isOk()) {
                dialog.showMessage("welcome", dialog.translate(reply.getText(2)));
                showLastOperation(client.call("ULTIMA"));
                return;
            }
            dialog.showRefusal(reply);
        }
    }

    private void openAccount() throws IOException {
        String number = dialog.ask(Accounts::validateNumber, "ask.number.new");
        String name = dialog.ask(Accounts::validateName, "ask.name");
        handleReply(
                client.call("ABRIR", number, name, dialog.askNewPassword()),
                reply -> dialog.showMessage("account.opened", number));
    }

    /**
     * Shows the account's last operation, so that a customer who never saw its result does not repeat the operation.
     */
    private void showLastOperation(Line reply) {
        if (reply.isOk() && reply.size() > 1) {
            dialog.showMessage(
                    "last." + reply.getText(1),
                    reply.getText(2),
                    Money.formatForDisplay(reply.getText(3)),
                    reply.getText(4));
        }
    }

    private void showBalance(Line reply) {
        dialog.showMessage("balance", Money.formatForDisplay(reply.getText(1)));
    }

    private void showStatement(Line reply) {
        dialog.showMessage("statement");
        for (Line entry : reply.getNestedLinesFrom(1)) {
            dialog.showMessage(
                    "statement.entry",
                    entry.getText(0),
                    dialog.translate(entry.getText(1)),
                    Money.formatForDisplay(entry.getText(2)));
        }
    }

    private String askAmount() {
        return dialog.ask(typed -> Money.formatPlain(Money.parseCents(typed)), "ask.amount");
    }

    private void askAmountAndSend(String verb) throws IOException {
        String amount = askAmount();
        sendAndShowResult(Line.of(verb, UUID.randomUUID().toString(), amount), amount);
    }

    /** Shows the recipient's name and asks for confirmation, because a transfer cannot be undone. */
    private void transfer() throws IOException {
        String other = dialog.ask(Accounts::validateNumber, "ask.other");
        Line owner = client.call("CONTA", other);
        if (!owner.isOk()) {
            handleReply(owner, reply -> {});
            return;
        }
        String amount = askAmount();
        String name = dialog.translate(owner.getText(1));
        if (dialog.confirm("transfer.check", Money.formatForDisplay(amount), name, other)) {
            sendAndShowResult(Line.of("TRANSFERENCIA", UUID.randomUUID().toString(), other, amount), amount);
        }
    }

    /**
     * Sends an operation and shows its result. The operation's unique id ensures that the server executes it only once,
     * even if the client retries.
     */
    private void sendAndShowResult(Line operation, String amount) throws IOException {
        handleReply(client.call(operation), reply -> {
            dialog.showMessage("done." + operation.verb(), Money.formatForDisplay(amount));
            showBalance(reply);
        });
    }

    private void changePassword() throws IOException {
        String oldPassword = dialog.askSecret("ask.password");
        String newPassword = dialog.askNewPassword();
        String id = UUID.randomUUID().toString();
        Line reply = client.changePassword(newPassword, "TROCAR", oldPassword, newPassword, id);
        dialog.showResult(reply, "password.changed");
    }

    /**
     * Passes a successful reply to {@code view}, or shows why the request was refused. If the session has ended, asks
     * for a new login.
     */
    private void handleReply(Line reply, Consumer<Line> view) throws IOException {
        if (reply.isOk()) {
            view.accept(reply);
        } else if (reply.isError("401")) {
            dialog.showMessage("login.first");
            login();
        } else {
            dialog.showRefusal(reply);
        }
    }
}
