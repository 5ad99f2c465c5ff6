package dev.regente.kit;

import dev.regente.election.JdbcRegister;
import dev.regente.election.lease.LeaseStore;
import org.h2.jdbcx.JdbcDataSource;

/** The lease table keeps the contract of all stores. {@code DatabaseContract} has what is special to databases. */
class JdbcLeaseStoreIT extends LeaseStoreContract {
    @Override
    protected LeaseStore store() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:contract;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=300000");
        return JdbcRegister.of(database);
    }
}
