package dev.regente.election.spring.internal.config;

import dev.regente.election.ElectionStartException;
import java.net.BindException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.util.StringUtils;

/** Turns a startup failure of the starter into Spring Boot's short report with a description and an action. */
public final class StartFailureAnalyzer implements FailureAnalyzer {
    private static final String DATABASE_ACTION =
            "Check that the database is running, that spring.datasource.url, username and password"
                    + " are right, and that it accepts writes: a read replica cannot confirm leaders.";

    private static final String ACTION = "Correct this, and start the application again.";
    private static final String IN_USE_ACTION = ACTION
            + " In tests, the cached Spring context of an earlier test may still hold the port or"
            + " directory: give the tests a FakeElection, or mark the earlier one with @DirtiesContext.";

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SettingException setting) {
                return new FailureAnalysis(setting.problem(), StringUtils.capitalize(setting.remedy()) + ".", setting);
            } else if (cause instanceof ElectionStartException start) {
                return new FailureAnalysis(
                        "The election could not start: " + start.getMessage(),
                        hasCause(start, SQLException.class) ? DATABASE_ACTION : isInUse(start) ? IN_USE_ACTION : ACTION,
                        start);
            }
        }
        return null;
    }

    /** Returns whether startup failed because the port or the data directory is already in use. */
    private static boolean isInUse(ElectionStartException start) {
        return start.isTemporary()
                && (hasCause(start, BindException.class)
                        || String.valueOf(start.getMessage()).contains(" is in use "));
    }

    private static boolean hasCause(ElectionStartException start, Class<? extends Exception> type) {
        for (Throwable cause = start; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
