package dev.regente.sales.file.question;

import dev.regente.sales.table.AmountParser;
import java.math.BigDecimal;
import java.util.Arrays;

/**
 * The numbers of one column over the lines that are imported: their sum, and a sample of them. All columns of a table
 * sample the same lines, so that {@link FinalFigureFinder} can compare them.
 */
final class NumberColumn {
    /** The sample has this many of the file's first lines, and the later ones that show something new. */
    static final int FIRST_LINES = 100;

    /** A column is no longer read once it has more texts than this, and also more texts than numbers. */
    private static final int MAX_TEXTS = 10;

    /** The number of lines that the sample keeps of those in which this column is below, at or above the amount. */
    private static final int EXAMPLES = 3;

    private final int index;
    private final String heading;
    private final ColumnKind kind;
    private int lines;
    private int texts;
    private boolean hasCents;
    private boolean differsFromAmount;
    private long cents;
    /** How often this column was zero, below the amount, equal to it and above it. */
    private final int[] comparisons = new int[4];

    private double current;
    private double[] sample = new double[16];
    private int sampled;
    private double size;

    NumberColumn(int index, String heading, ColumnKind kind) {
        this.index = index;
        this.heading = heading;
        this.kind = kind;
    }

    /** Reads this column's cell of the next line, and returns whether the sample lacks lines of this sort. */
    boolean read(String text, AmbiguityDetector.Entry entry, AmountParser.Decimals decimals) {
        current = Double.NaN;
        if (text.isEmpty() || text.equals("-") || texts > Math.max(MAX_TEXTS, lines)) {
            return false;
        }
        BigDecimal number = AmountParser.parse(text, decimals)
                .or(() -> AmountParser.parseQuantity(text, decimals))
                .orElse(null);
        if (number == null) {
            texts++;
            return false;
        }
        return add(number, text, entry);
    }

    /** Works like {@link #read}, for a cell that is already parsed. */
    boolean add(BigDecimal number, String text, AmbiguityDetector.Entry entry) {
        current = Math.abs(number.doubleValue());
        if (number.signum() == 0) {
            return comparisons[0]++ < EXAMPLES;
        }
        long own = Math.round(current * 100);
        int comparison = Long.signum(own - Math.abs(entry.written()));
        lines++;
        hasCents |= number.scale() == 2 && (text.indexOf(',') >= 0 || text.indexOf('.') >= 0);
        differsFromAmount |= comparison != 0;
        cents += entry.counted() < 0 || number.signum() < 0 ? -own : own;
        return comparisons[2 + comparison]++ < EXAMPLES;
    }

    /** Adds the line that was read last to the sample. */
    void keepLine() {
        if (sampled == sample.length) {
            sample = Arrays.copyOf(sample, 2 * sampled);
        }
        sample[sampled++] = current;
        size += Double.isNaN(current) ? 0 : current;
    }

    int sampledLines() {
        return sampled;
    }

    /** Returns the number in a line of the sample, without its sign; NaN if the cell has none. */
    double valueAt(int line) {
        return sample[line];
    }

    /** Returns the sum of the sample, without signs. */
    double size() {
        return size;
    }

    int index() {
        return index;
    }

    /** Returns the normalized heading. */
    String heading() {
        return heading;
    }

    ColumnKind kind() {
        return kind;
    }

    /** Returns the number of lines with a number other than zero. */
    int lines() {
        return lines;
    }

    BigDecimal sum() {
        return AmountParser.fromCents(cents);
    }

    boolean differsFromAmount() {
        return differsFromAmount;
    }

    boolean isNumeric() {
        return lines > texts;
    }

    /**
     * Returns whether the numbers look like money. A column headed "cupom" needs cents for that, because the Portuguese
     * word means both a discount coupon and a receipt.
     */
    boolean isMoney() {
        return isNumeric()
                && (hasCents || ColumnKind.namesMoney(heading) || (kind.isAdjustment() && !heading.equals("cupom")));
    }
}
