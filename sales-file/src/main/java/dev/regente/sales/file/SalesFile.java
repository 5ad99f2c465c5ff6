package dev.regente.sales.file;

import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.id.SuppliedIdTracker;
import dev.regente.sales.file.model.ColumnBreakdown;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleVisitor;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.file.parse.FileFormat;
import dev.regente.sales.file.parse.FormatDetector;
import dev.regente.sales.file.question.AmbiguityDetector;
import dev.regente.sales.file.question.AmountColumnDetector;
import dev.regente.sales.file.question.OptionPreview;
import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.FileContent;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.UnusableFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A file of sales to import, as saved by a {@linkplain dev.regente.sales.file till}, a web shop or a spreadsheet. It is
 * either a text file with separators, such as CSV, or an Excel workbook. One line has the column headings; there may be
 * titles above that line, and totals below the sales. Not thread-safe.
 *
 * <p>The file is read line by line, in two steps. First {@link #checkAndDetectFormat} detects the formats of dates and amounts. Then
 * {@link #readSales} passes the sales, with their ids, to a visitor.
 *
 * <p>If the file gives no id for a sale, an id is generated from a digest (hash) of all lines and from the position of
 * the sale's line. Importing the same file again gives the same ids, so an interrupted import can simply be repeated.
 * The ids also stay the same if a spreadsheet saves the file again and changes only line breaks, quotes, the byte-order
 * mark, or the format of dates or amounts.
 *
 * <p>With times in UTC, lines within three hours of the shop's midnight stay one order, which gets the day of its first
 * line; a note says so. One case is doubtful: a line of a later day that repeats an order's number and total beside a
 * refund. It may be the refund of that order, so the import asks.
 */
public final class SalesFile {
    /**
     * The error code for a file whose dates could be day-first or month-first. The user can resolve it with
     * {@link ImportOptions#order}.
     */
    public static final String DAYS_UNCLEAR = FormatDetector.DAYS_UNCLEAR;

    /**
     * The error code for a file in which several lines have the same id. The user can resolve it by ignoring the id
     * column; see {@link ImportOptions#withIgnoredColumn}.
     */
    public static final String IDS_REPEATED = "file-ids-repeated";

    /** The error code for a file whose ids are already used by recorded sales from another source. */
    public static final String IDS_USED = "file-ids-used";

    /** The error code for a file whose title or heading says that its amounts are not in the shop's currency. */
    private static final String OTHER_CURRENCY = "file-currency";

    /** The error code for a file whose sales are recorded for another store, or with other dates. */
    static final String RECORDED_ELSEWHERE = "file-recorded-elsewhere";

    /**
     * The error code for a file with unanswered {@link ImportQuestion}s. The user can resolve it with
     * {@link ImportOptions#answers}.
     */
    public static final String NEEDS_ANSWERS = "file-doubt";

    /** The error code for a file whose total differs from the total that the user expects. */
    public static final String TOTAL_MISMATCH = "file-total";

    /**
     * The number of lines sampled to guess the format. If the guess is right, one full pass over the file is enough to
     * confirm it.
     */
    private static final int SAMPLE_LINES = 200;

    /** The maximum number of passes for detecting the format. Two or three are enough for all known files. */
    private static final int MAX_ATTEMPTS = 10;

    private static final int MAX_UNUSED = 12;

    private final FileContent content;
    private final StoreAndSellerCatalog catalog;
    private TableFile file;
    /** The user's options, and the choice of the amount column if this class has made it. */
    private ImportOptions options;

    private boolean isAmountGiven;
    /** Why the headings do not tell the amount column, or null if they do. The numbers may still tell it. */
    private UnusableFileException unclearAmount;

    private FileFormat format = FileFormat.DEFAULT;
    private AmbiguityDetector ambiguityDetector;
    private SuppliedIdTracker suppliedIds;
    private List<ImportQuestion> questions = List.of();
    private List<ColumnBreakdown> breakdowns = List.of();
    private List<String> unusedColumns = List.of();

    /**
     * The generators of sale ids. Generated ids depend on which columns were taken to be the amount, the date and so
     * on, and an earlier import of this file may have chosen differently. So there is one generator for each choice
     * that an earlier import may have made. The list is empty until the file has been checked.
     */
    private List<SaleIdGenerator> idGenerators = List.of();

    private SaleIdGenerator idGenerator;
    /** The digest from which the sale ids are generated. */
    private String digest;

    private SalesFile(FileContent content, TableFile file, ImportOptions options, StoreAndSellerCatalog catalog) {
        this.content = content;
        this.file = file;
        this.options = options;
        this.catalog = catalog;
        isAmountGiven = file.columns().isAssignedByUser(SaleField.AMOUNT);
        unclearAmount = file.columns().headerError().orElse(null);
    }

    /** Returns whether any line has a date. Otherwise all sales get today's. */
    boolean hasDates() {
        return format.hasDates();
    }

    private OptionPreview preview() {
        return createPreview(content, options, catalog);
    }

    private static OptionPreview createPreview(
            FileContent content, ImportOptions options, StoreAndSellerCatalog catalog) {
        return new OptionPreview(content, options, catalog, SalesFile::scanForPreview, SalesFile::scanSample);
    }

    /**
     * Opens a file and detects its headings. If the catalog has only one store, the file does not need a store column.
     *
     * @throws UnusableFileException if the file has no sales
     */
    public static SalesFile open(Path path, ImportOptions options, StoreAndSellerCatalog catalog) throws IOException {
        return open(FileContent.of(path), options, catalog);
    }

    /**
     * Opens a file that is given by its content, and detects its headings. If the catalog has only one store, the file
     * does not need a store column.
     */
    public static SalesFile open(FileContent content, ImportOptions options, StoreAndSellerCatalog catalog)
            throws IOException {
        try {
            return openTable(content, options, catalog);
        } catch (UnusableFileException e) {
            if (e.isMissingColumn()
                    && options.store() == null
                    && catalog.onlyStore().isPresent()) {
                return open(content, options.withStore(catalog.onlyStore().get()), catalog);
            }
            Optional<ImportOptions> withStore = e.isMissingColumn() && options.store() == null
                    ? e.columns().flatMap(columns -> chooseColumnByWords(SaleField.STORE, columns, options))
                    : Optional.empty();
            if (withStore.isPresent()) {
                return open(content, withStore.get(), catalog);
            }
            if (!e.isMissingAmountColumn()) {
                throw e;
            }
            ImportOptions provisional = createPreview(content, options, catalog)
                    .findProvisionalAmount(e.headings())
                    .orElseThrow(() -> e);
            SalesFile file = openTable(content, provisional, catalog);
            file.isAmountGiven = false;
            file.unclearAmount = e;
            return file;
        }
    }

    /**
     * Answers the question for the store or the seller, if exactly one heading has the words of that field. Where nobody
     * would be asked, the column stays unused: an earlier import of these sales has recorded them under the default.
     */
    private static Optional<ImportOptions> chooseColumnByWords(
            SaleField field, ColumnMapping columns, ImportOptions options) {
        List<String> answers = columns.findColumnsByWords(field).stream()
                .map(index -> ImportAnswers.formatColumnRoleAnswer(field, columns.label(index)))
                .toList();
        return answers.size() == 1 && !options.answers().assignsRole(field)
                ? Optional.of(options.withAnswers(options.answers().withAdded(answers)))
                : Optional.empty();
    }

    static SalesFile openTable(FileContent content, ImportOptions options, StoreAndSellerCatalog catalog)
            throws IOException {
        EnumSet<SaleField> needed =
                options.store() == null ? EnumSet.of(SaleField.STORE, SaleField.AMOUNT) : EnumSet.of(SaleField.AMOUNT);
        TableFile file = new TableFile(
                content, needed, options.sheet(), options.encoding(), options.renamed(), options.answers());
        if (catalog.needsSeller() && options.seller() == null && !file.columns().hasField(SaleField.SELLER)) {
            ImportOptions withSeller = chooseColumnByWords(SaleField.SELLER, file.columns(), options)
                    .orElseThrow(() -> new UnusableFileException("file-seller").withColumns(file.columns()));
            return openTable(content, withSeller, catalog);
        }
        return new SalesFile(content, file, options, catalog);
    }

    /**
     * Reads the whole file to detect its format and to find the {@link #questions} for the user. Generated ids are not
     * known yet, so a sale that needs one reaches the visitor with a null id.
     *
     * @param visitors creates a new visitor for each pass over the file. There are several passes if later lines show
     *     that the guessed format was wrong.
     * @return the visitor of the last pass
     */
    public <V extends SaleVisitor<RuntimeException>> V checkAndDetectFormat(Supplier<V> visitors) throws IOException {
        ScanResult<V> last = detectFormat(file.buildColumnsForIds(), visitors);
        if (!isAmountGiven && takeCertainAmount(last.pass().ambiguityDetector())) {
            last = detectFormat(file.buildColumnsForIds(), visitors);
        }
        finishCheck(last.pass());
        addNotes(last.visitor());
        return last.visitor();
    }

    /** Chooses the amount column if the numbers leave no doubt about it, and returns whether the file must be read again. */
    private boolean takeCertainAmount(AmbiguityDetector detector) throws IOException {
        Optional<String> answer = detector.amountDetector().findCertainAnswer();
        if (answer.isEmpty()) {
            return false;
        }
        int before = file.columns().getFirstColumnIndex(SaleField.AMOUNT);
        options = options.withAnswers(options.answers().withAdded(List.of(answer.get())));
        file = openTable(content, options, catalog).file;
        unclearAmount = null;
        return file.columns().getFirstColumnIndex(SaleField.AMOUNT) != before;
    }

    private static AmbiguityDetector scanSample(
            FileContent content, ImportOptions options, StoreAndSellerCatalog catalog) throws IOException {
        SalesFile sales = openTable(content, options, catalog);
        TableFile file = sales.file;
        SalesFileScanner<RuntimeException> pass = new SalesFileScanner<>(
                file, options, catalog, sales.guessFormat(), List.of(file.columns()), null, row -> {});
        try {
            pass.scan(file.headerLine() + SAMPLE_LINES);
        } catch (UnusableFileException e) {
            if (!e.reason().equals(DAYS_UNCLEAR)) {
                throw e;
            }
        }
        return pass.ambiguityDetector();
    }

    /** Reads a file as {@link #checkAndDetectFormat} does, but without looking for questions or generating ids. */
    private static <V extends SaleVisitor<RuntimeException>> V scanForPreview(
            FileContent content, ImportOptions options, StoreAndSellerCatalog catalog, Supplier<V> visitors)
            throws IOException {
        return openTable(content, options, catalog)
                .detectFormat(List.of(), visitors)
                .visitor();
    }

    private record ScanResult<V>(SalesFileScanner<?> pass, V visitor) {}

    private <V extends SaleVisitor<RuntimeException>> ScanResult<V> detectFormat(
            List<ColumnMapping> idColumns, Supplier<V> visitors) throws IOException {
        format = guessFormat();
        AmountParser.Decimals detected = AmountParser.Decimals.UNKNOWN;
        for (int attempt = 1; ; attempt++) {
            V visitor = visitors.get();
            SalesFileScanner<RuntimeException> pass =
                    new SalesFileScanner<>(file, options, catalog, format, idColumns, null, visitor);
            FileFormat better = pass.scan(Integer.MAX_VALUE);
            if (better.decimals() == AmountParser.Decimals.UNKNOWN) {
                // The decimal separator may have been visible only in a total line, which later passes leave out.
                better = better.withDecimals(detected);
            }
            detected = better.decimals();
            if (better.equals(format) || attempt == MAX_ATTEMPTS) {
                return new ScanResult<>(pass, visitor);
            }
            format = better;
        }
    }

    private FileFormat guessFormat() throws IOException {
        try {
            FileFormat sample = new SalesFileScanner<RuntimeException>(
                            file, options, catalog, format, List.of(), null, row -> {})
                    .scan(file.headerLine() + SAMPLE_LINES);
            // The number cells of a workbook never show a separator, and a wrong guess costs a second pass.
            boolean mayShowLater = sample.decimals() == AmountParser.Decimals.UNKNOWN && !file.isWorkbook();
            return new FileFormat(
                    sample.order(),
                    sample.hasDates(),
                    format.carriesDatesDown(),
                    mayShowLater ? format.decimals() : sample.decimals(),
                    sample.fields(),
                    sample.typesArePayments(),
                    format.repeatedTables(),
                    sample.debitMarkers(),
                    format.orders());
        } catch (UnusableFileException e) {
            return format; // the sample is inconclusive; the full pass decides
        }
    }

    private void finishCheck(SalesFileScanner<?> pass) throws IOException {
        ambiguityDetector = pass.ambiguityDetector();
        ambiguityDetector.finishLines();
        OptionPreview preview = preview();
        AmountColumnDetector amounts = ambiguityDetector.amountDetector();
        if (unclearAmount != null && (unclearAmount.isMissingColumn() || !amounts.isChoiceIrrelevant(preview))) {
            throw amounts.buildQuestion(preview)
                    .map(unclearAmount::withAmountQuestion)
                    .orElse(unclearAmount);
        }
        suppliedIds = pass.suppliedIds();
        if (suppliedIds.repeatedId() != null) {
            throw createIdConflictError(IDS_REPEATED, suppliedIds.repeatedId());
        }
        questions = options.answers().skipsQuestions()
                ? ambiguityDetector.findCurrencyQuestions()
                : ambiguityDetector.findQuestions(preview, isAmountGiven);
        Optional<String> other = ambiguityDetector.findOtherCurrency();
        if (other.isPresent()
                && questions.stream()
                        .noneMatch(question -> question.stops() && question.kind() == ImportQuestion.Kind.AMOUNT)) {
            throw new UnusableFileException(
                            OTHER_CURRENCY, other.get(), options.currency().getCurrencyCode())
                    .withColumns(file.columns());
        }
        breakdowns = ambiguityDetector.buildBreakdowns();
        unusedColumns = pass.findUnusedColumns();
        idGenerators = pass.idGenerators();
        useIdGenerator(idGenerators.get(0));
    }

    private void useIdGenerator(SaleIdGenerator chosen) {
        idGenerator = chosen;
        digest = chosen.finishDigests().sales();
    }

    /**
     * Returns the questions that {@link #checkAndDetectFormat} raised for the user, about parts of the file whose meaning is unclear.
     */
    public List<ImportQuestion> questions() {
        return questions;
    }

    /**
     * Returns a breakdown of the sales for each column that has few distinct values and raised no question. A breakdown
     * lists the total of the sales for each value in the column.
     */
    public List<ColumnBreakdown> breakdowns() {
        return breakdowns;
    }

    /** Returns the labels of the columns that are neither recorded nor used to read other columns. */
    public List<String> unusedColumns() {
        return unusedColumns;
    }

    /**
     * Returns the answers in {@code given} that make no difference to the sales of this file. An answer is an import
     * option with which the user resolves one of the {@link #questions}. Reads the file once more for each answer.
     */
    public List<String> findAnswersWithoutEffect(ImportAnswers given) throws IOException {
        return preview().findAnswersWithoutEffect(given.toTexts());
    }

    /** Throws if a question must be answered before the file can be imported. */
    public void requireAnswers() throws UnusableFileException {
        if (questions.stream().anyMatch(ImportQuestion::stops)) {
            throw new UnusableFileException(NEEDS_ANSWERS)
                    .withColumns(file.columns())
                    .withQuestions(questions);
        }
    }

    /**
     * Throws unless the total that {@link #checkAndDetectFormat} found equals the expected one. The exception lists the options and
     * columns that would explain the difference.
     *
     * @param expected the expected total, or null to accept any total
     */
    public void requireTotal(BigDecimal expected) throws IOException {
        if (expected != null && expected.compareTo(ambiguityDetector.total()) != 0) {
            List<ImportQuestion> found = new ArrayList<>(questions);
            List<ImportQuestion.Choice> causes = ambiguityDetector.explainDifference(expected, preview());
            if (!causes.isEmpty()) {
                found.add(new ImportQuestion(
                        ImportQuestion.Kind.TOTAL, file.columns().heading(SaleField.AMOUNT), true, causes));
            }
            throw new UnusableFileException(
                            TOTAL_MISMATCH,
                            ambiguityDetector.total().toPlainString(),
                            expected.toPlainString(),
                            ambiguityDetector.total().subtract(expected).abs().toPlainString())
                    .withColumns(file.columns())
                    .withQuestions(found);
        }
    }

    private UnusableFileException createIdConflictError(String reason, String id) {
        ColumnMapping columns = file.columns();
        return new UnusableFileException(reason, columns.heading(SaleField.ID), id).withColumns(columns);
    }

    private void addNotes(SaleVisitor<?> visitor) throws IOException {
        file.chosenSheet().ifPresent(sheet -> visitor.onNote("sheet", sheet));
        if (file.summaryLine() > 0) {
            visitor.onNote("summary", file.summaryLine(), file.headerLine());
        }
        if (format.carriesDatesDown()) {
            visitor.onNote("carried");
        }
        if (!format.hasDates()) {
            visitor.onNote("today");
        }
        if (format.order() == ParsedDate.Order.MONTH_FIRST) {
            visitor.onNote("month-first");
        }
        AmountColumnDetector amounts = ambiguityDetector.amountDetector();
        if (!isAmountGiven && questions.stream().noneMatch(question -> question.kind() == ImportQuestion.Kind.AMOUNT)) {
            String label = columns().label(columns().getFirstColumnIndex(SaleField.AMOUNT));
            amounts.findSumAsUnitPrices(preview()).ifPresent(sum -> visitor.onNote("unit-price", label, sum));
        }
        amounts.findUnusedColumns().stream()
                .limit(MAX_UNUSED)
                .forEach(column -> visitor.onNote("not-counted", column.text(), column.sum()));
    }

    /**
     * Reads the file in the formats that {@link #checkAndDetectFormat} detected, and passes its sales and invalid lines to the
     * visitor.
     *
     * @throws UnusableFileException if a question must be answered first; this is thrown before the visitor receives
     *     any line
     */
    public <E extends Exception> void readSales(SaleVisitor<E> visitor) throws IOException, E {
        requireAnswers();
        new SalesFileScanner<>(file, options, catalog, format, List.of(), idGenerator.createCursor(digest), visitor)
                .scan(Integer.MAX_VALUE);
    }

    /** Returns whether an id was generated by the importer rather than read from a file. */
    public static boolean isGeneratedId(String id) {
        return SaleIdGenerator.isGenerated(id);
    }

    /** Returns the id of the import of this file. Files with the same content get the same id. */
    public UUID importId() {
        SaleIdGenerator.Digests digests = idGenerator.finishDigests();
        return UUID.nameUUIDFromBytes(
                (digest.equals(digests.sales()) ? digests.all() : digest + ":own").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Chooses how the ids of this file's sales are generated, and finds out whether the file was imported before. If it
     * was, the id generator of that import is chosen, so that the sales get the same ids again.
     *
     * <p>By default, ids come from a digest that leaves out receipt numbers and times, so the files of two tills with
     * equal sales would get equal ids. If the servers already have these ids from another file, the digest of all
     * columns is used instead.
     *
     * @param name the name of the file, as it is shown to users
     * @return whether this file was imported before, perhaps in part
     */
    <E extends Exception> boolean chooseIdSchemeAndDetectReimport(RecordedSales<E> recorded, String name)
            throws E, IOException {
        List<SaleIdGenerator> candidates = new ArrayList<>(idGenerators);
        candidates.addAll(generateIdsOfGuessedEncoding());
        for (SaleIdGenerator each : candidates) {
            useIdGenerator(each);
            if (chooseDigestAndDetectReimport(recorded, name)) {
                return true;
            }
        }
        if (candidates.size() > 1) {
            useIdGenerator(idGenerators.get(0));
            chooseDigestAndDetectReimport(recorded, name);
        }
        return false;
    }

    /** Releases up to 0.14 may have taken a file for Windows-1252, and generated its ids from the garbled text. */
    private List<SaleIdGenerator> generateIdsOfGuessedEncoding() throws IOException {
        Charset guessed = Charset.forName("windows-1252");
        if (file.namedEncoding().filter(named -> !named.equals(guessed)).isEmpty()) {
            return List.of();
        }
        try {
            SalesFile garbled = open(content, options.withEncoding(guessed), catalog);
            garbled.<SaleVisitor<RuntimeException>>checkAndDetectFormat(() -> row -> {});
            return garbled.idGenerators;
        } catch (UnusableFileException e) {
            content.limits().checkDeadline();
            return List.of(); // those releases have refused it too
        }
    }

    private <E extends Exception> boolean chooseDigestAndDetectReimport(RecordedSales<E> recorded, String name)
            throws E {
        SaleIdGenerator.Digests digests = idGenerator.finishDigests();
        String firstPosition = idGenerator.firstPositionWithoutId();
        if (isImported(recorded, name)) {
            return true;
        }
        if (firstPosition != null
                && !digests.all().equals(digests.sales())
                && recorded.hasSale(SaleIdGenerator.generateId(digests.sales(), firstPosition))) {
            digest = digests.all();
            return recorded.findImport(importId().toString()).isPresent();
        }
        return false;
    }

    private <E extends Exception> boolean isImported(RecordedSales<E> recorded, String name) throws E {
        if (recorded.findImport(importId().toString()).isPresent()) {
            return true;
        }
        SaleIdGenerator.Digests digests = idGenerator.finishDigests();
        // Release 0.2 gave the same import id to the files of two tills with equal sales, so only the file name tells
        // them apart.
        UUID older = UUID.nameUUIDFromBytes(digests.sales().getBytes(StandardCharsets.UTF_8));
        return !digests.all().equals(digests.sales())
                && recorded.findImport(older.toString())
                        .map(RecordedSales.Import::file)
                        .filter(file -> file.isEmpty() || file.equals(name))
                        .isPresent();
    }

    /**
     * Throws if an id in this file's id column belongs to a recorded sale from another source, such as another till
     * with its own numbering.
     *
     * @param found an id that is already known to conflict. If it is null, the first ids in the file that look like
     *     receipt numbers are looked up on the servers.
     */
    <E extends Exception> void rejectConflictingIds(RecordedSales<E> recorded, String found)
            throws E, UnusableFileException {
        String used = found;
        for (String id : suppliedIds.receiptNumbers()) {
            used = used == null && recorded.hasSale(id) ? id : used;
        }
        if (used != null) {
            throw createIdConflictError(IDS_USED, used);
        }
    }

    /** Returns the first few ids of the file's id column. */
    List<String> firstSuppliedIds() {
        return suppliedIds.firstIds();
    }

    /** Returns the columns of the file and their roles (amount, date and so on). */
    public ColumnMapping columns() {
        return file.columns();
    }

    /** Returns the table, with its sheets and the line of its headings. */
    public TableFile table() {
        return file;
    }

    /**
     * Adds the ids of this file's sales to a list; call it once. If any sale needs a generated id, that of each line is
     * added, even if the line has its own id or is no sale.
     */
    void moveIdsTo(HashedTextList ids) {
        suppliedIds.moveIdsTo(ids);
        if (idGenerator.firstPositionWithoutId() != null) {
            idGenerator.positions().forEach(place -> ids.add(SaleIdGenerator.generateId(digest, place)));
        }
    }
}
