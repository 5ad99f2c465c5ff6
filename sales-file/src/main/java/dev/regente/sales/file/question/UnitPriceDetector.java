package dev.regente.sales.file.question;

import dev.regente.sales.table.AmountParser;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.ImportAnswers;
import dev.regente.sales.table.SaleField;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Detects an amount column that really holds unit prices, whatever its heading says. The evidence is that a product's
 * amount stays the same when its quantity changes.
 */
final class UnitPriceDetector {
    private static final int MAX_PRODUCTS = 2_000;

    private static final Pattern PRODUCT = Pattern.compile(
            "\\b(sku|ean|gtin|produto|producto|product|item|artigo|servico)\\b|^(cod|codigo|ref|referencia)$");

    private record Sale(BigDecimal quantity, long cents) {}

    private final AmountParser.Decimals decimals;
    private final int quantityColumn;
    private final int productColumn;
    private final Map<String, Sale> lastSales = new HashMap<>();

    /** The number of times that a product's quantity changed while its amount stayed the same. */
    private int sameAmounts;

    /** The number of times that a product's quantity and amount both changed. */
    private int otherAmounts;

    private boolean hasQuantityAboveOne;

    UnitPriceDetector(ColumnMapping columns, AmountParser.Decimals decimals) {
        this.decimals = decimals;
        quantityColumn = columns.hasUnitPrices() ? -1 : columns.findQuantityColumn();
        productColumn = columns.hasField(SaleField.PRODUCT)
                ? columns.getFirstColumnIndex(SaleField.PRODUCT)
                : columns.unknownColumns().stream()
                        .filter(index -> index != quantityColumn
                                && PRODUCT.matcher(columns.normalizedHeading(index))
                                        .find())
                        .findFirst()
                        .orElse(-1);
    }

    /** Adds a line that is imported as a sale. */
    void add(AmbiguityDetector.Entry entry) {
        if (quantityColumn < 0 || entry.counted() < 0) {
            return;
        }
        String product = productColumn < 0
                ? ""
                : ImportAnswers.toDisplayText(ColumnMapping.cellAt(entry.cells(), productColumn));
        BigDecimal quantity = AmountParser.parseQuantity(ColumnMapping.cellAt(entry.cells(), quantityColumn), decimals)
                .orElse(BigDecimal.ZERO);
        hasQuantityAboveOne |= quantity.compareTo(BigDecimal.ONE) > 0;
        boolean hasRoom = lastSales.size() < MAX_PRODUCTS || lastSales.containsKey(product);
        if (product.isEmpty() || quantity.signum() <= 0 || !hasRoom) {
            return;
        }
        Sale last = lastSales.put(product, new Sale(quantity, entry.written()));
        if (last != null && last.quantity().compareTo(quantity) != 0) {
            sameAmounts += last.cents() == entry.written() ? 1 : 0;
            otherAmounts += last.cents() == entry.written() ? 0 : 1;
        }
    }

    boolean hasUnitPrices() {
        return sameAmounts > otherAmounts;
    }

    /** Returns whether a quantity is above 1, and repeated products do not show that the amounts are totals. */
    boolean mayHaveUnitPrices() {
        return hasQuantityAboveOne && sameAmounts >= otherAmounts;
    }
}
