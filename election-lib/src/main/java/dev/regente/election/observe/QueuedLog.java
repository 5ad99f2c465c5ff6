package dev.regente.election.observe;

import dev.regente.election.platform.Log;

/**
 * A logger for code that must not wait for a blocked appender, such as the callback {@code onRevoked}.
 *
 * <p>When one of the library's own threads logs, the line is formatted at once, put into a bounded queue, and written
 * in the background. If the queue is full, lines are dropped and their number is logged. All other threads log
 * directly. Logger names, formats and arguments work as in SLF4J. Thread-safe.
 *
 * <p>The queue holds 4,096 lines. They keep their order, level and logger, but show the thread {@code regente-log} and
 * the time at which they were written. {@code Election.close()} queues its lines too. It and the exit of the JVM wait
 * at most 1 s for the queue.
 */
public final class QueuedLog {
    private final Log log;

    private QueuedLog(Log log) {
        this.log = log;
    }

    /** Returns the log that is named after {@code type}. */
    public static QueuedLog of(Class<?> type) {
        return new QueuedLog(Log.of(type));
    }

    /**
     * Returns the log with this name. Operators configure loggers by name, so a class that was renamed or moved uses
     * this method to keep the name of its logger.
     */
    public static QueuedLog of(String name) {
        return new QueuedLog(Log.of(name));
    }

    /** Returns a variant of this log that queues the lines of all threads, and not only those of a node's threads. */
    public QueuedLog onAllThreads() {
        return new QueuedLog(log.alwaysQueued());
    }

    /** Logs at the level DEBUG. */
    public void debug(String format, Object... arguments) {
        log.debug(format, arguments);
    }

    /** Logs at the level INFO. */
    public void info(String format, Object... arguments) {
        log.info(format, arguments);
    }

    /** Logs at the level WARN. */
    public void warn(String format, Object... arguments) {
        log.warn(format, arguments);
    }

    /** Logs at the level ERROR. */
    public void error(String format, Object... arguments) {
        log.error(format, arguments);
    }
}
