package dev.regente.sales.file.parse;

import dev.regente.sales.file.id.SaleIdGenerator;
import dev.regente.sales.file.model.ImportOptions;
import dev.regente.sales.file.model.SaleDetails;
import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.model.StoreAndSellerCatalog;
import dev.regente.sales.file.text.CsvEscaper;
import dev.regente.sales.file.text.TextSanitizer;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers.Meaning;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.ShopCurrency;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts one line of a sales file to a sale, or throws an {@link InvalidLineException} that says why the line is not
 * a valid sale. Call {@link #setLine} first; the other methods work on that line.
 */
public final class SaleParser {
    private static final int NEAR_MIDNIGHT_HOURS = 3;

    private static final int PRODUCT_LIMIT = 100;
    private static final int NOTE_LIMIT = 200;
    private static final int PAYMENT_LIMIT = 40;
    private static final int CUSTOMER_LIMIT = 100;
    private static final int ID_LIMIT = 64;

    /** An amount with cents. */
    private static final Pattern CENTS = Pattern.compile("[\\d.,]*\\d[.,]\\d{2}");

    /** An amount with one separator and three digits after it. */
    private static final Pattern THREE_DECIMALS = Pattern.compile("[^.,]*+(?<=\\d)[.,]\\d{3}[^\\d.,]*+");

    private static final Pattern DIGITS = Pattern.compile("[\\d.,]++");
    private static final Pattern SPACES = Pattern.compile("\\s++");

    /** Control characters, line separators and direction controls, for which the servers would refuse a text. */
    private static final Pattern REFUSED_CHARACTERS =
            Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]+");

    /** Fields that never contain an amount. */
    private static final Set<SaleField> NON_NUMERIC_FIELDS =
            Set.of(SaleField.PAYMENT, SaleField.CUSTOMER, SaleField.STATUS, SaleField.KIND);

    /** Fields with free text, which may legitimately look like an amount, such as a note of the change given. */
    private static final Set<SaleField> FREE_TEXT_FIELDS = Set.of(SaleField.PRODUCT, SaleField.NOTE);

    /** Fields that only describe a sale, so that no total depends on them. */
    private static final Set<SaleField> DESCRIPTIVE_FIELDS =
            Set.of(SaleField.PRODUCT, SaleField.NOTE, SaleField.PAYMENT, SaleField.CUSTOMER);

    private static final Pattern EXPONENT = Pattern.compile("(\\d)[.,](\\d+)[eE]\\+(\\d{1,2})");

    /**
     * Matches a code, such as a barcode, that a spreadsheet converted to scientific notation, losing its last digits.
     */
    private static final String DAMAGED_CODE = ".*\\d[.,]?[eE]\\+\\d{2}.*";

    private final TableFile file;
    private final ColumnMapping columns;
    private final StoreAndSellerCatalog catalog;
    private final ImportOptions options;
    private final DateReader dates;
    private final CellValueCache<Optional<String>> stores;
    private final CellValueCache<Optional<String>> sellers;

    /** The latest valid date: tomorrow, because the servers may be in a later time zone. */
    private final LocalDate latestDate;

    private final CellValueCache<Boolean> otherCurrencies;

    private final CellValueCache<Boolean> otherSymbols;
    private final EntryClassifier kinds;

    /** The columns of a workbook in which a formula must have a result. */
    private final List<Integer> calculatedColumns;

    private Table.Line line;

    /** The date of this line as it is written, or that of the nearest line above which has one. */
    private String writtenDate = "";

    /** {@link #writtenDate} with the time of this line, not yet in the shop's zone. */
    private Optional<ParsedDate> readDate = Optional.empty();

    private Optional<ParsedDate> shopDate = Optional.empty();

    private final CellValueRules meanings;

    private final ShopCurrency currency;

    public SaleParser(TableFile file, StoreAndSellerCatalog catalog, ImportOptions options) {
        this.file = file;
        this.columns = file.columns();
        this.catalog = catalog;
        this.options = options;
        latestDate = LocalDate.now(options.zone()).plusDays(1);
        kinds = new EntryClassifier(columns);
        calculatedColumns = IntStream.range(
                        0, file.isWorkbook() ? columns.header().size() : 0)
                .filter(index -> columns.fieldAt(index)
                                .filter(field -> !DESCRIPTIVE_FIELDS.contains(field))
                                .isPresent()
                        || (columns.hasUnitPrices() && index == columns.findQuantityColumn()))
                .boxed()
                .toList();
        meanings = new CellValueRules(columns, options.answers());
        currency = ShopCurrency.of(options.currency());
        otherCurrencies = new CellValueCache<>(currency::isOther);
        otherSymbols = new CellValueCache<>(text -> currency.findOther(text).isPresent());
        dates = new DateReader(file);
        stores =
                new CellValueCache<>(name -> catalog.findStore(options.answers().resolveStore(name)));
        sellers = new CellValueCache<>(catalog::findSeller);
    }

    /** Sets the line to parse. */
    public void setLine(Table.Line next) {
        line = next;
        String date = fieldText(SaleField.DATE);
        writtenDate = date.isEmpty() ? writtenDate : date;
        readDate = dates.read(writtenDate, line.cells());
        shopDate = readDate.map(read -> read.inZone(options.zone()));
    }

    /**
     * Returns the text of a field in the current line. Exports put an apostrophe before a text that a spreadsheet would
     * mistake for a formula; this method removes that apostrophe.
     */
    public String fieldText(SaleField field) {
        String text = columns.isFoundByWords(field)
                ? REFUSED_CHARACTERS
                        .matcher(columns.textFoundByWords(field, line.cells()))
                        .replaceAll(" ")
                        .strip()
                : columns.cellText(field, line.cells());
        return text.indexOf('\'') < 0 ? text : CsvEscaper.unescape(text, file.isSemicolonSeparated());
    }

    public EntryClassifier entryClassifier() {
        return kinds;
    }

    public CellValueRules cellValueRules() {
        return meanings;
    }

    public DateReader dateReader() {
        return dates;
    }

    /** Parses a cell on its own, whatever the headings and the other cells say about its time. */
    public Optional<ParsedDate> parseDate(String written) {
        return dates.parse(written, false).map(date -> date.inZone(options.zone()));
    }

    /** Returns the shop's day of the current line, which may have its date from a line above. */
    public Optional<LocalDate> findDay(FileFormat format) {
        return shopDate.flatMap(date -> date.resolve(format.order()));
    }

    /**
     * Parses the current line and returns its sale.
     *
     * @param dateAbove the date to use if the line has no date, or null to let the server use its current date
     * @param id the id to use if the line has no id
     */
    public SaleRow parse(FileFormat format, LocalDate dateAbove, String id) throws InvalidLineException {
        checkFields(format);
        Long remaining = format.orders().get(line.number());
        if (meanings.findMeaning(line.cells()) == Meaning.SKIP
                || (remaining != null && remaining == OrderLineMerger.SKIPPED)) {
            throw createSkippedError();
        }
        checkFormulas();
        String store = parseStore();
        BigDecimal amount = remaining == null ? parseLineAmount(format) : resolveOrderAmount(remaining, format);
        String given = fieldText(SaleField.ID);
        if (!given.isEmpty() && !SaleIdGenerator.isValidId(given)) {
            throw new InvalidLineException(
                    "bad-id",
                    "{} is not a valid id: use up to 64 letters, digits, dots, hyphens or underscores",
                    given);
        }
        String original = fieldText(SaleField.ORIGINAL);
        if (original.length() > ID_LIMIT) {
            throw new InvalidLineException(
                    "bad-id",
                    "{} is not a valid id: use up to 64 letters, digits, dots, hyphens or underscores",
                    original);
        }
        if (!original.isEmpty() && amount.signum() > 0) {
            throw new InvalidLineException(
                    "no-return", "the line refers to an original sale, but is not a return (its amount is positive)");
        }
        SaleDetails details = new SaleDetails(
                amount.signum() < 0,
                original.isEmpty() ? null : original,
                truncateOrNull(readAsSingleLine(SaleField.PAYMENT), PAYMENT_LIMIT),
                truncateOrNull(readAsSingleLine(SaleField.CUSTOMER), CUSTOMER_LIMIT));
        String date = parseSaleDate(format, dateAbove);
        return new SaleRow(
                line.number(),
                given.isEmpty() ? id : given,
                store,
                amount.toPlainString(),
                date,
                parseSeller(),
                readTextWithinLimit(SaleField.PRODUCT, PRODUCT_LIMIT),
                readTextWithinLimit(SaleField.NOTE, NOTE_LIMIT),
                line.text(),
                details,
                date == null ? List.of() : findOtherDates(format));
    }

    private List<String> findOtherDates(FileFormat format) {
        ParsedDate written = readDate.orElse(null);
        if (written == null || written.utcTime() == null) {
            return List.of();
        }
        Optional<LocalDate> inShop = findDay(format);
        return Stream.of(written.inZone(options.deviceZone()), written)
                .map(other -> other.resolve(format.order()))
                .filter(other -> !other.equals(inShop))
                .distinct()
                .flatMap(Optional::stream)
                .map(LocalDate::toString)
                .toList();
    }

    private void checkFields(FileFormat format) throws InvalidLineException {
        if (line.fault() != null) {
            String detail = switch (line.fault()) {
                case "line-too-long" -> "the line is longer than 2000 characters";
                case "line-quotes" -> "a field has text after a closing quote";
                case "line-cut" -> "the file ends in the middle of this line";
                default -> "a quote is not closed";
            };
            throw new InvalidLineException(
                    line.fault().equals("line-open-quote") ? "line-quotes" : line.fault(), detail);
        }
        List<String> cells = line.cells();
        int width = columns.header().size();
        if (isAmountShifted(format)) {
            throw new InvalidLineException(
                    "line-fields", "a separator inside a text seems to have moved the amount: put the text in quotes");
        }
        boolean more = cells.size() > width
                && ((!file.isWorkbook() && cells.size() > format.fields())
                        || cells.subList(width, cells.size()).stream().anyMatch(cell -> !cell.isEmpty()));
        // A sheet stores no empty cells at the end of a row.
        if (more || (!file.isWorkbook() && cells.size() <= columns.lastRequiredIndex())) {
            throw new InvalidLineException(
                    "line-fields",
                    cells.size() + " fields, not " + width
                            + " (an amount with a comma needs quotes, or semicolons between"
                            + " the fields; a text with a separator needs quotes)");
        }
    }

    private void checkFormulas() throws InvalidLineException {
        for (int index : calculatedColumns) {
            String text = ColumnMapping.cellAt(line.cells(), index);
            if (text.startsWith("=")) {
                throw new InvalidLineException(
                        "no-result",
                        "the formula {} has no result: open the workbook in a spreadsheet program, recalculate it, and save it",
                        text);
            }
        }
    }

    /** Returns whether a separator inside a text seems to have moved the amount to the next column. */
    private boolean isAmountShifted(FileFormat format) {
        String after = columns.getTextInNextColumn(SaleField.AMOUNT, line.cells());
        if (file.isWorkbook()
                || after.isEmpty()
                || TextNormalizer.beginsWithLetter(after)
                || !CENTS.matcher(after).matches()) {
            return false;
        }
        Optional<SaleField> next = columns.findFieldOfNextColumn(SaleField.AMOUNT);
        // There are three signs of a shifted amount, and any two are enough: the next column is meant for free text,
        // the line has extra fields, and the text in the amount column has no cents.
        int fields = Math.min(columns.header().size(), format.fields());
        long signs = Stream.of(
                        next.filter(FREE_TEXT_FIELDS::contains).isPresent(),
                        line.cells().size() > fields,
                        !CENTS.matcher(fieldText(SaleField.AMOUNT)).matches())
                .filter(sign -> sign)
                .count();
        return signs > 1 || next.filter(NON_NUMERIC_FIELDS::contains).isPresent();
    }

    private String parseStore() throws InvalidLineException {
        String written = fieldText(SaleField.STORE);
        if (written.isEmpty() && options.store() != null) {
            written = options.store();
        }
        if (written.isEmpty()) {
            throw new InvalidLineException("bad-store", "the store is missing");
        }
        Optional<String> found = stores.apply(written);
        String name = found.isPresent() ? written : TextSanitizer.sanitize(written);
        String id =
                found.orElseThrow(() -> new InvalidLineException("unknown-store", "there is no store " + name, name));
        if (id.isEmpty()) {
            throw new InvalidLineException(
                    "ambiguous-store",
                    "there is more than one store " + name + ": give its id, as 'stores' lists it",
                    name);
        }
        return id;
    }

    /** Returns a key made of the line's store, till and date. Order numbers are unique only within such a group. */
    public String buildGroupKey(FileFormat format, LocalDate dateAbove) {
        return buildGroupKey(findDay(format), dateAbove);
    }

    /**
     * Like {@link #buildGroupKey}, but uses the date as it is written, so that a file that 0.9 imported without a question
     * still needs none.
     */
    public String buildGroupKeyForQuestions(FileFormat format, LocalDate dateAbove) {
        return buildGroupKey(findUnconvertedDay(format).or(() -> findDay(format)), dateAbove);
    }

    /**
     * Returns the day as it is written, if the line has a time in UTC that releases up to 0.9 did not convert. Returns
     * nothing in a file with a column of refunds, because a later refund must be found by the days that the sales get.
     */
    Optional<LocalDate> findUnconvertedDay(FileFormat format) {
        if (columns.hasField(SaleField.REFUNDED)) {
            return Optional.empty();
        }
        return readDate.filter(date -> date.utcTime() != null && !dates.wasAlwaysUtc(writtenDate))
                .flatMap(date -> date.resolve(format.order()));
    }

    private String buildGroupKey(Optional<LocalDate> found, LocalDate dateAbove) {
        String day = fieldText(SaleField.DATE);
        List<String> till = new ArrayList<>();
        for (int index : columns.tillColumns()) {
            till.add(ColumnMapping.cellAt(line.cells(), index));
        }
        return fieldText(SaleField.STORE)
                + till
                + '\n'
                + (day.isEmpty() && dateAbove == null
                        ? "null"
                        : found.map(LocalDate::toString).orElse(day));
    }

    /** If the current line has a time in UTC near the shop's midnight, returns the day that begins at that midnight. */
    Optional<LocalDate> findNearMidnight(FileFormat format) {
        ParsedDate written = fieldText(SaleField.DATE).isEmpty() ? null : readDate.orElse(null);
        if (written == null || written.utcTime() == null) {
            return Optional.empty();
        }
        return written.resolve(format.order())
                .map(day ->
                        day.atTime(written.utcTime()).atOffset(ZoneOffset.UTC).atZoneSameInstant(options.zone()))
                .map(time -> time.toLocalDateTime().plusHours(NEAR_MIDNIGHT_HOURS))
                .filter(later -> later.getHour() < 2 * NEAR_MIDNIGHT_HOURS)
                .map(LocalDate::from);
    }

    private static InvalidLineException createSkippedError() {
        return new InvalidLineException(
                EntryClassifier.SKIPPED, "this line is skipped because it matches a --skip option");
    }

    private BigDecimal resolveOrderAmount(long cents, FileFormat format) throws InvalidLineException {
        if (cents == OrderLineMerger.VOIDED) {
            throw EntryClassifier.createVoidedError();
        }
        if (cents != OrderLineMerger.UNCLEAR) {
            return AmountParser.fromCents(cents);
        }
        try {
            parseLineAmount(format);
        } catch (InvalidLineException e) {
            if (!e.reason().equals(EntryClassifier.VOIDED)) {
                throw e;
            }
        }
        throw EntryClassifier.createPartlyRefundedError("");
    }

    /** Returns the amount of the current line alone, ignoring other lines of its order. It is negative for a return. */
    BigDecimal parseLineAmount(FileFormat format) throws InvalidLineException {
        Meaning meaning = meanings.findMeaning(line.cells());
        if (meaning == Meaning.SKIP) {
            throw createSkippedError();
        }
        checkFormulas();
        String written = fieldText(SaleField.AMOUNT);
        Optional<BigDecimal> read = columns.parseAmount(line.cells(), format.decimals());
        BigDecimal amount = read.orElse(BigDecimal.ZERO);
        if (read.isPresent() && amount.signum() == 0) {
            // A zero amount on a line with a product or other details is a free item. On an otherwise empty line it is
            // probably a typing error.
            boolean isItem =
                    line.cells().stream().filter(cell -> !cell.isEmpty()).count() > 2
                            || !fieldText(SaleField.PRODUCT).isEmpty();
            throw new InvalidLineException(
                    isItem ? EntryClassifier.ZERO_AMOUNT : "bad-amount",
                    "{} is not a valid amount: a sale cannot be zero",
                    written);
        }
        rejectOtherCurrency(written);
        if (amount.signum() == 0
                && file.isWorkbook()
                && !columns.hasUnitPrices()
                && AmountParser.parseExact(written).isPresent()) {
            // 1.234 may also be a thousand that a spreadsheet for another country has misread.
            throw new InvalidLineException(
                    "unclear-amount",
                    "{} has fractions of a cent: correct it, or show it with two decimals to round it",
                    written);
        }
        if (amount.signum() == 0 || (written.startsWith("00") && written.matches("00\\d+"))) {
            boolean doubtful =
                    amount.signum() != 0 || THREE_DECIMALS.matcher(written).matches();
            throw doubtful
                    ? new InvalidLineException(
                            "unclear-amount",
                            "{} is ambiguous: the separator could mark thousands or decimals. Write it like 1234.00",
                            written)
                    : new InvalidLineException("bad-amount", "{} is not an amount like 199.90", written);
        }
        rejectOtherCurrency(columns.cellText(SaleField.REFUNDED, line.cells()));
        for (int index : columns.getColumnIndexes(SaleField.CURRENCY)) {
            String name = ColumnMapping.cellAt(line.cells(), index);
            if (otherCurrencies.apply(name)) {
                throw createOtherCurrencyError(name);
            }
        }
        return kinds.computeSignedAmount(
                amount, meaning == null ? line.cells() : meanings.withoutAnsweredValues(line.cells()), format, meaning);
    }

    private void rejectOtherCurrency(String amount) throws InvalidLineException {
        boolean isBare = amount.isEmpty()
                || (Character.isDigit(amount.charAt(0)) && Character.isDigit(amount.charAt(amount.length() - 1)));
        if (!isBare
                && TextNormalizer.hasDigit(amount, '1')
                && otherSymbols.apply(DIGITS.matcher(amount).replaceAll("0"))) {
            throw createOtherCurrencyError(amount);
        }
    }

    private InvalidLineException createOtherCurrencyError(String written) {
        return new InvalidLineException(
                "other-currency",
                "{} names another currency than the shop's, " + currency.code() + ": amounts are never converted",
                written);
    }

    private String parseSaleDate(FileFormat format, LocalDate dateAbove) throws InvalidLineException {
        String written = fieldText(SaleField.DATE);
        if (written.isEmpty()) {
            if (dateAbove == null && format.hasDates()) {
                throw new InvalidLineException("no-date", "this line has no date, though other lines have one");
            }
            return dateAbove == null ? null : findDay(format).orElse(dateAbove).toString();
        }
        LocalDate day = findDay(format)
                .orElseThrow(() -> new InvalidLineException("bad-date", "{} is not a valid date", written));
        if (day.isAfter(latestDate)) {
            throw new InvalidLineException("future-date", "the date " + day + " is in the future", written);
        }
        return day.toString();
    }

    private String parseSeller() throws InvalidLineException {
        String written = expandExponent(TextNormalizer.truncate(fieldText(SaleField.SELLER)));
        if (written.isEmpty() && options.seller() != null) {
            written = options.seller();
        }
        if (written.isEmpty()) {
            if (catalog.needsSeller()) {
                throw new InvalidLineException("no-seller", "the seller is missing");
            }
            return null;
        }
        Optional<String> found = sellers.apply(written);
        String name = found.isPresent() ? written : TextSanitizer.sanitize(written);
        if (hasSpreadsheetDamage(written)) {
            throw new InvalidLineException(
                    "damaged-seller",
                    "a spreadsheet turned the seller's CPF into the rounded number " + name
                            + ": format the column as text",
                    name);
        }
        String cpf =
                found.orElseThrow(() -> new InvalidLineException("unknown-seller", "there is no seller " + name, name));
        if (cpf.isEmpty()) {
            throw new InvalidLineException(
                    "ambiguous-seller", "there is more than one seller " + name + ": give the CPF", name);
        }
        return cpf;
    }

    /**
     * Converts scientific notation such as 3.4567890123E+10 to plain digits, provided that no digit was rounded away.
     * Returns any other text unchanged.
     */
    private static String expandExponent(String written) {
        if (written.indexOf('+') < 0) {
            return written;
        }
        Matcher number = EXPONENT.matcher(written);
        return number.matches() && number.group(2).length() == Integer.parseInt(number.group(3))
                ? number.group(1) + number.group(2)
                : written;
    }

    private String readTextWithinLimit(SaleField field, int limit) throws InvalidLineException {
        String text = readAsSingleLine(field);
        if (text.length() > limit && !columns.isFoundByWords(field)) {
            String name = field.name().toLowerCase(Locale.ROOT);
            throw new InvalidLineException("bad-" + name, "the " + name + " is longer than " + limit + " characters");
        }
        return truncateOrNull(text, limit);
    }

    private String readAsSingleLine(SaleField field) {
        String text = fieldText(field);
        return hasControlCharacter(text)
                ? SPACES.matcher(text)
                        .replaceAll(
                                gap -> gap.group().contains("\n") || gap.group().contains("\r") ? " " : "$0")
                        .replaceAll("\\p{Cntrl}", " ")
                : text;
    }

    private static boolean hasControlCharacter(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Truncates a text to {@code limit} characters, or returns null if the text is empty. Web shops write whole
     * sentences into the payment and customer fields, and the beginning is enough.
     */
    private static String truncateOrNull(String text, int limit) {
        if (text.length() <= limit) {
            return text.isEmpty() ? null : text;
        }
        int end = Character.isHighSurrogate(text.charAt(limit - 2)) ? limit - 2 : limit - 1;
        return text.substring(0, end).strip() + "…";
    }

    /**
     * Returns whether the product or note contains a code, such as a barcode, that a spreadsheet converted to a number
     * in scientific notation, losing its last digits.
     */
    public static boolean hasSpreadsheetDamage(SaleRow row) {
        return hasSpreadsheetDamage(row.product()) || hasSpreadsheetDamage(row.note());
    }

    private static boolean hasSpreadsheetDamage(String text) {
        return text != null && text.indexOf('+') > 0 && text.matches(DAMAGED_CODE);
    }
}
