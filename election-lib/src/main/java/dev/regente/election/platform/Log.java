package dev.regente.election.platform;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * A logger that never blocks the threads of a node, even if an appender blocks, for instance on a full pipe.
 *
 * <p>When a {@link SupervisedThread} logs, the line is formatted at once and then written in the background by the
 * {@link LogQueue}. Other threads, such as those that start a node or run a job, log directly, so that their lines keep
 * the thread's name and context. Formats and arguments work as in SLF4J. Thread-safe.
 */
public final class Log {
    private final Logger logger;
    private final boolean isAlwaysQueued;

    Log(Logger logger, boolean isAlwaysQueued) {
        this.logger = logger;
        this.isAlwaysQueued = isAlwaysQueued;
    }

    /** Returns the log that is named after {@code type}. */
    public static Log of(Class<?> type) {
        return of(type.getName());
    }

    /** Returns the log with this name. */
    public static Log of(String name) {
        return new Log(LoggerFactory.getLogger(name), false);
    }

    /**
     * Returns a variant of this log that queues its lines whichever thread calls it. It is meant for code that must
     * never block, such as {@code close()}.
     */
    public Log alwaysQueued() {
        return new Log(logger, true);
    }

    public boolean isDebugEnabled() {
        return logger.isDebugEnabled();
    }

    public void debug(String format, Object... arguments) {
        if (logger.isDebugEnabled()) {
            log(LocationAwareLogger.DEBUG_INT, format, arguments);
        }
    }

    public void info(String format, Object... arguments) {
        if (logger.isInfoEnabled()) {
            log(LocationAwareLogger.INFO_INT, format, arguments);
        }
    }

    public void warn(String format, Object... arguments) {
        if (logger.isWarnEnabled()) {
            log(LocationAwareLogger.WARN_INT, format, arguments);
        }
    }

    public void error(String format, Object... arguments) {
        if (logger.isErrorEnabled()) {
            log(LocationAwareLogger.ERROR_INT, format, arguments);
        }
    }

    private void log(int level, String format, Object[] arguments) {
        FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
        String text = line.getMessage();
        Throwable cause = line.getThrowable();
        if (isAlwaysQueued || SupervisedThread.isCurrentThreadSupervised()) {
            LogQueue.SHARED.add(() -> write(level, text, cause));
        } else {
            write(level, text, cause);
        }
    }

    /** Writes a line with only the API of SLF4J 1.7, because an application's build may choose that version. */
    private void write(int level, String text, Throwable cause) {
        if (logger instanceof LocationAwareLogger located) {
            // Passing this class name makes the %class and %line patterns show the caller of this class.
            located.log(null, Log.class.getName(), level, text, null, cause);
            return;
        }
        switch (level) {
            case LocationAwareLogger.DEBUG_INT -> logger.debug(text, cause);
            case LocationAwareLogger.INFO_INT -> logger.info(text, cause);
            case LocationAwareLogger.WARN_INT -> logger.warn(text, cause);
            default -> logger.error(text, cause);
        }
    }
}
