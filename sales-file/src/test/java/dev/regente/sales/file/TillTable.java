package dev.regente.sales.file;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A till's table whose true sum is known. It shows any subset of the till's columns, in any order. */
final class TillTable {
    /** The columns, with the headings that tills give them. Several columns may be called "Amount" or "Total". */
    enum Column {
        ORDER("Order ID", "Pedido", "OrderNumber"),
        QUANTITY("Qty", "Quantidade", "Qtd", "QuantitySold"),
        PRICE("Price", "Preço", "Unit price", "Preço Unit.", "UnitPrice", "Valor", "Amount"),
        SUBTOTAL("Subtotal", "SubTotal", "Gross amount", "Valor bruto", "Amount", "Valor", "Total"),
        DISCOUNT("Discount", "Desconto", "DiscountAmount", "Valor do desconto"),
        TAX("Tax", "GST", "Imposto", "Total tax"),
        FREIGHT("Shipping", "Frete", "Taxa de entrega"),
        TOTAL(
                "Total",
                "Valor total",
                "Final Amount",
                "FinalAmount",
                "Net amount",
                "Total Item",
                "Paid",
                "Amount",
                "Inc VAT",
                "Plus shipping"),
        ORDER_TOTAL("Order Total", "Total do pedido", "GrandTotal", "Total");

        private final List<String> headings;

        Column(String... headings) {
            this.headings = List.of(headings);
        }
    }

    private final Random random;
    private final Map<Column, String> headings = new EnumMap<>(Column.class);
    private final Set<Column> unknown = EnumSet.noneOf(Column.class);
    private final List<Column> shown = new ArrayList<>();
    /** Each line's numbers, with money in cents. */
    private final List<Map<Column, Long>> lines = new ArrayList<>();

    private final boolean isBrazilian;
    private final boolean hasMinusSigns;
    private long trueSum;

    TillTable(long seed) {
        random = new Random(new Random(seed).nextLong());
        isBrazilian = random.nextBoolean();
        hasMinusSigns = random.nextInt(4) == 0;
        Set<Column> used = EnumSet.allOf(Column.class);
        used.removeIf(
                column -> column.compareTo(Column.DISCOUNT) >= 0 && column != Column.TOTAL && random.nextBoolean());
        sell(used);
        for (Column column : Column.values()) {
            if (random.nextInt(10) < (used.contains(column) ? 7 : column == Column.ORDER_TOTAL ? 0 : 1)) {
                show(column);
            }
        }
        Collections.shuffle(shown, random);
    }

    private void show(Column column) {
        String heading = column.headings.get(random.nextInt(column.headings.size()));
        if (random.nextInt(4) == 0 || headings.containsValue(heading)) {
            heading = "Campo " + (char) ('P' + shown.size());
            unknown.add(column);
        }
        headings.put(column, heading);
        shown.add(column);
    }

    private void sell(Set<Column> used) {
        int largestQuantity = random.nextInt(6) == 0 ? 1 : 6;
        int largestDiscount = random.nextInt(6) == 0 ? 90 : 30;
        int taxRate = used.contains(Column.TAX) ? 5 + random.nextInt(20) : 0;
        boolean hasOrders = used.contains(Column.ORDER_TOTAL);
        int orders = random.nextInt(20) == 0 ? 150 : 2 + random.nextInt(8);
        // In a long file the first discount may come late.
        int firstDiscount = orders > 100 ? random.nextInt(orders) : 0;
        for (int order = 0; order < orders; order++) {
            long freight = used.contains(Column.FREIGHT) && random.nextInt(3) > 0 ? 100 + random.nextInt(2500) : 0;
            long total = hasOrders ? freight : 0;
            int first = lines.size();
            for (int item = hasOrders ? random.nextInt(3) : 0; item >= 0; item--) {
                long quantity = 1L + random.nextInt(largestQuantity);
                long price = 100L + random.nextInt(9000);
                long subtotal = quantity * price;
                boolean isReduced = used.contains(Column.DISCOUNT) && order >= firstDiscount && random.nextInt(3) > 0;
                long discount = isReduced ? subtotal * (1 + random.nextInt(largestDiscount)) / 100 : 0;
                long tax = (subtotal - discount) * taxRate / 100;
                long paid = subtotal - discount + tax + (hasOrders ? 0 : freight);
                lines.add(new EnumMap<>(Map.of(
                        Column.ORDER, 1001L + order,
                        Column.QUANTITY, quantity,
                        Column.PRICE, price,
                        Column.SUBTOTAL, subtotal,
                        Column.DISCOUNT, discount,
                        Column.TAX, tax,
                        Column.FREIGHT, freight,
                        Column.TOTAL, paid)));
                total += paid;
            }
            for (Map<Column, Long> line : lines.subList(first, lines.size())) {
                line.put(Column.ORDER_TOTAL, total);
            }
            trueSum += total;
        }
    }

    BigDecimal trueSum() {
        return BigDecimal.valueOf(trueSum, 2);
    }

    boolean shows(Column column) {
        return shown.contains(column);
    }

    /** Returns whether the till has used a column that the table does not show. */
    boolean hides(Column column) {
        return !shows(column) && sum(column) > 0;
    }

    boolean showsUnderKnownHeading(Column column) {
        return shows(column) && !unknown.contains(column);
    }

    /** Returns a column's heading, or an empty text if the table does not show it. */
    String heading(Column column) {
        return headings.getOrDefault(column, "");
    }

    /** Returns the sum of a column over all lines, in cents. */
    long sum(Column column) {
        return lines.stream().mapToLong(line -> line.get(column)).sum();
    }

    /** Returns whether the table shows a column that adds up to the true sum. */
    boolean addsUp(Column column) {
        return shows(column) && sum(column) == trueSum;
    }

    /** Returns whether the table shows the second column directly after the first. */
    boolean showsSideBySide(Column first, Column second) {
        return shows(first) && shown.indexOf(second) == shown.indexOf(first) + 1;
    }

    /** Returns the number of lines that continue an order. */
    long countFurtherItems() {
        return lines.size()
                - lines.stream().map(line -> line.get(Column.ORDER)).distinct().count();
    }

    String text() {
        StringBuilder text = new StringBuilder(join("Date", "Item", headings::get));
        for (int i = 0; i < lines.size(); i++) {
            Map<Column, Long> line = lines.get(i);
            text.append(join("2026-03-14", "Goods " + i, column -> format(column, line.get(column))));
        }
        return text.toString();
    }

    private String join(String date, String item, Function<Column, String> cells) {
        String separator = isBrazilian ? ";" : ",";
        return shown.stream()
                .map(column -> separator + cells.apply(column))
                .collect(Collectors.joining("", date + separator + item, "\n"));
    }

    private String format(Column column, long value) {
        if (column == Column.ORDER || column == Column.QUANTITY) {
            return String.valueOf(value);
        }
        String money = BigDecimal.valueOf(column == Column.DISCOUNT && hasMinusSigns ? -value : value, 2)
                .toPlainString();
        return isBrazilian ? money.replace('.', ',') : money;
    }
}
