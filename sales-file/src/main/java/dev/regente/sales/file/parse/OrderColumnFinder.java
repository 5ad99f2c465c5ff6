package dev.regente.sales.file.parse;

import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the order number and payment date columns of a sales file by their headings. Their values are not imported, but
 * they show which lines belong to one order and whether that order was paid.
 */
public final class OrderColumnFinder {
    private static final Pattern ORDER = Pattern.compile("((n|no|num|numero|id|cod|codigo)( d[aeo]l?)? )?"
            + "(pedido|order|orden|venda|venta|cupom|comanda|nota fiscal|nfc? ?e?|invoice|receipt|recibo|ticket|fatura|factura)"
            + "( (id|n|no|number|numero|code|fiscal|name|ref))?");
    private static final Pattern PAYMENT_DATE = Pattern.compile(
            "(data|dt|dia|fecha|date)( ?(d[aeo]|of))? ?(pagamento|pagto|pgto|pago|quitacao|recebimento|cobro|payment|paid)"
                    + "|(pag[oa]|quitad[oa]|pagad[oa]|recebid[oa]) (em|el)|(paid|payment) ?(at|on|date)( utc)?|bezahlt am|zahlungsdatum");

    private OrderColumnFinder() {}

    /** Returns the columns whose headings indicate order numbers. */
    public static List<Integer> findOrderNumberColumns(ColumnMapping columns) {
        List<Integer> named = new ArrayList<>(columns.getColumnIndexes(SaleField.ORDER));
        columns.unknownColumns().stream()
                .filter(index -> ORDER.matcher(columns.normalizedHeading(index)).matches())
                .forEach(named::add);
        return named;
    }

    /** Returns the column that may contain payment dates, or -1 if there is none. */
    public static int findPaymentDateColumn(ColumnMapping columns) {
        return IntStream.range(0, columns.normalizedHeadings().size())
                .filter(index -> columns.unknownColumns().contains(index)
                        || columns.fieldAt(index).isPresent())
                .filter(index ->
                        PAYMENT_DATE.matcher(columns.normalizedHeading(index)).matches())
                .findFirst()
                .orElse(columns.hasField(SaleField.PAID) ? columns.getFirstColumnIndex(SaleField.PAID) : -1);
    }
}
