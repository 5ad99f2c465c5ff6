package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import dev.regente.sales.client.model.SalesClient;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.model.Session;
import dev.regente.sales.client.view.Terminal;
import dev.regente.sales.file.text.TextSanitizer;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The commands that log in and out, and that manage user accounts. */
public final class AccountCommands {
    private AccountCommands() {}

    /**
     * Reads a password from a hidden prompt or from standard input. A password is never passed as a command-line
     * argument, where other users could see it.
     */
    static final class PasswordOption {
        @Spec(Spec.Target.MIXEE)
        private CommandSpec command;

        @Option(names = "--password-stdin", description = "Read each password as one line from standard input.")
        private boolean fromInput;

        /**
         * Reads one password.
         *
         * @param promptKey the message key of the prompt, which is not shown if the password comes from standard input
         * @throws CommandLine.ParameterException if the input is empty
         */
        String read(SalesOptions options, String promptKey) {
            Terminal terminal =
                    options.openPasswordTerminal(command.commandLine().getOut(), fromInput);
            Optional<String> typed = fromInput
                    ? terminal.ask("")
                    : terminal.askSecret(options.texts().formatMessage(promptKey));
            return typed.filter(text -> !text.isEmpty())
                    .orElseThrow(() -> new CommandLine.ParameterException(
                            command.commandLine(), "No password: type it, or pipe it with --password-stdin"));
        }
    }

    /** The option that names a user by {@linkplain SalesClient CPF}. */
    static class CpfOption {
        @Option(
                names = "--cpf",
                required = true,
                paramLabel = "CPF",
                converter = OptionConverters.CpfConverter.class,
                description = "The user's CPF (11 digits).")
        String cpf;
    }

    /** The options for a new account. */
    static final class AccountOptions extends CpfOption {
        @Option(names = "--name", required = true, paramLabel = "NAME", description = "Full name.")
        private String name;

        @Option(names = "--birth-year", required = true, paramLabel = "YEAR", description = "Year of birth.")
        private int birthYear;

        private String formatCreatedMessage(SalesAction action, JsonNode answer) {
            return action.texts()
                    .formatMessage(
                            "user.done",
                            TextSanitizer.sanitize(answer.path("name").asText(name)));
        }
    }

    /** Opens a session and saves it for the next commands. */
    @Command(name = "login", description = "Log in. Reads the password from a prompt or standard input.")
    public static final class Login extends SalesAction {
        @Mixin
        private CpfOption user;

        @Mixin
        private PasswordOption password;

        @Override
        protected void run() throws SalesException {
            SalesClient client = options().newClient();
            Session session = client.login(user.cpf, password.read(options(), "prompt.password"));
            options().openSessionFile().write(session, client.nodes());
            String role = texts().formatMessage(session.isManager() ? "role.manager" : "role.seller");
            print(
                    newJsonObject().put("name", session.name()).put("role", session.role()),
                    texts().formatMessage("login.done", session.name(), role));
        }
    }

    /** Deletes the saved session, and ends the session on the server if a server can be reached. */
    @Command(name = "logout", description = "Log out and delete the saved session.")
    public static final class Logout extends SalesAction {
        @Override
        protected void run() throws SalesException {
            SalesClient client = options().createLoggedInClient();
            options().openSessionFile().delete();
            client.logOut();
            print(newJsonObject().put("loggedOut", true), texts().formatMessage("logout.done"));
        }
    }

    /** Changes the password of the logged-in user. */
    @Command(
            name = "password",
            header = "Change your password.",
            description =
                    "Change your password. The old and the new password are read from a prompt or standard input, one line each.")
    public static final class Password extends SalesAction.WriteAction {
        @Mixin
        private PasswordOption password;

        @Override
        protected void run() throws SalesException {
            SalesClient client = options().createLoggedInClient();
            String current = password.read(options(), "prompt.password");
            print(
                    client.changePassword(current, password.read(options(), "prompt.password.new")),
                    texts().formatMessage("password.done"));
        }
    }

    /** Creates the user's own account as a seller. This command needs no login. */
    @Command(
            name = "register",
            header = "Open your own account as a seller.",
            description = "Open your own account as a seller. The password is read from a prompt or standard input.")
    public static final class SignUp extends SalesAction.WriteAction {
        @Mixin
        private AccountOptions account;

        @Mixin
        private PasswordOption password;

        @Override
        protected void run() throws SalesException {
            String typed = password.read(options(), "prompt.password");
            JsonNode answer = options().newClient().signUp(account.cpf, account.name, account.birthYear, typed);
            print(answer, account.formatCreatedMessage(this, answer));
        }
    }

    /** Creates an account for another user. */
    @Command(
            name = "add-user",
            header = "Open an account (managers only).",
            description = "Open an account (managers only). The password is read from a prompt or standard input.")
    public static final class AddUser extends SalesAction.WriteAction {
        @Mixin
        private AccountOptions account;

        @Option(
                names = "--role",
                required = true,
                paramLabel = "seller|manager",
                description = "The role of the new user.")
        private String role;

        @Mixin
        private PasswordOption password;

        @Override
        protected void run() throws SalesException {
            SalesClient client = options().createLoggedInClient();
            String typed = password.read(options(), "prompt.password");
            JsonNode answer = client.addUser(account.cpf, account.name, account.birthYear, typed, role);
            print(answer, account.formatCreatedMessage(this, answer));
        }
    }

    /** Closes another user's account. */
    @Command(
            name = "close-user",
            header = "Close an account (managers only).",
            description = "Close an account (managers only): its logins end at once, its sales stay.")
    public static final class CloseUser extends SalesAction.WriteAction {
        @Mixin
        private CpfOption user;

        @Override
        protected void run() throws SalesException {
            JsonNode answer = options().createLoggedInClient().closeUser(user.cpf);
            print(
                    answer,
                    texts().formatMessage(
                                    "close.done",
                                    TextSanitizer.sanitize(answer.path("name").asText(user.cpf))));
        }
    }

    /** Sets another user's password. */
    @Command(
            name = "reset-password",
            header = "Set somebody else's password (managers only).",
            description = {
                "Set somebody else's password (managers only). The password is read from a prompt or standard input.",
                "This also unlocks the account, or opens a closed one."
            })
    public static final class ResetPassword extends SalesAction.WriteAction {
        @Mixin
        private CpfOption user;

        @Mixin
        private PasswordOption password;

        @Override
        protected void run() throws SalesException {
            SalesClient client = options().createLoggedInClient();
            print(
                    client.resetPassword(user.cpf, password.read(options(), "prompt.password.new")),
                    texts().formatMessage("password.done"));
        }
    }
}
