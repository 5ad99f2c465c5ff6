package dev.regente.sales.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Maps the columns of a table of sales to their roles, such as amount, date or store. A role is a {@link Field}. It is
 * recognised by the column's heading, or assigned by the user.
 */
public final class Columns {
    /** Matches an amount with a debit or credit suffix, as in bank statements: {@code 50,00 D}. */
    private static final Pattern DEBIT_OR_CREDIT = Pattern.compile("(?i)([^a-z]*\\d[.,]\\d{2})\\s*(c|cr|d|dr|db)");

    /** Fields that may have several columns; their texts are joined. */
    private static final Set<Field> JOINED_FIELDS = Set.of(
            Field.VOIDED,
            Field.NOTE,
            Field.PRODUCT,
            Field.PAYMENT,
            Field.CUSTOMER,
            Field.STATUS,
            Field.PAID,
            Field.KIND,
            Field.SIDE,
            Field.REFUNDED,
            Field.CURRENCY,
            Field.ORDER);

    private final Map<Field, List<Integer>> indexes = new EnumMap<>(Field.class);
    /**
     * For each field, the rank of the heading that matched, where a lower rank means a better match; see {@link
     * Field#hasName(String, int)}.
     */
    private final Map<Field, Integer> ranks = new EnumMap<>(Field.class);

    private final List<String> header;
    private final List<String> labels;
    private final List<String> names;
    private final List<Integer> unknown;
    private final List<Integer> tills;
    private final boolean instalmentAmounts;
    private final boolean amountsInCents;
    private final boolean mayHaveOrderTotals;
    /** The column by which the amounts are multiplied; -1 unless the amounts are unit prices. */
    private final int quantityColumn;

    private final boolean[] partsOfId;

    /** The roles that the user gave, by column index. A null role means that the column is ignored. */
    private final Map<Integer, Field> answered = new TreeMap<>();

    private UnusableFile refusal;
    private boolean amountUnclear;

    /**
     * Assigns a role to each column.
     *
     * @param header the headings as they are in the file
     * @param newNames the headings after the user's renaming, which determine the roles
     * @param answers the roles that the user assigned; each must name a column of this table
     */
    Columns(List<String> header, List<String> newNames, List<Answers.Column> answers) {
        this.header = List.copyOf(header);
        labels = ColumnLabels.createLabels(header);
        names = newNames.stream().map(Headings::normalize).toList();
        answers.forEach(answer -> answered.put(ColumnLabels.find(header, answer.label()), answer.role()));
        for (Field field : Field.values()) {
            findColumns(field);
        }
        if (!has(Field.AMOUNT)) {
            indexes.put(
                    Field.AMOUNT,
                    Headings.findCreditAndDebitColumns(names).stream().anyMatch(answered::containsKey)
                            ? List.of()
                            : Headings.findCreditAndDebitColumns(names));
            ranks.put(Field.AMOUNT, 1);
            if (has(Field.AMOUNT) && hasCardColumns()) {
                recordHeaderError(debitCreditError(), false);
            }
        }
        unknown = IntStream.range(0, names.size())
                .filter(i ->
                        !answered.containsKey(i) && indexes.values().stream().noneMatch(found -> found.contains(i)))
                .boxed()
                .toList();
        tills = unknown.stream()
                .filter(i -> names.get(i).matches(Headings.TILL))
                .toList();
        instalmentAmounts = unknown.stream()
                .anyMatch(i -> names.get(i).matches("(valor|amount|preco).*\\b(parcela|instal+ment)\\b.*"));
        amountsInCents = has(Field.AMOUNT)
                && Headings.IN_CENTS
                        .matcher(Headings.normalize(heading(Field.AMOUNT)))
                        .matches();
        mayHaveOrderTotals = has(Field.AMOUNT)
                && normalizedAmountHeading().matches(".*\\btotal\\b.*")
                && names.stream()
                        .noneMatch(name -> Headings.QUANTITIES.contains(name)
                                || Headings.ITEM_WORD.matcher(name).matches());
        boolean hasUnitPrices = answers.stream().anyMatch(Answers.Column::isUnitPrice);
        quantityColumn = hasUnitPrices ? Headings.findQuantityColumn(names) : -1;
        if (hasUnitPrices && quantityColumn < 0) {
            recordHeaderError(new UnusableFile("file-quantity"), false);
        }
        partsOfId = new boolean[header.size()];
        Field.ID_FIELDS.stream().filter(field -> ranks.get(field) < 2).forEach(field -> indexes.get(field)
                .forEach(index -> partsOfId[index] = true));
        rejectUnitPrice();
        rejectUnknownDate();
    }

    private void findColumns(Field field) {
        List<Integer> found = new ArrayList<>();
        answered.forEach((index, role) -> {
            if (role == field) {
                found.add(index);
            }
        });
        int rank = 0;
        if (found.isEmpty() || mayHaveSeveral(field)) {
            List<Integer> named = findIndexes(field, rank);
            while (named.isEmpty() && rank < Field.LAST_RANK) {
                named = findIndexes(field, ++rank);
            }
            found.addAll(named);
            found.sort(null);
        }
        if (found.size() > 1 && !mayHaveSeveral(field)) {
            String both = header.get(found.get(0)) + ", " + header.get(found.get(1));
            String answer = Answers.assignColumnRole(field, label(found.get(0)));
            recordHeaderError(new UnusableFile("file-columns", both, answer), field == Field.AMOUNT);
            found.subList(1, found.size()).clear();
        }
        indexes.put(field, found);
        ranks.put(field, rank);
    }

    static boolean mayHaveSeveral(Field field) {
        return JOINED_FIELDS.contains(field);
    }

    /**
     * Remembers why the table cannot be read. Only the first reason is kept. However, if the first reason concerns the
     * choice of the amount column, a later reason of another kind replaces it.
     */
    private void recordHeaderError(UnusableFile reason, boolean isAboutAmount) {
        if (refusal == null || (amountUnclear && !isAboutAmount)) {
            refusal = reason.withHeadings(header);
            amountUnclear = isAboutAmount;
        }
    }

    /** Returns the error that prevents the table from being read with these headings, or empty if there is none. */
    public Optional<UnusableFile> headerError() {
        return Optional.ofNullable(refusal);
    }

    /**
     * Returns whether the {@link #refusal} concerns only the choice of the amount column. The table can then still be
     * read, to show the total of each candidate.
     */
    public boolean isAmountUnclear() {
        return amountUnclear;
    }

    /** Returns whether the user chose the column for {@code field}. */
    public boolean isAssignedByUser(Field field) {
        return answered.containsValue(field) || (has(field) && isRenamed(firstIndex(field)));
    }

    /** Returns whether the user renamed the column at {@code index}. */
    public boolean isRenamed(int index) {
        return !names.get(index).equals(Headings.normalize(header.get(index)));
    }

    /** Returns the indexes of the columns that hold a field. */
    public List<Integer> indexes(Field field) {
        return indexes.get(field);
    }

    /** Returns the index of the first column that holds a field. The table must have the field. */
    public int firstIndex(Field field) {
        return indexes.get(field).get(0);
    }

    private String normalizedAmountHeading() {
        return names.get(firstIndex(Field.AMOUNT));
    }

    /** Returns the heading of a column without case, accents and punctuation. */
    public String normalizedHeading(int index) {
        return names.get(index);
    }

    /** Returns the name by which import options refer to a column. */
    public String label(int index) {
        return labels.get(index);
    }

    /**
     * Returns the error for a table whose debit and credit columns could mean either card types or money out and in.
     */
    public UnusableFile debitCreditError() {
        String both = String.join(
                ", ", indexes.get(Field.AMOUNT).stream().map(header::get).toList());
        return new UnusableFile("file-debit-credit", both).withHeadings(header);
    }

    /** Returns whether a line has both money in and money out, which no single sale or return has. */
    public boolean hasBothDebitAndCredit(List<String> cells) {
        List<Integer> found = indexes.get(Field.AMOUNT);
        return found.size() > 1 && isNonZero(cellAt(cells, found.get(0))) && isNonZero(cellAt(cells, found.get(1)));
    }

    private static boolean isNonZero(String text) {
        return TextNormalizer.hasDigit(text, '1');
    }

    /**
     * Rejects the table if it has no recognized date column but some heading mentions a date. Otherwise all sales would
     * silently get today's date.
     */
    private void rejectUnknownDate() {
        for (int i = 0; i < names.size() && !has(Field.DATE); i++) {
            if (!answered.containsKey(i)
                    && Headings.DATE_WORD.matcher(names.get(i)).find()) {
                recordHeaderError(unknownDateError(i), false);
                return;
            }
        }
    }

    /**
     * Returns the error for a table that has no recognized date column, although the column at {@code index} may hold
     * dates.
     */
    public UnusableFile unknownDateError(int index) {
        String label = label(index);
        return new UnusableFile(
                        "file-date",
                        Answers.toDisplayText(header.get(index)),
                        Answers.assignColumnRole(Field.DATE, label),
                        Answers.assignColumnRole(null, label))
                .withHeadings(header);
    }

    /** Rejects the table if it has a quantity column and its amount column may hold unit prices rather than totals. */
    private void rejectUnitPrice() {
        if (!has(Field.AMOUNT)
                || answered.containsValue(Field.AMOUNT)
                || names.stream().noneMatch(Headings.QUANTITIES::contains)) {
            return;
        }
        int column = firstIndex(Field.AMOUNT);
        boolean total = !findIndexes(Field.AMOUNT, 1).isEmpty();
        if (Headings.PRICES.contains(names.get(column)) || (total && ranks.get(Field.AMOUNT) == 0)) {
            recordHeaderError(new UnusableFile("file-price", header.get(column)), true);
        }
    }

    /** Returns whether each line has the total of its whole order. */
    public boolean hasOrderTotals() {
        return Headings.ORDER_TOTALS.contains(normalizedAmountHeading());
    }

    /**
     * Returns whether the amounts could be order totals: their heading says "total", and there is no quantity or unit
     * price column.
     */
    public boolean mayHaveOrderTotals() {
        return mayHaveOrderTotals;
    }

    /** Returns the columns that identify the till. Each till may have its own sequence of order numbers. */
    public List<Integer> tillColumns() {
        return tills;
    }

    /** Returns whether the amounts are totals, of an item or of an order. */
    public boolean hasTotals() {
        return hasOrderTotals() || normalizedAmountHeading().matches(".*\\b(total|order|pedido)\\b.*");
    }

    /** Returns whether a line repeats the headings of this table, as in joined files and on printed pages. */
    public boolean isRepeatedHeader(List<String> cells) {
        return mayBeHeader(cells) && Headings.normalizeAll(cells).equals(Headings.normalizeAll(header));
    }

    /** Returns whether a line has the headings of another table with amounts. */
    public boolean isOtherHeader(List<String> cells) {
        if (!mayBeHeader(cells) || cells.stream().anyMatch(cell -> TextNormalizer.hasDigit(cell, '0'))) {
            return false;
        }
        List<String> found = Headings.normalizeAll(cells);
        long known = found.stream()
                .filter(name -> Arrays.stream(Field.values()).anyMatch(field -> field.hasName(name)))
                .count();
        return known > 1 && known * 2 >= found.size() && Headings.hasHeading(Field.AMOUNT, cells);
    }

    private boolean mayBeHeader(List<String> cells) {
        return !cells.isEmpty() && !TextNormalizer.hasDigit(cellText(Field.AMOUNT, cells), '0');
    }

    private List<Integer> findIndexes(Field field, int rank) {
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Matcher zone = Headings.ZONE.matcher(names.get(i));
            boolean zoned = rank == 2 && field == Field.DATE && zone.matches();
            if (!answered.containsKey(i)
                    && (zoned ? field.hasName(zone.group(1)) : field.hasName(names.get(i), rank))) {
                found.add(i);
            }
        }
        return found;
    }

    /** Returns the role of a column, if it has one. */
    public Optional<Field> fieldAt(int index) {
        return indexes.entrySet().stream()
                .filter(entry -> entry.getValue().contains(index))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the heading of the first column of a field, as it is in the file. */
    public String heading(Field field) {
        return header.get(firstIndex(field));
    }

    public boolean has(Field field) {
        return !indexes.get(field).isEmpty();
    }

    /** Returns whether the heading of the dates says that their times are in UTC. */
    public boolean hasTimesInUtc() {
        Matcher zone = has(Field.DATE) ? Headings.ZONE.matcher(names.get(firstIndex(Field.DATE))) : null;
        return zone != null
                && zone.matches()
                && !zone.group(2).equals("brt")
                && (zone.group(3) == null || zone.group(3).matches("0+"));
    }

    /**
     * Returns the amount of a line; empty if it is missing or ambiguous. Converts from cents if the heading says so.
     */
    public Optional<BigDecimal> parseAmount(List<String> cells, Money.Decimals decimals) {
        String written = cellText(Field.AMOUNT, cells);
        boolean endsWithLetter = !written.isEmpty()
                && written.length() <= Money.MAX_LENGTH
                && Character.isLetter(written.charAt(written.length() - 1));
        Matcher bank = endsWithLetter ? DEBIT_OR_CREDIT.matcher(written) : null;
        if (bank != null && bank.matches()) {
            boolean out = bank.group(2).matches("(?i)d.?") && !written.startsWith("-");
            written = (out ? "-" : "") + bank.group(1);
        }
        boolean isWhole = written.indexOf(',') < 0 && written.indexOf('.') < 0;
        return Money.parse(written, decimals)
                .map(amount -> amountsInCents && isWhole
                        ? amount.movePointLeft(2).setScale(2, RoundingMode.UNNECESSARY)
                        : amount)
                .flatMap(amount -> quantityColumn < 0
                        ? Optional.of(amount)
                        : Money.parseQuantity(cellAt(cells, quantityColumn), decimals)
                                .map(quantity -> amount.multiply(amount.signum() < 0 ? quantity.abs() : quantity)
                                        .setScale(2, RoundingMode.HALF_UP)));
    }

    /** Returns whether the amount of a line is its price times its quantity. */
    public boolean hasUnitPrices() {
        return quantityColumn >= 0;
    }

    /** Returns the normalized headings of all columns; see {@link #normalizedHeading}. */
    public List<String> normalizedHeadings() {
        return names;
    }

    /** Returns whether the amounts are net of returns and fees. */
    public boolean hasNetAmounts() {
        return normalizedAmountHeading().matches(".*\\b(net|liquido)\\b.*");
    }

    /** Returns whether the heading of the column at {@code index} says that its amounts are prices of single items. */
    public boolean isPrice(int index) {
        return Headings.isPrice(names.get(index));
    }

    /** Returns whether the column at {@code index} holds quantities. */
    public boolean isQuantity(int index) {
        return Headings.QUANTITIES.contains(names.get(index));
    }

    /** Returns whether "debit" and "credit" mean card types in this file. */
    public boolean hasCardColumns() {
        return names.stream().anyMatch(name -> Headings.CARD.matcher(name).matches());
    }

    /**
     * Returns whether a separate column holds instalment amounts. The amount column then repeats the total of the sale
     * for each instalment.
     */
    public boolean hasInstalmentAmounts() {
        return instalmentAmounts;
    }

    /** Returns the indexes of the columns without a known role, except those that the user said to ignore. */
    public List<Integer> unknownColumns() {
        return unknown;
    }

    /** Returns the number of columns, without empty ones at the end. */
    public int width() {
        int width = header.size();
        while (width > 0 && header.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }

    /** Returns the index of the last column that every sale needs. */
    public int lastRequiredIndex() {
        int last = 0;
        for (Field field : List.of(Field.STORE, Field.AMOUNT, Field.DATE)) {
            last = Math.max(last, has(field) ? firstIndex(field) : 0);
        }
        return last;
    }

    /** Returns the headings as they are in the file. */
    public List<String> header() {
        return header;
    }

    /**
     * Returns the text of a field in a line, or an empty string if there is none. If the field has several columns,
     * their texts are joined.
     */
    public String cellText(Field field, List<String> cells) {
        List<Integer> found = indexes.get(field);
        if (found.size() <= 1) {
            return found.isEmpty() ? "" : cellAt(cells, found.get(0));
        }
        if (field == Field.AMOUNT) {
            String out = cellAt(cells, found.get(1));
            return !isNonZero(out) ? cellAt(cells, found.get(0)) : out.matches("[-\u2212\u2013(].*") ? out : "-" + out;
        }
        return String.join(
                " / ",
                found.stream()
                        .map(column -> cellAt(cells, column))
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .toList());
    }

    /**
     * Returns the text of a field for generating a sale's id. To keep ids stable, the text is empty for columns that
     * earlier releases did not recognize. If the store and amount columns have their primary headings (rank 0, as
     * opposed to synonyms), the first release recognized only primary headings in the other columns too.
     */
    public String textForId(Field field, List<String> cells) {
        boolean primaryHeadings = ranks.get(Field.STORE) == 0 && ranks.get(Field.AMOUNT) == 0;
        return ranks.get(field) > (primaryHeadings ? 0 : 1) ? "" : cellText(field, cells);
    }

    /** Returns whether the ids that are generated for sales depend on the column at {@code index}. */
    public boolean affectsGeneratedId(int index) {
        return index < partsOfId.length && partsOfId[index];
    }

    /** Returns the cell to the right of the column of {@code field}. */
    public String textAfter(Field field, List<String> cells) {
        return has(field) ? cellAt(cells, firstIndex(field) + 1) : "";
    }

    /** Returns the role of the column to the right of the column of {@code field}. */
    public Optional<Field> fieldAfter(Field field) {
        return has(field) ? fieldAt(firstIndex(field) + 1) : Optional.empty();
    }

    /** Returns a cell of a line, or an empty string if the line is too short. */
    public static String cellAt(List<String> cells, int column) {
        return column < cells.size() ? cells.get(column) : "";
    }
}
