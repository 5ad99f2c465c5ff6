package dev.regente.examples.kit.demo;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Messages;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.UserTextSanitizer;
import dev.regente.examples.kit.client.ClientCallbacks;
import dev.regente.examples.kit.client.NoActiveNodeException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Shows messages and asks the user questions in a terminal, in Portuguese or English. The parameter {@code name} of
 * each method is the key of a localized message, and {@code values} are filled into that message.
 *
 * <p>The user can cancel a question and return to the menu by pressing Enter. Typing 0, {@code sair} or {@code exit}
 * also cancels the question, unless that text is a valid answer.
 */
public final class TerminalDialog implements ClientCallbacks {
    /** For each exception type, the key of the message that explains why a server or a file could not be used. */
    private static final Map<Class<?>, String> FAILURE_MESSAGES = Map.of(
            ConnectException.class, "refused",
            UnknownHostException.class, "host",
            SocketTimeoutException.class, "silent",
            SSLException.class, "tls",
            NoSuchFileException.class, "file",
            FileAlreadyExistsException.class, "exists",
            AccessDeniedException.class, "denied");

    private final Messages texts;
    private final Terminal terminal;

    /** Thrown at the end of input, to exit the program. */
    public static final class EndOfInput extends RuntimeException {}

    /** Thrown when the user cancels a question, to return to the menu. */
    public static final class Cancelled extends RuntimeException {}

    /** Creates a dialog that shows the given messages on the given terminal. */
    public TerminalDialog(Messages texts, Terminal terminal) {
        this.texts = texts;
        this.terminal = terminal;
    }

    /** Returns a message with its values filled in. */
    public String format(String name, Object... values) {
        return texts.format(name, values);
    }

    /** Returns a text of the server in the user's language; see {@link Messages#translate}. */
    public String translate(String portuguese) {
        return texts.translate(portuguese);
    }

    /** Shows the localized message with the given key. */
    public void showMessage(String name, Object... values) {
        show(format(name, values));
    }

    /**
     * Shows a text after removing its control characters, so that text written by other users cannot change colours or
     * move the cursor.
     */
    public void show(String text) {
        terminal.out().println(UserTextSanitizer.stripControlCharacters(text));
    }

    /**
     * Shows why a request was refused. If the client has its own message for the reply's error code, that message is
     * shown; otherwise the server's message is shown.
     */
    public void showRefusal(Line reply) {
        String own = "reply." + (reply.verb().equals("ERRO") ? reply.getText(1, "") : reply.verb());
        show(texts.hasMessage(own) ? format(own) : translate(reply.getText(2, reply.toString())));
    }

    /**
     * Shows the message {@code name} if the reply reports success, and otherwise shows why the request was refused.
     * Returns whether the request succeeded.
     */
    public boolean showResult(Line reply, String name, Object... values) {
        if (reply.isOk()) {
            showMessage(name, values);
        } else {
            showRefusal(reply);
        }
        return reply.isOk();
    }

    /** Shows a refusal that the client itself raised, without contacting the server. */
    public void showRefusal(Refusal refusal) {
        showRefusal(refusal.toLine(texts));
    }

    /**
     * Returns a message that says why a server or a file could not be used, and whether the request may have been
     * executed.
     */
    public String describeFailure(Exception e) {
        if (e instanceof NoActiveNodeException none) {
            String unknown = "unknown." + none.request().verb();
            return format(none.hasReachedAnyNode() ? "lost" : "lost.never")
                    + (none.hasUnknownOutcome() && texts.hasMessage(unknown) ? " " + format(unknown) : "");
        }
        String failure = FAILURE_MESSAGES.entrySet().stream()
                .filter(each -> each.getKey().isInstance(e))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("other");
        return format("trouble." + failure, String.valueOf(e.getMessage()));
    }

    /** Asks for a line, which may be empty, and returns it as typed. */
    public String askLine(String name, Object... values) {
        return promptAndRead(name, false, values);
    }

    /** Asks for a non-empty text. Typing 0 cancels the question. */
    public String ask(String name, Object... values) {
        return ask(
                typed -> {
                    Refusal.unless(!typed.equals("0"), "400", "option.invalid");
                    return typed;
                },
                name,
                values);
    }

    /**
     * Repeats a question until the answer is valid. This validation only avoids a pointless request; the server
     * validates the answer again.
     *
     * @param rule the function that converts the answer, or throws a {@link Refusal} that says what is wrong
     */
    public <T> T ask(Function<String, T> rule, String name, Object... values) {
        while (true) {
            String typed = askLine(name, values).strip();
            if (typed.isEmpty()) {
                throw new Cancelled();
            }
            try {
                return rule.apply(typed);
            } catch (Refusal e) {
                if (typed.matches("0|sair|exit")) {
                    throw new Cancelled();
                }
                showRefusal(e);
            }
        }
    }

    /** Asks for a number between 1 and a maximum. */
    public int askNumber(int max, String name, Object... values) {
        return ask(
                typed -> {
                    Refusal.unless(
                            typed.matches("[1-9][0-9]{0,5}") && Integer.parseInt(typed) <= max,
                            "400",
                            "option.invalid");
                    return Integer.parseInt(typed);
                },
                name,
                values);
    }

    /** Asks a question whose answer is yes or no. */
    public boolean confirm(String name, Object... values) {
        return ask(
                typed -> {
                    Refusal.unless(typed.matches("(?i)[sny]|sim|não|nao|yes|no"), "400", "yes-no");
                    return !typed.matches("(?i)n.*");
                },
                name,
                values);
    }

    /** Asks for a password without echoing the input. */
    public String askSecret(String name, Object... values) {
        String typed = promptAndRead(name, true, values);
        if (typed.isEmpty()) {
            throw new Cancelled();
        }
        return typed;
    }

    /** Asks twice for a new password, because the user cannot see typing mistakes. */
    public String askNewPassword() {
        while (true) {
            String first = askSecret("ask.password.new");
            if (first.equals(askSecret("ask.password.again"))) {
                return first;
            }
            showMessage("password.differs");
        }
    }

    private String promptAndRead(String name, boolean secret, Object... values) {
        String line = terminal.lines().read(format(name, values) + " ", secret);
        if (line == null) {
            throw new EndOfInput();
        }
        return line;
    }

    // --- called by ClusterClient

    @Override
    public String language() {
        return texts.language();
    }

    /**
     * Asks the user to log in again. Only the password is asked for, and the user name stays the same, so that the
     * pending request cannot be sent on behalf of another user.
     */
    @Override
    public Line loginAgain(Line login, Line refusal) {
        showRefusal(refusal);
        String password = promptAndRead("login.again", true, login.getText(1));
        return password.isEmpty() ? null : login.slice(0, login.size() - 1).with(password);
    }

    @Override
    public boolean shouldContinueSearch() {
        try {
            return !askLine("wait.on").strip().equals("0");
        } catch (EndOfInput e) {
            // The input of a script has ended. Stop searching, so that the exit status reports the failure.
            return false;
        }
    }
}
