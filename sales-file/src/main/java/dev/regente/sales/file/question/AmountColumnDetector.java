package dev.regente.sales.file.question;

import dev.regente.sales.file.question.OptionPreview.Candidate;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.HeadingPatterns;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects when the column chosen as the sale amount may be the wrong one, and builds the question about it. The column
 * is chosen by its heading; {@link FinalFigureFinder} compares its numbers with those of the other columns.
 */
public final class AmountColumnDetector {
    private static final int MAX_SHOWN = 10;

    private final ColumnMapping columns;
    private final AmountParser.Decimals decimals;
    private final NumberColumn chosen;
    private final UnitPriceDetector unitPrices;
    private final List<NumberColumn> others = new ArrayList<>();

    AmountColumnDetector(ColumnMapping columns, List<Integer> unknown, AmountParser.Decimals decimals) {
        this.columns = columns;
        this.decimals = decimals;
        chosen = createColumn(columns.getFirstColumnIndex(SaleField.AMOUNT));
        unitPrices = new UnitPriceDetector(columns, decimals);
        // A column "Paid" may have amounts instead of yes and no. A refund reduces a net amount as a fee does.
        Stream.concat(
                        unknown.stream(),
                        columns.getColumnIndexes(SaleField.PAID).stream().limit(1))
                .forEach(index -> others.add(createColumn(index)));
        columns.getColumnIndexes(SaleField.REFUNDED).stream()
                .limit(1)
                .forEach(index -> others.add(new NumberColumn(index, "", ColumnKind.FEE)));
    }

    private NumberColumn createColumn(int index) {
        String heading = columns.normalizedHeading(index);
        return new NumberColumn(index, heading, ColumnKind.of(heading));
    }

    /** Adds a line that is imported as a sale. */
    public void add(AmbiguityDetector.Entry entry) {
        unitPrices.add(entry);
        String written = columns.cellText(SaleField.AMOUNT, entry.cells());
        chosen.add(AmountParser.fromCents(entry.written()), written, entry);
        boolean isKept = chosen.sampledLines() < NumberColumn.FIRST_LINES;
        for (NumberColumn column : others) {
            isKept |= column.read(ColumnMapping.cellAt(entry.cells(), column.index()), entry, decimals);
        }
        if (isKept) {
            chosen.keepLine();
            others.forEach(NumberColumn::keepLine);
        }
    }

    private FinalFigureFinder compareColumns() {
        return new FinalFigureFinder(
                chosen,
                Stream.concat(Stream.of(chosen), others.stream().filter(NumberColumn::isNumeric))
                        .sorted(Comparator.comparing(NumberColumn::index))
                        .toList());
    }

    /** Returns the numeric columns without a role that may be a part of the price. */
    private Stream<NumberColumn> findPartsOfPrice() {
        return others.stream()
                .filter(column ->
                        column.isNumeric() && columns.fieldAt(column.index()).isEmpty())
                .filter(column -> column.kind() != ColumnKind.QUANTITY)
                .filter(column -> columns.hasNetAmounts()
                        || (column.kind() != ColumnKind.UNRELATED && column.kind() != ColumnKind.UNIT_PRICE));
    }

    boolean hasOtherMoneyColumns() {
        return findPartsOfPrice().anyMatch(NumberColumn::isMoney);
    }

    /** Returns the answer that chooses the amount column, if the numbers leave no doubt about it. */
    public Optional<String> findCertainAnswer() {
        return compareColumns()
                .findCertainTotal()
                .map(total -> takeAsAmount(total.index()).answer());
    }

    private Candidate takeAsAmount(int index) {
        String label = columns.label(index);
        return new Candidate(label, ImportAnswers.formatColumnRoleAnswer(SaleField.AMOUNT, label));
    }

    private Candidate multiplyByQuantity(int index) {
        String label = columns.label(index);
        return new Candidate(
                label + " × " + columns.label(columns.findQuantityColumn()),
                ImportAnswers.formatUnitPriceAnswer(label));
    }

    /** Returns the columns whose headings name an amount. */
    private Stream<NumberColumn> findColumnsWithAmountHeading() {
        return Stream.concat(Stream.of(chosen), others.stream())
                .filter(column -> SaleField.AMOUNT.matchesHeading(column.heading()));
    }

    /**
     * Returns the ways to read the amount, the likeliest first. A column is read as it is, times the quantity if it may
     * hold unit prices, and once per order if it repeats under an order number.
     */
    private List<Candidate> listCandidates(OptionPreview preview) throws IOException {
        FinalFigureFinder figures = compareColumns();
        List<NumberColumn> ranked = Stream.concat(
                        figures.rankCandidates(MAX_SHOWN).stream(), findColumnsWithAmountHeading())
                .distinct()
                .limit(MAX_SHOWN)
                .toList();
        List<Candidate> perOrder = new ArrayList<>();
        List<Candidate> likely = new ArrayList<>();
        List<Candidate> unlikely = new ArrayList<>();
        for (NumberColumn column : ranked.isEmpty() ? List.of(chosen) : ranked) {
            Candidate plain = takeAsAmount(column.index());
            Optional<String> order = preview.sample(plain).flatMap(AmbiguityDetector::findOrderColumnWithRepeats);
            order.ifPresent(label -> perOrder.add(
                    new Candidate(plain.text() + " (" + label + ")", "once-per=" + label + "=" + plain.text())));
            boolean isPrice = column.kind().isPrice() || (column == chosen && unitPrices.hasUnitPrices());
            boolean isMultiplied = columns.findQuantityColumn() >= 0
                    && figures.hasQuantities()
                    && (isPrice
                            || (column.kind() == ColumnKind.OPEN
                                    && !column.heading().contains("total")))
                    && !figures.isInProduct(column);
            if (isMultiplied) {
                (isPrice ? likely : unlikely).add(multiplyByQuantity(column.index()));
            }
            (order.isPresent() || (isMultiplied && isPrice) ? unlikely : likely).add(plain);
        }
        return Stream.of(perOrder, likely, unlikely).flatMap(List::stream).toList();
    }

    /** Returns the candidates of the question, and the other readings that could give a total that the user expects. */
    List<Candidate> listAllCandidates(OptionPreview preview) throws IOException {
        List<Candidate> all = new ArrayList<>(listCandidates(preview));
        if (columns.findQuantityColumn() >= 0 && !columns.hasUnitPrices()) {
            all.add(Math.min(1, all.size()), multiplyByQuantity(chosen.index()));
        }
        findPartsOfPrice().filter(NumberColumn::isMoney).forEach(column -> all.add(takeAsAmount(column.index())));
        return all;
    }

    /**
     * Returns whether it makes no difference which of the columns with an amount heading is used as the sale amount.
     * That is the case if the file has gross or net amounts and all of those columns give the same result, or if none
     * of them would import any line.
     */
    public boolean isChoiceIrrelevant(OptionPreview preview) throws IOException {
        List<NumberColumn> open = findColumnsWithAmountHeading().toList();
        boolean hasNet =
                open.stream().anyMatch(column -> column.kind() == ColumnKind.GROSS || column.kind() == ColumnKind.NET);
        List<ImportQuestion.Choice> choices = preview.previewAnswers(
                open.stream().map(column -> takeAsAmount(column.index())).toList());
        return choices.isEmpty() || (hasNet && choices.size() == open.size() && OptionPreview.haveSameResult(choices));
    }

    /**
     * Returns a question about the amount column if another column, or another reading, is plausible.
     *
     * @param hasOrders whether order numbers, or the user, say what a repeated amount means
     */
    Optional<ImportQuestion> findQuestion(OptionPreview preview, boolean hasOrders) throws IOException {
        FinalFigureFinder figures = compareColumns();
        boolean isAfterFees =
                columns.hasNetAmounts() && findPartsOfPrice().anyMatch(column -> column.kind() == ColumnKind.FEE);
        boolean isPrice = unitPrices.hasUnitPrices()
                || (chosen.kind().isPrice() && figures.hasQuantities() && !figures.isInProduct(chosen));
        // Card terminals often give the fee as a percentage, which the numbers do not show to be the difference.
        boolean explainsNet =
                !figures.hasDiscounts() && others.stream().anyMatch(column -> column.kind() == ColumnKind.FEE);
        boolean hasRival = figures.findRivals().stream()
                .anyMatch(rival -> !(explainsNet && rival.kind() == ColumnKind.NET && rival.size() < chosen.size())
                        || figures.includesFee(rival));
        boolean isOrderTotal = !hasOrders && figures.findItemsOfOrders().isPresent();
        return isAfterFees || isPrice || hasRival || isOrderTotal ? buildQuestion(preview) : Optional.empty();
    }

    /**
     * Builds the question of which column holds the sale amount, with the total that each candidate would give. There
     * is none if no candidate would import a line.
     */
    public Optional<ImportQuestion> buildQuestion(OptionPreview preview) throws IOException {
        List<ImportQuestion.Choice> choices = preview.previewAnswers(listCandidates(preview));
        return choices.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ImportQuestion(ImportQuestion.Kind.AMOUNT, columns.label(chosen.index()), true, choices));
    }

    /** Returns the sum of quantity times amount, unless the file shows that the amounts are totals. */
    public Optional<BigDecimal> findSumAsUnitPrices(OptionPreview preview) throws IOException {
        if (!unitPrices.mayHaveUnitPrices()
                || chosen.kind() == ColumnKind.FINAL
                || others.stream().anyMatch(column -> column.kind().isPrice() && column.differsFromAmount())
                || compareColumns().isInProduct(chosen)) {
            return Optional.empty();
        }
        return preview.previewAnswers(List.of(multiplyByQuantity(chosen.index()))).stream()
                .map(ImportQuestion.Choice::sum)
                .findFirst();
    }

    /** Returns the monetary columns that the import does not use, each with its sum over the imported lines. */
    public List<ImportQuestion.Choice> findUnusedColumns() {
        return findPartsOfPrice()
                .filter(column -> column.isMoney()
                        || HeadingPatterns.OTHER_SUM.matcher(column.heading()).matches())
                .filter(column -> column.lines() != chosen.lines() || column.differsFromAmount())
                .sorted(Comparator.comparing(column -> !column.heading().contains("total")))
                .map(column -> new ImportQuestion.Choice(
                        columns.label(column.index()), column.lines(), column.sum(), List.of()))
                .toList();
    }
}
