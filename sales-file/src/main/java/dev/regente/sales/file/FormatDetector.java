package dev.regente.sales.file;

import dev.regente.sales.table.Days;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.TableFile;
import dev.regente.sales.table.UnusableFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Detects the formats of dates and amounts from the lines of a file. */
final class FormatDetector {
    private final boolean semicolons;

    /** In a workbook cells may be real dates, and numbers have a decimal point in every country. */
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
    private boolean paymentKinds;
    private final MoneyOut moneyOut;
    private final boolean cards;
    private int fields = Integer.MAX_VALUE;

    FormatDetector(TableFile file) {
        moneyOut = new MoneyOut(file.columns());
        cards = file.columns().hasCards();
        semicolons = file.hasSemicolons();
        workbook = file.isWorkbook();
    }

    /**
     * Adds a line that is a sale, valid or not.
     *
     * @param isPayment whether its kind of entry is a kind of payment
     */
    void add(String day, Optional<Days> read, String amount, List<String> cells, boolean isPayment) {
        fields = Math.min(fields, cells.size());
        moneyOut.add(cells);
        paymentKinds |= isPayment;
        Money.Decimals decimals = workbook && amount.indexOf(',') < 0 ? Money.Decimals.UNKNOWN : Money.decimals(amount);
        commas |= decimals == Money.Decimals.COMMA;
        points |= decimals == Money.Decimals.POINT;
        firstHasDate |= !hasLines && !day.isEmpty();
        hasLines = true;
        if (day.isEmpty()) {
            hasBlankDates = true;
            return;
        }
        hasRepeatedDates |= day.equals(last);
        last = day;
        if (read.isPresent()) {
            Days days = read.get();
            if (workbook && day.equals(String.valueOf(days.dayFirst()))) {
                hasRealDates = true;
                hasDayAboveTwelve |= days.dayFirst().getDayOfMonth() > 12;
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
     * @param chosen the order given by the user, or null
     * @param repeatedTables the first lines of tables that repeat the sales above them
     * @throws UnusableFile if day and month could be swapped and nothing shows their order
     */
    FileFormat format(Days.Order chosen, Set<Integer> repeatedTables, Map<Integer, Long> orders) throws UnusableFile {
        Money.Decimals decimals =
                commas == points ? Money.Decimals.UNKNOWN : commas ? Money.Decimals.COMMA : Money.Decimals.POINT;
        boolean dated = !last.isEmpty();
        boolean carried = dated && firstHasDate && hasBlankDates && !hasRepeatedDates;
        Days.Order order = chosen != null ? chosen : order();
        return new FileFormat(
                order,
                dated,
                carried,
                decimals,
                fields,
                paymentKinds,
                repeatedTables,
                moneyOut.found(cards || paymentKinds),
                orders);
    }

    private Days.Order order() throws UnusableFile {
        if (hasRealDates && !hasDayAboveTwelve && onlyDayFirst != null) {
            // a spreadsheet that expects the month first reads 02/11 as the 11th of February, and keeps 13/11 as text
            throw new UnusableFile("file-days-swapped", SafeText.of(onlyDayFirst));
        }
        if (onlyDayFirst != null && onlyMonthFirst != null) {
            throw new UnusableFile("file-days-mixed", SafeText.of(onlyDayFirst), SafeText.of(onlyMonthFirst));
        }
        if (onlyDayFirst != null || onlyMonthFirst != null || ambiguous == null) {
            return onlyMonthFirst != null ? Days.Order.MONTH_FIRST : Days.Order.DAY_FIRST;
        }
        // countries with decimal commas do not write the month first
        if (commas || (semicolons && !points)) {
            return Days.Order.DAY_FIRST;
        }
        throw new UnusableFile(SalesFile.DAYS_UNCLEAR, SafeText.of(ambiguous));
    }
}
