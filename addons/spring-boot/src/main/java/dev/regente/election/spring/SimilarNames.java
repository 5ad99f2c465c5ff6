package dev.regente.election.spring;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import java.sql.SQLException;
import java.text.Collator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Separates jobs whose names the database cannot tell apart, as MySQL by default does with {@code Report} and {@code report}. They would
 * share their rows, and each slot would run only one of them.
 */
final class SimilarNames {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** Leaves room for a hash. */
    private static final int LONGEST = SlotStore.LONGEST_NAME - 10;

    private SimilarNames() {}

    /**
     * Adds a hash to each name that an existing job has taken, or a new one that sorts before it. Asks the database only about similar
     * names. Returns the names that were replaced.
     */
    static Map<LeaderOnlyMethod, String> separate(
            Collection<LeaderOnlyMethod> added, Collection<LeaderOnlyMethod> all, JdbcSlots slots) {
        Collator collator = Collator.getInstance(Locale.ROOT);
        collator.setStrength(Collator.PRIMARY);
        Map<LeaderOnlyMethod, String> replaced = new HashMap<>();
        List<LeaderOnlyMethod> earlier =
                new ArrayList<>(all.stream().filter(it -> it.job() != null).toList());
        for (LeaderOnlyMethod method : added.stream()
                .sorted(Comparator.comparing(LeaderOnlyMethod::name))
                .toList()) {
            String name = method.name();
            for (LeaderOnlyMethod other : earlier) {
                if (!replaced.containsKey(method)
                        && collator.equals(other.name(), name)
                        && isSameIn(slots, other.name(), name)) {
                    String fault =
                            "the database cannot tell the job names '" + other.name() + "' and '" + name + "' apart";
                    String remedy = "give the newer job a name that differs in more than case or accents";
                    if (method.annotation().exactlyOnce() || other.annotation().exactlyOnce()) {
                        throw ExactlyOnceRules.refusal(
                                method.annotation().exactlyOnce() ? name : other.name(), fault, remedy);
                    }
                    replaced.put(method, name);
                    method.setName(cut(name) + "~" + Integer.toHexString(name.hashCode()));
                    LOG.warn(
                            "{}, so the second is stored as '{}' and may miss a run at a failover: {}",
                            fault,
                            method.name(),
                            remedy);
                }
            }
            earlier.add(method);
        }
        return replaced;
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
