package dev.regente.sales.file;

import java.util.ArrayList;
import java.util.List;

/**
 * The ids that the lines of a file bring with them.
 *
 * <p>Such an id is often the number of a receipt, and each till counts its own ones, perhaps from one again every day. Then two sales have
 * the same id, and the servers would take the second one for a repetition of the first.
 */
final class OwnIds {
    /** How many ids to keep as text. */
    private static final int MAX_COUNTERS = 20;

    /** The length from which an id is not the number of a receipt, but one like a UUID. */
    private static final int UNIQUE_LENGTH = 16;

    /** The hash of the line of each id. */
    private final HashTable lines = new HashTable();

    private final List<String> counters = new ArrayList<>();
    private String repeated;

    /** Adds the id of a line. */
    void add(String id, String line) {
        long own = HashedTexts.hash(line);
        long earlier = lines.putIfAbsent(id, own);
        if (earlier == 0) {
            if (isCounter(id) && counters.size() < MAX_COUNTERS) {
                counters.add(id);
            }
        } else if (earlier != own && repeated == null) {
            repeated = id;
        }
    }

    /** Whether an id may be a number that another till uses, too. */
    static boolean isCounter(String id) {
        return id.length() < UNIQUE_LENGTH && Character.isDigit(id.charAt(id.length() - 1));
    }

    /** Returns the first ids that another till may use, too. */
    List<String> counters() {
        return counters;
    }

    /** Returns an id that two different lines have, or null. */
    String repeated() {
        return repeated;
    }
}
