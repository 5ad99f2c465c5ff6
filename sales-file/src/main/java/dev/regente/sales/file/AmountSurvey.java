package dev.regente.sales.file;

import dev.regente.sales.file.AnswerTrials.Candidate;
import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Headings;
import dev.regente.sales.table.Labels;
import dev.regente.sales.table.Money;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the column that the headings gave as the amount with the other columns of money. */
final class AmountSurvey {
    private static final int MAX_SHOWN = 10;

    /** A column with more texts than this, and fewer amounts, is not looked at any longer. */
    private static final int MAX_TEXTS = 10;

    private static final Pattern MONEY = Pattern.compile(
            "\\b(valor|vlr?|(sub)?total|amount|value|importe|monto|brut\\w+|gross|sales|vendas|preco|precio|price|betrag|net|liquido|ventas|receita|revenue)\\b");

    private static final Pattern GROSS_OR_NET = Pattern.compile("\\b(gross|net|brut[oa]|liquido|neto)\\b");
    private static final Pattern NO_MONEY = Pattern.compile("\\b(id|number|numero|codigo|code|quantidade|count)\\b");
    /** Numbers that are no rivals of an amount, however large they are, unless its heading says that it is net. */
    private static final Pattern NO_RIVAL =
            Pattern.compile("\\b(saldo|balance|acumulad[ao]|running|cumulative|custo|cost|unit\\w*|kg|peso"
                    + "|weight|troco|change|recebido|tendered|limite?|meta|target|estoque|stock|parcelas?|instal+ments?|pontos|points"
                    + "|qtde?|quantidade|quantity|hora|time|id|cod|codigo|numero|converted)\\b");

    /** Headings of what a customer paid in the end, which may be less than the first amount of a sale. */
    private static final Pattern FINAL =
            Pattern.compile("^(valor |amount |total )?(total|final|pago|paid|cobrado|charged|a pagar)( geral)?$"
                    + "|\\b(atualizado|captured|capturado|com desconto|grand total)\\b");

    private static final Pattern DISCOUNT =
            Pattern.compile("\\b(descontos?|desc|discounts?|descuentos?|rabatt|cupom|coupon|rebates)\\b");
    private static final Pattern FEE = Pattern.compile("\\b(taxas?|tarifas?|fees?|mdr|comissao|commission)\\b");

    /** One column; all sums are in cents, and of the lines that count. */
    private static final class Sums {
        private final int index;
        private int lines;
        private int texts;
        private boolean hasCents;
        private long signed;
        private long absolute;
        /** The sum of the chosen column in the lines in which this one has an amount. */
        private long chosen;

        private int larger;
        /** The lines in which this amount is larger than the chosen one, as an amount before fees would be. */
        private int littleLarger;

        private int smaller;

        Sums(int index) {
            this.index = index;
        }

        void add(long cents, Survey.Entry entry) {
            long size = Math.abs(cents);
            long other = Math.abs(entry.written());
            lines++;
            signed += entry.counted() < 0 ? -size : cents;
            absolute += size;
            chosen += other;
            larger += size > other ? 1 : 0;
            littleLarger += size > other && size <= other * 3 / 2 ? 1 : 0;
            smaller += size < other ? 1 : 0;
        }
    }

    private final Columns columns;
    private final Money.Decimals decimals;
    private final Sums chosen;
    private final UnitPrices unitPrices;
    private final List<Sums> others = new ArrayList<>();

    AmountSurvey(Columns columns, List<Integer> unknown, Money.Decimals decimals) {
        this.columns = columns;
        this.decimals = decimals;
        chosen = new Sums(columns.first(Field.AMOUNT));
        unitPrices = new UnitPrices(columns, decimals);
        for (int index : unknown) {
            if (!columns.isQuantity(index)
                    && (columns.hasNetAmounts()
                            || !NO_RIVAL.matcher(columns.name(index)).find())) {
                others.add(new Sums(index));
            }
        }
    }

    void add(Survey.Entry entry) {
        chosen.add(entry.written(), entry);
        unitPrices.add(entry);
        for (Sums column : others) {
            String text = Columns.cell(entry.cells(), column.index);
            if (text.isEmpty() || text.equals("-") || column.texts > Math.max(MAX_TEXTS, column.lines)) {
                continue;
            }
            BigDecimal amount = Money.parse(text, decimals).orElse(null);
            if (amount == null) {
                column.texts++;
            } else if (amount.signum() != 0) {
                column.hasCents |= text.indexOf(',') >= 0 || text.indexOf('.') >= 0;
                column.add(Survey.cents(amount), entry);
            }
        }
    }

    private boolean has(Pattern heading, Sums column) {
        return heading.matcher(columns.name(column.index)).find();
    }

    private List<Sums> money() {
        return others.stream()
                .filter(column -> column.lines > column.texts)
                .filter(column -> column.hasCents
                        || isMoney(columns.name(column.index))
                        || has(FEE, column)
                        || isDiscount(column))
                .toList();
    }

    /** The number of a receipt may have the same heading as a discount. */
    private boolean isDiscount(Sums column) {
        return has(DISCOUNT, column)
                && !has(FINAL, column)
                && (column.hasCents || !columns.name(column.index).equals("cupom"));
    }

    boolean hasOtherColumns() {
        return !money().isEmpty();
    }

    static boolean isMoney(String name) {
        return MONEY.matcher(name).find() && !NO_MONEY.matcher(name).find();
    }

    /** Returns the ways in which a column may be the amount: as it is, and, for a price, times the quantity. */
    static List<Candidate> candidates(List<String> names, List<String> labels, int index) {
        String label = labels.get(index);
        Candidate plain = new Candidate(label, Answers.column(Field.AMOUNT, label));
        String name = names.get(index);
        boolean mayBePrice = (Headings.isPrice(name) || name.matches("valor|value|amount")) && !name.contains("total");
        int quantities = Headings.quantities(names);
        return mayBePrice && quantities >= 0
                ? List.of(plain, new Candidate(label + " × " + labels.get(quantities), Answers.unitPrice(label)))
                : List.of(plain);
    }

    private List<Candidate> candidates(Stream<Integer> indexes) {
        return indexes.distinct()
                .limit(MAX_SHOWN)
                .sorted()
                .flatMap(index -> candidates(columns.names(), Labels.all(columns.header()), index).stream())
                .toList();
    }

    /** Returns the columns whose headings name an amount. */
    private Stream<Integer> named() {
        return Stream.concat(
                Stream.of(chosen.index),
                columns.unknown().stream().filter(index -> Field.AMOUNT.hasName(columns.name(index))));
    }

    /** Returns all columns that may be the amount, the likely ones first if there are too many. */
    private List<Candidate> candidates() {
        return candidates(Stream.of(
                        named(),
                        rivals().stream().map(column -> column.index),
                        money().stream().filter(column -> has(MONEY, column)).map(column -> column.index),
                        columns.unknown().stream().filter(columns::isPrice),
                        money().stream().map(column -> column.index))
                .flatMap(indexes -> indexes));
    }

    /** Returns these columns, and the chosen one times the quantity. */
    List<Candidate> allCandidates() {
        List<Candidate> all = new ArrayList<>(candidates());
        all.addAll(
                Math.min(1, all.size()),
                unitPrices.answer().stream().filter(one -> !all.contains(one)).toList());
        return all;
    }

    /** Whether the choice that the headings leave open does not matter: gross and net amounts are equal, or no line counts anyway. */
    boolean areHeadingsSettled(AnswerTrials trials) throws IOException {
        List<Candidate> open = candidates(named());
        boolean hasNet = open.stream()
                .anyMatch(column ->
                        GROSS_OR_NET.matcher(Headings.normalize(column.text())).find());
        List<Doubt.Choice> choices = trials.run(open);
        return choices.isEmpty() || (hasNet && choices.size() == open.size() && AnswerTrials.agree(choices));
    }

    private List<Sums> rivals() {
        long discounts = money().stream()
                .filter(this::isDiscount)
                .mapToLong(column -> column.absolute)
                .sum();
        return money().stream().filter(column -> isRival(column, discounts)).toList();
    }

    Optional<Doubt> doubt(AnswerTrials trials) throws IOException {
        boolean isNet = columns.hasNetAmounts() && money().stream().anyMatch(column -> has(FEE, column));
        boolean isOpen = !columns.isAnswered(Field.AMOUNT) && (isNet || unitPrices.isEvident() || !rivals().isEmpty());
        return isOpen
                ? Optional.of(question(trials)).filter(doubt -> !doubt.choices().isEmpty())
                : Optional.empty();
    }

    Doubt question(AnswerTrials trials) throws IOException {
        List<Candidate> candidates = unitPrices.isEvident() ? allCandidates() : candidates();
        return new Doubt(Doubt.Kind.AMOUNT, columns.label(chosen.index), true, trials.run(candidates));
    }

    /** Returns the columns of money that are not counted, with their sums over the lines that count. */
    List<Doubt.Choice> unused() {
        List<Sums> money = money();
        return others.stream()
                .filter(column ->
                        money.contains(column) || (column.lines > column.texts && has(Headings.OTHER_SUM, column)))
                .filter(column -> column.lines != chosen.lines || column.larger + column.smaller > 0)
                .sorted(Comparator.comparing(
                        column -> !columns.name(column.index).contains("total")))
                .map(column -> new Doubt.Choice(
                        columns.label(column.index), column.lines, Survey.amount(column.signed), List.of()))
                .toList();
    }

    /** Whether a column may be the amount: one before fees were taken, or one after a discount was given. */
    private boolean isRival(Sums column, long discounts) {
        if (column.larger > column.smaller) {
            boolean isBeforeDiscounts = discounts > 0 && column.absolute - discounts <= column.chosen;
            return !isBeforeDiscounts && (has(MONEY, column) || column.littleLarger * 2 > column.larger);
        }
        boolean isAfterDiscounts = !isDiscount(column) && discounts > 0 && column.absolute + discounts == column.chosen;
        return column.smaller > 0 && (isAfterDiscounts || has(FINAL, column));
    }
}
