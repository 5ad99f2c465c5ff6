package dev.regente.sales.file;

import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Days;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Table;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.TextNormalizer;
import dev.regente.sales.table.UnusableFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a file once, from its first line to its last: passes the sales to a visitor, and detects the formats of dates and amounts.
 *
 * @param <E> thrown by the visitor to stop reading
 */
final class FilePass<E extends Exception> {
    /** A text with numbers that are not all in one, as most dates have them. */
    private static final Pattern DATE = Pattern.compile(".*\\d[-/., ].*\\d.*");

    private static final Pattern DECIMAL_NUMBER = Pattern.compile("\\d+[.,]\\d+");

    /** Headings of numbers that are never days. */
    private static final Pattern MEASURE =
            Pattern.compile("\\b(volume|litros|peso|weight|kg|km|saldo|balance|custo|cost)\\b");

    private final TableFile file;
    private final FileFormat format;
    private final Supplier<String> ids;
    /** One for each reading of the headings. */
    private final List<FileIdentity> identities;

    private final OwnIds ownIds = new OwnIds();
    private final Survey survey;
    private final OrderLines orders;
    private final Set<String> noted = new HashSet<>();
    /** For unknown columns: whether all values so far are numbers that a spreadsheet uses for days. */
    private final Map<Integer, Boolean> onlySerialDays = new TreeMap<>();

    private final SalesFile.Visitor<E> visitor;
    private final Columns columns;
    private final SalesFile.Hints hints;
    private final FormatDetector detector;
    private final SaleParser parser;
    private final TotalLines totals;
    private final RepeatedTables tables = new RepeatedTables();

    /** The date given above the current sales; null if there is none. */
    private LocalDate dateAbove;

    private boolean inOtherTable;
    private boolean encodingReported;
    /** The number of sales, valid or not; {@link #splitAmounts} counts those whose amount seems to be split by a comma. */
    private int saleLines;

    private int splitAmounts;

    /**
     * @param format the format in which to read the file
     * @param idColumns the readings of the headings for which to compute digests; with none, no evidence on the sum is collected either
     * @param ids gives the id of each line that is not blank; null while the file is being checked
     */
    FilePass(
            TableFile file,
            SalesFile.Hints hints,
            Catalog catalog,
            FileFormat format,
            List<Columns> idColumns,
            Supplier<String> ids,
            SalesFile.Visitor<E> visitor) {
        this.file = file;
        this.hints = hints;
        this.format = format;
        this.ids = ids;
        this.visitor = visitor;
        columns = file.columns();
        identities = idColumns.stream().map(FileIdentity::new).toList();
        detector = new FormatDetector(file);
        parser = new SaleParser(file, catalog, hints);
        survey = idColumns.isEmpty() ? null : new Survey(columns, hints, parser.meanings(), format.decimals());
        orders = new OrderLines(columns, hints.answers(), format, parser);
        totals = new TotalLines(columns, catalog);
        encodingReported = file.guessedEncoding().isEmpty();
    }

    /** Returns the digests and positions of the lines that were read. */
    List<FileIdentity> identities() {
        return identities;
    }

    /** Returns the ids that the lines have themselves. */
    OwnIds ownIds() {
        return ownIds;
    }

    /** Returns the evidence on the sum; only while the file is being checked. */
    Survey survey() {
        return survey;
    }

    /** Returns the format that the lines up to this number show. */
    FileFormat run(int lastLine) throws IOException, E {
        try (Table table = file.open()) {
            for (Table.Line line = table.next(); line != null && line.number() <= lastLine; line = table.next()) {
                if (line.number() > file.headerLine()) {
                    readLine(line);
                } else if (line.number() < file.headerLine() && !line.isBlank() && !TableFile.isSeparatorLine(line)) {
                    readTitle(line.text());
                }
            }
        }
        if (saleLines > 0 && splitAmounts == saleLines) {
            throw new UnusableFile("file-commas");
        }
        for (Map.Entry<Integer, Boolean> column : onlySerialDays.entrySet()) {
            if (column.getValue()
                    && !MEASURE.matcher(columns.name(column.getKey())).find()) {
                throw columns.unknownDate(column.getKey());
            }
        }
        return detector.format(
                hints.order() != null ? hints.order() : hints.answers().order().orElse(null),
                tables.found(),
                orders.left());
    }

    private void readTitle(String text) {
        identities.forEach(identity -> identity.addTitle(text));
        tables.end(text);
        if (survey != null) {
            survey.addTitle(text);
        }
    }

    private void readLine(Table.Line line) throws IOException, E {
        if (line.isBlank() || TableFile.isSeparatorLine(line)) {
            tables.end();
            return;
        }
        String id = ids == null ? null : ids.get();
        for (FileIdentity identity : identities) {
            identity.add(line);
        }
        reportEncoding(line.text());
        if (columns.isRepeatedHeader(line.cells())) {
            inOtherTable = false;
            tables.end("");
        } else if (columns.isOtherHeader(line.cells())) {
            inOtherTable = true;
            visitor.bad(new InvalidLine(
                            "other-table", "another table begins here: delete it, or import it as a file of its own")
                    .at(line));
        } else if (!inOtherTable) {
            switch (totals.kind(line, format, visitor)) {
                case TOTAL -> {
                    if (columns.text(Field.AMOUNT, line.cells()).isEmpty()) {
                        tables.end(line.text());
                    } else {
                        tables.end();
                    }
                }
                case SENTENCE -> tables.end(line.text());
                case SALE -> readSale(line, id);
            }
        }
    }

    private void readSale(Table.Line line, String id) throws IOException, E {
        OrderLines.Item item = orders.add(line, dateAbove);
        if (item != null && item.first() != line.number()) {
            readFurtherItem(item);
            return;
        }
        detectFormat(line);
        checkOtherColumns(line);
        int firstLine = tables.start(line.number());
        boolean repeated = format.repeatedTables().contains(firstLine);
        if (repeated && line.number() == firstLine) {
            visitor.bad(new InvalidLine(
                            "repeated-table",
                            "from here on, lines repeat or sum up other sales of this file, or are no sales: delete them")
                    .at(line));
        }
        try {
            SalesFile.Row row = parser.parse(format, dateAbove, id);
            if (ids == null) {
                tables.add(row);
            }
            if (!repeated) {
                count(line, row, item != null);
            }
        } catch (InvalidLine e) {
            if (!repeated) {
                if (survey != null && line.fault() == null) {
                    survey.addOther(line, parser.place(format, dateAbove), item != null, e);
                }
                if (e.reason().equals(EntryKinds.FREE)) {
                    noteOnce("free", line);
                }
                visitor.bad(e.at(line));
            }
        }
    }

    private void count(Table.Line line, SalesFile.Row row, boolean beginsOrder) throws E {
        BigDecimal amount = new BigDecimal(row.amount());
        totals.add(amount, line);
        if (survey != null) {
            survey.addSale(line, parser.place(format, dateAbove), beginsOrder, row);
            String ownId = parser.text(Field.ID);
            if (ownId.isEmpty()) {
                identities.forEach(FileIdentity::useLastPlace);
            } else {
                ownIds.add(ownId, line.text());
            }
        }
        visitor.sale(row);
    }

    /** Reads a line whose order has been counted, or may have been. */
    private void readFurtherItem(OrderLines.Item item) throws E {
        Table.Line line = item.whole();
        parser.setLine(line);
        if (item.isGuess()) {
            refuseRepeatedOrder(line, item.fault());
            return;
        }
        noteOnce("order", line);
        Long left = format.orders().get(item.first());
        boolean isCause = left != null && left == OrderLines.UNCLEAR && item.fault() != null;
        if (survey != null) {
            survey.addFurtherItem(line, item.first(), left, isCause ? item.fault() : null);
        }
        if (isCause && !item.fault().reason().equals(EntryKinds.VOIDED)) {
            visitor.bad(item.fault().at(line));
        }
    }

    /** A line that is left out by itself is no error, though its refund may be that of the order above. */
    private void refuseRepeatedOrder(Table.Line line, InvalidLine fault) throws E {
        if (survey != null && fault == null) {
            survey.addRepeatedOrder(line, parser.place(format, dateAbove));
        } else if (survey != null) {
            survey.addOther(line, parser.place(format, dateAbove), false, fault);
        }
        String question = "{}: the total of the whole order again, or one more item?";
        visitor.bad(
                (fault != null ? fault : new InvalidLine("order-total", question, parser.text(Field.AMOUNT))).at(line));
    }

    private void noteOnce(String word, Table.Line line) {
        if (noted.add(word)) {
            visitor.note(word, line.number());
        }
    }

    /** Looks for dates in the columns without a known role. */
    private void checkOtherColumns(Table.Line line) throws UnusableFile {
        if (columns.hasTwoAmounts(line.cells())) {
            throw columns.cardsOrEntries();
        }
        for (int index : columns.has(Field.DATE) ? List.<Integer>of() : columns.unknown()) {
            String text = Columns.cell(line.cells(), index);
            if (text.length() > Days.MAX_LENGTH || !DATE.matcher(text).matches()) {
                continue;
            }
            boolean isDate = parser.parseDate(text).isPresent();
            if (DECIMAL_NUMBER.matcher(text).matches()) {
                onlySerialDays.merge(index, isDate, Boolean::logicalAnd);
            } else if (isDate) {
                throw columns.unknownDate(index);
            }
        }
    }

    /** Notes once that the encoding is a guess, with the first word that is not ASCII as an example. */
    private void reportEncoding(String text) {
        if (!encodingReported && !TextNormalizer.isAscii(text)) {
            encodingReported = true;
            String example = Stream.of(text.split("[;,\\t|\"]"))
                    .filter(word -> !TextNormalizer.isAscii(word))
                    .findFirst()
                    .orElse("");
            visitor.note("encoding", file.guessedEncoding().get(), SafeText.of(example));
        }
    }

    private void detectFormat(Table.Line line) {
        String day = parser.text(Field.DATE);
        Optional<Days> read = day.isEmpty() ? Optional.empty() : parser.parseDate(day);
        if (ids == null && line.fault() == null) {
            String amount = parser.text(Field.AMOUNT);
            detector.add(day, read, amount, line.cells(), parser.kinds().isPayment(line.cells()));
            saleLines++;
            boolean isSplit = file.hasCommas()
                    && splitAmounts == saleLines - 1
                    && amount.matches("\\d+")
                    && columns.textAfter(Field.AMOUNT, line.cells()).matches("\\d{2}");
            splitAmounts += isSplit ? 1 : 0;
        }
        if (format.carried() && !day.isEmpty()) {
            dateAbove = read.flatMap(days -> days.in(format.order())).orElse(null);
        }
    }
}
