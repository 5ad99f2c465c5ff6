package dev.regente.sales.table;

import java.io.IOException;
import java.util.regex.Pattern;

/** Tells the two meanings of the Portuguese heading {@code Unidade} apart: a branch of the shop, or a unit of measure. */
final class UnitsOfMeasure {
    static final String HEADING = "unidade";

    private static final int MAX_LINES = 200;

    /** No store has one of these names, so a single one decides. */
    private static final Pattern CERTAIN = Pattern.compile("un|und|unid|unidades?|kg|quilos?|litros?|metros?|cx|pct");

    private static final Pattern LIKELY = Pattern.compile("g|gr|l|lt|ml|m|m2|m3|mt|cm|t|ton|h|horas?|pc|pcs|pecas?|dz"
            + "|duzias?|caixas?|sacos?|pacotes?|fardos?|fd|latas?|rolos?|par|pares|kit|garrafas?|galao|barras?|potes?");

    private UnitsOfMeasure() {}

    /** Returns whether the first lines below the headings have units of measure in a column, and closes the table. */
    static boolean areIn(Table opened, int headerLine, int column, ImportAnswers answers) throws IOException {
        int balance = 0;
        try (Table table = opened) {
            for (Table.Line line = table.next();
                    line != null && line.number() <= headerLine + MAX_LINES;
                    line = table.next()) {
                String cell = line.number() > headerLine ? ColumnMapping.cellAt(line.cells(), column) : "";
                String name = HeadingPatterns.normalize(cell);
                if (name.isEmpty() || name.equals(HEADING)) {
                    continue;
                }
                if (!answers.resolveStore(cell).equals(cell)) {
                    return false;
                }
                if (CERTAIN.matcher(name).matches()) {
                    return true;
                }
                balance += LIKELY.matcher(name).matches() ? 1 : -1;
            }
        }
        return balance > 0;
    }
}
