package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.sql.SQLException;
import java.text.Collator;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * Separates jobs whose names the database cannot tell apart, as MySQL by default does with {@code Report} and {@code report}. They would
 * share their rows, and each slot would run only one of them.
 */
final class SimilarNames {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** Leaves room for a hash. */
    private static final int LONGEST = SlotStore.LONGEST_NAME - 10;

    private SimilarNames() {}

    /** Adds a hash to the names that are taken by one that sorts before them. Asks the database only about similar names. */
    static void separate(Collection<LeaderOnlyMethod> added, Collection<LeaderOnlyMethod> all, JdbcSlots slots) {
        Collator collator = Collator.getInstance(Locale.ROOT);
        collator.setStrength(Collator.PRIMARY);
        List<String> names = all.stream()
                .filter(method -> added.contains(method) || method.job() != null)
                .map(LeaderOnlyMethod::name)
                .sorted()
                .toList();
        for (LeaderOnlyMethod method : added) {
            String name = method.name();
            for (String first : names.subList(0, names.indexOf(name))) {
                if (collator.equals(first, name) && isSameIn(slots, first, name)) {
                    method.setName(cut(name) + "~" + Integer.toHexString(name.hashCode()));
                    LOG.warn(
                            "the database cannot tell the job names '{}' and '{}' apart, so the second job is stored as '{}'."
                                    + " Give it a name that differs in more than case or accents",
                            first,
                            name,
                            method.name());
                    break;
                }
            }
        }
    }

    private static boolean isSameIn(JdbcSlots slots, String first, String second) {
        String probe = "/" + Integer.toHexString((first + second).hashCode());
        try {
            if (slots.read(cut(first) + probe).isEmpty()) {
                slots.replace(cut(first) + probe, null, new Slot(Instant.EPOCH, 0, true));
            }
            return !cut(first).equals(cut(second))
                    && slots.read(cut(second) + probe).isPresent();
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the database cannot say now whether the job names '" + first + "' and '" + second + "' differ", e);
        }
    }

    private static String cut(String name) {
        return name.substring(0, Math.min(name.length(), LONGEST));
    }
}
