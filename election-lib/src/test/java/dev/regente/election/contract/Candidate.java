package dev.regente.election.contract;

import dev.regente.election.jdbc.TablePlace;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.register.HolderIdentity;
import dev.regente.election.register.Membership;
import dev.regente.election.register.RegisterException;
import dev.regente.election.register.RegisterSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

/** A candidate without a kernel and a thread: the test makes its requests to the lease table. */
final class Candidate {
    final Membership membership;
    private final long identity = HolderIdentity.create(Duration.ofSeconds(3));

    Candidate(DataSource database) throws RegisterException {
        RegisterSettings settings =
                new RegisterSettings(database, TablePlace.DEFAULT, null, false, Duration.ofHours(1));
        membership = Membership.join(settings, "orders", identity, "any settings");
    }

    /** Returns a row that this candidate holds. */
    RegisterRow row(long term, long version) {
        return new RegisterRow(term, membership.id(), identity, version);
    }

    RegisterRow read() throws SQLException {
        return change(RegisterRow.FIRST, null);
    }

    RegisterRow change(RegisterRow expected, RegisterRow next) throws SQLException {
        AtomicReference<RegisterRow> after = new AtomicReference<>();
        membership.call(connection -> {
            try {
                after.set(membership.change(connection, "orders", new ChangeRow(1, expected, next)));
                return null;
            } catch (RegisterException e) {
                throw new AssertionError(e);
            }
        });
        return after.get();
    }
}
