package dev.regente.sales.table;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A text file or workbook that contains a table of sales. The constructor detects its format and finds the headings;
 * then the table can be opened any number of times.
 */
public final class TableFile {
    private static final char[] SEPARATORS = {';', '\t', ',', '|'};
    private static final int MAX_HEADER_LINES = 50;
    /** Words in the title or the headings of a block of totals. */
    private static final Pattern TOTALS = Pattern.compile(
            "\\b(totaliz|totais|totals|totales|resum|summary|overview|(quantidade|qtde?|n\\w*)\\W+(de|of) (vendas|transac|sales))");

    /** Matches the title of an unrelated table below the sales, such as a list of expenses. */
    private static final Pattern OTHER_TABLE_TITLE = Pattern.compile(
            "\\W*(despesas|expenses|gastos|sangrias|devoluc|returns|refunds|estornos|cancel|payouts)\\D*");

    private final FileContent content;
    private final Map<String, String> renamed;
    private ImportAnswers answers;
    private final Set<SaleField> requiredFields;
    private Charset charset;
    private String sheet;
    private List<String> sheets = List.of();
    private char separator = ';';
    private ColumnMapping columns;
    private String headerText;
    private int headerLine;
    private int summaryLine;
    private boolean uses1904Dates;
    private boolean hasByteOrderMark;
    private boolean hasQuotedHeadings;

    /**
     * Detects the format of a file.
     *
     * @param requiredFields the columns that the table must have
     * @param sheet the sheet of a workbook, by name or number, or null for the first sheet
     * @param charset the encoding of a text file, or null to take it from the file or the answers
     * @param renamed replacement headings by original heading; they determine the roles (amount, date and so on) of
     *     their columns
     * @param answers the import options that say what the columns mean
     * @throws UnusableFileException if the file has no table with the required columns
     */
    public TableFile(
            FileContent content,
            Set<SaleField> requiredFields,
            String sheet,
            Charset charset,
            Map<String, String> renamed,
            ImportAnswers answers)
            throws IOException {
        this.content = content;
        this.requiredFields = requiredFields;
        this.renamed = renamed;
        this.answers = answers;
        byte[] start = readFirstBytes();
        if (start.length == 0) {
            throw new UnusableFileException("file-empty");
        }
        if (start[0] == 'P' && start[1 % start.length] == 'K') {
            chooseSheet(sheet);
        } else {
            rejectOtherFormats(start);
            TextEncoding encoding = TextEncoding.of(
                    content,
                    start,
                    charset != null ? charset : answers.encoding().orElse(null));
            this.charset = encoding.charset();
            hasByteOrderMark = start[0] == (byte) 0xEF;
            if (encoding.question().isPresent()) {
                throw createEncodingError(encoding.question().get());
            }
            chooseSeparator();
        }
    }

    /** The error has the headings, as far as they can be read, because a saved layout may have the answer. */
    private UnusableFileException createEncodingError(ImportQuestion question) throws IOException {
        try {
            chooseSeparator();
        } catch (UnusableFileException e) {
            columns = e.columns().orElse(null);
        }
        return new UnusableFileException(UnusableFileException.NO_ENCODING)
                .withColumns(columns)
                .withQuestions(List.of(question));
    }

    private byte[] readFirstBytes() throws IOException {
        try (InputStream in = content.open()) {
            return in.readNBytes(1024);
        }
    }

    private static void rejectOtherFormats(byte[] start) throws UnusableFileException {
        String text = new String(start, StandardCharsets.ISO_8859_1);
        if (text.startsWith("\u00D0\u00CF\u0011\u00E0")) {
            throw new UnusableFileException("file-old-excel");
        }
        String lower = text.toLowerCase(Locale.ROOT);
        if (text.startsWith("%PDF") || text.startsWith("{\\rtf")) {
            throw new UnusableFileException("file-kind");
        }
        if (lower.contains("<html") || lower.contains("<table") || lower.contains("<?xml")) {
            throw new UnusableFileException("file-html");
        }
    }

    private void chooseSheet(String name) throws IOException {
        sheets = content.checkedWorkbook().readSheetNames();
        if (sheets.isEmpty()) {
            throw new UnusableFileException("file-empty");
        }
        sheet = sheets.get(0);
        if (name != null) {
            boolean isNumber = !sheets.contains(name) && name.matches("[1-9]\\d{0,3}");
            sheet = isNumber && Integer.parseInt(name) <= sheets.size() ? sheets.get(Integer.parseInt(name) - 1) : name;
        }
        if (!sheets.contains(sheet)) {
            String names = String.join(", ", sheets);
            throw new UnusableFileException("file-sheet", sheet, names);
        }
        Optional<List<String>> other = findAndStoreHeader(open());
        if (columns == null) {
            throw createMissingHeaderError(other);
        }
    }

    private void chooseSeparator() throws IOException {
        Optional<List<String>> closest = Optional.empty();
        for (char candidate : SEPARATORS) {
            separator = candidate;
            Optional<List<String>> other = findAndStoreHeader(open());
            if (columns != null) {
                return;
            }
            closest = closest.filter(names -> countTextCells(names) >= countTextCells(other.orElse(List.of())))
                    .or(() -> other);
        }
        throw createMissingHeaderError(closest);
    }

    /**
     * Searches for the header line and stores it. Returns empty if it is found; otherwise returns the cells of the line
     * that looks most like a header, if any, for the error message.
     */
    private Optional<List<String>> findAndStoreHeader(Table opened) throws IOException {
        List<String> closest = null;
        Table.Line header = null;
        boolean isSummary = false;
        try (Table table = opened) {
            uses1904Dates = table instanceof SheetTable workbook && workbook.uses1904Dates();
            int seen = 0;
            for (Table.Line line = table.next(); line != null && seen < MAX_HEADER_LINES; line = table.next()) {
                if (line.isBlank() || isSeparatorDeclaration(line)) {
                    continue;
                }
                seen++;
                if (seen == 1 && "line-open-quote".equals(line.fault())) {
                    throw new UnusableFileException("file-quote", String.valueOf(line.number()));
                }
                String plain = TextNormalizer.normalize(TextNormalizer.truncate(line.text()));
                if (header == null) {
                    header = isHeader(line.cells()) ? line : null;
                    hasQuotedHeadings |= sheet == null && isQuotedRowOfHeadings(line);
                    isSummary =
                            TOTALS.matcher(plain).find() || isSummary || (header == null && plain.startsWith("total"));
                } else if (isDetailHeader(line.cells(), header.cells())) {
                    summaryLine = header.number();
                    header = line;
                    break;
                } else if (OTHER_TABLE_TITLE.matcher(plain).matches()) {
                    break;
                }
                if (line.equals(header) && !isSummary && HeadingPatterns.hasHeading(SaleField.DATE, line.cells())) {
                    break; // A header with a date column belongs to the table of sales, unless a title has marked it as
                    // a summary.
                }
                closest = line.fault() == null
                                && (closest == null || countTextCells(line.cells()) > countTextCells(closest))
                        ? line.cells()
                        : closest;
            }
        }
        if (header == null) {
            return Optional.ofNullable(closest);
        }
        ignoreUnitsOfMeasure(header);
        columns = assignColumns(header.cells());
        headerText = header.text();
        headerLine = header.number();
        return Optional.empty();
    }

    /**
     * Returns whether a line is the header of a table of individual sales that follows a block of totals. Such a header
     * has a date column, and has more columns than {@code above}, the header of the block of totals.
     */
    private boolean isDetailHeader(List<String> cells, List<String> above) {
        return countTextCells(cells) > countTextCells(above)
                && cells.stream().noneMatch(cell -> cell.matches("[\\d\\W]*\\d[\\d\\W]*"))
                && HeadingPatterns.hasHeading(SaleField.DATE, cells)
                && isHeader(cells);
    }

    /** Returns whether a line has only one cell, because quotes enclose several headings and their separators. */
    private static boolean isQuotedRowOfHeadings(Table.Line line) {
        List<String> cells =
                line.cells().stream().filter(cell -> !cell.isEmpty()).toList();
        return cells.size() == 1 && countTextCells(List.of(cells.get(0).split("[" + new String(SEPARATORS) + "]"))) > 1;
    }

    private static long countTextCells(List<String> cells) {
        return cells.stream()
                .filter(cell -> !cell.isEmpty() && !TextNormalizer.hasDigit(cell, '0'))
                .count();
    }

    private void ignoreUnitsOfMeasure(Table.Line header) throws IOException {
        List<String> cells = header.cells();
        int column = applyRenames(cells).stream()
                .map(HeadingPatterns::normalize)
                .toList()
                .indexOf(UnitsOfMeasure.HEADING);
        if (column >= 0
                && !answers.hasRoleFor(cells, column)
                && UnitsOfMeasure.areIn(open(), header.number(), column, answers)) {
            answers = answers.withAdded(List.of(ImportAnswers.formatColumnRoleAnswer(null, "#" + (column + 1))));
        }
    }

    private ColumnMapping assignColumns(List<String> header) throws UnusableFileException {
        List<String> labels =
                new ArrayList<>(answers.orderNumberColumn().stream().toList());
        answers.columnRoles().forEach(column -> labels.add(column.label()));
        answers.valueMeanings().forEach(value -> labels.add(value.column()));
        for (String label : new LinkedHashSet<>(labels)) {
            content.limits().checkDeadline();
            if (ColumnLabels.findColumnIndex(header, label) < 0) {
                throw new UnusableFileException(
                                "file-no-column", ImportAnswers.toDisplayText(label), joinHeadings(header))
                        .withColumns(mapColumns(header));
            }
        }
        ColumnMapping found = mapColumns(header);
        if (found.headerError().isPresent() && !found.isAmountUnclear()) {
            throw found.headerError().get();
        }
        if (!requiredFields.stream().allMatch(found::hasField)) {
            throw createMissingColumnsError(header, found::hasField);
        }
        return found;
    }

    /** Assigns the roles, without the answers that name no column of this header. */
    private ColumnMapping mapColumns(List<String> header) {
        return new ColumnMapping(
                header,
                applyRenames(header),
                answers.columnRoles().stream()
                        .filter(answer -> ColumnLabels.findColumnIndex(header, answer.label()) >= 0)
                        .toList());
    }

    /**
     * Returns the one or two column mappings from which ids are generated for sales that have no id. The ids must equal
     * those of earlier imports of the same file, so the mappings are those that an earlier import may have used.
     *
     * <p>The first mapping ignores the user's answers, except an answer that selects the id column. The second mapping
     * treats each column to which the user assigned a role as if it had been renamed to that role. This matches release
     * 0.3, where users assigned roles by renaming columns in the file or on the import page. The second mapping is
     * omitted if it would equal the first.
     */
    public List<ColumnMapping> buildColumnsForIds() {
        List<String> header = columns.header();
        List<String> names = new ArrayList<>(applyRenames(header));
        List<Integer> suppliedIds = new ColumnMapping(header, names, List.of()).getColumnIndexes(SaleField.ID);
        if (!suppliedIds.equals(columns.getColumnIndexes(SaleField.ID))) {
            renameToPrimaryHeading(names, SaleField.ID);
        }
        List<String> plain = List.copyOf(names);
        answers.columnRoles().forEach(answer -> names.set(ColumnLabels.findColumnIndex(header, answer.label()), ""));
        SaleField.ID_FIELDS.stream()
                .filter(columns::isAssignedByUser)
                .forEach(field -> renameToPrimaryHeading(names, field));
        return Stream.of(plain, names)
                .distinct()
                .map(each -> new ColumnMapping(header, each, List.of()))
                .toList();
    }

    /**
     * Renames the columns of a field to the field's primary name, and blanks any other heading that would match the
     * field.
     */
    private void renameToPrimaryHeading(List<String> names, SaleField field) {
        new ColumnMapping(columns.header(), names, List.of())
                .getColumnIndexes(field)
                .forEach(index -> names.set(index, ""));
        columns.getColumnIndexes(field).forEach(index -> names.set(index, field.name()));
    }

    /** Returns whether {@code line} is a line that tells Excel the separator, such as {@code sep=;}. */
    public static boolean isSeparatorDeclaration(Table.Line line) {
        return line.text().length() < 7 && line.text().matches("(?i)\\W?sep=.?");
    }

    private boolean isHeader(List<String> cells) {
        return requiredFields.stream().allMatch(field -> hasColumn(field, cells));
    }

    private boolean hasColumn(SaleField field, List<String> cells) {
        return HeadingPatterns.hasHeading(field, applyRenames(cells)) || hasUserAssignedColumn(field, cells);
    }

    private boolean hasUserAssignedColumn(SaleField field, List<String> cells) {
        return answers.columnRoles().stream()
                .filter(answer -> answer.role() == field)
                .anyMatch(answer -> {
                    int index = ColumnLabels.findColumnIndex(cells, answer.label());
                    // A column number such as #3 matches any line, so make sure that this line is not a title.
                    return index >= 0
                            && (!answer.label().startsWith("#")
                                    || (countTextCells(cells) > 1
                                            && !cells.get(index).isEmpty()));
                });
    }

    private List<String> applyRenames(List<String> cells) {
        return cells.stream().map(cell -> renamed.getOrDefault(cell, cell)).toList();
    }

    private UnusableFileException createMissingHeaderError(Optional<List<String>> closest) {
        if (closest.isEmpty()) {
            return new UnusableFileException("file-empty");
        }
        List<String> cells = closest.get();
        if (hasQuotedHeadings && countTextCells(cells) <= 1 && !hasColumn(SaleField.AMOUNT, cells)) {
            return new UnusableFileException(UnusableFileException.QUOTED_LINES);
        }
        return createMissingColumnsError(cells, field -> hasColumn(field, cells));
    }

    /**
     * Creates the error for a header that lacks a required column. The error's message key says which columns are
     * missing.
     */
    private UnusableFileException createMissingColumnsError(List<String> header, Predicate<SaleField> isPresent) {
        List<SaleField> missing =
                requiredFields.stream().filter(isPresent.negate()).toList();
        String reason = missing.equals(List.of(SaleField.AMOUNT))
                ? UnusableFileException.NO_AMOUNT_COLUMN
                : missing.equals(List.of(SaleField.STORE))
                        ? UnusableFileException.NO_STORE_COLUMN
                        : UnusableFileException.NO_HEADER;
        String more = sheets.size() > 1 ? " (--sheet: " + String.join(", ", sheets) + ")" : "";
        return new UnusableFileException(reason, joinHeadings(header) + more).withColumns(mapColumns(header));
    }

    private static String joinHeadings(List<String> header) {
        String found = String.join(
                ", ", header.stream().filter(name -> !name.isEmpty()).toList());
        return found.length() > 500 ? found.substring(0, 500) + "..." : found;
    }

    /** Opens the whole table, including all lines above the headings. */
    public Table open() throws IOException {
        return sheet != null
                ? content.checkedWorkbook().openSheet(sheet)
                : new TextTable(
                        new InputStreamReader(content.open(), charset),
                        content.limits(),
                        separator,
                        columns,
                        columns == null ? "" : headerText);
    }

    /** Returns the names of the sheets; empty unless the file is a workbook. */
    public List<String> sheets() {
        return sheets;
    }

    public ColumnMapping columns() {
        return columns;
    }

    /** Returns the line with the headings, as it is in the file. */
    public String headerText() {
        return headerText;
    }

    public int headerLine() {
        return headerLine;
    }

    /** Returns the line number of the header of a block of totals above the table, or 0 if there is none. */
    public int summaryLine() {
        return summaryLine;
    }

    /** Returns the encoding of a text file if only the user's answer vouches for it, because it is not Unicode. */
    public Optional<Charset> namedEncoding() {
        return Optional.ofNullable(charset).filter(named -> !named.name().startsWith("UTF-"));
    }

    /** Returns the selected sheet if the workbook has several. */
    public Optional<String> chosenSheet() {
        return sheets.size() > 1 ? Optional.of(sheet) : Optional.empty();
    }

    /**
     * Returns whether semicolons separate the fields. Spreadsheets write such files in countries that use a decimal
     * comma.
     */
    public boolean isSemicolonSeparated() {
        return sheet == null && separator == ';';
    }

    /**
     * Returns whether commas separate the fields. In such a file, an unquoted amount with a decimal comma is split into
     * two cells.
     */
    public boolean isCommaSeparated() {
        return sheet == null && separator == ',';
    }

    public boolean isWorkbook() {
        return sheet != null;
    }

    /**
     * Returns whether a UTF-8 file with lines copied from this file should begin with a byte-order mark, so that
     * spreadsheets detect its encoding. That is the case unless this file is itself UTF-8 without such a mark.
     */
    public boolean needsByteOrderMark() {
        return hasByteOrderMark || !StandardCharsets.UTF_8.equals(charset);
    }

    /** Returns whether the workbook stores dates as days since 1904, as on old Macs, instead of days since 1900. */
    public boolean uses1904Dates() {
        return uses1904Dates;
    }
}
