package dev.regente.examples.clinic;

import dev.regente.examples.kit.server.Sql;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads and writes the clinic's tables within one transaction. It contains all SQL and no business rules.
 *
 * <p>An access code is a short secret that gives access to one booking without a password. A booking is <em>linked</em>
 * if the patient's password gives access to it too, and <em>unlinked</em> otherwise. A notice is an entry of the audit
 * log (the history) that is also shown to the patient.
 */
record ClinicDatabase(Sql db) {
    // The alphabet of booking codes omits characters that are easily confused, such as 0 and O.
    private static final String CODE_LETTERS = "ABCDEFGHJKMNPQRSTUVWXYZ23456789";
    private static final int CODE_LENGTH = 6;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int MAX_NOTICES = 20;
    /**
     * The placeholder booking id of audit log entries that older versions wrote without a booking id. Such entries are
     * never shown as notices, because the CPF's password may have been set by someone other than the patient.
     */
    private static final String UNKNOWN = "?";

    private static final int MAX_AUDIT_ENTRIES = 1000;

    void createTables() {
        for (String table : List.of(
                "bookings (specialty VARCHAR(40), day VARCHAR(10), place INTEGER, cpf VARCHAR(11) NOT NULL,"
                        + " name VARCHAR(100) NOT NULL, id VARCHAR(64) NOT NULL,"
                        + " PRIMARY KEY (specialty, day, cpf), UNIQUE (specialty, day, place))",
                "cancelled (cpf VARCHAR(11), id VARCHAR(64), name VARCHAR(100) NOT NULL, specialty VARCHAR(40) NOT NULL,"
                        + " day VARCHAR(10) NOT NULL, place INTEGER NOT NULL, PRIMARY KEY (cpf, id))",
                "patients (cpf VARCHAR(11) PRIMARY KEY, password VARCHAR(80) NOT NULL)",
                "history (number BIGINT PRIMARY KEY, at VARCHAR(20) NOT NULL, cpf VARCHAR(11) NOT NULL,"
                        + " what VARCHAR(300) NOT NULL, notice INTEGER NOT NULL)",
                "codes (cpf VARCHAR(11), id VARCHAR(64), code VARCHAR(8) NOT NULL, PRIMARY KEY (cpf, id))",
                // The table "apart" lists the unlinked bookings: those that were made without the patient's password,
                // and that this password does not give access to.
                "apart (cpf VARCHAR(11), id VARCHAR(64), PRIMARY KEY (cpf, id))",
                // The table "checked" lists the patients whose password was set by the clinic's staff.
                "checked (cpf VARCHAR(11) PRIMARY KEY)",
                // The table "causes" records who caused each history entry, and which booking it concerns.
                "causes (number BIGINT PRIMARY KEY, actor VARCHAR(40) NOT NULL, id VARCHAR(64) NOT NULL)",
                "closed_days (day VARCHAR(10) PRIMARY KEY)")) {
            db.update("CREATE TABLE IF NOT EXISTS " + table);
        }
        // Migrate the rows that older versions wrote.
        db.update(
                "INSERT INTO apart SELECT DISTINCT cpf, id FROM bookings b WHERE cpf NOT IN (SELECT cpf FROM patients)"
                        + " AND NOT EXISTS (SELECT 1 FROM apart a WHERE a.cpf = b.cpf AND a.id = b.id)");
        db.update("INSERT INTO causes SELECT number, '', CASE WHEN cpf IN (SELECT cpf FROM patients) THEN '' ELSE '"
                + UNKNOWN + "' END FROM history WHERE number NOT IN (SELECT number FROM causes)");
    }

    /** Returns whether all tables exist, by looking for the table that {@link #createTables} creates last. */
    boolean hasTables() {
        return db.hasTable("closed_days");
    }

    /** Returns the bookings of a day, followed by the entries of its waiting list. */
    List<Booking> findByDay(String specialty, LocalDate day) {
        return queryBookings("specialty = ? AND day = ?", specialty, day.toString());
    }

    /**
     * Returns a patient's bookings with one specialist from the given day on. An empty {@code specialty} selects all
     * specialists.
     */
    List<Booking> findByPatient(String cpf, String specialty, LocalDate from) {
        return queryBookings("cpf = ? AND day >= ? AND ? IN (specialty, '')", cpf, from.toString(), specialty);
    }

    List<Booking> findBetween(LocalDate from, LocalDate to) {
        return queryBookings("day >= ? AND day <= ?", from.toString(), to.toString());
    }

    private List<Booking> queryBookings(String condition, Object... values) {
        String columns = "SELECT cpf, name, specialty, day, place, id FROM bookings WHERE ";
        return db.queryAll(ClinicDatabase::toBooking, columns + condition + " ORDER BY day, specialty, place", values);
    }

    private static Booking toBooking(ResultSet row) throws SQLException {
        LocalDate day = LocalDate.parse(row.getString(4));
        return new Booking(row.getString(1), row.getString(2), row.getString(3), day, row.getInt(5), row.getString(6));
    }

    /** Stores a booking, replacing any booking of the same patient with the same specialist on the same day. */
    void store(Booking booking) {
        remove(booking);
        Object[] row = {
            booking.specialty(), booking.day().toString(), booking.place(), booking.cpf(), booking.name(), booking.id()
        };
        db.update("INSERT INTO bookings VALUES (?, ?, ?, ?, ?, ?)", row);
        getOrCreateCode(booking);
    }

    /** Returns the access code of a booking, and creates one if the booking has none. */
    String getOrCreateCode(Booking booking) {
        return findCode(booking.cpf(), booking.id()).orElseGet(() -> {
            String code = RANDOM.ints(CODE_LENGTH, 0, CODE_LETTERS.length())
                    .mapToObj(i -> CODE_LETTERS.substring(i, i + 1))
                    .collect(Collectors.joining());
            db.update("INSERT INTO codes VALUES (?, ?, ?)", booking.cpf(), booking.id(), code);
            return code;
        });
    }

    Optional<String> findCode(String cpf, String id) {
        return db.queryText("SELECT code FROM codes WHERE cpf = ? AND id = ?", cpf, id);
    }

    /** Returns all access codes of a patient, including those of past and cancelled bookings. */
    List<String> findCodes(String cpf) {
        return db.queryAll(row -> row.getString(1), "SELECT code FROM codes WHERE cpf = ?", cpf);
    }

    /** Makes a booking accessible with the patient's password, and revokes the booking's access code. */
    void linkToPasswordAndRevokeCode(Booking booking) {
        db.update("DELETE FROM codes WHERE cpf = ? AND id = ?", booking.cpf(), booking.id());
        db.update("DELETE FROM apart WHERE cpf = ? AND id = ?", booking.cpf(), booking.id());
    }

    /** Returns whether a booking was made without the CPF's password and has not been linked to it since. */
    boolean isUnlinked(String cpf, String id) {
        return db.queryLong("SELECT COUNT(*) FROM apart WHERE cpf = ? AND id = ?", cpf, id) > 0;
    }

    void markUnlinked(Booking booking) {
        db.update("INSERT INTO apart VALUES (?, ?)", booking.cpf(), booking.id());
    }

    /** Makes the booking with the given access code accessible with the patient's password. */
    void linkToPassword(String cpf, String code) {
        String sql = "DELETE FROM apart WHERE cpf = ? AND id IN (SELECT id FROM codes WHERE cpf = ? AND code = ?)";
        db.update(sql, cpf, cpf, code);
    }

    boolean isIdentityVerified(String cpf) {
        return db.queryLong("SELECT COUNT(*) FROM checked WHERE cpf = ?", cpf) > 0;
    }

    /**
     * Records that the staff has checked the patient's identity document. Links all bookings of the CPF to the
     * password, and revokes their access codes.
     */
    void markIdentityVerified(String cpf) {
        for (String table : List.of("checked", "apart", "codes")) {
            db.update("DELETE FROM " + table + " WHERE cpf = ?", cpf);
        }
        db.update("INSERT INTO checked VALUES (?)", cpf);
    }

    boolean isDayClosed(LocalDate day) {
        return db.queryLong("SELECT COUNT(*) FROM closed_days WHERE day = ?", day.toString()) > 0;
    }

    void setDayClosed(LocalDate day, boolean closed) {
        db.update("DELETE FROM closed_days WHERE day = ?", day.toString());
        if (closed) {
            db.update("INSERT INTO closed_days VALUES (?)", day.toString());
        }
    }

    void remove(Booking booking) {
        String sql = "DELETE FROM bookings WHERE specialty = ? AND day = ? AND cpf = ?";
        db.update(sql, booking.specialty(), booking.day().toString(), booking.cpf());
    }

    /** Returns the booking that the request with the given id cancelled. */
    Optional<Booking> findCancelled(String cpf, String id) {
        String sql = "SELECT cpf, name, specialty, day, place, id FROM cancelled WHERE cpf = ? AND id = ?";
        return db.queryFirst(ClinicDatabase::toBooking, sql, cpf, id);
    }

    void storeCancelled(Booking booking, String id) {
        Object[] row = {
            booking.cpf(),
            id,
            booking.name(),
            booking.specialty(),
            booking.day().toString(),
            booking.place()
        };
        db.update("INSERT INTO cancelled VALUES (?, ?, ?, ?, ?, ?)", row);
    }

    /** Returns the next number for a history entry, which is larger than all earlier ones. */
    int findNextHistoryNumber() {
        return (int) db.queryLong("SELECT COALESCE(MAX(number), 0) + 1 FROM history");
    }

    /**
     * An entry of the audit log.
     *
     * @param at the formatted date and time of the change
     * @param cpf the patient whom the change concerns
     * @param what a description of the change
     * @param notice whether the entry is also shown to the patient
     * @param actor who made the change
     * @param id the id of the booking that was changed; empty if the change concerns no booking
     */
    record Entry(String at, String cpf, String what, boolean notice, String actor, String id) {}

    void addToHistory(Entry entry) {
        int number = findNextHistoryNumber();
        db.update(
                "INSERT INTO history VALUES (?, ?, ?, ?, ?)",
                number,
                entry.at(),
                entry.cpf(),
                entry.what(),
                entry.notice() ? 1 : 0);
        db.update("INSERT INTO causes VALUES (?, ?, ?)", number, entry.actor(), entry.id());
    }

    /** Returns the latest notices for a patient, the newest first. */
    List<Entry> findNotices(String cpf) {
        return queryHistory(
                "h.cpf = ? AND notice = 1 AND id <> ? ORDER BY h.number DESC LIMIT " + MAX_NOTICES, cpf, UNKNOWN);
    }

    /** Returns the latest entries of the audit log, the newest first. */
    List<Entry> queryHistory() {
        return queryHistory("1 = 1 ORDER BY h.number DESC LIMIT " + MAX_AUDIT_ENTRIES);
    }

    private List<Entry> queryHistory(String condition, Object... values) {
        return db.queryAll(
                row -> new Entry(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getInt(4) == 1,
                        row.getString(5),
                        row.getString(6)),
                "SELECT at, cpf, what, notice, actor, id FROM history h JOIN causes c ON c.number = h.number WHERE "
                        + condition,
                values);
    }

    Optional<String> findPasswordHash(String cpf) {
        return db.queryText("SELECT password FROM patients WHERE cpf = ?", cpf);
    }

    int setPassword(String cpf, String hash) {
        db.update("DELETE FROM patients WHERE cpf = ?", cpf);
        return db.update("INSERT INTO patients VALUES (?, ?)", cpf, hash);
    }
}
