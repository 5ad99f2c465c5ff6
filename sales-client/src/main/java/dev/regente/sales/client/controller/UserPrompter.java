package dev.regente.sales.client.controller;

import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.Terminal;
import dev.regente.sales.file.model.CatalogEntry;
import dev.regente.sales.table.AmountParser;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Shows messages to the user and asks questions, repeating each question until the answer is valid. Parameters whose
 * names end in "key" are keys of localized messages.
 */
final class UserPrompter {
    private final Terminal terminal;
    private final LocalizedMessages texts;
    /** A menu choice that the user typed before the menu was shown, or null. */
    private String typedAhead;

    UserPrompter(Terminal terminal, LocalizedMessages texts) {
        this.terminal = terminal;
        this.texts = texts;
    }

    /** Thrown at the end of the input, to leave all menus. */
    static class EndOfInput extends Exception {}

    /** Thrown when the user enters an empty line, to return from a question to its menu. */
    static final class BackToMenu extends EndOfInput {}

    LocalizedMessages texts() {
        return texts;
    }

    void show(String text) {
        terminal.show(text);
    }

    void showMessage(String key, Object... arguments) {
        show(texts.formatMessage(key, arguments));
    }

    /**
     * Shows the failure of an operation that changes data. If the session has ended, it rethrows the exception instead,
     * so that the calling menu can ask for a new login.
     */
    void showFailure(SalesException e) throws SalesException {
        if (e.kind() == SalesException.Kind.SESSION_ENDED) {
            throw e;
        }
        show(texts.formatFailure(e));
    }

    /** Asks for a non-empty text and returns it without leading and trailing spaces. */
    String askText(String promptKey) throws EndOfInput {
        return requireText(terminal.ask(texts.formatMessage(promptKey))).strip();
    }

    /** Asks for a password, which is neither shown nor trimmed. */
    String askPassword(String promptKey) throws EndOfInput {
        return requireText(terminal.askSecret(texts.formatMessage(promptKey)));
    }

    /** Asks twice for a new password, because the user cannot see typing errors in hidden input. */
    String askNewPassword() throws EndOfInput {
        while (true) {
            String first = askPassword("prompt.password.new");
            if (first.equals(askPassword("prompt.password.again"))) {
                return first;
            }
            showMessage("retry.password");
        }
    }

    /** Asks for a CPF and returns its eleven digits. */
    String askCpf(String promptKey) throws EndOfInput {
        return askUntilValid(
                typed -> Optional.of(typed.replaceAll("[\\s.-]", "")).filter(digits -> digits.matches("\\d{11}")),
                promptKey,
                "retry.cpf");
    }

    int askBirthYear() throws EndOfInput {
        return askUntilValid(
                typed -> Optional.of(typed)
                        .filter(text -> text.matches("\\d{4}"))
                        .map(Integer::parseInt)
                        .filter(year -> year >= 1900 && year <= 2100),
                "prompt.birth-year",
                "retry.number",
                "1900",
                "2100");
    }

    /** Asks for an amount above zero, such as 199,90 or 199.90. The server checks all other rules. */
    String askAmount(String promptKey) throws EndOfInput {
        return askUntilValid(AmountParser::normalizeUserInput, promptKey, "retry.amount");
    }

    LocalDate askDate(String promptKey) throws EndOfInput {
        return askUntilValid(LocalizedMessages::parseDate, promptKey, "retry.date");
    }

    /**
     * Repeats a question until {@code rule} can parse the answer. After an invalid answer, it shows the message {@code
     * retryKey} with the given arguments.
     */
    private <T> T askUntilValid(
            Function<String, Optional<T>> rule, String promptKey, String retryKey, Object... arguments)
            throws EndOfInput {
        while (true) {
            Optional<T> understood = rule.apply(askText(promptKey));
            if (understood.isPresent()) {
                return understood.get();
            }
            show(texts.formatMessage(retryKey, arguments) + " " + texts.formatMessage("retry.back"));
        }
    }

    /**
     * Asks whether to leave the menu. If the user types a number instead, that number is kept as the choice for the
     * next menu.
     */
    boolean confirmLeave() throws EndOfInput {
        String typed = readConfirmation("\\d{1,6}", "prompt.leave");
        typedAhead = typed.matches("\\d+") ? typed : null;
        return typedAhead == null && isYes(typed);
    }

    boolean confirm(String promptKey, Object... arguments) throws EndOfInput {
        return isYes(readConfirmation("", promptKey, arguments));
    }

    private boolean isYes(String typed) {
        return typed.equalsIgnoreCase(texts.formatMessage("answer.yes"));
    }

    /**
     * Repeats a question until the user answers yes or no, or types a text that matches the regular expression {@code
     * other}.
     */
    private String readConfirmation(String other, String promptKey, Object... arguments) throws EndOfInput {
        while (true) {
            String typed = readLine(texts.formatMessage(promptKey, arguments));
            if (isYes(typed)
                    || typed.equalsIgnoreCase(texts.formatMessage("answer.no"))
                    || (!typed.isEmpty() && typed.matches(other))) {
                return typed;
            }
            showMessage("retry.yes-no");
        }
    }

    /** Shows a numbered menu and returns the chosen entry, or empty if the user types 0. */
    Optional<CatalogEntry> chooseFromMenu(String titleKey, List<CatalogEntry> places) throws EndOfInput {
        showMessage(titleKey);
        for (int i = 0; i < places.size(); i++) {
            CatalogEntry place = places.get(i);
            boolean hasNamesake = places.stream()
                            .filter(each -> each.name().equals(place.name()))
                            .count()
                    > 1;
            show(String.format("%4d) %s%s", i + 1, place.name(), hasNamesake ? " (" + place.id() + ")" : ""));
        }
        showMessage("menu.leave");
        while (true) {
            String typed = typedAhead != null ? typedAhead : readLine(texts.formatMessage("prompt.choice"));
            typedAhead = null;
            if (typed.matches("\\d{1,6}") && Integer.parseInt(typed) <= places.size()) {
                int number = Integer.parseInt(typed);
                return number == 0 ? Optional.empty() : Optional.of(places.get(number - 1));
            }
            showMessage("retry.choice", places.size());
        }
    }

    /** Asks for the role of a new account. Returns empty if the user types 0 to cancel. */
    Optional<CatalogEntry> chooseRole() throws EndOfInput {
        return chooseFromMenu(
                "prompt.role",
                List.of(
                        new CatalogEntry("seller", texts.formatMessage("register.seller")),
                        new CatalogEntry("manager", texts.formatMessage("register.manager"))));
    }

    private static String requireText(Optional<String> typed) throws EndOfInput {
        String line = typed.orElseThrow(EndOfInput::new);
        if (line.isBlank()) {
            throw new BackToMenu();
        }
        return line;
    }

    private String readLine(String prompt) throws EndOfInput {
        return terminal.ask(prompt).orElseThrow(EndOfInput::new).strip();
    }
}
