package dev.regente.election.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Logs advice on states that an ordinary procedure passes through, and warns only of those that last. The caller
 * supplies the time. Not thread-safe.
 */
public final class AdviceLog {
    /** A text must stay the same for this long, because nodes that start together pass through several states. */
    private static final long SETTLE_NANOS = Duration.ofMillis(1500).toNanos();
    /** A state that lasts this long is no longer part of a restart or a change of members. */
    private static final long OVERDUE_NANOS = Duration.ofMinutes(1).toNanos();
    /** A state that returns within this time has not ended, so a link that flaps cannot postpone its warning. */
    private static final long BREAK_NANOS = Duration.ofSeconds(10).toNanos();

    public enum Level {
        INFO,
        WARN,
        ERROR
    }

    /**
     * What to log about one state. Either text may be empty.
     *
     * @param text logged at {@code level} once it has settled
     * @param overdue logged as a warning once the state has lasted a minute
     */
    public record Advice(Level level, String text, String overdue) {
        /** A state that needs the operator now. */
        public static Advice urgent(Level level, String text) {
            return new Advice(level, text, "");
        }

        /** A state that needs the operator only if it lasts. */
        public static Advice routine(String text, String overdue) {
            return new Advice(Level.INFO, text, overdue);
        }
    }

    private static final class Topic {
        final long sinceNanos;
        long lastNanos;
        String text = "";
        long textSinceNanos;
        String logged = "";
        boolean hasWarned;

        Topic(long now) {
            sinceNanos = now;
        }
    }

    private final BiConsumer<Level, String> log;
    private final Map<String, Topic> topics = new TreeMap<>();

    public AdviceLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    /**
     * Logs what is due. Call it at each change, and regularly until it returns false.
     *
     * @param present the advice on all present states, each under a name that stays while its text changes
     */
    public boolean update(Map<String, Advice> present, long now) {
        topics.forEach((name, topic) -> topic.text = present.containsKey(name) ? topic.text : "");
        topics.entrySet()
                .removeIf(each -> !present.containsKey(each.getKey()) && now - each.getValue().lastNanos > BREAK_NANOS);
        present.forEach((name, advice) -> update(topics.computeIfAbsent(name, any -> new Topic(now)), advice, now));
        return !topics.isEmpty();
    }

    private void update(Topic topic, Advice advice, long now) {
        topic.lastNanos = now;
        if (!advice.text().equals(topic.text)) {
            topic.text = advice.text();
            topic.textSinceNanos = now;
        }
        if (!topic.text.isEmpty() && !topic.text.equals(topic.logged) && now - topic.textSinceNanos >= SETTLE_NANOS) {
            topic.logged = topic.text;
            log.accept(advice.level(), topic.text);
        }
        if (!advice.overdue().isEmpty() && !topic.hasWarned && now - topic.sinceNanos >= OVERDUE_NANOS) {
            topic.hasWarned = true;
            log.accept(Level.WARN, advice.overdue());
        }
    }
}
