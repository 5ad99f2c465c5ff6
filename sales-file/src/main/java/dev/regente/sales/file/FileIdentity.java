package dev.regente.sales.file;

import dev.regente.sales.table.Cache;
import dev.regente.sales.table.Columns;
import dev.regente.sales.table.Field;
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
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates ids for the sales that have none, from the content of the whole file and the position of the line, so that the same file
 * always gives the same ids.
 *
 * <p>The rules must never change, even if the parser accepts more formats: the servers keep earlier imports under these ids. Lines in the
 * strict format that all versions read are "regular" and hashed by their values; all others are hashed as plain text.
 */
final class FileIdentity {
    private static final int MAX_IRREGULAR_BYTES = 1 << 20;
    private static final Map<Field, Integer> MAX_LENGTHS = Map.of(Field.PRODUCT, 100, Field.NOTE, 200);
    private static final List<DateTimeFormatter> DAYS = List.of(
            DateTimeFormatter.ofPattern("uuuu-MM-dd").withResolverStyle(ResolverStyle.STRICT),
            DateTimeFormatter.ofPattern("dd/MM/uuuu").withResolverStyle(ResolverStyle.STRICT),
            DateTimeFormatter.ofPattern("ddMMuuuu").withResolverStyle(ResolverStyle.STRICT));

    private static final Pattern PLAIN_AMOUNT = Pattern.compile("\\d{1,8}(?:[.,]\\d{1,2})?");

    private static final Pattern GENERATED_ID =
            Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-3[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");

    static final Pattern OWN_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private final Columns columns;
    private final MessageDigest regular = sha256();
    private final MessageDigest overflowDigest = sha256();
    /** The columns that are not part of the ids, such as the number of a receipt. */
    private final MessageDigest details = sha256();

    private boolean hasDetails;
    private final BitSet isIrregular = new BitSet();
    private final StringBuilder content = new StringBuilder();
    private String firstPlace;
    private Digests digests;
    private final ByteArrayOutputStream irregular = new ByteArrayOutputStream();
    private final Cache<String> amounts = new Cache<>(FileIdentity::amount);
    private final Cache<String> days = new Cache<>(FileIdentity::day);
    private final Cache<String> sellers = new Cache<>(text -> text.replaceAll("[\\s.-]", ""));
    private boolean overflowed;
    private int regularLines;
    private int irregularLines;

    FileIdentity(Columns columns) {
        this.columns = columns;
    }

    /** Adds the next line that is not blank. */
    void add(Table.Line line) {
        content.setLength(0);
        if (line.fault() == null && line.cells().size() == columns.header().size() && append(line.cells())) {
            regular.update(content.toString().getBytes(StandardCharsets.UTF_8));
            addDetails(line.cells());
            regularLines++;
        } else {
            line.text().lines().forEach(text -> addIrregular((text.strip() + "\0").getBytes(StandardCharsets.UTF_8)));
            isIrregular.set(regularLines + irregularLines++);
        }
    }

    /** Notes that the last line is a sale without an id of its own. */
    void useLastPlace() {
        if (firstPlace == null) {
            boolean last = isIrregular.get(regularLines + irregularLines - 1);
            firstPlace = last ? "+" + (irregularLines - 1) : String.valueOf(regularLines - 1);
        }
    }

    /** Returns the position of the first sale without an id of its own; null if there is none. */
    String firstPlace() {
        return firstPlace;
    }

    /** Returns the ids of the lines in the order in which they were added, one for each call. */
    Supplier<String> ids(String digest) {
        return new Supplier<>() {
            private int regularIds;
            private int irregularIds;

            @Override
            public String get() {
                boolean next = isIrregular.get(regularIds + irregularIds);
                return id(digest, next ? "+" + irregularIds++ : String.valueOf(regularIds++));
            }
        };
    }

    /** Adds a title above the headings, which may name the till. */
    void addTitle(String text) {
        content.setLength(0);
        appendDetail(content.append("title"), 0, text);
        updateDetails();
    }

    private void addDetails(List<String> cells) {
        content.setLength(0);
        for (int i = 0; i < cells.size(); i++) {
            if (!columns.isPartOfId(i)) {
                int start = content.length();
                appendDetail(content.append(i), start, cells.get(i));
            }
        }
        updateDetails();
    }

    private void updateDetails() {
        hasDetails |= content.length() > 0;
        details.update(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Appends a cell without what a spreadsheet changes when it saves the file again: zeros at both ends, and punctuation.
     *
     * @param start where the name of the cell begins in the text; it is removed if nothing is left of the cell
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

    private void addIrregular(byte[] text) {
        overflowed |= irregular.size() > MAX_IRREGULAR_BYTES;
        if (overflowed) {
            overflowDigest.update(text);
        } else {
            irregular.writeBytes(text);
        }
    }

    private boolean append(List<String> cells) {
        for (Field field : Field.OF_IDS) {
            String cell = columns.textForId(field, cells);
            String text = cell.indexOf('\'') < 0 ? cell : cell.replaceAll("(^|;)'('*[=+@-])", "$1$2");
            if (text.length() > MAX_LENGTHS.getOrDefault(field, Integer.MAX_VALUE)) {
                return false;
            }
            String plain =
                    switch (field) {
                        case ID -> text.isEmpty() || OWN_ID.matcher(text).matches() ? text : null;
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
        return !columns.textForId(Field.VOIDED, cells).equals("yes");
    }

    private static String amount(String text) {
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

    private static String day(String text) {
        if (text.indexOf(':') >= 0) {
            return null; // no format has a time, and an exception for each line is slow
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
     * The digests of a file.
     *
     * @param sales covers what is recorded, and gives the ids
     * @param all covers all columns: it tells apart two files with the same sales, such as those of two tills
     */
    record Digests(String sales, String all) {}

    /** Returns the digests of all lines; call it after the last one was added. */
    Digests digests() {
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

    /** Returns the id of the sale at a position of the file with this digest. */
    static String id(String digest, String position) {
        return UUID.nameUUIDFromBytes((digest + ":" + position).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Whether an id was generated here and not read from a file. */
    static boolean isGenerated(String id) {
        return GENERATED_ID.matcher(id).matches();
    }

    /** Returns the positions of all lines added. */
    Stream<String> positions() {
        return Stream.concat(
                IntStream.range(0, regularLines).mapToObj(String::valueOf),
                IntStream.range(0, irregularLines).mapToObj(i -> "+" + i));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
