package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionNode;
import dev.regente.election.LeaderElection;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.observe.QueuedLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/**
 * Builds the node for the elections of job groups. It is a cluster of its own, because a node of one election cannot take part in named
 * ones, and it opens no port: groups need no change of a firewall, and work beside instances that know nothing of them.
 */
record GroupNodeFactory(
        LeaderElection election,
        ApplicationDatabase database,
        ElectionProperties properties,
        Environment environment,
        ApplicationEligibility eligibility) {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);
    /** The lease of a majority is too short for a database. */
    private static final Duration LEAST_LEASE_BESIDE_MAJORITY = Duration.ofSeconds(3);

    private record WithoutPort(LeaseStore store) implements LeaseStore {
        @Override
        public Session open(String cluster) throws IOException {
            return store.open(cluster);
        }

        @Override
        public Settings settings() {
            Settings given = store.settings();
            return new Settings(given.name(), given.keepsKey(), false, null, given.interval());
        }

        @Override
        public Duration renewalInterval(Duration lease) {
            return store.renewalInterval(lease);
        }

        @Override
        public boolean startsDespite(IOException failure) {
            return store.startsDespite(failure);
        }
    }

    /** Returns a node that is not started; null if there is no lease store, or a mock has replaced the election. */
    @Nullable
    ElectionNode build() {
        if (!(election instanceof Election real)) {
            return null;
        }
        ElectionConfig config = real.config();
        String cluster = config.cluster();
        LeaseStore store = config.leaseStore();
        Duration lease = config.lease();
        if (store == null) {
            if (database.find("job groups need", "mark one as @Primary") == null) {
                LOG.warn(
                        "all job groups run on the leader: for leaders of their own, give the application a DataSource");
                return null;
            }
            store = new DatabaseSettings(environment, database).register(properties);
            lease = Collections.max(List.of(lease, LEAST_LEASE_BESIDE_MAJORITY));
            if (cluster.equals(ElectionProperties.CLUSTER)) {
                // peers need no name to be told from another application, but rows in a database do
                cluster = environment.getProperty("spring.application.name", cluster);
            }
        }
        try {
            return Election.builder(cluster + "-job-groups")
                    .register(new WithoutPort(store))
                    .bind("127.0.0.1:0")
                    .heartbeat(config.heartbeat())
                    .timeout(config.timeout())
                    .lease(lease)
                    .maxClockDriftPpm(config.driftPpm())
                    .eligibleWhen(eligibility::check)
                    .buildNode();
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "job groups elect in the cluster " + cluster + "-job-groups, but " + e.getMessage(),
                    "set a shorter regente.cluster");
        }
    }

    boolean wasEligible() {
        return eligibility.wasEligible();
    }
}
