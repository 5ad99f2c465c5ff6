package dev.regente.cli.outbox;

import dev.regente.election.Lead;
import dev.regente.election.LeaderTask;
import dev.regente.election.fencing.FencingHeader;
import dev.regente.election.fencing.JdbcGuard;
import dev.regente.election.fencing.StaleTokenException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

/** Sends the rows of the table {@code outbox (id BIGINT PRIMARY KEY, payload TEXT)} to a receiver, in order. */
final class OutboxRelay implements LeaderTask {
    /** How long a paused leader can keep a row locked. */
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** Below the five seconds for which a planned stop waits for a step. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(4);

    private record Row(long id, String payload) {}

    private final HttpClient client = HttpClient.newHttpClient();
    private final JdbcGuard guard = JdbcGuard.of("outbox");
    private final DataSource database;
    private final URI receiver;

    OutboxRelay(DataSource database, URI receiver) throws SQLException {
        this.database = database;
        this.receiver = receiver;
        guard.prepare(database);
    }

    /** Catches nothing: after a failure this node steps down, and the next leader tries again. */
    @Override
    public void run(Lead lead) throws Exception {
        guard.seal(database, lead.token(), LIMIT);
        while (!lead.isStopRequested()) {
            Optional<Row> oldest = readOldest();
            if (oldest.isEmpty()) {
                Thread.sleep(200);
                continue;
            }
            // One step: a planned change of leader never comes between the two calls.
            lead.execute(token -> {
                send(oldest.get(), token);
                delete(oldest.get(), token);
            });
        }
    }

    private Optional<Row> readOldest() throws SQLException {
        try (Connection connection = database.getConnection();
                Statement query = connection.createStatement();
                ResultSet rows = query.executeQuery("SELECT id, payload FROM outbox ORDER BY id LIMIT 1")) {
            return rows.next() ? Optional.of(new Row(rows.getLong(1), rows.getString(2))) : Optional.empty();
        }
    }

    /** The token lets the receiver refuse a late request of an earlier leader, and the id lets it drop a duplicate. */
    private void send(Row row, long token) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(receiver)
                .timeout(SEND_TIMEOUT)
                .header(FencingHeader.NAME, FencingHeader.format(token))
                .header("Idempotency-Key", Long.toString(row.id()))
                .POST(BodyPublishers.ofString(row.payload()))
                .build();
        int status = client.send(request, BodyHandlers.discarding()).statusCode();
        if (status == FencingHeader.STALE_STATUS) {
            throw new StaleTokenException("the receiver", token);
        } else if (status / 100 != 2) {
            throw new IOException("the receiver has answered " + status + " to row " + row.id());
        }
    }

    private void delete(Row row, long token) throws SQLException {
        guard.runFencedAtCommit(database, token, LIMIT, connection -> {
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM outbox WHERE id = ?")) {
                delete.setLong(1, row.id());
                delete.executeUpdate();
            }
        });
    }
}
