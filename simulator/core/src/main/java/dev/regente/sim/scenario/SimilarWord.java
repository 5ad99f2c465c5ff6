package dev.regente.sim.scenario;

import java.util.List;
import java.util.Optional;

/**
 * The name that {@link SpellingSuggestions} had in release 0.5.
 *
 * @deprecated use {@link SpellingSuggestions}
 */
@Deprecated
public final class SimilarWord {
    private SimilarWord() {}

    /** See {@link SpellingSuggestions#findClosest}. */
    public static Optional<String> of(String word, List<String> known) {
        return SpellingSuggestions.findClosest(word, known);
    }

    /** See {@link SpellingSuggestions#formatSuggestion}. */
    public static String hint(String word, List<String> known) {
        return SpellingSuggestions.formatSuggestion(word, known);
    }
}
