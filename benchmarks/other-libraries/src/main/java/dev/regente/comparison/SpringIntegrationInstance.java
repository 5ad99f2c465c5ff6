package dev.regente.comparison;

import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * A benchmark node that takes part in Spring Integration's leader election. The leader is the instance that holds a
 * lock in a database table.
 */
public final class SpringIntegrationInstance {
    private static final String TABLE = "int_lock (lock_key CHAR(36) NOT NULL, region VARCHAR(100) NOT NULL,"
            + " client_id CHAR(36), created_date TIMESTAMP NOT NULL, expired_after TIMESTAMP NOT NULL,"
            + " PRIMARY KEY (lock_key, region))";

    private SpringIntegrationInstance() {}

    /** Runs the candidate. It takes the arguments described in {@link LockDatabase}. */
    public static void main(String[] args) throws Exception {
        BenchmarkNode self = BenchmarkNode.of(args);
        LockDatabase database = LockDatabase.open(args, TABLE);
        DefaultLockRepository repository = new DefaultLockRepository(database.source());
        repository.setTransactionManager(new JdbcTransactionManager(database.source()));
        repository.afterPropertiesSet();
        repository.afterSingletonsInstantiated();
        repository.start();
        DefaultCandidate candidate = new DefaultCandidate(Integer.toString(self.id()), "leader") {
            @Override
            public void onGranted(Context context) {
                super.onGranted(context);
                self.reportElected();
            }
        };
        LockRegistryLeaderInitiator initiator =
                new LockRegistryLeaderInitiator(new JdbcLockRegistry(repository, database.lease()), candidate);
        initiator.setHeartBeatMillis(database.renewalInterval().toMillis());
        initiator.start();
        self.reportJoined();
        BenchmarkNode.blockUntilExit(initiator::stop);
    }
}
