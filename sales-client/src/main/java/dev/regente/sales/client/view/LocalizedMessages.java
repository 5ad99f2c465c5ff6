package dev.regente.sales.client.view;

import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.file.model.BadLine;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.ShopCurrency;
import java.math.BigDecimal;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.MessageFormat;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The messages and number formats for users, in Portuguese or English. Thread-safe. */
public final class LocalizedMessages {
    private static final Pattern COLUMN_OPTION = Pattern.compile("(?<=--column )\"([a-z-]+=)\\{([0-9])}\"");

    private final Locale locale;
    private final Supplier<Currency> currency;
    private final ResourceBundle bundle;

    /** Selects Portuguese for a Portuguese locale and English for any other. */
    public LocalizedMessages(Locale wanted) {
        this(wanted, () -> ShopCurrency.DEFAULT);
    }

    /** Creates messages for a shop whose currency is known only when its servers have answered. */
    public LocalizedMessages(Locale wanted, Supplier<Currency> currency) {
        this.currency = currency;
        boolean portuguese = wanted.getLanguage().equals("pt");
        locale = portuguese ? Locale.forLanguageTag("pt-BR") : Locale.ENGLISH;
        // Disable the fallback locale; otherwise the system's default language would be used in place of English.
        ResourceBundle.Control exact =
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
        bundle = ResourceBundle.getBundle("dev.regente.sales.client.view.messages", locale, exact);
    }

    public Locale locale() {
        return locale;
    }

    /** Formats the message with the given key and arguments. A heading in a {@code --column} option is quoted for the shell. */
    public String formatMessage(String key, Object... arguments) {
        List<Object> values = new ArrayList<>(Arrays.asList(arguments));
        String pattern = COLUMN_OPTION.matcher(bundle.getString(key)).replaceAll(option -> {
            values.add(QuestionView.quote(option.group(1) + arguments[Integer.parseInt(option.group(2))]));
            return "{" + (values.size() - 1) + "}";
        });
        return new MessageFormat(pattern, locale).format(values.toArray());
    }

    /**
     * Formats a one-line message for the failure of an operation that changes data: whether it may have been carried
     * out, and why it failed.
     */
    public String formatFailure(SalesException e) {
        return formatFailure(e.outcome(), e);
    }

    /**
     * Formats a failure like {@link #formatFailure(SalesException)}, but reports the given outcome instead of the
     * exception's.
     */
    public String formatFailure(FailureOutcome outcome, SalesException e) {
        return formatMessage(
                outcome == FailureOutcome.NOT_DONE ? "outcome.not-done" : "outcome.unknown", formatReason(e));
    }

    /**
     * Formats the reason for a failure, without saying whether the operation may have been carried out. This is enough
     * for operations that change no data. The server's English message is used if there is no translation for the
     * reason.
     */
    public String formatReason(SalesException e) {
        Object[] arguments = e.arguments().toArray();
        String known = "problem." + e.reason();
        if (!e.reason().isEmpty() && arguments.length > 0 && bundle.containsKey(known)) {
            arguments[arguments.length - 1] = bundle.getString(known);
        }
        boolean isTimeout =
                e.kind() == SalesException.Kind.DEADLINE && e.reason().equals(SalesException.TIMEOUT);
        return formatMessage(isTimeout ? "error.timeout" : "error." + e.kind().name(), arguments);
    }

    /**
     * Formats the number of an invalid line of an imported file and what is wrong with that line, translated if a
     * translation exists.
     */
    public String formatBadLine(BadLine bad) {
        boolean translated = !bad.value().isEmpty() && bundle.containsKey("problem." + bad.reason());
        String words = translateProblem(bad.reason(), bad.detail());
        return formatMessage("import.line", bad.line(), translated ? "'" + bad.value() + "': " + words : words);
    }

    /**
     * Returns the translated message for the error code {@code reason}, or the fallback text {@code english} if there
     * is no translation.
     */
    public String translateProblem(String reason, String english, Object... arguments) {
        String known = "problem." + reason;
        if (!bundle.containsKey(known)) {
            return english;
        }
        return arguments.length == 0 ? bundle.getString(known) : formatMessage(known, arguments);
    }

    /** Returns the message for a kind of election event, or the kind itself if it has no message. */
    public String formatElectionEvent(String kind, Object... arguments) {
        String key = "watch." + kind;
        return bundle.containsKey(key) ? formatMessage(key, arguments) : kind;
    }

    /** Formats an amount such as {@code 1670.00}; any other text is returned unchanged. */
    public String formatMoney(String amount) {
        try {
            DecimalFormat format = new DecimalFormat("#,##0.00", DecimalFormatSymbols.getInstance(locale));
            return currency.get().getSymbol(locale) + " " + format.format(new BigDecimal(amount));
        } catch (NumberFormatException e) {
            return amount;
        }
    }

    /** Formats a date such as {@code 2023-01-31} for the selected language; any other text is returned unchanged. */
    public String formatDate(String iso) {
        return isPortuguese() ? iso.replaceFirst("^(\\d{4})-(\\d{2})-(\\d{2})", "$3/$2/$1") : iso;
    }

    /** Formats a month such as {@code 2023-01} for the selected language; any other text is returned unchanged. */
    public String formatMonth(String iso) {
        if (!isPortuguese() || !iso.matches("\\d{4}-(0[1-9]|1[0-2])")) {
            return iso;
        }
        YearMonth month = YearMonth.parse(iso);
        String name = month.getMonth().getDisplayName(TextStyle.SHORT, locale).replace(".", "");
        return name + "/" + month.getYear();
    }

    private boolean isPortuguese() {
        return !locale.equals(Locale.ENGLISH);
    }

    /**
     * Parses a date as people type it, such as 31/01/2023, 1/3/27 or 2023-01-31. Returns empty for any other text and
     * for dates that do not exist.
     */
    public static Optional<LocalDate> parseDate(String typed) {
        return ParsedDate.parse(typed).flatMap(days -> days.resolve(ParsedDate.Order.DAY_FIRST));
    }
}
