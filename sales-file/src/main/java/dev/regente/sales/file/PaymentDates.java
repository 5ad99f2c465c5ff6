package dev.regente.sales.file;

import dev.regente.sales.table.Answers;
import dev.regente.sales.table.Answers.Meaning;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Doubt;
import dev.regente.sales.table.Field;
import dev.regente.sales.table.TextNormalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds orders that may be unpaid, because they have no date of payment while others have one. */
final class PaymentDates {
    private static final int MAX_VALUES = 10;

    private static final Pattern HEADING = Pattern.compile(
            "(data|dt|dia|fecha|date)( ?(d[aeo]|of))? ?(pagamento|pagto|pgto|pago|quitacao|recebimento|cobro|payment|paid)"
                    + "|(pag[oa]|quitad[oa]|pagad[oa]|recebid[oa]) (em|el)|(paid|payment) ?(at|on|date)( utc)?|bezahlt am|zahlungsdatum");

    /** Statuses that do not say whether an order is paid. */
    private static final Pattern OPEN = Pattern.compile("|(em )?abert[oa]|open|nov[oa]|new");

    private final Columns columns;
    private final ValueAnswers meanings;
    private final int column;
    /** The lines without a date, by what they have instead, such as nothing or a dash. */
    private final Map<String, Doubt.Choice> undated = new LinkedHashMap<>();

    private boolean hasDates;
    private boolean hasUnexplained;

    PaymentDates(Columns columns, ValueAnswers meanings) {
        this.columns = columns;
        this.meanings = meanings;
        column = column(columns);
    }

    /** Returns the column that may have the dates of payment; -1 if there is none. */
    static int column(Columns columns) {
        return IntStream.range(0, columns.names().size())
                .filter(index -> columns.unknown().contains(index)
                        || columns.field(index).isPresent())
                .filter(index -> HEADING.matcher(columns.name(index)).matches())
                .findFirst()
                .orElse(columns.has(Field.PAID) ? columns.first(Field.PAID) : -1);
    }

    /** Adds a line that counts. */
    void add(Survey.Entry entry) {
        if (column < 0) {
            return;
        }
        String text = Columns.cell(entry.cells(), column);
        if (TextNormalizer.hasDigit(text, '1')) {
            hasDates |= text.length() > 1;
        } else if (meanings.sense(text) == ValueCategory.NOTHING && undated.size() < MAX_VALUES) {
            String value = Answers.shown(text);
            List<String> answers = List.of(
                    Meaning.SALE.answer(columns.label(column), value),
                    Meaning.SKIP.answer(columns.label(column), value));
            undated.merge(
                    value,
                    new Doubt.Choice(value, 1, Survey.amount(entry.counted()), answers),
                    (old, one) ->
                            new Doubt.Choice(value, old.lines() + 1, old.sum().add(one.sum()), answers));
            hasUnexplained = hasUnexplained || (entry.counted() > 0 && !isExplained(entry.cells()));
        }
    }

    private boolean isExplained(List<String> cells) {
        boolean saysPaid = !columns.indexes(Field.PAID).contains(column)
                && !columns.text(Field.PAID, cells).isEmpty();
        return saysPaid
                || meanings.meaning(cells) != null
                || !OPEN.matcher(TextNormalizer.normalize(columns.text(Field.STATUS, cells)))
                        .matches();
    }

    Optional<Doubt> doubt() {
        return hasDates && hasUnexplained
                ? Optional.of(new Doubt(Doubt.Kind.VALUES, columns.label(column), true, List.copyOf(undated.values())))
                : Optional.empty();
    }
}
