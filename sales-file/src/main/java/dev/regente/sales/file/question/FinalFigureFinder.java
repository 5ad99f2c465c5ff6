package dev.regente.sales.file.question;

import dev.regente.sales.table.SaleField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out from a table's numbers which columns may be its <em>final figure</em>, the amount that the customer paid.
 *
 * <p>A till multiplies a price by a quantity, subtracts discounts, and adds surcharges. This class looks for such
 * equations between the columns. An equation alone does not say which side is the result, because {@code a = b + c} is
 * also {@code b = a - c}. The headings give that direction; where they do not, both sides may be the final figure.
 */
final class FinalFigureFinder {
    /** Limits the search, which tries each combination of these columns. */
    private static final int MAX_TERMS = 7;

    private static final int MAX_QUANTITIES = 5;

    /** Tills round each figure to cents. */
    private static final double ROUNDING = 0.0101;

    private final NumberColumn chosen;
    private final List<NumberColumn> columns;
    private final List<NumberColumn> quantities;
    private final List<NumberColumn> adjustments;

    /**
     * Compares the sampled lines of the columns.
     *
     * @param chosen the column that is taken as the amount
     * @param all all numeric columns, including {@code chosen}
     */
    FinalFigureFinder(NumberColumn chosen, List<NumberColumn> all) {
        this.chosen = chosen;
        columns = all;
        quantities = all.stream()
                .filter(column -> column.kind() == ColumnKind.QUANTITY || !column.isMoney())
                .filter(column -> values(column).anyMatch(value -> value != 1))
                .sorted(Comparator.comparing((NumberColumn column) -> column.kind() != ColumnKind.QUANTITY)
                        .thenComparing(NumberColumn::size))
                .limit(MAX_QUANTITIES)
                .toList();
        adjustments = all.stream()
                .filter(column -> column != chosen && kindOf(column).isAdjustment() && column.isMoney())
                .toList();
    }

    /** A large "Total + tax" is not the tax, although its heading has that word. */
    private ColumnKind kindOf(NumberColumn column) {
        boolean isFigure = column.heading().contains("total")
                ? isLarge(column)
                : column.size() > chosen.size() && (ColumnKind.namesMoney(column.heading()) || includesChosen(column));
        return column.kind().isAdjustment() && isFigure ? ColumnKind.OPEN : column.kind();
    }

    /** Freight may cost more than some of the goods, but seldom more than each of them. */
    private boolean includesChosen(NumberColumn column) {
        return column.kind() == ColumnKind.SURCHARGE
                && !chosen.kind().isPrice()
                && holdsOnAllLines(line -> Math.max(0, chosen.valueAt(line) - column.valueAt(line)), 0);
    }

    private boolean isLarge(NumberColumn column) {
        return 2 * column.size() >= chosen.size();
    }

    /**
     * Returns the column that is surely the total: the only one that is a quantity times another column, provided that
     * no other column may be the final figure.
     */
    Optional<NumberColumn> findCertainTotal() {
        List<NumberColumn> products = columns.stream()
                .filter(total -> kindOf(total).mayBeAmount())
                .filter(total -> columns.stream().anyMatch(price -> isCertainProduct(total, price)))
                .toList();
        return products.size() == 1
                ? Optional.of(products.get(0)).filter(total -> new FinalFigureFinder(total, columns).standsAlone())
                : Optional.empty();
    }

    /** A constant factor under an unknown heading may be a rate, and a product of plain numbers may be a count. */
    private boolean isCertainProduct(NumberColumn total, NumberColumn price) {
        return (total.isMoney() || price.isMoney())
                && quantities.stream()
                        .filter(quantity -> quantity.kind() == ColumnKind.QUANTITY
                                || values(quantity).distinct().count() > 1)
                        .anyMatch(quantity -> isProduct(total, quantity, price));
    }

    private boolean standsAlone() {
        return findRivals().isEmpty()
                && columns.stream()
                        .filter(column -> SaleField.AMOUNT.matchesHeading(column.heading()))
                        .allMatch(column -> !differs(column) || follows(chosen, column));
    }

    /** Returns the columns that may lie between two figures. */
    private List<NumberColumn> listTerms() {
        return Stream.concat(
                        adjustments.stream(),
                        columns.stream()
                                .filter(column -> column != chosen && kindOf(column) == ColumnKind.OPEN)
                                .sorted(Comparator.comparing(column -> !column.isMoney())))
                .toList();
    }

    /** Returns whether the numbers show that a fee was added to reach this column, as one for delivery is. */
    boolean includesFee(NumberColumn column) {
        return findTerms(column, chosen, listTerms()).orElse(List.of()).stream()
                .anyMatch(term -> term.kind() == ColumnKind.FEE && adjustments.contains(term));
    }

    /** Returns the other columns that may be the final figure. */
    List<NumberColumn> findRivals() {
        List<NumberColumn> terms = listTerms();
        // What lies between a subtotal and the chosen column is an adjustment, whatever its heading.
        Set<NumberColumn> between = new HashSet<>();
        columns.stream()
                .filter(column -> column != chosen && column.kind().isBeforeAdjustments())
                .forEach(column -> findTerms(chosen, column, terms).ifPresent(between::addAll));
        return columns.stream()
                .filter(column -> column != chosen && !between.contains(column) && isRival(column, terms))
                .toList();
    }

    private boolean isRival(NumberColumn column, List<NumberColumn> terms) {
        ColumnKind kind = kindOf(column);
        if (kind.isAdjustment() || kind == ColumnKind.QUANTITY) {
            return kind.isAdjustment() && ColumnKind.namesMoney(column.heading()) && follows(column, chosen);
        }
        if (follows(column, chosen) && (kind.mayBeAmount() || !isProduct(column, chosen))) {
            return true;
        }
        if (!differs(column) || isProduct(chosen, column) || !(kind.mayBeAmount() || chosen.kind() == ColumnKind.NET)) {
            return false;
        }
        boolean isSmaller = column.size() <= chosen.size();
        if (isSmaller && (kind == ColumnKind.FINAL || kind == ColumnKind.TOTAL)) {
            return column.isMoney();
        }
        if (follows(chosen, column) || (isSmaller && chosen.kind() == ColumnKind.FINAL)) {
            return false;
        }
        if (kind.isBeforeAdjustments()) {
            // If discounts do not explain why it is larger, the chosen column may be what is left after fees.
            return kind != ColumnKind.UNIT_PRICE && column.isMoney() && column.size() - sumDiscounts() > chosen.size();
        }
        return (column.isMoney() && isLarge(column))
                || findTerms(column, chosen, terms).isPresent();
    }

    /** Returns a column with the amounts of items, if the chosen column repeats their sum on each line of an order. */
    Optional<NumberColumn> findItemsOfOrders() {
        if (IntStream.range(1, chosen.sampledLines()).noneMatch(this::repeatsLineAbove)) {
            return Optional.empty();
        }
        return columns.stream()
                .filter(column -> kindOf(column).mayBeAmount() && column.isMoney() && differs(column))
                .filter(column -> !follows(chosen, column))
                .filter(column -> addsUpToChosen(column::valueAt)
                        || quantities.stream()
                                .anyMatch(quantity ->
                                        addsUpToChosen(line -> quantity.valueAt(line) * column.valueAt(line))))
                .findFirst();
    }

    private boolean repeatsLineAbove(int line) {
        return line < chosen.sampledLines() && chosen.valueAt(line) == chosen.valueAt(line - 1);
    }

    private boolean addsUpToChosen(IntToDoubleFunction items) {
        double sum = 0;
        for (int line = 0; line < Math.min(chosen.sampledLines(), NumberColumn.FIRST_LINES - 1); line++) {
            sum += items.applyAsDouble(line);
            if (Math.abs(sum - chosen.valueAt(line)) <= 2 * ROUNDING) {
                sum = 0;
            } else if (!repeatsLineAbove(line + 1)) {
                return false;
            }
        }
        return true;
    }

    private double sumDiscounts() {
        return adjustments.stream()
                .filter(column -> column.kind() == ColumnKind.DISCOUNT)
                .mapToDouble(NumberColumn::size)
                .sum();
    }

    boolean hasDiscounts() {
        return sumDiscounts() > 0;
    }

    /** Returns the columns that a user may choose as the amount, the likeliest first. */
    List<NumberColumn> rankCandidates(int limit) {
        List<NumberColumn> rivals = findRivals();
        List<NumberColumn> candidates = columns.stream()
                .filter(column -> rivals.contains(column) || (kindOf(column).mayBeAmount() && column.isMoney()))
                .sorted(Comparator.comparing((NumberColumn column) -> !isLarge(column))
                        .thenComparing(this::kindOf)
                        .thenComparing(column -> -column.size()))
                .limit(limit)
                .toList();
        Comparator<NumberColumn> resultsFirst = Comparator.comparing(
                        (NumberColumn column) -> !isLarge(column) && !follows(column, chosen))
                .thenComparing(column -> candidates.stream().anyMatch(later -> follows(later, column)));
        return Stream.concat(findItemsOfOrders().stream(), candidates.stream().sorted(resultsFirst))
                .distinct()
                .toList();
    }

    /** Returns whether a column is computed from another, or is the price from which another is computed. */
    boolean isInProduct(NumberColumn column) {
        return columns.stream()
                .filter(other -> kindOf(other).mayBeAmount())
                .anyMatch(other -> isProduct(other, column) || follows(column, other));
    }

    /** Returns whether some line has a quantity other than 1, under a heading that says so. */
    boolean hasQuantities() {
        return !quantities.isEmpty() && quantities.get(0).kind() == ColumnKind.QUANTITY;
    }

    /** Returns whether {@code later} is computed from {@code earlier} by a quantity, or by adjustments with known headings. */
    private boolean follows(NumberColumn later, NumberColumn earlier) {
        return later != earlier
                && (isProduct(later, earlier)
                        || findTerms(later, earlier, adjustments).isPresent());
    }

    private boolean isProduct(NumberColumn total, NumberColumn price) {
        return quantities.stream().anyMatch(quantity -> isProduct(total, quantity, price));
    }

    private boolean isProduct(NumberColumn total, NumberColumn quantity, NumberColumn price) {
        return price != quantity
                && total != quantity
                && total != price
                && holdsOnAllLines(line -> total.valueAt(line) - quantity.valueAt(line) * price.valueAt(line), ROUNDING)
                && values(price).anyMatch(value -> value != 1);
    }

    /**
     * Returns some of the {@code offered} columns that turn {@code start}, or a quantity times it, into {@code result}.
     * Discounts are subtracted and other adjustments added; a column with an unknown heading may be either.
     */
    private Optional<List<NumberColumn>> findTerms(
            NumberColumn result, NumberColumn start, List<NumberColumn> offered) {
        List<NumberColumn> terms = offered.stream()
                .filter(term -> term != result && term != start)
                .limit(MAX_TERMS)
                .toList();
        Stream<IntToDoubleFunction> gaps = Stream.concat(
                Stream.of(line -> result.valueAt(line) - start.valueAt(line)),
                quantities.stream()
                        .filter(quantity -> quantity != result && quantity != start)
                        .map(quantity -> line -> result.valueAt(line) - quantity.valueAt(line) * start.valueAt(line)));
        return gaps.filter(gap -> !holdsOnAllLines(gap, ROUNDING))
                .flatMap(gap -> closeGap(gap, terms, 0).stream())
                .findFirst();
    }

    /** Returns the terms, from position {@code next} on, whose sum is {@code gap} on every line. */
    private Optional<List<NumberColumn>> closeGap(IntToDoubleFunction gap, List<NumberColumn> terms, int next) {
        if (next == terms.size()) {
            return holdsOnAllLines(gap, 2 * ROUNDING) ? Optional.of(new ArrayList<>()) : Optional.empty();
        }
        NumberColumn term = terms.get(next);
        Optional<List<NumberColumn>> found = closeGap(gap, terms, next + 1);
        for (int sign : signsOf(term)) {
            if (found.isEmpty()) {
                found = closeGap(line -> gap.applyAsDouble(line) - sign * valueOrZero(term, line), terms, next + 1);
                found.ifPresent(used -> used.add(term));
            }
        }
        return found;
    }

    private List<Integer> signsOf(NumberColumn term) {
        return !adjustments.contains(term) ? List.of(1, -1) : List.of(term.kind() == ColumnKind.DISCOUNT ? -1 : 1);
    }

    /** Returns whether a gap is zero on all lines that have the numbers for it, and there is such a line. */
    private boolean holdsOnAllLines(IntToDoubleFunction gap, double tolerance) {
        boolean isSeen = false;
        for (int line = 0; line < chosen.sampledLines(); line++) {
            double size = Math.abs(gap.applyAsDouble(line));
            if (size > tolerance) {
                return false;
            }
            isSeen |= !Double.isNaN(size);
        }
        return isSeen;
    }

    private boolean differs(NumberColumn column) {
        return IntStream.range(0, chosen.sampledLines())
                .anyMatch(line -> column.valueAt(line) > 0 && column.valueAt(line) != chosen.valueAt(line));
    }

    private static double valueOrZero(NumberColumn column, int line) {
        return Double.isNaN(column.valueAt(line)) ? 0 : column.valueAt(line);
    }

    private static Stream<Double> values(NumberColumn column) {
        return IntStream.range(0, column.sampledLines())
                .mapToObj(column::valueAt)
                .filter(value -> value > 0);
    }
}
