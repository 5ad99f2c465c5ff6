package dev.regente.sales.client.controller;

import dev.regente.sales.table.ImportAnswers;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The options of {@code regente sales import} that say what the columns and values of a file mean. Each option answers
 * a question that the import might otherwise ask the user, such as which of two columns holds the amount. A set of
 * these options that is saved for later imports is called a layout.
 */
final class ImportAnswerOptions {
    @Option(
            names = "--column",
            paramLabel = "ROLE=COLUMN",
            description = "Say what a column of the file contains: amount=Gross reads the amount from the column Gross."
                    + " Roles: amount, unit-price (times the quantity), date, store, seller, product, note,"
                    + " payment,"
                    + " customer, id, original, order, kind, status, side, paid, voided, refunded, currency, ignore."
                    + " A column is named by its heading, or as #3.")
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--sale",
            paramLabel = "COLUMN=VALUE",
            description = "Import lines that have VALUE in COLUMN as sales. The value * matches all unrecognized"
                    + " values.")
    private List<String> sales = new ArrayList<>();

    @Option(
            names = "--return",
            paramLabel = "COLUMN=VALUE",
            description = "Import lines that have VALUE in COLUMN as returns.")
    private List<String> returns = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "COLUMN=VALUE",
            description = "Do not import lines that have VALUE in COLUMN.")
    private List<String> skipped = new ArrayList<>();

    @Option(
            names = "--store-name",
            paramLabel = "NAME=ID",
            description = "Map a store name used in the file to the id of a known store.")
    private List<String> storeNames = new ArrayList<>();

    @Option(
            names = "--once-per",
            paramLabel = "COLUMN",
            description = "For files that repeat the order total on every line of an order: count it once per order."
                    + " COLUMN is the column with the order numbers; Order=Total also reads the amount from Total.")
    private String oncePer;

    @Option(names = "--each-line", description = "Count the amount of every line, even if it repeats within an order.")
    private boolean eachLine;

    @Option(names = "--today", description = "Record the lines of a file without dates as sales of today.")
    private boolean today;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a CSV file that is not in UTF-8 or marked UTF-16, such as windows-1252.")
    private Charset encoding;

    @Option(
            names = "--guess",
            description = "Do not ask how to read an ambiguous file: ignore saved import options, and treat every"
                    + " unrecognized line as a sale. The imported total may be wrong.")
    private boolean guess;

    @Option(
            names = "--save-layout",
            description =
                    "Save these options for later imports of files with the same headings. Also works with --dry-run.")
    boolean savesLayout;

    @Option(names = "--forget-layout", description = "Delete the options saved for files with the same headings.")
    boolean forgetsLayout;

    /**
     * Converts the options to {@link ImportAnswers}.
     *
     * @throws IllegalArgumentException if the options are invalid or contradict each other; its message is meant for
     *     the user
     */
    ImportAnswers toAnswers() {
        if (eachLine && oncePer != null) {
            throw new IllegalArgumentException("--once-per and --each-line contradict each other: give one");
        }
        if (guess && savesLayout) {
            throw new IllegalArgumentException("--guess cannot be combined with --save-layout: leave out one of them");
        }
        List<String> texts = new ArrayList<>();
        columns.forEach(text -> texts.add("column=" + text));
        sales.forEach(text -> texts.add("sale=" + text));
        returns.forEach(text -> texts.add("return=" + text));
        skipped.forEach(text -> texts.add("skip=" + text));
        storeNames.forEach(text -> texts.add("store-name=" + text));
        if (oncePer != null || eachLine) {
            texts.add(eachLine ? ImportAnswers.EACH_LINE : "once-per=" + oncePer);
        }
        if (today) {
            texts.add(ImportAnswers.TODAY);
        }
        if (encoding != null) {
            texts.add(ImportAnswers.formatEncodingAnswer(encoding));
        }
        if (guess) {
            texts.add(ImportAnswers.GUESS);
        }
        return ImportAnswers.NONE.withAdded(texts);
    }
}
