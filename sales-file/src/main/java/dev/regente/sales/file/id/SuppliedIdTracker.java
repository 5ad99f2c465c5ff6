package dev.regente.sales.file.id;

import dev.regente.sales.file.text.HashedTextList;
import dev.regente.sales.file.text.HashedTextMap;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the sale ids that a file supplies in its id column, to detect ids that are not unique.
 *
 * <p>Such an id is often a receipt number. Each {@linkplain dev.regente.sales.file till} has its own sequence of
 * numbers, which may restart every day. Two different sales can then share an id, and the servers would mistake the
 * second sale for a retry of the first.
 */
public final class SuppliedIdTracker {
    /**
     * The maximum number of ids that are remembered so that the importer can ask the servers whether they are taken.
     */
    private static final int MAX_RECEIPT_NUMBERS = 20;

    private static final int MAX_FIRST_IDS = 5;

    /** Ids of at least this length are assumed to be globally unique, like UUIDs. */
    private static final int UNIQUE_LENGTH = 16;

    /** Maps each id to the hash of the first line that contains it. */
    private final HashedTextMap lines = new HashedTextMap();

    private final List<String> receiptNumbers = new ArrayList<>();
    private final List<String> firstIds = new ArrayList<>();
    private String repeated;

    /** Records that a line has this id. If a line with different text had the same id, the id is noted as repeated. */
    public void add(String id, String line) {
        long own = HashedTextList.hash(line);
        long earlier = lines.putIfAbsent(id, own);
        if (earlier == 0) {
            if (firstIds.size() < MAX_FIRST_IDS) {
                firstIds.add(id);
            }
            if (mayBeReceiptNumber(id) && receiptNumbers.size() < MAX_RECEIPT_NUMBERS) {
                receiptNumbers.add(id);
            }
        } else if (earlier != own && repeated == null) {
            repeated = id;
        }
    }

    /** Returns whether an id looks like a receipt number, which another till may also use. */
    public static boolean mayBeReceiptNumber(String id) {
        return id.length() < UNIQUE_LENGTH && Character.isDigit(id.charAt(id.length() - 1));
    }

    /** Returns the first ids in the file that look like receipt numbers, at most {@link #MAX_RECEIPT_NUMBERS}. */
    public List<String> receiptNumbers() {
        return receiptNumbers;
    }

    /** Returns the first few ids in the file. */
    public List<String> firstIds() {
        return firstIds;
    }

    /** Adds the ids to a list, and frees their memory here. */
    public void moveIdsTo(HashedTextList ids) {
        lines.moveTextsTo(ids);
    }

    /** Returns an id that occurs on two different lines, or null if there is none. */
    public String repeatedId() {
        return repeated;
    }
}
