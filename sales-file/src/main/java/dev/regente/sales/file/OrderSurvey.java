package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.Money;
import dev.regente.sales.table.TextNormalizer;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds amounts that repeat under one order number: they may be the total of the whole order, written on the line of each item. */
final class OrderSurvey {
    /** Each costs a hash for every order. */
    private static final int MAX_NAMED_COLUMNS = 2;

    /** Among the amounts of single items, some are equal by chance, but not this many for each one that differs. */
    private static final int REPEATS_PER_DIFFERENCE = 4;

    private static final Pattern ORDER = Pattern.compile("((n|no|num|numero|id|cod|codigo)( d[aeo]l?)? )?"
            + "(pedido|order|orden|venda|venta|cupom|comanda|nota fiscal|nfc? ?e?|invoice|receipt|recibo|ticket|fatura|factura)"
            + "( (id|n|no|number|numero|code|fiscal|name|ref))?");

    private static final Pattern NO_ORDER = Pattern.compile(
            "\\b(sku|ean|gtin|ncm|cfop|produto|product|item|caixa|till|terminal|pdv|cliente"
                    + "|customer|cpf|cnpj|cep|zip|telefone|phone|lote|batch|settlement|ano|year|quantidade|quantity|qty|qtde?)\\b");

    private static final Pattern INSTALMENT = Pattern.compile("\\b(parcela|instal+ment)\\b");

    private static final Pattern NUMBER = Pattern.compile("(?=.*\\d)[\\w#-]{3,40}");

    /** A column that may have the numbers of orders. */
    private static final class Numbers {
        private final int index;
        /** The amount of each order if the heading names orders. Else null: only neighbouring lines are compared. */
        private final HashTable amounts;

        /** Null unless the heading names orders. */
        private final LaterRefunds refunds;

        private boolean isRuledOut;
        private int orders;
        private int differences;
        private int repeats;
        private int refused;
        private boolean hasEqualQuantities;

        Numbers(int index, LaterRefunds refunds) {
            this.index = index;
            this.refunds = refunds;
            amounts = refunds != null ? new HashTable() : null;
        }
    }

    private final Columns columns;
    private final Money.Decimals decimals;
    private final List<Numbers> candidates = new ArrayList<>();
    private final List<Integer> unknown;
    private final List<Integer> prices;
    /** Columns that tell the instalments of a sale apart; none if the amount is said to be that of the instalment. */
    private final List<Integer> instalments;

    private final int amountColumn;
    private final int quantityColumn;
    private Survey.Entry last;
    private int entries;

    OrderSurvey(Columns columns, List<Integer> unknown, Money.Decimals decimals) {
        this.columns = columns;
        this.unknown = unknown;
        this.decimals = decimals;
        amountColumn = columns.first(Field.AMOUNT);
        quantityColumn =
                unknown.stream().filter(columns::isQuantity).findFirst().orElse(-1);
        prices = unknown.stream().filter(columns::isPrice).toList();
        instalments = isAboutInstalment(amountColumn)
                ? List.of()
                : unknown.stream().filter(this::isAboutInstalment).toList();
        List<Integer> named = named(columns);
        named.stream()
                .limit(MAX_NAMED_COLUMNS)
                .forEach(index -> candidates.add(new Numbers(index, new LaterRefunds(columns, decimals))));
        unknown.stream()
                .filter(index -> !named.contains(index)
                        && !NO_ORDER.matcher(columns.name(index)).find())
                .forEach(index -> candidates.add(new Numbers(index, null)));
    }

    private boolean isAboutInstalment(int index) {
        return INSTALMENT.matcher(columns.name(index)).find();
    }

    /** Returns the columns whose headings say that they have the numbers of orders. */
    static List<Integer> named(Columns columns) {
        List<Integer> named = new ArrayList<>(columns.indexes(Field.ORDER));
        columns.unknown().stream()
                .filter(index -> ORDER.matcher(columns.name(index)).matches())
                .forEach(named::add);
        return named;
    }

    /** Returns the answers that may change how repeated amounts count. */
    List<AnswerTrials.Candidate> answers() {
        List<AnswerTrials.Candidate> all = new ArrayList<>();
        for (Numbers column : candidates) {
            String label = columns.label(column.index);
            if (column.amounts != null || (column.repeats > 0 && !column.isRuledOut)) {
                all.add(new AnswerTrials.Candidate(label, "once-per=" + label));
            }
        }
        all.stream()
                .findFirst()
                .ifPresent(first -> all.add(new AnswerTrials.Candidate(first.text(), Answers.EACH_LINE)));
        return all;
    }

    /** @param counts false for a line that is refused because of its repeated amount */
    void add(Survey.Entry entry, boolean counts) {
        if (entry.counted() < 0 || entry.written() < 0) {
            return;
        }
        entries++;
        for (Numbers column : candidates) {
            String number = Columns.cell(entry.cells(), column.index);
            if (column.isRuledOut || !TextNormalizer.hasDigit(number, '1')) {
                continue;
            }
            if (column.refunds != null) {
                column.refunds.add(number, entry.place(), entry.written(), entry.cells(), entries);
            }
            long earlier = column.amounts != null
                    ? column.amounts.putIfAbsent(number + '\n' + entry.place(), entry.written())
                    : amountAbove(column, number, entry);
            if (earlier == 0) {
                column.orders++;
            } else if (earlier != entry.written() || isPriceTimesQuantity(entry)) {
                column.differences++;
                column.isRuledOut = column.amounts == null;
            } else {
                column.repeats++;
                column.refused += counts ? 0 : 1;
                column.hasEqualQuantities |= quantity(entry).equals(quantity(last));
            }
        }
        last = entry;
    }

    /** Returns the amount of the line above if that is another item or instalment under the same number, else zero. */
    private long amountAbove(Numbers column, String number, Survey.Entry entry) {
        if (last == null
                || !number.equals(Columns.cell(last.cells(), column.index))
                || !last.place().equals(entry.place())) {
            return 0;
        }
        column.isRuledOut = !NUMBER.matcher(number).matches() || !isOtherItem(entry);
        return last.written();
    }

    private boolean isOtherItem(Survey.Entry entry) {
        if (instalments.stream()
                .anyMatch(index -> !Columns.cell(entry.cells(), index).equals(Columns.cell(last.cells(), index)))) {
            return true;
        }
        if (columns.has(Field.PRODUCT)) {
            return !columns.text(Field.PRODUCT, last.cells()).equals(columns.text(Field.PRODUCT, entry.cells()));
        }
        return unknown.stream().anyMatch(index -> {
            String text = Columns.cell(entry.cells(), index);
            return TextNormalizer.beginsWithLetter(text) && !text.equals(Columns.cell(last.cells(), index));
        });
    }

    private String quantity(Survey.Entry entry) {
        return quantityColumn < 0 ? "1" : Columns.cell(entry.cells(), quantityColumn);
    }

    private boolean isPriceTimesQuantity(Survey.Entry entry) {
        BigDecimal quantity = Money.parse(quantity(entry), decimals).orElse(BigDecimal.ONE);
        return prices.stream()
                .flatMap(index -> Money.parse(Columns.cell(entry.cells(), index), decimals).stream())
                .anyMatch(price -> Survey.cents(price.multiply(quantity)) == entry.written());
    }

    /** @param hasOtherMoney whether the table has columns of money besides the amount */
    Optional<Doubt> doubt(boolean hasOtherMoney, AnswerTrials trials) throws IOException {
        if (columns.isPrice(amountColumn) && !columns.name(amountColumn).contains("total")) {
            return Optional.empty();
        }
        for (Numbers column : candidates) {
            boolean isEvident = column.repeats > REPEATS_PER_DIFFERENCE * column.differences
                    && !column.isRuledOut
                    && (column.amounts != null || column.orders > 1)
                    && (hasOtherMoney || !isChance(column));
            boolean hasLaterRefunds = column.refunds != null && column.refunds.isEvident();
            if (isEvident || hasLaterRefunds || column.refused > 0) {
                String label = columns.label(column.index);
                List<Doubt.Choice> choices = trials.runAll(List.of(
                        new AnswerTrials.Candidate("once", "once-per=" + label),
                        new AnswerTrials.Candidate("each", Answers.EACH_LINE)));
                boolean stops = hasLaterRefunds || (isEvident && column.repeats > column.refused);
                boolean isOpen = !AnswerTrials.agree(choices);
                return isOpen ? Optional.of(new Doubt(Doubt.Kind.ORDER, label, stops, choices)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** "Quantity, Total" side by side is the total of an item; a single equal pair with different quantities does not outweigh that. */
    private boolean isChance(Numbers column) {
        return column.repeats == 1
                && !column.hasEqualQuantities
                && quantityColumn == amountColumn - 1
                && columns.name(amountColumn).equals("total");
    }
}
