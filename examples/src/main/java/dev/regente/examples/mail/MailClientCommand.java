package dev.regente.examples.mail;

import dev.regente.examples.kit.HostPort;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.client.LineConnection;
import dev.regente.examples.kit.demo.ClientCommand;
import dev.regente.examples.kit.demo.Menu;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import picocli.CommandLine.Command;

/**
 * {@code regente mail client}: the menus of a mail program. Received mails stay on the server until they are deleted.
 */
@Command(name = "client", description = "Runs the mail client in a terminal.")
public final class MailClientCommand extends ClientCommand {
    private static final long MAX_ATTACHMENT_BYTES = 1024 * 1024;

    /** Whether the connection to the server was tested successfully; menu items 2 and 3 require this. */
    private boolean tested;

    @Override
    protected int defaultPort() {
        return MailServerCommand.PORT;
    }

    @Override
    protected void runMenus() throws IOException {
        if (hasServersOption()) {
            testServer();
        }
        try {
            new Menu(dialog.format("title"))
                    .addItem("1", this::chooseServer)
                    .addItem("2", () -> runIfServerTested(this::registerAccount))
                    .addItem("3", () -> runIfServerTested(this::login))
                    .addExitItem("0")
                    .showUntilExit(dialog);
        } finally {
            client.close();
        }
    }

    private void runIfServerTested(Menu.Action action) throws IOException {
        if (tested) {
            action.run();
        } else {
            dialog.showMessage("test.first");
        }
    }

    private void chooseServer() {
        if (tested && !dialog.confirm("test.again")) {
            return;
        }
        String host = dialog.ask("ask.host");
        String port = dialog.askLine("ask.port").strip();
        tested = false;
        try {
            HostPort address = HostPort.parse(host + ":" + (port.isEmpty() ? defaultPort() : port));
            client.close();
            client = createClient(List.of(address), dialog);
            // Connect once, so that a wrong address is reported immediately.
            new LineConnection(address).close();
            testServer();
        } catch (Refusal e) {
            dialog.showRefusal(e);
        } catch (IllegalArgumentException e) {
            dialog.showMessage("test.failed", dialog.format("address.wrong", host + ":" + port));
        } catch (IOException e) {
            dialog.showMessage("test.failed", dialog.describeFailure(e));
        }
    }

    private void testServer() throws IOException {
        tested = client.call("TESTE").isOk();
        dialog.showMessage(tested ? "test.ok" : "test.failed", "");
    }

    private void registerAccount() throws IOException {
        String name = dialog.ask(MailService::validateName, "ask.name");
        String username = askFreeUsername();
        Line reply = client.call("CADASTRO", name, username, dialog.askNewPassword());
        while (!dialog.showResult(reply, "registered") && reply.isError("400")) {
            // The other fields were validated above, so code 400 means that the password is invalid.
            reply = client.call("CADASTRO", name, username, dialog.askNewPassword());
        }
    }

    private String askFreeUsername() throws IOException {
        while (true) {
            String username = dialog.ask(MailService::validateUsername, "ask.username");
            if (client.call("VERIFICAR", username).getText(1).equals("livre")) {
                return username;
            }
            dialog.showMessage("username.taken");
        }
    }

    private void login() throws IOException {
        Line reply = client.login("LOGIN", dialog.ask("ask.username"), dialog.askSecret("ask.password"));
        if (!reply.isOk()) {
            dialog.showRefusal(reply);
            return;
        }
        new Menu(dialog.format("welcome", reply.getText(2)))
                .addItem("4", () -> composeAndSend("", ""))
                .addItem("5", this::fetchNewMails)
                .addItem("7", this::searchMails)
                .addExitItem("6")
                .showUntilExit(dialog);
        client.logout();
    }

    /**
     * Shows the error if the reply is a refusal, and returns the reply. Returns to the main menu if the session has
     * ended.
     */
    private Line showErrorIfRefused(Line reply) {
        if (!reply.isOk()) {
            dialog.showRefusal(reply);
            if (reply.isError("401")) {
                throw new Menu.ExitRequested();
            }
        }
        return reply;
    }

    private void composeAndSend(String recipient, String about) throws IOException {
        String to = recipient.isEmpty() ? dialog.ask("ask.to") : recipient;
        String subject = about.isEmpty() ? dialog.ask(MailClientCommand::validateSubject, "ask.subject") : about;
        List<Object> words = new ArrayList<>(List.of("ENVIAR", UUID.randomUUID().toString(), to, subject, askBody()));
        askAttachment().ifPresent(words::add);
        while (!showErrorIfRefused(client.call(words.toArray())).isOk()) {
            // The server refused the mail. Ask again only for the recipient, so that the user does not have to write
            // the whole mail again.
            words.set(2, dialog.ask("ask.to.again"));
        }
        dialog.showMessage("sent");
    }

    private static String validateSubject(String typed) {
        Refusal.unless(
                typed.length() <= MailService.MAX_SUBJECT_LENGTH,
                "400",
                "subject.long",
                MailService.MAX_SUBJECT_LENGTH);
        return typed;
    }

    private String askBody() {
        StringBuilder body = new StringBuilder();
        while (body.toString().isBlank()) {
            dialog.showMessage("ask.body");
            for (String line = dialog.askLine("body.line"); !line.equals("."); line = dialog.askLine("body.line")) {
                body.append(line).append('\n');
            }
        }
        return body.toString();
    }

    private Optional<Line> askAttachment() {
        while (true) {
            String typed = dialog.askLine("ask.attachment").strip();
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            try {
                Path file = Path.of(typed);
                if (Files.size(file) <= MAX_ATTACHMENT_BYTES) {
                    String content = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
                    return Optional.of(Line.of(file.getFileName().toString(), content));
                }
                dialog.showMessage("attachment.large", typed);
            } catch (IOException | InvalidPathException e) {
                dialog.show(dialog.describeFailure(e));
            }
        }
    }

    /**
     * Fetches new mails, and asks the server to move each one to the user's stored mails (the command GUARDAR). Until
     * that has happened, the server delivers the mail again, so mails are counted by their sequence numbers to avoid
     * counting a mail twice.
     */
    private void fetchNewMails() throws IOException {
        dialog.showMessage("receiving");
        Set<String> newNumbers = new HashSet<>();
        Line page = client.call("RECEBER");
        while (page.isOk() && !page.getNestedLinesFrom(2).isEmpty()) {
            List<String> numbers = page.getNestedLinesFrom(2).stream()
                    .map(mail -> mail.getText(0))
                    .toList();
            newNumbers.addAll(numbers);
            Line kept = client.call("GUARDAR", numbers);
            page = kept.isOk() ? client.call("RECEBER") : kept;
        }
        showErrorIfRefused(page);
        dialog.showMessage("received", newNumbers.size());
        browseMails("");
    }

    /**
     * Lists the received mails that are stored on the server and contain {@code words}, and shows each mail that the
     * user selects.
     */
    private void browseMails(String words) throws IOException {
        while (true) {
            List<Line> mails = new ArrayList<>();
            Line page = client.call("CAIXA", "0", words);
            while (page.isOk() && page.size() > 1) {
                mails.addAll(page.getNestedLinesFrom(1));
                page = client.call("CAIXA", mails.get(mails.size() - 1).getText(0), words);
            }
            if (showErrorIfRefused(page).isOk() && mails.isEmpty()) {
                dialog.showMessage("box.empty");
            }
            if (mails.isEmpty()) {
                return;
            }
            for (int i = 0; i < mails.size(); i++) {
                Line mail = mails.get(i);
                String number = String.valueOf(i + 1);
                dialog.showMessage(
                        "mail.line",
                        number,
                        mail.getText(1),
                        mail.getText(2),
                        formatDate(mail.getText(3)),
                        mail.getText(4));
            }
            int chosen = dialog.askNumber(mails.size(), "ask.number");
            Line read =
                    showErrorIfRefused(client.call("LER", mails.get(chosen - 1).getText(0)));
            if (read.isOk()) {
                showMail(read.getNestedLinesFrom(1).get(0));
            }
        }
    }

    private void showMail(Line mail) throws IOException {
        dialog.showMessage("mail.from", mail.getText(1), mail.getText(5));
        dialog.showMessage("mail.to", mail.getText(6));
        dialog.showMessage("mail.date", formatDate(mail.getText(3)), mail.getText(4));
        dialog.showMessage("mail.about", mail.getText(2));
        dialog.show(mail.getRawText(7));
        if (!mail.getText(8).isEmpty()) {
            byte[] attachments = mail.getText(8).getBytes(StandardCharsets.UTF_8);
            Line.parse(attachments).getNestedLinesFrom(0).forEach(this::saveAttachment);
        }
        String choice = dialog.askLine("ask.reply").strip();
        if (choice.equals(dialog.format("key.delete"))) {
            if (showErrorIfRefused(client.call("APAGAR", mail.getText(0))).isOk()) {
                dialog.showMessage("deleted");
            }
        } else if (choice.equals("r")) {
            String about = "Re: " + mail.getText(2);
            composeAndSend(
                    mail.getText(5), about.substring(0, Math.min(about.length(), MailService.MAX_SUBJECT_LENGTH)));
        }
    }

    /** Formats the server's {@code dd-MM-yyyy} date with slashes. */
    private static String formatDate(String day) {
        return day.replace('-', '/');
    }

    /** Saves an attachment under a name that the user chooses, but never overwrites an existing file. */
    private void saveAttachment(Line attachment) {
        while (true) {
            String where = dialog.askLine("ask.save", attachment.getText(0)).strip();
            if (where.isEmpty()) {
                return;
            }
            try {
                Path file = Path.of(where);
                Path target = Files.isDirectory(file) ? file.resolve(stripDirectories(attachment.getText(0))) : file;
                byte[] content = Base64.getDecoder().decode(attachment.getText(1));
                Files.write(target, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                dialog.showMessage("attachment.saved", target.toString());
                return;
            } catch (IOException | InvalidPathException e) {
                dialog.show(dialog.describeFailure(e));
            }
        }
    }

    /** Returns the name of an attachment without directories, so that the sender cannot choose where it is saved. */
    private static String stripDirectories(String name) {
        return name.replaceAll(".*[/\\\\]", "");
    }

    /** Searches the sent mails, and then the received ones. */
    private void searchMails() throws IOException {
        String words = dialog.askLine("ask.words").strip();
        Line sent = showErrorIfRefused(client.call("BUSCAR", words));
        dialog.showMessage("found", sent.getNestedLinesFrom(1).size());
        for (Line mail : sent.getNestedLinesFrom(1)) {
            String state = dialog.format(mail.getText(4).equals("recebido") ? "state.received" : "state.waiting");
            dialog.showMessage(
                    "sent.line", formatDate(mail.getText(2)), mail.getText(3), mail.getText(0), mail.getText(1), state);
        }
        if (!words.isEmpty()) {
            dialog.showMessage("found.received");
            browseMails(words);
        }
    }
}
