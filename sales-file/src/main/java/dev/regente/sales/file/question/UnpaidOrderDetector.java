package dev.regente.sales.file.question;

import dev.regente.sales.file.parse.CellValueRules;
import dev.regente.sales.file.parse.OrderColumnFinder;
import dev.regente.sales.file.parse.ValueCategory;
import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.ImportAnswers.Meaning;
import dev.regente.sales.table.ImportQuestion;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.TextNormalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds orders that may be unpaid, because they have no payment date although other orders in the file have one. */
final class UnpaidOrderDetector {
    private static final int MAX_VALUES = 10;

    /** Statuses that do not say whether an order is paid. */
    private static final Pattern OPEN = Pattern.compile("|(em )?abert[oa]|open|nov[oa]|new");

    private final ColumnMapping columns;
    private final CellValueRules meanings;
    private final int column;
    /** The lines without a payment date, grouped by the cell's content, such as an empty text or a dash. */
    private final Map<String, ImportQuestion.Choice> undated = new LinkedHashMap<>();

    private boolean hasDates;
    private boolean hasUnexplained;

    UnpaidOrderDetector(ColumnMapping columns, CellValueRules meanings) {
        this.columns = columns;
        this.meanings = meanings;
        column = OrderColumnFinder.findPaymentDateColumn(columns);
    }

    /** Adds a line that is imported as a sale. */
    void add(AmbiguityDetector.Entry entry) {
        if (column < 0) {
            return;
        }
        String text = ColumnMapping.cellAt(entry.cells(), column);
        if (TextNormalizer.hasDigit(text, '1')) {
            hasDates |= text.length() > 1;
        } else if (meanings.categorize(text) == ValueCategory.NOTHING && undated.size() < MAX_VALUES) {
            String value = ImportAnswers.toDisplayText(text);
            List<String> answers = List.of(
                    Meaning.SALE.formatAnswer(columns.label(column), value),
                    Meaning.SKIP.formatAnswer(columns.label(column), value));
            undated.merge(
                    value,
                    new ImportQuestion.Choice(value, 1, AmountParser.fromCents(entry.counted()), answers),
                    (old, one) -> new ImportQuestion.Choice(
                            value, old.lines() + 1, old.sum().add(one.sum()), answers));
            hasUnexplained = hasUnexplained || (entry.counted() > 0 && !isPaymentStatusKnown(entry.cells()));
        }
    }

    /** Returns whether another column, or an import option, shows whether the order in the given cells was paid. */
    private boolean isPaymentStatusKnown(List<String> cells) {
        boolean saysPaid = !columns.getColumnIndexes(SaleField.PAID).contains(column)
                && !columns.cellText(SaleField.PAID, cells).isEmpty();
        return saysPaid
                || meanings.findMeaning(cells) != null
                || !OPEN.matcher(TextNormalizer.normalize(columns.cellText(SaleField.STATUS, cells)))
                        .matches();
    }

    /**
     * Returns a question about the lines without a payment date, if other lines have such a date and at least one sale
     * has neither a date nor any other sign of whether it was paid.
     */
    Optional<ImportQuestion> findQuestion() {
        return hasDates && hasUnexplained
                ? Optional.of(new ImportQuestion(
                        ImportQuestion.Kind.VALUES, columns.label(column), true, List.copyOf(undated.values())))
                : Optional.empty();
    }
}
