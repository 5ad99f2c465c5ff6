package dev.regente.examples.mail;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.UserTextSanitizer;
import dev.regente.examples.kit.server.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes the mail server's accounts and mails in the database. All changes through one instance belong to one
 * transaction, so a mail reaches either all of its recipients or none.
 *
 * <p>A mail is identified by its sender and by an id that the sender's client chooses. In each recipient's box (inbox),
 * the mail also gets a sequence number, which is never reused. The mail stays in the box until the recipient confirms
 * that number. The recipient may instead "keep" the mail, which moves it from the box to permanent storage on the
 * server. A kept mail is a complete copy, so it remains when the sender's copy is deleted.
 */
record Mailboxes(Sql db) {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("dd-MM-uuuu");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final int MAX_LIST = 100;
    private static final int PAGE_BYTES = 4 * 1024 * 1024;
    /** The SQL clauses that select one mail that is waiting in a box, joined with its sender. */
    private static final String FROM_WAITING_MAIL = " FROM boxes b JOIN mails m ON m.sender = b.sender AND m.id = b.id"
            + " JOIN users u ON u.username = m.sender WHERE b.owner = ? AND b.number = ?";

    record User(String username, String name, String passwordHash) {}

    /** A mail to send; {@code attachments} is a JSON array of names and contents, or empty. */
    record Mail(String sender, String id, List<String> recipients, String subject, String body, String attachments) {
        long countBytes() {
            return subject.length() + (long) body.getBytes(StandardCharsets.UTF_8).length + attachments.length();
        }

        String joinRecipients() {
            return String.join(", ", recipients);
        }
    }

    /** The date and time at which the server accepted a mail. */
    record Timestamp(String date, String time) {}

    void createTables() {
        db.update("""
                CREATE TABLE IF NOT EXISTS users (username VARCHAR(30) PRIMARY KEY, name VARCHAR(100) NOT NULL,
                    password VARCHAR(80) NOT NULL, received BIGINT NOT NULL)""");
        db.update("""
                CREATE TABLE IF NOT EXISTS mails (sender VARCHAR(30) NOT NULL, id VARCHAR(64) NOT NULL,
                    recipients TEXT NOT NULL, subject TEXT NOT NULL, body TEXT NOT NULL, attachments TEXT NOT NULL,
                    day VARCHAR(10) NOT NULL, time VARCHAR(8) NOT NULL, millis BIGINT NOT NULL, PRIMARY KEY (sender, id))""");
        db.update("""
                CREATE TABLE IF NOT EXISTS boxes (owner VARCHAR(30) NOT NULL, number BIGINT NOT NULL,
                    sender VARCHAR(30) NOT NULL, id VARCHAR(64) NOT NULL, bytes BIGINT NOT NULL,
                    PRIMARY KEY (owner, number), UNIQUE (owner, sender, id))""");
        db.update("""
                CREATE TABLE IF NOT EXISTS kept (owner VARCHAR(30) NOT NULL, number BIGINT NOT NULL,
                    name VARCHAR(100) NOT NULL, subject TEXT NOT NULL, day VARCHAR(10) NOT NULL, time VARCHAR(8) NOT NULL,
                    sender VARCHAR(30) NOT NULL, recipients TEXT NOT NULL, body TEXT NOT NULL, attachments TEXT NOT NULL,
                    bytes BIGINT NOT NULL, PRIMARY KEY (owner, number))""");
    }

    Optional<User> findUser(String username) {
        return db.queryFirst(
                row -> new User(row.getString(1), row.getString(2), row.getString(3)),
                "SELECT username, name, password FROM users WHERE username = ?",
                username);
    }

    /**
     * Creates an account, or throws a {@link Refusal} if the user name is taken. The check and the insert are in the
     * same transaction, so two clients cannot get the same name.
     */
    int createAccount(User user) {
        Refusal.unless(findUser(user.username()).isEmpty(), "409", "user.taken");
        return db.update("INSERT INTO users VALUES (?, ?, ?, 0)", user.username(), user.name(), user.passwordHash());
    }

    /**
     * Puts a mail into the boxes of all its recipients, and returns the time at which it was accepted. Sending the same
     * mail again changes nothing, and returns the original time.
     */
    Timestamp send(Mail mail, Clock clock, long quotaBytes) {
        Optional<Timestamp> before = db.queryFirst(
                row -> new Timestamp(row.getString(1), row.getString(2)),
                "SELECT day, time FROM mails WHERE sender = ? AND id = ?",
                mail.sender(),
                mail.id());
        if (before.isPresent()) {
            checkSameMail(mail);
            return before.get();
        }
        for (String recipient : mail.recipients()) {
            String which = mail.recipients().size() > 1 ? ": " + recipient : "";
            Refusal.unless(findUser(recipient).isPresent(), "404", "recipient.missing", which);
        }
        LocalDateTime now = LocalDateTime.now(clock);
        Timestamp stamp = new Timestamp(DATE.format(now), TIME.format(now));
        db.update(
                "INSERT INTO mails VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                mail.sender(),
                mail.id(),
                mail.joinRecipients(),
                mail.subject(),
                mail.body(),
                mail.attachments(),
                stamp.date(),
                stamp.time(),
                clock.millis());
        mail.recipients().forEach(recipient -> deliver(recipient, mail, quotaBytes));
        deleteOldSentMails(mail.sender());
        return stamp;
    }

    private void checkSameMail(Mail mail) {
        long same = db.queryLong(
                "SELECT COUNT(*) FROM mails WHERE sender = ? AND id = ? AND recipients = ? AND subject = ?"
                        + " AND body = ? AND attachments = ?",
                mail.sender(),
                mail.id(),
                mail.joinRecipients(),
                mail.subject(),
                mail.body(),
                mail.attachments());
        Refusal.unless(same > 0, "409", "mail.id-taken", mail.id());
    }

    private void deliver(String recipient, Mail mail, long quotaBytes) {
        long used = db.queryLong("SELECT COALESCE(SUM(bytes), 0) FROM boxes WHERE owner = ?", recipient)
                + db.queryLong("SELECT COALESCE(SUM(bytes), 0) FROM kept WHERE owner = ?", recipient);
        Refusal.unless(used + mail.countBytes() <= quotaBytes, "507", "mail.box-full", recipient);
        db.update("UPDATE users SET received = received + 1 WHERE username = ?", recipient);
        db.update(
                "INSERT INTO boxes SELECT username, received, ?, ?, ? FROM users WHERE username = ?",
                mail.sender(),
                mail.id(),
                mail.countBytes(),
                recipient);
    }

    /** Deletes a user's old sent mails, except the newest 100 and those that a recipient has not received yet. */
    private void deleteOldSentMails(String sender) {
        db.update("""
                DELETE FROM mails WHERE sender = ?
                    AND id NOT IN (SELECT id FROM mails WHERE sender = ? ORDER BY millis DESC LIMIT 100)
                    AND id NOT IN (SELECT id FROM boxes WHERE sender = ?)""", sender, sender, sender);
    }

    long countWaitingMails(String owner) {
        return db.queryLong("SELECT COUNT(*) FROM boxes WHERE owner = ?", owner);
    }

    /**
     * Returns the oldest mails of a box: as many as fit into one reply, but at least one. The mails stay in the box
     * until they are confirmed.
     */
    List<Line> receive(String owner) {
        List<Line> page = new ArrayList<>();
        long bytes = 0;
        for (long[] next : db.queryAll(
                row -> new long[] {row.getLong(1), row.getLong(2)},
                "SELECT number, bytes FROM boxes WHERE owner = ? ORDER BY number LIMIT " + MAX_LIST,
                owner)) {
            bytes += next[1];
            if (page.isEmpty() || bytes <= PAGE_BYTES) {
                page.addAll(db.queryAll(
                        Mailboxes::toLine,
                        "SELECT b.number, u.name, m.subject, m.day, m.time, m.sender, m.recipients, m.body, m.attachments"
                                + FROM_WAITING_MAIL,
                        owner,
                        next[0]));
            }
        }
        return page;
    }

    /** Returns all columns of a row as texts. */
    private static Line toLine(ResultSet row) throws SQLException {
        Object[] words = new Object[row.getMetaData().getColumnCount()];
        for (int i = 0; i < words.length; i++) {
            words[i] = row.getString(i + 1);
        }
        return Line.of(words);
    }

    /** Removes a mail from a box after the client has confirmed its receipt. */
    int confirm(String owner, long number) {
        return db.update("DELETE FROM boxes WHERE owner = ? AND number = ?", owner, number);
    }

    /** Moves a mail from a box to the kept mails of its owner. If it was kept before, that copy stays as it is. */
    int keep(String owner, long number) {
        int kept = db.update(
                "INSERT INTO kept SELECT b.owner, b.number, u.name, m.subject, m.day, m.time, m.sender, m.recipients,"
                        + " m.body, m.attachments, b.bytes" + FROM_WAITING_MAIL,
                owner,
                number);
        confirm(owner, number);
        return kept;
    }

    /**
     * Returns one page of the kept mails whose number is greater than {@code after}, the oldest first, without their
     * bodies.
     */
    List<Line> listKeptMails(String owner, long after) {
        return db.queryAll(
                Mailboxes::toLine,
                "SELECT number, name, subject, day, time, sender FROM kept WHERE owner = ? AND number > ?"
                        + " ORDER BY number LIMIT " + MAX_LIST,
                owner,
                after);
    }

    /** Like {@link #listKeptMails}, but returns only mails whose sender name, subject or body contains the search text. */
    List<Line> searchKeptMails(String owner, long after, String words) {
        String sql = "SELECT number FROM kept WHERE owner = ? AND number > ? ORDER BY number";
        return db.queryAll(row -> row.getLong(1), sql, owner, after).stream()
                .flatMap(number -> findKeptMail(owner, number).stream())
                .filter(mail -> anyTextContains(words, mail.getText(1), mail.getText(2), mail.getRawText(7)))
                .map(mail -> mail.slice(0, 6))
                .limit(MAX_LIST)
                .toList();
    }

    /** Returns whether any of {@code texts} contains the search text {@code words}; accents and case are ignored. */
    private static boolean anyTextContains(String words, String... texts) {
        return Stream.of(texts)
                .anyMatch(text -> UserTextSanitizer.normalize(text).contains(UserTextSanitizer.normalize(words)));
    }

    Optional<Line> findKeptMail(String owner, long number) {
        return db.queryFirst(
                Mailboxes::toLine,
                "SELECT number, name, subject, day, time, sender, recipients, body, attachments"
                        + " FROM kept WHERE owner = ? AND number = ?",
                owner,
                number);
    }

    int deleteKeptMail(String owner, long number) {
        return db.update("DELETE FROM kept WHERE owner = ? AND number = ?", owner, number);
    }

    /**
     * Returns the sent mails whose subject or body contains {@code words}, the newest first. Each result has the
     * recipients, subject, day, time and delivery status. The search ignores accents and case.
     */
    List<Line> searchSentMails(String sender, String words) {
        // The LIKE pattern accepts any character in place of a letter that may have an accent, so the results are
        // filtered again below.
        String escaped = UserTextSanitizer.normalize(words).replaceAll("([!%_])", "!$1");
        String pattern = "%" + escaped.replaceAll("[aceinouy]|\\P{ASCII}", "_") + "%";
        return db.queryAll(Mailboxes::toLine, """
                        SELECT recipients, subject, day, time,
                            CASE WHEN EXISTS (SELECT 1 FROM boxes b WHERE b.sender = m.sender AND b.id = m.id)
                                THEN 'a receber' ELSE 'recebido' END, body
                        FROM mails m WHERE sender = ? AND (LOWER(subject) LIKE ? ESCAPE '!' OR LOWER(body) LIKE ? ESCAPE '!')
                        ORDER BY millis DESC""", sender, pattern, pattern).stream()
                .filter(mail -> anyTextContains(words, mail.getText(1), mail.getRawText(5)))
                .map(mail -> mail.slice(0, 5))
                .limit(MAX_LIST)
                .toList();
    }
}
