package dev.regente.sales.file.parse;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.Table;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Rewrites the cells of a line so that the rules for texts read what a workbook's cells really hold. */
public final class CellValueResolver {
    private static final Set<SaleField> MONEY = Set.of(SaleField.AMOUNT, SaleField.REFUNDED);

    /** A number whose point, in a text, could also separate thousands. */
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");

    /** The columns that may hold amounts or quantities. In the others, a number is a code or a name. */
    private final BitSet numbers = new BitSet();

    /** The columns of unit prices and their quantities, which are rounded only after they are multiplied. */
    private final BitSet factors = new BitSet();

    public CellValueResolver(ColumnMapping columns) {
        for (int index = 0; index < columns.header().size(); index++) {
            numbers.set(
                    index, columns.importedFieldAt(index).map(MONEY::contains).orElse(true));
        }
        if (columns.hasUnitPrices()) {
            columns.getColumnIndexes(SaleField.AMOUNT).forEach(factors::set);
            factors.set(columns.findQuantityColumn());
        }
    }

    /** Returns the line to read. Call this after the ids have been generated from the original. */
    public Table.Line resolve(Table.Line line) {
        if (line.values().isEmpty()) {
            return line;
        }
        List<String> cells = new ArrayList<>(line.cells());
        line.values().forEach((index, value) -> cells.set(index, resolve(index, cells.get(index), value)));
        return new Table.Line(
                line.number(), cells, String.join(";", cells), line.fault(), line.times(), Map.of(), List.of());
    }

    private String resolve(int index, String text, Table.CellValue value) {
        if (value.text() != null) {
            return value.text();
        }
        boolean needsExactForm = factors.get(index)
                || (numbers.get(index) && AMBIGUOUS.matcher(text).matches());
        return needsExactForm ? AmountParser.formatExact(value.number()) : text;
    }
}
