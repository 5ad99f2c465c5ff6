package dev.regente.labs.text;

import dev.regente.sim.files.Resources;
import dev.regente.sim.text.SentenceTranslator;

/**
 * Translates the simulator's failure reasons into sentences for students, and the comments of starter classes (the
 * skeletons that students complete) into Portuguese. The sentence patterns are in {@code reasons_en.txt} and
 * {@code reasons_pt.txt}.
 */
public final class ReasonTranslator {
    private static final SentenceTranslator ENGLISH = new SentenceTranslator(readTable("reasons_en.txt"), ".");
    private static final SentenceTranslator PORTUGUESE = SentenceTranslator.intoPortuguese(readTable("reasons_pt.txt"));

    private ReasonTranslator() {}

    /** Rewrites a failure reason as a plain English sentence. Text that matches no pattern is returned unchanged. */
    static String toEnglish(String reason) {
        return ENGLISH.translate(reason);
    }

    /**
     * Translates a failure reason into Portuguese. Text that matches no pattern, such as names and Java's own messages,
     * is returned unchanged.
     */
    public static String toPortuguese(String reason) {
        return PORTUGUESE.translate(reason);
    }

    private static String readTable(String file) {
        return Resources.readText(ReasonTranslator.class, "/dev/regente/labs/" + file);
    }
}
