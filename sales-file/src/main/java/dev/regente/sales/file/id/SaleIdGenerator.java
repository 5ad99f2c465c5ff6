package dev.regente.sales.file.id;

import dev.regente.sales.table.CellValueCache;
import dev.regente.sales.table.ColumnMapping;
import dev.regente.sales.table.SaleField;
import dev.regente.sales.table.Table;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates ids for the sales in a file that have no id of their own. An id is derived from a digest (hash) of the
 * whole file and from the position of the sale's line, so the same file always gives the same ids.
 *
 * <p>The rules in this class must never change, even if the parser learns more formats, because the servers store
 * earlier imports under these ids. The class therefore has its own fixed, strict format for amounts, dates and other
 * fields. A line in that format is called regular, and its normalized values are hashed. Any other line is called
 * irregular, and is hashed as plain text.
 *
 * <p>The two kinds of lines are numbered separately. The position of the first regular line is {@code 0}, and the
 * position of the first irregular line is {@code +0}.
 */
public final class SaleIdGenerator {
    private static final int MAX_IRREGULAR_BYTES = 1 << 20;
    private static final Map<SaleField, Integer> MAX_LENGTHS = Map.of(SaleField.PRODUCT, 100, SaleField.NOTE, 200);
    private static final List<DateTimeFormatter> DAYS = List.of(
            DateTimeFormatter.ofPattern("uuuu-MM-dd").withResolverStyle(ResolverStyle.STRICT),
            DateTimeFormatter.ofPattern("dd/MM/uuuu").withResolverStyle(ResolverStyle.STRICT),
            DateTimeFormatter.ofPattern("ddMMuuuu").withResolverStyle(ResolverStyle.STRICT));

    private static final Pattern PLAIN_AMOUNT = Pattern.compile("\\d{1,8}(?:[.,]\\d{1,2})?");

    private static final Pattern GENERATED_ID =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-3[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

    private static final int MAX_ID_LENGTH = 64;

    private final ColumnMapping columns;
    private final MessageDigest regular = newSha256Digest();
    private final MessageDigest overflowDigest = newSha256Digest();
    /** The digest of the columns that sale ids do not depend on, such as the receipt number. */
    private final MessageDigest details = newSha256Digest();

    private boolean hasDetails;
    private final BitSet isIrregular = new BitSet();
    private final StringBuilder content = new StringBuilder();
    private String firstPosition;
    private Digests digests;
    private final ByteArrayOutputStream irregular = new ByteArrayOutputStream();
    private final CellValueCache<String> amounts = new CellValueCache<>(SaleIdGenerator::normalizeAmount);
    private final CellValueCache<String> days = new CellValueCache<>(SaleIdGenerator::normalizeDate);
    private final CellValueCache<String> sellers = new CellValueCache<>(text -> text.replaceAll("[\\s.-]", ""));
    private boolean overflowed;
    private int regularLines;
    private int irregularLines;

    public SaleIdGenerator(ColumnMapping columns) {
        this.columns = columns;
    }

    /** Adds the next line of the file to the digests. The caller must leave out blank lines. */
    public void addLine(Table.Line line) {
        content.setLength(0);
        if (line.fault() == null && line.cells().size() == columns.header().size() && appendIfRegular(line.cells())) {
            regular.update(content.toString().getBytes(StandardCharsets.UTF_8));
            addDetails(line.cells());
            regularLines++;
        } else {
            line.text()
                    .lines()
                    .forEach(text -> addIrregularLine((text.strip() + "\0").getBytes(StandardCharsets.UTF_8)));
            isIrregular.set(regularLines + irregularLines++);
        }
    }

    /** Records that the line added last is a sale for which the file supplies no id. */
    public void markLastLineWithoutId() {
        if (firstPosition == null) {
            boolean last = isIrregular.get(regularLines + irregularLines - 1);
            firstPosition = last ? "+" + (irregularLines - 1) : String.valueOf(regularLines - 1);
        }
    }

    /** Returns the position of the first sale without an id of its own, or null if there is none. */
    public String firstPositionWithoutId() {
        return firstPosition;
    }

    /** Returns a cursor over the generated ids of all lines, in the order in which the lines were added. */
    public Cursor createCursor(String digest) {
        return new Cursor(digest);
    }

    /** Moves through the lines of a file. It computes an id only on request, because a line may have its own. */
    public final class Cursor {
        private final String digest;
        private int regularIds;
        private int irregularIds;
        private boolean isAtIrregularLine;

        private Cursor(String digest) {
            this.digest = digest;
        }

        /** Moves to the next line that is not blank. */
        public void advance() {
            isAtIrregularLine = isIrregular.get(regularIds + irregularIds);
            if (isAtIrregularLine) {
                irregularIds++;
            } else {
                regularIds++;
            }
        }

        /** Returns the id of the current line. */
        public String id() {
            return generateId(digest, isAtIrregularLine ? "+" + (irregularIds - 1) : String.valueOf(regularIds - 1));
        }
    }

    /**
     * Hashes a title line above the column headings. A title may name the till, and so tells the files of two tills
     * apart.
     */
    public void addTitle(String text) {
        content.setLength(0);
        appendDetail(content.append("title"), 0, text);
        updateDetailsDigest();
    }

    private void addDetails(List<String> cells) {
        content.setLength(0);
        for (int i = 0; i < cells.size(); i++) {
            if (!columns.affectsGeneratedId(i)) {
                int start = content.length();
                appendDetail(content.append(i), start, cells.get(i));
            }
        }
        updateDetailsDigest();
    }

    private void updateDetailsDigest() {
        hasDetails |= content.length() > 0;
        details.update(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Appends a cell to {@code text} in a normalized form that stays the same if a spreadsheet saves the file again: in
     * lower case, without punctuation, and without leading or trailing zeros.
     *
     * @param start the length of {@code text} before the caller appended a label for this cell. If the normalized cell
     *     is empty, {@code text} is cut back to this length, which removes the label.
     */
    private static void appendDetail(StringBuilder text, int start, String cell) {
        int empty = text.append(':').length();
        for (int i = 0; i < cell.length(); i++) {
            char next = cell.charAt(i);
            boolean leadingZero = next == '0' && (i == 0 || !Character.isDigit(cell.charAt(i - 1)));
            if (Character.isLetterOrDigit(next) && !leadingZero) {
                text.append(Character.toLowerCase(next));
            }
        }
        while (text.charAt(text.length() - 1) == '0') {
            text.setLength(text.length() - 1);
        }
        if (text.length() == empty) {
            text.setLength(start);
        } else {
            text.append('\0');
        }
    }

    private void addIrregularLine(byte[] text) {
        overflowed |= irregular.size() > MAX_IRREGULAR_BYTES;
        if (overflowed) {
            overflowDigest.update(text);
        } else {
            irregular.writeBytes(text);
        }
    }

    /**
     * Appends the normalized values of a line to {@link #content}. Returns false if the line is not in the strict
     * format.
     */
    private boolean appendIfRegular(List<String> cells) {
        for (SaleField field : SaleField.ID_FIELDS) {
            String cell = columns.getTextForGeneratedId(field, cells);
            String text = cell.indexOf('\'') < 0 ? cell : cell.replaceAll("(^|;)'('*[=+@-])", "$1$2");
            if (text.length() > MAX_LENGTHS.getOrDefault(field, Integer.MAX_VALUE)) {
                return false;
            }
            String plain = switch (field) {
                case ID -> text.isEmpty() || isValidId(text) ? text : null;
                case STORE -> text.isEmpty() ? null : text;
                case AMOUNT -> amounts.apply(text);
                case DATE -> days.apply(text);
                case SELLER -> sellers.apply(text);
                default -> text;
            };
            if (plain == null) {
                return false;
            }
            content.append(plain).append('\0');
        }
        return !columns.getTextForGeneratedId(SaleField.VOIDED, cells).equals("yes");
    }

    private static String normalizeAmount(String text) {
        String digits = text;
        if (!PLAIN_AMOUNT.matcher(text).matches()) {
            digits = text.replaceAll("[\\s\u00A0]", "").replaceFirst("^R\\$", "");
            if (digits.matches("\\d{1,3}(\\.\\d{3})+,\\d{1,2}")) {
                digits = digits.replace(".", "");
            } else if (digits.matches("\\d{1,3}(,\\d{3})+\\.\\d{1,2}")) {
                digits = digits.replace(",", "");
            }
            if (!PLAIN_AMOUNT.matcher(digits).matches()) {
                return null;
            }
        }
        BigDecimal amount = new BigDecimal(digits.replace(',', '.')).setScale(2);
        return amount.signum() == 0 ? null : amount.toPlainString();
    }

    private static String normalizeDate(String text) {
        if (text.indexOf(':') >= 0) {
            return null; // none of the strict formats has a time; returning early avoids a slow exception
        }
        for (DateTimeFormatter format : DAYS) {
            try {
                return text.isEmpty() ? text : LocalDate.parse(text, format).toString();
            } catch (DateTimeParseException e) {
                // try the next format
            }
        }
        return null;
    }

    /**
     * The two digests of a file.
     *
     * @param sales the digest of the fields that are recorded, from which sale ids are normally derived
     * @param all the digest of all columns, which distinguishes two files with equal sales, such as those of two tills
     */
    public record Digests(String sales, String all) {}

    /** Finishes hashing and returns the digests. No more lines may be added afterwards. */
    public Digests finishDigests() {
        if (digests != null) {
            return digests;
        }
        regular.update(irregular.toByteArray());
        if (overflowed) {
            regular.update(overflowDigest.digest());
        }
        String sales = HexFormat.of().formatHex(regular.digest());
        digests = new Digests(sales, hasDetails ? sales + HexFormat.of().formatHex(details.digest()) : sales);
        return digests;
    }

    /** Returns the id of the sale at {@code position} in the file that has the given digest. */
    public static String generateId(String digest, String position) {
        return UUID.nameUUIDFromBytes((digest + ":" + position).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns whether a text is 1 to 64 ASCII letters, digits, dots, hyphens or underscores. */
    public static boolean isValidId(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean isLetterOrDigit = next < 128 && Character.isLetterOrDigit(next);
            if (!isLetterOrDigit && next != '.' && next != '_' && next != '-') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_ID_LENGTH;
    }

    /** Returns whether an id was generated by this class rather than read from a file. */
    public static boolean isGenerated(String id) {
        return GENERATED_ID.matcher(id).matches();
    }

    /** Returns the positions of all lines added. */
    public Stream<String> positions() {
        return Stream.concat(
                IntStream.range(0, regularLines).mapToObj(String::valueOf),
                IntStream.range(0, irregularLines).mapToObj(i -> "+" + i));
    }

    private static MessageDigest newSha256Digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256, which Java requires", e);
        }
    }
}
