package dev.regente.sim.scenario;

import java.util.List;
import java.util.Optional;

/** Suggests the correct spelling of a misspelled word, for the "did you mean" part of error messages. */
public final class SpellingSuggestions {
    private SpellingSuggestions() {}

    /**
     * Returns the known word with the smallest edit distance, if that distance is small. Otherwise returns a known word
     * that starts with {@code word}, if any. In a tie, the earliest word in {@code known} is returned.
     */
    public static Optional<String> findClosest(String word, List<String> known) {
        String nearest = null;
        int least = Math.max(2, word.length() / 3) + 1;
        for (String each : known) {
            int changes = editDistance(word, each);
            if (changes < least) {
                least = changes;
                nearest = each;
            }
        }
        return nearest != null || word.length() < 3
                ? Optional.ofNullable(nearest)
                : known.stream().filter(each -> each.startsWith(word)).findFirst();
    }

    /** Returns a "did you mean" suffix for an error message, or an empty string if no known word is similar. */
    public static String formatSuggestion(String word, List<String> known) {
        return findClosest(word, known)
                .map(near -> "; did you mean \"" + near + "\"?")
                .orElse("");
    }

    /** Returns the Levenshtein distance. */
    private static int editDistance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
