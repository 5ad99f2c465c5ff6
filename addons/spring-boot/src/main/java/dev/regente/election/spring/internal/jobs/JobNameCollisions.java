package dev.regente.election.spring.internal.jobs;

import dev.regente.election.observe.QueuedLog;
import dev.regente.election.schedule.JdbcSlots;
import dev.regente.election.schedule.SlotStore;
import dev.regente.election.schedule.SlotStore.Slot;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.internal.config.SettingException;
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
 * Renames jobs whose names the database cannot tell apart, as MySQL by default does with {@code Report} and
 * {@code report}. Otherwise such jobs would share their rows, and only one of them would run at each scheduled time.
 */
final class JobNameCollisions {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** The longest prefix of a name that leaves room for a hash. */
    private static final int MAX_PREFIX_LENGTH = SlotStore.LONGEST_NAME - 10;

    private JobNameCollisions() {}

    /**
     * Renames each added job whose name the database cannot tell from the name of another job, by appending a hash. An
     * existing job keeps its name, and among the added jobs the name that sorts first is kept. The database is asked
     * only about names that differ in nothing but case or accents.
     *
     * @return the former names of the renamed jobs
     */
    static Map<LeaderOnlyMethod, String> renameCollisions(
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
                        && probeForCollision(slots, other.name(), name)) {
                    String fault =
                            "the database cannot tell the job names '" + other.name() + "' and '" + name + "' apart";
                    String remedy = "give the newer job a name that differs in more than case or accents";
                    if (method.annotation().exactlyOnce() || other.annotation().exactlyOnce()) {
                        throw SettingException.exactlyOnceImpossible(
                                method.annotation().exactlyOnce() ? name : other.name(), fault, remedy);
                    }
                    replaced.put(method, name);
                    method.setName(truncate(name) + "~" + Integer.toHexString(name.hashCode()));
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

    /**
     * Returns whether the database treats two names as equal. It writes a test row under the first name, and tries to
     * read it under the second.
     */
    private static boolean probeForCollision(JdbcSlots slots, String first, String second) {
        String probe = "/" + Integer.toHexString((first + second).hashCode());
        try {
            if (slots.read(truncate(first) + probe).isEmpty()) {
                slots.replace(truncate(first) + probe, null, new Slot(Instant.EPOCH, 0, true));
            }
            return !truncate(first).equals(truncate(second))
                    && slots.read(truncate(second) + probe).isPresent();
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "could not check in the database whether the job names '" + first + "' and '" + second
                            + "' collide",
                    e);
        }
    }

    private static String truncate(String name) {
        return name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH));
    }
}
