package dev.regente.comparison;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

/**
 * A benchmark node that uses ShedLock. ShedLock has no leader election, so an instance counts as the leader while it
 * holds a lock. Three times per lease period, the instance extends the lock if it holds the lock, and otherwise tries
 * to acquire the lock, as a scheduled job would.
 */
public final class ShedLockInstance {
    private static final String TABLE =
            "shedlock (name VARCHAR(64) NOT NULL PRIMARY KEY, lock_until TIMESTAMP NOT NULL,"
                    + " locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)";

    private final BenchmarkNode self;
    private final LockDatabase database;
    private final JdbcTemplateLockProvider locks;
    private Optional<SimpleLock> held = Optional.empty();

    private ShedLockInstance(BenchmarkNode self, LockDatabase database) {
        this.self = self;
        this.database = database;
        this.locks = new JdbcTemplateLockProvider(database.source());
    }

    /** Runs the instance. It takes the arguments described in {@link LockDatabase}. */
    public static void main(String[] args) throws Exception {
        ShedLockInstance instance = new ShedLockInstance(BenchmarkNode.of(args), LockDatabase.open(args, TABLE));
        Thread tries = new Thread(instance::lockOrExtendPeriodically, "tries");
        tries.setDaemon(true);
        tries.start();
        instance.self.reportJoined();
        BenchmarkNode.blockUntilExit(instance::releaseLock);
    }

    private void lockOrExtendPeriodically() {
        while (true) {
            lockOrExtend();
            try {
                TimeUnit.NANOSECONDS.sleep(database.renewalInterval().toNanos());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private synchronized void lockOrExtend() {
        boolean led = held.isPresent();
        held = led
                ? held.get().extend(database.lease(), Duration.ZERO)
                : locks.lock(new LockConfiguration(Instant.now(), "leader", database.lease(), Duration.ZERO));
        if (!led && held.isPresent()) {
            self.reportElected();
        }
    }

    private synchronized void releaseLock() {
        held.ifPresent(SimpleLock::unlock);
    }
}
