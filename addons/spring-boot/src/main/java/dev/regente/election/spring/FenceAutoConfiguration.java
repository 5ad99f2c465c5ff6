package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.database.ApplicationDatabase;
import dev.regente.election.spring.internal.database.DatabaseStoreFactory;
import dev.regente.election.spring.internal.fence.FenceWaits;
import dev.regente.election.spring.internal.fence.JdbcTransactionFence;
import dev.regente.election.spring.internal.jobs.LeaderOnlyJobs;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Creates the {@link TransactionFence} bean, which keeps a replaced leader from committing database transactions. The
 * bean is lazy, so an application that does not use it needs neither the fencing table nor the extra database
 * connection.
 */
@AutoConfiguration
@ConditionalOnClass(name = "org.springframework.jdbc.core.JdbcTemplate")
@Import({ApplicationDatabase.class, FenceWaits.class})
public class FenceAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    TransactionFence regenteFence(
            ApplicationDatabase database,
            Environment environment,
            ObjectProvider<LeaderElection> election,
            ObjectProvider<LeaderOnlyJobs> jobs,
            ObjectProvider<PlatformTransactionManager> managers,
            FenceWaits waits) {
        return new JdbcTransactionFence(
                database.requireDataSource("a TransactionFence"),
                new DatabaseStoreFactory(environment, database),
                election,
                () -> jobs.getIfAvailable() == null
                        ? election.stream()
                        : jobs.getObject().findElectionsOfCurrentThread(),
                managers,
                waits);
    }
}
