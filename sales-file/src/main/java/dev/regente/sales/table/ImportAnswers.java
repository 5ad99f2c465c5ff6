package dev.regente.sales.table;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The import options with which a user answers questions about the columns and values of a file. Each answer is written
 * like an option of the {@code import} command without the dashes, as in {@code column=amount=Gross}, {@code
 * skip=Type=Transfer} or {@code each-line}. The command line, the web pages and the files of saved import options all
 * use this form. A later answer replaces an earlier one to the same question. Immutable.
 */
public final class ImportAnswers {
    /** No answers. */
    public static final ImportAnswers NONE = new ImportAnswers(Map.of());

    /** A wildcard for all values of a column that the importer does not recognize and that no other answer names. */
    public static final String OTHER_VALUES = "*";

    /** The answer that makes an amount count on every line, even if it repeats under one order number. */
    public static final String EACH_LINE = "each-line";

    /**
     * The answer that turns off all questions. The import then treats every line as a sale, unless it recognizes the
     * line as something else.
     */
    public static final String GUESS = "guess";

    /** The answer that the lines of a file without dates are sales of the day on which it is imported. */
    public static final String TODAY = "today";

    private static final String ENCODING = "encoding";
    private static final int MAX_ANSWERS = 500;
    private static final int MAX_LENGTH = 100;
    private static final String IGNORE = "ignore";
    private static final String UNIT_PRICE = "unit-price";
    private static final String ORDERS = "orders";
    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\p{Z}\\p{Cc}\\p{Cf}]+");

    /**
     * How to treat the lines that have a certain cell value: as sales, as returns, or by skipping them. If several
     * answers apply to one line, {@code SKIP} takes precedence over {@code RETURN}, and {@code RETURN} over {@code
     * SALE}.
     */
    public enum Meaning {
        SALE,
        RETURN,
        SKIP;

        /** Returns the answer that gives this meaning to {@code value} in {@code column}. */
        public String formatAnswer(String column, String value) {
            return name().toLowerCase(Locale.ROOT) + "=" + column + "=" + value;
        }
    }

    /**
     * The role (amount, date and so on) that the user assigned to a column.
     *
     * @param role the role, or null if the column is to be ignored
     * @param isUnitPrice whether the amount of a line is this column times its quantity
     */
    record Column(String label, SaleField role, boolean isUnitPrice) {}

    /** Maps a store name in the file to the id of a store. */
    private record StoreName(String name, String store) {}

    /**
     * The user's answer that the lines with {@code value} in {@code column} are to be treated as {@code meaning} says.
     */
    public record Value(String column, String value, Meaning meaning) {}

    /**
     * An answer as text and in parsed form.
     *
     * @param content a {@link Column}, a {@link Value}, a {@link StoreName}, or the argument of any other answer
     */
    private record Answer(String text, Object content) {}

    private final Map<String, Answer> byQuestion;

    private ImportAnswers(Map<String, Answer> byQuestion) {
        this.byQuestion = byQuestion;
    }

    /**
     * Returns a copy with the answers in {@code texts} added.
     *
     * @throws IllegalArgumentException with a message for users, if a text is not a valid answer
     */
    public ImportAnswers withAdded(List<String> texts) {
        Map<String, Answer> all = new LinkedHashMap<>(byQuestion);
        for (String text : texts) {
            parseAndAddAnswer(text, all);
            if (all.size() > MAX_ANSWERS) {
                throw new IllegalArgumentException("too many import options: at most " + MAX_ANSWERS + " are allowed");
            }
        }
        return new ImportAnswers(all);
    }

    /** Returns a copy without the answer that has the given text. */
    public ImportAnswers without(String text) {
        Map<String, Answer> rest = new LinkedHashMap<>(byQuestion);
        rest.values().removeIf(answer -> answer.text().equals(text));
        return new ImportAnswers(rest);
    }

    private static void parseAndAddAnswer(String text, Map<String, Answer> all) {
        String[] parts = text.split("=", 3);
        String argument = text.substring(Math.min(text.length(), parts[0].length() + 1));
        switch (parts[0]) {
            case "column" -> {
                requireValidSyntax(parts.length == 3, text, "ROLE=COLUMN, as in amount=Gross");
                boolean isUnitPrice = parts[1].equals(UNIT_PRICE);
                SaleField role = isUnitPrice ? SaleField.AMOUNT : parseRole(parts[1]);
                if (role != null && !ColumnMapping.allowsSeveralColumns(role)) {
                    all.values().removeIf(old -> old.content() instanceof Column column && column.role() == role);
                }
                all.put(
                        "column " + toComparisonKey(parts[2]),
                        new Answer(text, new Column(parts[2], role, isUnitPrice)));
            }
            case "sale", "return", "skip" -> {
                requireValidSyntax(parts.length == 3, text, "COLUMN=VALUE, as in Type=Transfer");
                Value value = new Value(
                        parts[1], toComparisonKey(parts[2]), Meaning.valueOf(parts[0].toUpperCase(Locale.ROOT)));
                all.put("value " + toComparisonKey(parts[1]) + "=" + value.value(), new Answer(text, value));
            }
            case "store-name" -> {
                int equals = argument.lastIndexOf('=');
                requireValidSyntax(
                        equals > 0,
                        text,
                        "NAME=ID, where NAME is a store name in the file and ID is the id of a known store");
                StoreName store =
                        new StoreName(toComparisonKey(argument.substring(0, equals)), argument.substring(equals + 1));
                all.put("store " + store.name(), new Answer(text, store));
            }
            case "once-per" -> {
                requireValidSyntax(!argument.isBlank(), text, "the heading of the column that holds the order numbers");
                if (parts.length == 3 && !parts[1].isBlank() && !parts[2].isBlank()) {
                    // "once-per=Order=Total" also chooses the amount column
                    parseAndAddAnswer(formatColumnRoleAnswer(SaleField.AMOUNT, parts[2]), all);
                    parseAndAddAnswer("once-per=" + parts[1], all);
                } else {
                    all.put(ORDERS, new Answer(text, argument));
                }
            }
            case EACH_LINE -> all.put(ORDERS, new Answer(EACH_LINE, ""));
            case "currency" -> {
                // Layouts that were saved before 0.15 may have this answer. The servers now name the currency.
            }
            case "day-first", "month-first" -> all.put("days", new Answer(parts[0], parts[0]));
            case ENCODING -> {
                requireValidSyntax(
                        argument.matches("\\p{Alnum}[\\w.:+-]*") && Charset.isSupported(argument),
                        text,
                        "an encoding, such as windows-1252");
                all.put(ENCODING, new Answer(text, argument));
            }
            case GUESS, TODAY -> all.put(parts[0], new Answer(parts[0], ""));
            default -> throw new IllegalArgumentException("'" + toDisplayText(text) + "' is not a known import option");
        }
    }

    private static void requireValidSyntax(boolean condition, String text, String form) {
        if (!condition) {
            throw new IllegalArgumentException("--" + toDisplayText(text).replaceFirst("=", " ") + ": give " + form);
        }
    }

    private static SaleField parseRole(String name) {
        for (SaleField field : SaleField.values()) {
            if (field.name().equalsIgnoreCase(name)) {
                return field;
            }
        }
        if (name.equals(IGNORE)) {
            return null;
        }
        String roles =
                Arrays.stream(SaleField.values()).map(ImportAnswers::roleName).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("'" + toDisplayText(name) + "' is not a column role; use one of " + roles
                + ", " + UNIT_PRICE + ", " + IGNORE);
    }

    private static String roleName(SaleField role) {
        return role == null ? IGNORE : role.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the text of the answer that assigns a role to the column {@code label}. If {@code role} is null, the
     * answer tells the import to ignore the column.
     */
    public static String formatColumnRoleAnswer(SaleField role, String label) {
        return "column=" + roleName(role) + "=" + label;
    }

    /**
     * Returns the answer that marks the column {@code label} as unit prices, which are multiplied by the quantity of
     * each line.
     */
    public static String formatUnitPriceAnswer(String label) {
        return "column=" + UNIT_PRICE + "=" + label;
    }

    public static String formatEncodingAnswer(Charset encoding) {
        return ENCODING + "=" + encoding.name();
    }

    /** Returns the store to which the user mapped a name in the file, or the name itself if there is no mapping. */
    public String resolveStore(String name) {
        Answer answer = byQuestion.get("store " + toComparisonKey(name));
        return answer == null ? name : ((StoreName) answer.content()).store();
    }

    /** Returns a heading or value as one short line, the form used in messages and answers. */
    public static String toDisplayText(String text) {
        String line = WHITESPACE
                .matcher(TextNormalizer.truncate(text))
                .replaceAll(" ")
                .strip();
        boolean isLong = line.codePointCount(0, line.length()) > MAX_LENGTH;
        return isLong
                ? line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH)).strip()
                : line;
    }

    /** Returns the form in which headings and values are compared: case, accents and spacing do not matter. */
    public static String toComparisonKey(String text) {
        return TextNormalizer.normalize(toDisplayText(text));
    }

    /** Returns the answers as texts, which {@link #withAdded} can parse again. */
    public List<String> toTexts() {
        return byQuestion.values().stream().map(Answer::text).toList();
    }

    List<Column> columnRoles() {
        return findAnswersOfType(Column.class);
    }

    /** Returns whether an answer gives a role to the column at {@code index}, or says to ignore it. */
    public boolean hasRoleFor(List<String> header, int index) {
        return columnRoles().stream().anyMatch(column -> ColumnLabels.findColumnIndex(header, column.label()) == index);
    }

    /** Returns whether an answer gives this role to some column. */
    public boolean assignsRole(SaleField role) {
        return columnRoles().stream().anyMatch(column -> column.role() == role);
    }

    /** Returns the answers about cell values. Each value is in the form of a {@link #toComparisonKey}. */
    public List<Value> valueMeanings() {
        return findAnswersOfType(Value.class);
    }

    private <T> List<T> findAnswersOfType(Class<T> kind) {
        return byQuestion.values().stream()
                .map(Answer::content)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private Optional<String> findArgument(String question) {
        return Optional.ofNullable(byQuestion.get(question)).map(answer -> (String) answer.content());
    }

    /** Returns whether the user said how to count an amount that repeats under one order number. */
    public boolean hasOrderAnswer() {
        return byQuestion.containsKey(ORDERS);
    }

    /** Returns the order number column given with {@code --once-per}. */
    public Optional<String> orderNumberColumn() {
        return findArgument(ORDERS).filter(column -> !column.isEmpty());
    }

    /** Returns whether the day or the month comes first in dates, or empty if the user did not say. */
    public Optional<ParsedDate.Order> dateOrder() {
        return findArgument("days")
                .map(text -> text.equals("day-first") ? ParsedDate.Order.DAY_FIRST : ParsedDate.Order.MONTH_FIRST);
    }

    /** Returns the encoding that the user gave for texts that are not in Unicode. */
    public Optional<Charset> encoding() {
        return findArgument(ENCODING).map(Charset::forName);
    }

    /** Returns whether the user gave the answer {@link #TODAY}. */
    public boolean allowsToday() {
        return byQuestion.containsKey(TODAY);
    }

    /** Returns whether the user turned off all questions with the answer {@link #GUESS}. */
    public boolean skipsQuestions() {
        return byQuestion.containsKey(GUESS);
    }
}
