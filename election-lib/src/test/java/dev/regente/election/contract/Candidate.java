package dev.regente.election.contract;

import dev.regente.election.JdbcRegister;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.protocol.LeaseRow;
import dev.regente.election.runtime.CandidateRegistration;
import dev.regente.election.runtime.RegistrationException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** A candidate without a kernel and a thread: the test makes its requests to the lease table. */
final class Candidate {
    final CandidateRegistration membership;
    private LeaseStore.Session session;
    private final long identity = LeaseRecord.newIdentity(Duration.ofSeconds(3));

    Candidate(DataSource database) throws RegistrationException {
        JdbcRegister register = JdbcRegister.of(database).withoutPort();
        LeaseStore store = new LeaseStore() {
            @Override
            public Session open(String cluster) throws IOException {
                session = register.open(cluster);
                return session;
            }

            @Override
            public Settings settings() {
                return register.settings();
            }
        };
        membership = CandidateRegistration.join(store, "orders", identity, "any settings", false);
    }

    /** Returns a row that this candidate holds. */
    LeaseRow row(long term, long version) {
        return new LeaseRow(term, membership.id(), identity, version);
    }

    LeaseRow read() throws SQLException {
        return change(LeaseRow.FIRST, null);
    }

    LeaseRow change(LeaseRow expected, LeaseRow next) throws SQLException {
        LeaseRecord[] after = new LeaseRecord[1];
        try {
            session.batch(() -> after[0] = next == null
                    ? session.read("orders")
                    : session.compareAndSet("orders", toRecord(expected), toRecord(next)));
        } catch (IOException e) {
            throw (SQLException) e.getCause();
        }
        NodeId holder = after[0].holder() == 0 ? null : NodeId.of(after[0].holder());
        return new LeaseRow(after[0].token(), holder, after[0].identity(), after[0].version());
    }

    private static LeaseRecord toRecord(LeaseRow row) {
        return new LeaseRecord(
                row.term(), row.holder() == null ? 0 : row.holder().number(), row.identity(), row.version());
    }
}
