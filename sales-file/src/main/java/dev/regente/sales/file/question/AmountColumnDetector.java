package dev.regente.sales.file.question;

import dev.regente.sales.file.question.OptionPreview.Candidate;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnLabels;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects when the column chosen as the sale amount may be the wrong one. The column is chosen by its heading; this
 * class compares it with the other monetary columns, such as the gross amount or the total after discounts.
 */
public final class AmountColumnDetector {
    private static final int MAX_SHOWN = 10;

    /**
     * The number of non-numeric cells that are tolerated in a column. A column is no longer examined once it has more
     * non-numeric cells than this limit, and also more non-numeric cells than amounts.
     */
    private static final int MAX_TEXTS = 10;

    private static final Pattern MONEY = Pattern.compile(
            "\\b(valor|vlr?|(sub)?total|amount|value|importe|monto|brut\\w+|gross|sales|vendas|preco|precio|price|betrag|net|liquido|ventas|receita|revenue)\\b");

    private static final Pattern GROSS_OR_NET = Pattern.compile("\\b(gross|net|brut[oa]|liquido|neto)\\b");
    private static final Pattern NOT_MONEY = Pattern.compile("\\b(id|number|numero|codigo|code|quantidade|count)\\b");
    /**
     * Headings of columns that are not considered as the sale amount, such as a balance, a cost or a quantity. As an
     * exception, such columns are still examined if the chosen column holds net amounts.
     */
    private static final Pattern NOT_AN_AMOUNT =
            Pattern.compile("\\b(saldo|balance|acumulad[ao]|running|cumulative|custo|cost|unit\\w*|kg|peso"
                    + "|weight|troco|change|recebido|tendered|limite?|meta|target|estoque|stock|parcelas?|instal+ments?|pontos|points"
                    + "|qtde?|quantidade|quantity|hora|time|id|cod|codigo|numero|converted)\\b");

    /** Headings of the final price paid, which may be lower than the amount in the chosen column. */
    private static final Pattern FINAL =
            Pattern.compile("^(valor |amount |total )?(total|final|pago|paid|cobrado|charged|a pagar)( geral)?$"
                    + "|\\b(atualizado|captured|capturado|com desconto|grand total)\\b");

    private static final Pattern DISCOUNT =
            Pattern.compile("\\b(descontos?|desc|discounts?|descuentos?|rabatt|cupom|coupon|rebates)\\b");
    private static final Pattern FEE = Pattern.compile("\\b(taxas?|tarifas?|fees?|mdr|comissao|commission)\\b");

    /** Statistics of one column over the lines that are imported. All sums are in cents. */
    private static final class ColumnSums {
        private final int index;
        private int lines;
        private int texts;
        private boolean hasCents;
        private long signed;
        private long absolute;
        /** The sum of the chosen amount column, over the lines in which this column has a value. */
        private long chosen;

        private int larger;
        /**
         * The number of lines in which this column exceeds the chosen amount column by at most 50%, as an amount before
         * fees would.
         */
        private int slightlyLarger;

        private int smaller;

        ColumnSums(int index) {
            this.index = index;
        }

        void add(long cents, AmbiguityDetector.Entry entry) {
            long size = Math.abs(cents);
            long other = Math.abs(entry.written());
            lines++;
            signed += entry.counted() < 0 ? -size : cents;
            absolute += size;
            chosen += other;
            larger += size > other ? 1 : 0;
            slightlyLarger += size > other && size <= other * 3 / 2 ? 1 : 0;
            smaller += size < other ? 1 : 0;
        }
    }

    private final ColumnMapping columns;
    private final AmountParser.Decimals decimals;
    private final ColumnSums chosen;
    private final UnitPriceDetector unitPrices;
    private final List<ColumnSums> others = new ArrayList<>();

    AmountColumnDetector(ColumnMapping columns, List<Integer> unknown, AmountParser.Decimals decimals) {
        this.columns = columns;
        this.decimals = decimals;
        chosen = new ColumnSums(columns.getFirstColumnIndex(SaleField.AMOUNT));
        unitPrices = new UnitPriceDetector(columns, decimals);
        for (int index : unknown) {
            if (!columns.isQuantityColumn(index)
                    && (columns.hasNetAmounts()
                            || !NOT_AN_AMOUNT
                                    .matcher(columns.normalizedHeading(index))
                                    .find())) {
                others.add(new ColumnSums(index));
            }
        }
    }

    /** Adds a line that is imported as a sale to the statistics of each column. */
    public void add(AmbiguityDetector.Entry entry) {
        chosen.add(entry.written(), entry);
        unitPrices.add(entry);
        for (ColumnSums column : others) {
            String text = ColumnMapping.cellAt(entry.cells(), column.index);
            if (text.isEmpty() || text.equals("-") || column.texts > Math.max(MAX_TEXTS, column.lines)) {
                continue;
            }
            BigDecimal amount = AmountParser.parse(text, decimals).orElse(null);
            if (amount == null) {
                column.texts++;
            } else if (amount.signum() != 0) {
                column.hasCents |= text.indexOf(',') >= 0 || text.indexOf('.') >= 0;
                column.add(AmountParser.toCents(amount), entry);
            }
        }
    }

    private boolean headingMatches(Pattern heading, ColumnSums column) {
        return heading.matcher(columns.normalizedHeading(column.index)).find();
    }

    private List<ColumnSums> findMoneyColumns() {
        return others.stream()
                .filter(column -> column.lines > column.texts)
                .filter(column -> column.hasCents
                        || isMoneyHeading(columns.normalizedHeading(column.index))
                        || headingMatches(FEE, column)
                        || isDiscount(column))
                .toList();
    }

    /**
     * Returns whether a column holds discounts. A column headed "cupom" counts only if its numbers have cents, because
     * that Portuguese word means both a discount coupon and a receipt, and a receipt number has no cents.
     */
    private boolean isDiscount(ColumnSums column) {
        return headingMatches(DISCOUNT, column)
                && !headingMatches(FINAL, column)
                && (column.hasCents || !columns.normalizedHeading(column.index).equals("cupom"));
    }

    boolean hasOtherMoneyColumns() {
        return !findMoneyColumns().isEmpty();
    }

    static boolean isMoneyHeading(String name) {
        return MONEY.matcher(name).find() && !NOT_MONEY.matcher(name).find();
    }

    /**
     * Returns the ways to use the column at {@code index} as the sale amount: as it is and, if it may hold unit prices,
     * multiplied by the quantity.
     */
    static List<Candidate> listCandidates(List<String> names, List<String> labels, int index) {
        String label = labels.get(index);
        Candidate plain = new Candidate(label, ImportAnswers.formatColumnRoleAnswer(SaleField.AMOUNT, label));
        String name = names.get(index);
        boolean mayBePrice =
                (HeadingPatterns.isPrice(name) || name.matches("valor|value|amount")) && !name.contains("total");
        int quantityColumn = HeadingPatterns.findQuantityColumn(names);
        return mayBePrice && quantityColumn >= 0
                ? List.of(
                        plain,
                        new Candidate(
                                label + " × " + labels.get(quantityColumn), ImportAnswers.formatUnitPriceAnswer(label)))
                : List.of(plain);
    }

    private List<Candidate> listCandidates(Stream<Integer> indexes) {
        return indexes.distinct()
                .limit(MAX_SHOWN)
                .sorted()
                .flatMap(index ->
                        listCandidates(columns.normalizedHeadings(), ColumnLabels.createLabels(columns.header()), index)
                                .stream())
                .toList();
    }

    /** Returns the columns whose headings name an amount. */
    private Stream<Integer> findColumnsWithAmountHeading() {
        return Stream.concat(
                Stream.of(chosen.index),
                columns.unknownColumns().stream()
                        .filter(index -> SaleField.AMOUNT.matchesHeading(columns.normalizedHeading(index))));
    }

    /** Returns the columns that may hold the sale amount. If there are too many, only the most likely ones are kept. */
    private List<Candidate> listCandidates() {
        return listCandidates(Stream.of(
                        findColumnsWithAmountHeading(),
                        findAlternativeColumns().stream().map(column -> column.index),
                        findMoneyColumns().stream()
                                .filter(column -> headingMatches(MONEY, column))
                                .map(column -> column.index),
                        columns.unknownColumns().stream().filter(columns::isUnitPriceColumn),
                        findMoneyColumns().stream().map(column -> column.index))
                .flatMap(indexes -> indexes));
    }

    /** Returns all candidate columns, plus the option of multiplying the chosen column by the quantity. */
    List<Candidate> listAllCandidates() {
        List<Candidate> all = new ArrayList<>(listCandidates());
        all.addAll(
                Math.min(1, all.size()),
                unitPrices.listCandidates().stream()
                        .filter(one -> !all.contains(one))
                        .toList());
        return all;
    }

    /**
     * Returns whether it makes no difference which of the columns with an amount heading is used as the sale amount.
     * That is the case if the file has gross or net amounts and all of those columns give the same result, or if none
     * of them would import any line.
     */
    public boolean isChoiceIrrelevant(OptionPreview preview) throws IOException {
        List<Candidate> open = listCandidates(findColumnsWithAmountHeading());
        boolean hasNet = open.stream().anyMatch(column -> GROSS_OR_NET
                .matcher(HeadingPatterns.normalize(column.text()))
                .find());
        List<ImportQuestion.Choice> choices = preview.previewAnswers(open);
        return choices.isEmpty() || (hasNet && choices.size() == open.size() && OptionPreview.haveSameResult(choices));
    }

    /** Returns the monetary columns, other than the chosen one, that may hold the real sale amount. */
    private List<ColumnSums> findAlternativeColumns() {
        long discounts = findMoneyColumns().stream()
                .filter(this::isDiscount)
                .mapToLong(column -> column.absolute)
                .sum();
        return findMoneyColumns().stream()
                .filter(column -> mayBeSaleAmount(column, discounts))
                .toList();
    }

    /** Returns a question about the amount column if the user has not chosen one and another column is plausible. */
    Optional<ImportQuestion> findQuestion(OptionPreview preview) throws IOException {
        boolean isNet =
                columns.hasNetAmounts() && findMoneyColumns().stream().anyMatch(column -> headingMatches(FEE, column));
        boolean isAmbiguous = !columns.isAssignedByUser(SaleField.AMOUNT)
                && (isNet
                        || unitPrices.hasUnitPrices()
                        || !findAlternativeColumns().isEmpty());
        return isAmbiguous
                ? Optional.of(buildQuestion(preview))
                        .filter(question -> !question.choices().isEmpty())
                : Optional.empty();
    }

    /** Builds the question of which column holds the sale amount, with the total that each candidate would give. */
    public ImportQuestion buildQuestion(OptionPreview preview) throws IOException {
        List<Candidate> candidates = unitPrices.hasUnitPrices() ? listAllCandidates() : listCandidates();
        return new ImportQuestion(
                ImportQuestion.Kind.AMOUNT, columns.label(chosen.index), true, preview.previewAnswers(candidates));
    }

    /** Returns the monetary columns that the import does not use, each with its sum over the imported lines. */
    public List<ImportQuestion.Choice> findUnusedColumns() {
        List<ColumnSums> moneyColumns = findMoneyColumns();
        return others.stream()
                .filter(column -> moneyColumns.contains(column)
                        || (column.lines > column.texts && headingMatches(HeadingPatterns.OTHER_SUM, column)))
                .filter(column -> column.lines != chosen.lines || column.larger + column.smaller > 0)
                .sorted(Comparator.comparing(
                        column -> !columns.normalizedHeading(column.index).contains("total")))
                .map(column -> new ImportQuestion.Choice(
                        columns.label(column.index), column.lines, AmountParser.fromCents(column.signed), List.of()))
                .toList();
    }

    /**
     * Returns whether a column may hold the real sale amount. That is suspected if the column looks like the chosen
     * amount before fees were deducted, or like the chosen amount after discounts were deducted.
     *
     * @param discounts the sum of all discount columns, in cents
     */
    private boolean mayBeSaleAmount(ColumnSums column, long discounts) {
        if (column.larger > column.smaller) {
            boolean isBeforeDiscounts = discounts > 0 && column.absolute - discounts <= column.chosen;
            return !isBeforeDiscounts && (headingMatches(MONEY, column) || column.slightlyLarger * 2 > column.larger);
        }
        boolean isAfterDiscounts = !isDiscount(column) && discounts > 0 && column.absolute + discounts == column.chosen;
        return column.smaller > 0 && (isAfterDiscounts || headingMatches(FINAL, column));
    }
}
