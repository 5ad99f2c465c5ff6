package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Days;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A file of sales as shops, tills, web shops and spreadsheets save it: separated text or an Excel workbook. One line has the headings;
 * there may be titles above it and totals below the sales. The file is read line by line, twice: {@link #check} detects the formats of
 * dates and amounts, {@link #read} returns the sales with their ids. Not thread-safe.
 *
 * <p>A sale without an id gets one that is generated from the digest of all lines and its position among them. Importing the same file
 * again gives the same ids, so that an interrupted import can simply be repeated. Changes that a spreadsheet makes when it saves the file
 * again (line breaks, quotes, a byte-order mark, the format of a date or an amount) do not change the ids.
 */
public final class SalesFile {
    /** The reason of an {@link UnusableFile} that the user can resolve with {@link Hints#order}. */
    public static final String DAYS_UNCLEAR = "file-days-unclear";

    /** The reason of an {@link UnusableFile} with an id that several lines have: {@link Hints#ignoring} the column resolves it. */
    public static final String IDS_REPEATED = "file-ids-repeated";

    /** The reason of an {@link UnusableFile} whose ids belong to sales of another file. They may be the same sales or others. */
    public static final String IDS_USED = "file-ids-used";

    /** The reason of an {@link UnusableFile} with {@link Doubt}s, which {@link Hints#answers} settle. */
    public static final String IN_DOUBT = "file-doubt";

    /** The reason of an {@link UnusableFile} whose sum is not the one that the user expects. */
    public static final String OTHER_TOTAL = "file-total";

    /** The lines from which to guess the formats, so that one reading of a long file usually confirms them. */
    private static final int SAMPLE_LINES = 200;

    /** How often to read a file to detect its formats; two or three times are enough for all known files. */
    private static final int MAX_ATTEMPTS = 10;

    private static final int MAX_UNUSED = 12;

    private final TableFile file;
    private final Hints hints;
    private final Catalog catalog;
    private FileFormat format = FileFormat.DEFAULT;
    private final AnswerTrials trials;
    private Survey survey;
    private OwnIds ownIds;
    private List<Doubt> doubts = List.of();
    private List<Breakdown> breakdowns = List.of();

    /** The readings of the headings that may give the ids, and what each found; empty until the file has been checked. */
    private List<FileIdentity> identities = List.of();

    private FileIdentity identity;
    /** The digest that gives the ids of the sales. */
    private String digest;

    /** The sales by the values of a column that has few, and no known meaning. */
    public record Breakdown(String column, List<Doubt.Choice> values) {}

    /**
     * A sale and its line number, counted from one. Null stands for a value that is not given.
     *
     * @param id the id from the file, or a generated one
     * @param date in ISO format, or null for the current date of the server
     * @param seller the seller, or null for the importing user
     * @param text the line as it is in the file
     * @param details what few sales have
     */
    public record Row(
            int line,
            String id,
            String store,
            String amount,
            String date,
            String seller,
            String product,
            String note,
            String text,
            SaleDetails details) {
        /** Returns this sale with another id. */
        public Row withId(String other) {
            return new Row(line, other, store, amount, date, seller, product, note, text, details);
        }

        /** Returns this sale without the text of its line, which may be long. */
        public Row withoutText() {
            return new Row(line, id, store, amount, date, seller, product, note, "", details);
        }

        /** Returns this sale without payment and customer. */
        public Row withoutDetails() {
            SaleDetails less = new SaleDetails(details.returned(), details.original(), null, null);
            return new Row(line, id, store, amount, date, seller, product, note, text, less);
        }

        /** Whether this sale has a payment method or a customer. */
        public boolean hasDetails() {
            return details.payment() != null || details.customer() != null;
        }
    }

    /**
     * What the user says about a file. Null stands for a value to detect from the file.
     *
     * @param sheet the sheet of a workbook, by name or number
     * @param encoding the encoding of text
     * @param order the order of day and month in 02/11/2026
     * @param store the store of lines without one
     * @param seller the seller of lines without one
     * @param zone the time zone of the shop
     * @param renamed other names for some headings, which decide what their columns mean; unlike answers, they change generated ids
     * @param answers the roles of columns and the meanings of values
     */
    public record Hints(
            String sheet,
            Charset encoding,
            Days.Order order,
            String store,
            String seller,
            ZoneId zone,
            Map<String, String> renamed,
            Answers answers) {
        /** No hints: everything is detected from the file. */
        public static final Hints NONE = new Hints(null, null, null, null, null);

        /** Creates hints for a file of this machine. */
        public Hints(String sheet, Charset encoding, Days.Order order, String store, String seller) {
            this(sheet, encoding, order, store, seller, ZoneId.systemDefault(), Map.of(), Answers.NONE);
        }

        /** Returns these hints with other answers. */
        public Hints with(Answers given) {
            return new Hints(sheet, encoding, order, store, seller, zone, renamed, given);
        }

        Hints withStore(String id) {
            return new Hints(sheet, encoding, order, id, seller, zone, renamed, answers);
        }

        /** Returns these hints without the column of this heading. */
        public Hints ignoring(String heading) {
            Map<String, String> names = new HashMap<>(renamed);
            names.put(heading, "");
            return new Hints(sheet, encoding, order, store, seller, zone, names, answers);
        }
    }

    /**
     * Receives the content of a file, line by line.
     *
     * @param <E> thrown to stop reading
     */
    public interface Visitor<E extends Exception> {
        /** Called for each sale. */
        void sale(Row row) throws E;

        /** Called for each line that is not a valid sale. */
        default void bad(BadLine line) throws E {}

        /**
         * Called with information for the user on how the file was read.
         *
         * @param word the key of the message
         * @param arguments the arguments of the message
         */
        default void note(String word, Object... arguments) {}
    }

    private SalesFile(FileContent content, TableFile file, Hints hints, Catalog catalog) {
        trials = new AnswerTrials(content, hints, catalog);
        this.file = file;
        this.hints = hints;
        this.catalog = catalog;
    }

    /**
     * Opens a file and detects its headings. A shop with one store needs no column for it.
     *
     * @throws UnusableFile if the file has no sales
     */
    public static SalesFile open(Path path, Hints hints, Catalog catalog) throws IOException {
        return open(FileContent.of(path), hints, catalog);
    }

    /** Opens a file as {@link #open(Path, Hints, Catalog)} does. */
    public static SalesFile open(FileContent content, Hints hints, Catalog catalog) throws IOException {
        try {
            return openTable(content, hints, catalog);
        } catch (UnusableFile e) {
            if (e.reason().equals("file-header")
                    && hints.store() == null
                    && catalog.onlyStore().isPresent()) {
                return open(content, hints.withStore(catalog.onlyStore().get()), catalog);
            }
            throw e.reason().equals("file-header")
                    ? e.withDoubts(new AnswerTrials(content, hints, catalog).amountAmong(e.headings()))
                    : e;
        }
    }

    static SalesFile openTable(FileContent content, Hints hints, Catalog catalog) throws IOException {
        EnumSet<Field> needed =
                hints.store() == null ? EnumSet.of(Field.STORE, Field.AMOUNT) : EnumSet.of(Field.AMOUNT);
        TableFile file =
                new TableFile(content, needed, hints.sheet(), hints.encoding(), hints.renamed(), hints.answers());
        if (catalog.needsSeller() && hints.seller() == null && !file.columns().has(Field.SELLER)) {
            throw new UnusableFile("file-seller").withHeadings(file.columns().header());
        }
        return new SalesFile(content, file, hints, catalog);
    }

    /**
     * Reads the file to detect its formats and its {@link #doubts}. The ids of its sales are not known yet, and null.
     *
     * @param visitors creates a visitor for each attempt: the file is read again if its end shows that another format is right
     * @return the visitor of the last attempt
     */
    public <V extends Visitor<RuntimeException>> V check(Supplier<V> visitors) throws IOException {
        Reading<V> last = detectFormat(file.columnsForIds(), visitors);
        conclude(last.pass());
        addNotes(last.visitor());
        return last.visitor();
    }

    /** Reads the file as {@link #check} does, but finds no doubts and no ids. */
    <V extends Visitor<RuntimeException>> V sum(Supplier<V> visitors) throws IOException {
        return detectFormat(List.of(), visitors).visitor();
    }

    private record Reading<V>(FilePass<?> pass, V visitor) {}

    private <V extends Visitor<RuntimeException>> Reading<V> detectFormat(List<Columns> idColumns, Supplier<V> visitors)
            throws IOException {
        format = guessFormat();
        Money.Decimals detected = Money.Decimals.UNKNOWN;
        for (int attempt = 1; ; attempt++) {
            V visitor = visitors.get();
            FilePass<RuntimeException> pass = new FilePass<>(file, hints, catalog, format, idColumns, null, visitor);
            FileFormat better = pass.run(Integer.MAX_VALUE);
            if (better.decimals() == Money.Decimals.UNKNOWN) {
                // only a total may have shown the decimal separator; the next attempt leaves that line out
                better = better.with(detected);
            }
            detected = better.decimals();
            if (better.equals(format) || attempt == MAX_ATTEMPTS) {
                return new Reading<>(pass, visitor);
            }
            format = better;
        }
    }

    private FileFormat guessFormat() throws IOException {
        try {
            FileFormat sample = new FilePass<RuntimeException>(file, hints, catalog, format, List.of(), null, row -> {})
                    .run(file.headerLine() + SAMPLE_LINES);
            return new FileFormat(
                    sample.order(),
                    sample.dated(),
                    format.carried(),
                    sample.decimals() == Money.Decimals.UNKNOWN ? format.decimals() : sample.decimals(),
                    sample.fields(),
                    sample.paymentKinds(),
                    format.repeatedTables(),
                    sample.moneyOut(),
                    format.orders());
        } catch (UnusableFile e) {
            return format; // the whole file decides
        }
    }

    private void conclude(FilePass<?> pass) throws IOException {
        survey = pass.survey();
        if (file.columns().isAmountUnclear() && !survey.amounts().areHeadingsSettled(trials)) {
            throw file.columns()
                    .refusal()
                    .orElseThrow()
                    .withDoubts(List.of(survey.amounts().question(trials)));
        }
        ownIds = pass.ownIds();
        if (ownIds.repeated() != null) {
            throw unclearIds(IDS_REPEATED, ownIds.repeated());
        }
        doubts = hints.answers().isGuessing() ? List.of() : survey.doubts(trials);
        breakdowns = survey.breakdowns();
        identities = pass.identities();
        use(identities.get(0));
    }

    private void use(FileIdentity chosen) {
        identity = chosen;
        digest = chosen.digests().sales();
    }

    /** Returns the questions about the file that {@link #check} found. */
    public List<Doubt> doubts() {
        return doubts;
    }

    /** Returns the sums by the values of columns that have few, and gave no reason for doubt. */
    public List<Breakdown> breakdowns() {
        return breakdowns;
    }

    /** Returns those of these answers that change no sale of this file. Reads the file once more for each. */
    public List<String> answersWithoutEffect(Answers given) throws IOException {
        return trials.withoutEffect(given.texts());
    }

    /** Throws if a doubt stops the import. */
    public void requireCertain() throws UnusableFile {
        if (doubts.stream().anyMatch(Doubt::stops)) {
            throw new UnusableFile(IN_DOUBT)
                    .withHeadings(file.columns().header())
                    .withDoubts(doubts);
        }
    }

    /**
     * Throws unless the sum that {@link #check} found is the shop's own total; its doubt shows what would explain the difference.
     *
     * @param expected null to accept any sum
     */
    public void requireTotal(BigDecimal expected) throws IOException {
        if (expected != null && expected.compareTo(survey.total()) != 0) {
            List<Doubt> found = new ArrayList<>(doubts);
            List<Doubt.Choice> causes = survey.explain(expected, trials);
            if (!causes.isEmpty()) {
                found.add(new Doubt(Doubt.Kind.TOTAL, file.columns().heading(Field.AMOUNT), true, causes));
            }
            throw new UnusableFile(
                            OTHER_TOTAL,
                            survey.total().toPlainString(),
                            expected.toPlainString(),
                            survey.total().subtract(expected).abs().toPlainString())
                    .withHeadings(file.columns().header())
                    .withDoubts(found);
        }
    }

    private UnusableFile unclearIds(String reason, String id) {
        Columns columns = file.columns();
        return new UnusableFile(reason, columns.heading(Field.ID), id).withHeadings(columns.header());
    }

    private void addNotes(Visitor<?> visitor) {
        file.chosenSheet().ifPresent(sheet -> visitor.note("sheet", sheet));
        if (file.summaryLine() > 0) {
            visitor.note("summary", file.summaryLine(), file.headerLine());
        }
        if (format.carried()) {
            visitor.note("carried");
        }
        if (!format.dated()) {
            visitor.note("today");
        }
        if (format.order() == Days.Order.MONTH_FIRST) {
            visitor.note("month-first");
        }
        survey.amounts().unused().stream()
                .limit(MAX_UNUSED)
                .forEach(column -> visitor.note("not-counted", column.text(), column.sum()));
    }

    /**
     * Reads the file in the formats that {@link #check} detected.
     *
     * @throws UnusableFile before the first line, if a doubt stops the import
     */
    public <E extends Exception> void read(Visitor<E> visitor) throws IOException, E {
        requireCertain();
        new FilePass<>(file, hints, catalog, format, List.of(), identity.ids(digest), visitor).run(Integer.MAX_VALUE);
    }

    /** Whether an id was generated here and not read from a file. */
    public static boolean isGenerated(String id) {
        return FileIdentity.isGenerated(id);
    }

    /** Returns the id of the import of this file: the same for the same content. */
    public UUID id() {
        FileIdentity.Digests digests = identity.digests();
        return UUID.nameUUIDFromBytes(
                (digest.equals(digests.sales()) ? digests.all() : digest + ":own").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Decides which ids the sales get, from what the servers have. If they have sales with the generated ids from another file, such as that
     * of another till with the same prices, this file gets other ones: ids do not depend on receipts and times.
     *
     * @param name the file name to show to users
     * @return whether this file was imported before, perhaps in part
     */
    <E extends Exception> boolean chooseIds(RecordedSales<E> recorded, String name) throws E {
        for (FileIdentity each : identities) {
            use(each);
            if (chooseDigest(recorded, name)) {
                return true;
            }
        }
        if (identities.size() > 1) {
            use(identities.get(0));
            chooseDigest(recorded, name);
        }
        return false;
    }

    private <E extends Exception> boolean chooseDigest(RecordedSales<E> recorded, String name) throws E {
        FileIdentity.Digests digests = identity.digests();
        String firstPlace = identity.firstPlace();
        if (isImported(recorded, name)) {
            return true;
        }
        if (firstPlace != null
                && !digests.all().equals(digests.sales())
                && recorded.hasSale(FileIdentity.id(digests.sales(), firstPlace))) {
            digest = digests.all();
            return recorded.importedFile(id()).isPresent();
        }
        return false;
    }

    private <E extends Exception> boolean isImported(RecordedSales<E> recorded, String name) throws E {
        if (recorded.importedFile(id()).isPresent()) {
            return true;
        }
        FileIdentity.Digests digests = identity.digests();
        // release 0.2 gave the same id to the imports of two tills with the same sales; only the name tells them apart
        UUID older = UUID.nameUUIDFromBytes(digests.sales().getBytes(StandardCharsets.UTF_8));
        return !digests.all().equals(digests.sales())
                && recorded.importedFile(older)
                        .filter(file -> file.isEmpty() || file.equals(name))
                        .isPresent();
    }

    /**
     * Stops if an id of this file belongs to a sale that came from elsewhere: each till may count its own ids.
     *
     * @param found such an id, or null to ask the servers for the first ones
     */
    <E extends Exception> void checkIds(RecordedSales<E> recorded, String found) throws E, UnusableFile {
        String used = found;
        for (String id : ownIds.counters()) {
            used = used == null && recorded.hasSale(id) ? id : used;
        }
        if (used != null) {
            throw unclearIds(IDS_USED, used);
        }
    }

    /** Returns the columns and what they mean. */
    public Columns columns() {
        return file.columns();
    }

    /** Returns the table, with its sheets and the line of its headings. */
    public TableFile table() {
        return file;
    }

    /** Passes the generated id of each line to {@code ids}; lines with an id of their own do not use it. */
    void forEachId(Consumer<String> ids) {
        identity.positions().forEach(place -> ids.accept(FileIdentity.id(digest, place)));
    }
}
