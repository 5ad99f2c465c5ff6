package dev.regente.sales.server;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Configures logging so that each line has a timestamp and the frameworks' routine messages are suppressed. System
 * properties of slf4j's SimpleLogger take precedence.
 */
final class LoggingSetup {
    private static final String TIME = "yyyy-MM-dd HH:mm:ss.SSS";

    private LoggingSetup() {}

    /** Applies the configuration. It must be called before the first logger is created. */
    static void apply() {
        if (!isLoggingToJournald()) {
            setDefault("showDateTime", "true");
            setDefault("dateTimeFormat", TIME);
        }
        setDefault("showThreadName", "false");
        setDefault("showShortLogName", "true");
        setLevel("org.eclipse.jetty", "warn");
        // The server logs connection failures itself.
        setLevel("com.zaxxer.hikari", "off");
    }

    private static void setLevel(String logger, String level) {
        setDefault("log." + logger, level);
    }

    private static void setDefault(String name, String value) {
        String property = "org.slf4j.simpleLogger." + name;
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    /** Returns whether the output goes to systemd's journal, which adds its own timestamps. */
    private static boolean isLoggingToJournald() {
        return System.getenv("JOURNAL_STREAM") != null;
    }

    /**
     * Returns the timestamp with which to begin a line that is printed without a logger. Returns an empty string if the
     * output goes to systemd's journal.
     */
    static String formatTimestampPrefix() {
        return isLoggingToJournald()
                ? ""
                : DateTimeFormatter.ofPattern(TIME, Locale.ROOT).format(LocalDateTime.now(ZoneId.systemDefault()))
                        + " ";
    }
}
