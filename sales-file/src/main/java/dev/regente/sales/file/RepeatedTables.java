package dev.regente.sales.file;

import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the parts of a file that repeat other sales, or are no sales: a summary by day, a list of the largest sales, the expenses, or the
 * same export twice. A part ends at a total, an empty line, a title or repeated headings.
 */
final class RepeatedTables {
    private static final Pattern SUMMARY = Pattern.compile("(?iu).*\\b(fechamento|cierre|tota(l|is|les|ls))\\b.*");

    /** Titles of tables that sum up the sales above them or list something else. "Returns: 2" is no title. */
    private static final Pattern OTHER_TABLE = Pattern.compile("(?!.*[:=] *\\S)(.* )?("
            + "resum\\w*|summary|consolidad[ao]s?|zusammenfassung|"
            + "(por|by|per|pro|je) (dia|day|tag|data|date|fecha|semana|week|mes|month|hora|hour|loja|tienda|store|"
            + "vendedora?|seller|produto|producto|product|item|categoria|category|forma|pagamento|pago|payment|"
            + "cliente|customer|caixa|caja|till)|"
            + "cancelad[ao]s|cancell?ed|devoluc(oes|iones)|estornos|reembolsos|returns|refunds|"
            + "despesas|gastos|expenses|sangrias|metas?|orcamentos?|quotes|"
            + "(ano|mes|semana|periodo) (anterior|passad[ao])|(previous|last) (year|month|week))\\b.*");

    /** Titles of lists that select some of the sales. */
    private static final Pattern SELECTION = Pattern.compile(
            "(?iu).*\\b(maiores|melhores|principais|largest|biggest|highest|best|ranking|top ?\\d+)\\b.*");

    /** A longer list is not one of the largest sales, whatever its title says. */
    private static final int MAX_LISTED = 1000;

    /** Below this number of sales, equal sums may be chance. */
    private static final int MIN_SALES = 3;

    /** The sales of one part, or of all parts so far. */
    private static final class Part {
        private final Map<String, BigDecimal> sums = new HashMap<>();
        private BigDecimal total = BigDecimal.ZERO;
        private int firstLine;
        private int sales;
        private long texts;
        private boolean titled;
        private boolean summary;
        private boolean selection;
        private boolean other;

        void add(SalesFile.Row row) {
            BigDecimal amount = new BigDecimal(row.amount());
            sales++;
            total = total.add(amount);
            texts += HashedTexts.hash(row.text());
            sums.merge(row.date() + "\n" + row.store() + "\n" + row.seller(), amount, BigDecimal::add);
        }

        void add(Part other) {
            sales += other.sales;
            total = total.add(other.total);
            texts += other.texts;
            other.sums.forEach((key, sum) -> sums.merge(key, sum, BigDecimal::add));
        }

        void remove(Part other) {
            sales -= other.sales;
            total = total.subtract(other.total);
            texts -= other.texts;
            other.sums.forEach((key, sum) -> sums.merge(key, sum.negate(), BigDecimal::add));
        }

        boolean repeats(Part above) {
            if ((selection || other) && above.sales > 0) {
                return true;
            }
            if (sales == 0 || above.sales == 0 || total.compareTo(above.total) != 0) {
                return false;
            }
            return summary
                    || (sums.equals(above.sums)
                            && (titled
                                    ? sales != above.sales || texts == above.texts
                                    : sales < above.sales && above.sales >= MIN_SALES));
        }
    }

    private final Part all = new Part();
    private final Set<Integer> found = new TreeSet<>();
    /** The first part, if its title says that it lists some of the sales below. */
    private Part listAbove;
    /** The sales of {@link #listAbove} that have not come again below it. */
    private final Set<String> onlyInList = new HashSet<>();

    /** The titles above the first sale, without numbers. Printed pages repeat them. */
    private final Set<String> firstTitles = new HashSet<>();

    private Part last = new Part();
    private Part current = new Part();

    /** Ends a part at a total or an empty line. */
    void end() {
        if (current.firstLine == 0) {
            return;
        }
        if (listAbove != null && listAbove != current && onlyInList.isEmpty()) {
            found.add(listAbove.firstLine);
            all.remove(listAbove);
            last = last == listAbove ? new Part() : last;
            listAbove = null;
        }
        if (current.repeats(all) || current.repeats(last)) {
            found.add(current.firstLine);
        } else if (current.sales > 0) {
            all.add(current);
            last = current;
        }
        current = new Part();
    }

    /** Ends a part at a title or at repeated headings. */
    void end(String line) {
        end();
        String title = TextNormalizer.beginning(line);
        current.titled = true;
        current.summary |= SUMMARY.matcher(title).matches();
        current.selection |= SELECTION.matcher(title).matches();
        String plain = TextNormalizer.normalize(title).replaceAll("\\d+", "");
        if (all.sales == 0) {
            firstTitles.add(plain);
        } else {
            current.other |= !firstTitles.contains(plain) && isOtherTable(title);
        }
    }

    /** Whether this is the title of a table that sums up the sales above it, or lists something else. */
    static boolean isOtherTable(String title) {
        return OTHER_TABLE.matcher(TextNormalizer.normalize(title)).matches();
    }

    /** Adds a line that should be a sale, and returns the first such line of the current part. */
    int start(int line) {
        current.firstLine = current.firstLine == 0 ? line : current.firstLine;
        return current.firstLine;
    }

    void add(SalesFile.Row row) {
        current.add(row);
        if (current.selection && all.sales == 0) {
            listAbove = current.sales <= MAX_LISTED ? current : null;
        }
        String sale = String.join("\n", row.date(), row.store(), row.seller(), row.amount());
        if (listAbove == current) {
            onlyInList.add(sale);
        } else {
            onlyInList.remove(sale);
        }
    }

    /** Returns the first lines of all parts that repeat others. */
    Set<Integer> found() {
        end();
        return Set.copyOf(found);
    }
}
