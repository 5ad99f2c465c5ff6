package dev.regente.sales.http.node;

import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.domain.User;
import dev.regente.sales.log.SalesLog;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.Optional;

/**
 * The dependencies and settings that the HTTP routes share.
 *
 * @param clock the wall clock, which is used for the expiry of sessions, the current date and the audit trail
 * @param zone the time zone in which the current date is determined
 * @param currency the currency of all amounts
 * @param sessionTtl how long a login session lasts
 * @param passwordCost the bcrypt cost of new password hashes
 * @param demo the controls that pause and kill nodes in a demonstration, if the operator has enabled them
 */
public record RouteContext(
        SalesDataReader database,
        SalesLog log,
        Clock clock,
        ZoneId zone,
        Currency currency,
        Duration sessionTtl,
        AccountRules accounts,
        int passwordCost,
        RecentElectionEvents recentEvents,
        Optional<DemoControls> demo) {

    /** Returns the present time, such as {@code 2026-12-22T10:33:25-03:00}. */
    public String formatNow() {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                clock.instant().truncatedTo(ChronoUnit.SECONDS).atZone(zone));
    }

    /** Returns the user of a login session, or empty if the session has expired or is unknown on this node. */
    public Optional<User> findSessionUser(Value.Bytes session) {
        return database.findLogin(session)
                .filter(login -> login.expiresMillis() > clock.millis())
                .map(SalesDataReader.Login::user);
    }

    public LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), zone);
    }
}
