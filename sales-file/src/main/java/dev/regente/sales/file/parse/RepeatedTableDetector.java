package dev.regente.sales.file.parse;

import dev.regente.sales.file.model.SaleRow;
import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.table.TextNormalizer;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Detects the sections of a sales file that must not be imported, because they repeat other sales or are not sales at
 * all. Examples are a summary by day, a list of the largest sales, a table of expenses, and the same export pasted
 * twice. A section is a run of lines that ends at a total, an empty line, a title or repeated headings.
 */
public final class RepeatedTableDetector {
    private static final Pattern SUMMARY = Pattern.compile("(?iu).*\\b(fechamento|cierre|tota(l|is|les|ls))\\b.*");

    /**
     * Matches titles of tables that summarize the sales above them or list something else. A label with a value, such
     * as "Returns: 2", is not a title.
     */
    private static final Pattern OTHER_TABLE = Pattern.compile("(?!.*[:=] *\\S)(.* )?("
            + "resum\\w*|summary|consolidad[ao]s?|zusammenfassung|"
            + "(por|by|per|pro|je) (dia|day|tag|data|date|fecha|semana|week|mes|month|hora|hour|loja|tienda|store|"
            + "vendedora?|seller|produto|producto|product|item|categoria|category|forma|pagamento|pago|payment|"
            + "cliente|customer|caixa|caja|till)|"
            + "cancelad[ao]s|cancell?ed|devoluc(oes|iones)|estornos|reembolsos|returns|refunds|"
            + "despesas|gastos|expenses|sangrias|metas?|orcamentos?|quotes|"
            + "(ano|mes|semana|periodo) (anterior|passad[ao])|(previous|last) (year|month|week))\\b.*");

    /** Matches titles of lists that show a selection of the sales, such as "Top 10". */
    private static final Pattern SELECTION = Pattern.compile(
            "(?iu).*\\b(maiores|melhores|principais|largest|biggest|highest|best|ranking|top ?\\d+)\\b.*");

    /** A section with more sales than this is not treated as a "top sales" list, whatever its title says. */
    private static final int MAX_LISTED = 1000;

    /** With fewer sales than this, two sections may have equal sums by chance. */
    private static final int MIN_SALES = 3;

    /** The totals of one section, or of all sections so far. */
    private static final class Section {
        private final Map<String, BigDecimal> sums = new HashMap<>();
        private BigDecimal total = BigDecimal.ZERO;
        private int firstLine;
        private int sales;
        private long texts;
        private boolean titled;
        private boolean summary;
        private boolean selection;
        private boolean other;

        void add(SaleRow row) {
            BigDecimal amount = new BigDecimal(row.amount());
            sales++;
            total = total.add(amount);
            texts += HashedTextList.hash(row.text());
            sums.merge(row.date() + "\n" + row.store() + "\n" + row.seller(), amount, BigDecimal::add);
        }

        void add(Section other) {
            sales += other.sales;
            total = total.add(other.total);
            texts += other.texts;
            other.sums.forEach((key, sum) -> sums.merge(key, sum, BigDecimal::add));
        }

        void remove(Section other) {
            sales -= other.sales;
            total = total.subtract(other.total);
            texts -= other.texts;
            other.sums.forEach((key, sum) -> sums.merge(key, sum.negate(), BigDecimal::add));
        }

        boolean isRepeatOrOtherTable(Section above) {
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

    private final Section all = new Section();
    private final Set<Integer> repeatedSections = new TreeSet<>();
    /** The first section, if its title marks it as a selection of the sales below; otherwise null. */
    private Section leadingSelection;
    /** The sales of {@link #leadingSelection} that have not yet appeared again below it. */
    private final Set<String> onlyInSelection = new HashSet<>();

    /**
     * The titles above the first sale, with their digits removed. A printed report repeats these titles on every page,
     * so they do not indicate a different table when they appear again.
     */
    private final Set<String> firstTitles = new HashSet<>();

    private Section last = new Section();
    private Section current = new Section();

    /** Ends the current section at a total or an empty line. */
    public void endSection() {
        if (current.firstLine == 0) {
            return;
        }
        if (leadingSelection != null && leadingSelection != current && onlyInSelection.isEmpty()) {
            repeatedSections.add(leadingSelection.firstLine);
            all.remove(leadingSelection);
            last = last == leadingSelection ? new Section() : last;
            leadingSelection = null;
        }
        if (current.isRepeatOrOtherTable(all) || current.isRepeatOrOtherTable(last)) {
            repeatedSections.add(current.firstLine);
        } else if (current.sales > 0) {
            all.add(current);
            last = current;
        }
        current = new Section();
    }

    /** Ends the current section at a title or at repeated headings. */
    public void endSection(String line) {
        endSection();
        String title = TextNormalizer.truncate(line);
        current.titled = true;
        current.summary |= SUMMARY.matcher(title).matches();
        current.selection |= SELECTION.matcher(title).matches();
        String plain = TextNormalizer.normalize(title).replaceAll("\\d+", "");
        if (all.sales == 0) {
            firstTitles.add(plain);
        } else {
            current.other |= !firstTitles.contains(plain) && isOtherTableTitle(title);
        }
    }

    /**
     * Returns whether {@code title} is the title of a table that sums up the sales above it, or lists something else.
     */
    static boolean isOtherTableTitle(String title) {
        return OTHER_TABLE.matcher(TextNormalizer.normalize(title)).matches();
    }

    /**
     * Records that the line with this number is expected to be a sale. Returns the number of the first such line in the
     * current section, which identifies the section.
     */
    public int registerLine(int line) {
        current.firstLine = current.firstLine == 0 ? line : current.firstLine;
        return current.firstLine;
    }

    public void addSale(SaleRow row) {
        current.add(row);
        if (current.selection && all.sales == 0) {
            leadingSelection = current.sales <= MAX_LISTED ? current : null;
        }
        if (leadingSelection != current && onlyInSelection.isEmpty()) {
            return;
        }
        String sale = String.join("\n", row.date(), row.store(), row.seller(), row.amount());
        if (leadingSelection == current) {
            onlyInSelection.add(sale);
        } else {
            onlyInSelection.remove(sale);
        }
    }

    /** Ends the last section and returns the first line number of each section that must not be imported. */
    public Set<Integer> finishAndListExcludedSections() {
        endSection();
        return Set.copyOf(repeatedSections);
    }
}
