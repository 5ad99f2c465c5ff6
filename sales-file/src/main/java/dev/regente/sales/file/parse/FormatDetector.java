package dev.regente.sales.file.parse;

import dev.regente.sales.file.text.TextSanitizer;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ParsedDate;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.UnusableFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the formats of dates and amounts from the lines of a file. */
public final class FormatDetector {
    /** The reason for rejecting a file whose dates could be either day-first or month-first. */
    public static final String DAYS_UNCLEAR = "file-days-unclear";

    private static final Pattern DATE_CELL = Pattern.compile("\\d{4}-\\d{2}-(\\d{2})(?: [\\d:.]+)?");

    private final boolean semicolons;

    /** Whether the file is a workbook. Its cells may hold typed dates, and its numbers always have a decimal point. */
    private final boolean workbook;

    private String onlyDayFirst;
    private String onlyMonthFirst;
    private String ambiguous;
    private boolean commas;
    private boolean points;
    private String last = "";
    private boolean firstHasDate;
    private boolean hasBlankDates;
    private boolean hasRepeatedDates;
    private boolean hasLines;
    private boolean hasRealDates;
    private boolean hasDayAboveTwelve;
    private boolean typesArePayments;
    private final DebitCreditDetector debitMarkers;
    private final boolean cards;
    private int fields = Integer.MAX_VALUE;

    public FormatDetector(TableFile file) {
        debitMarkers = new DebitCreditDetector(file.columns());
        cards = file.columns().hasCardColumns();
        semicolons = file.isSemicolonSeparated();
        workbook = file.isWorkbook();
    }

    /**
     * Collects evidence about the file's format from one sale line. Invalid sale lines are passed to this method too.
     *
     * @param day the text of the line's date cell
     * @param read the parsed date, or empty if {@code day} is not a date
     * @param isPayment whether the line's entry type column (which normally says "sale" or "return") holds a payment
     *     method
     */
    public void examineLine(
            String day, Optional<ParsedDate> read, String amount, List<String> cells, boolean isPayment) {
        fields = Math.min(fields, cells.size());
        debitMarkers.add(cells);
        typesArePayments |= isPayment;
        AmountParser.Decimals decimals = workbook && amount.indexOf(',') < 0
                ? AmountParser.Decimals.UNKNOWN
                : AmountParser.detectDecimalSeparator(amount);
        commas |= decimals == AmountParser.Decimals.COMMA;
        points |= decimals == AmountParser.Decimals.POINT;
        firstHasDate |= !hasLines && !day.isEmpty();
        hasLines = true;
        if (day.isEmpty()) {
            hasBlankDates = true;
            return;
        }
        if (day.equals(last)) {
            hasRepeatedDates = true;
            return;
        }
        last = day;
        if (read.isPresent()) {
            ParsedDate days = read.get();
            Matcher dateCell = DATE_CELL.matcher(day);
            if (workbook && dateCell.matches()) {
                hasRealDates = true;
                hasDayAboveTwelve |= Integer.parseInt(dateCell.group(1)) > 12;
                return;
            }
            onlyDayFirst = days.monthFirst() == null && onlyDayFirst == null ? day : onlyDayFirst;
            onlyMonthFirst = days.dayFirst() == null && onlyMonthFirst == null ? day : onlyMonthFirst;
            ambiguous = days.isAmbiguous() && ambiguous == null ? day : ambiguous;
        }
    }

    /**
     * Returns the format of the file.
     *
     * @param chosen the order of day and month given by the user, or null to detect it
     * @param repeatedTables the first lines of tables that repeat the sales above them
     * @throws UnusableFileException if day and month could be swapped and nothing shows their order
     */
    public FileFormat buildFormat(ParsedDate.Order chosen, Set<Integer> repeatedTables, Map<Integer, Long> orders)
            throws UnusableFileException {
        AmountParser.Decimals decimals = commas == points
                ? AmountParser.Decimals.UNKNOWN
                : commas ? AmountParser.Decimals.COMMA : AmountParser.Decimals.POINT;
        boolean hasDates = !last.isEmpty();
        boolean carriesDatesDown = hasDates && firstHasDate && hasBlankDates && !hasRepeatedDates;
        ParsedDate.Order order = chosen != null ? chosen : detectDateOrder();
        return new FileFormat(
                order,
                hasDates,
                carriesDatesDown,
                decimals,
                fields,
                typesArePayments,
                repeatedTables,
                debitMarkers.findDebitMarkers(cards || typesArePayments),
                orders);
    }

    private ParsedDate.Order detectDateOrder() throws UnusableFileException {
        if (hasRealDates && !hasDayAboveTwelve && onlyDayFirst != null) {
            // A spreadsheet that expects the month first has probably misread this file: it converts 02/11 to 11
            // February, but keeps 13/11 as text. The days and months of the converted dates are then swapped.
            throw new UnusableFileException("file-days-swapped", TextSanitizer.sanitize(onlyDayFirst));
        }
        if (onlyDayFirst != null && onlyMonthFirst != null) {
            throw new UnusableFileException(
                    "file-days-mixed", TextSanitizer.sanitize(onlyDayFirst), TextSanitizer.sanitize(onlyMonthFirst));
        }
        if (onlyDayFirst != null || onlyMonthFirst != null || ambiguous == null) {
            return onlyMonthFirst != null ? ParsedDate.Order.MONTH_FIRST : ParsedDate.Order.DAY_FIRST;
        }
        // Countries that use decimal commas do not write the month first.
        if (commas || (semicolons && !points)) {
            return ParsedDate.Order.DAY_FIRST;
        }
        throw new UnusableFileException(DAYS_UNCLEAR, TextSanitizer.sanitize(ambiguous));
    }
}
