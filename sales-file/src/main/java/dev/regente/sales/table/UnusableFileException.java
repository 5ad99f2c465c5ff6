package dev.regente.sales.table;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Thrown when a file cannot be imported at all. The client and the web page turn {@link #messageKey} and
 * {@link #arguments} into a message in the user's language.
 */
public final class UnusableFileException extends IOException {
    /** The message key if neither an amount column nor a store column was recognized. */
    static final String NO_HEADER = "file-header";

    /** The message key if only the amount column is missing. */
    static final String NO_AMOUNT_COLUMN = "file-amount";

    /** The message key if only the store column is missing. */
    static final String NO_STORE_COLUMN = "file-store";

    /** The message key if no columns were recognized because each line is quoted as a whole. */
    static final String QUOTED_LINES = "file-quoted-lines";

    /** The error code if the user must name the encoding of a text. The error has the question. */
    static final String NO_ENCODING = "file-encoding";

    /** The message key if the text is not valid in the encoding that it or the user has named. */
    static final String WRONG_ENCODING = "file-encoding-wrong";

    /** The message key if two columns have headings for the same role. */
    static final String SAME_ROLE = "file-columns";

    private final String messageKey;
    private final transient List<String> arguments;
    private transient ColumnMapping columns;
    private transient List<ImportQuestion> questions = List.of();

    /**
     * Creates an error with a translatable message.
     *
     * @param messageKey the key of the message; the client's resource bundles list it as {@code problem.KEY}
     * @param arguments the arguments of the message
     */
    public UnusableFileException(String messageKey, String... arguments) {
        super(messageKey + " " + List.of(arguments));
        this.messageKey = messageKey;
        this.arguments = List.of(arguments);
    }

    /** Attaches the columns of the file, and returns this exception. */
    public UnusableFileException withColumns(ColumnMapping found) {
        columns = found;
        return this;
    }

    /** Returns the roles that were found for the {@link #headings}, if there are any. */
    public Optional<ColumnMapping> columns() {
        return Optional.ofNullable(columns);
    }

    /**
     * Returns the column headings of the file if the user can solve the problem by saying which column is the amount,
     * the store and so on. For any other problem, returns an empty list.
     */
    public List<String> headings() {
        return columns == null ? List.of() : columns.header();
    }

    /** Attaches the questions that the user must answer to make the file usable, and returns this exception. */
    public UnusableFileException withQuestions(List<ImportQuestion> found) {
        questions = List.copyOf(found);
        return this;
    }

    /** Returns this error with the question about the amount column. If it suggests an answer, that is the likeliest one. */
    public UnusableFileException withAmountQuestion(ImportQuestion question) {
        UnusableFileException error = messageKey.equals(SAME_ROLE)
                ? new UnusableFileException(
                        messageKey,
                        arguments.get(0),
                        question.choices().get(0).answers().get(0))
                : this;
        return error.withColumns(columns).withQuestions(List.of(question));
    }

    public List<ImportQuestion> questions() {
        return questions;
    }

    /** Returns whether the problem is that the amount column, the store column or both are missing. */
    public boolean isMissingColumn() {
        return List.of(NO_HEADER, NO_AMOUNT_COLUMN, NO_STORE_COLUMN).contains(messageKey);
    }

    /** Returns whether the problem is that only the amount column is missing. */
    public boolean isMissingAmountColumn() {
        return messageKey.equals(NO_AMOUNT_COLUMN);
    }

    /**
     * Returns the error code for machine-readable output. The code is the message key, except that all errors about
     * missing columns have the same code, {@code file-header}.
     */
    public String reason() {
        return isMissingColumn() || messageKey.equals(QUOTED_LINES) ? NO_HEADER : messageKey;
    }

    public String messageKey() {
        return messageKey;
    }

    public List<String> arguments() {
        return arguments;
    }
}
