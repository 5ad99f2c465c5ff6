package dev.regente.election.spring;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.internal.database.ApplicationDatabase;
import dev.regente.election.spring.internal.database.DatabaseStoreFactory;
import dev.regente.election.spring.internal.fence.FenceWaits;
import dev.regente.election.spring.internal.fence.GuardedTransactions;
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
 * Creates the {@link TransactionFence} lazily, so that applications that do not use it need neither its table nor its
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
            ObjectProvider<PlatformTransactionManager> managers,
            FenceWaits waits) {
        return new GuardedTransactions(
                database.require("a TransactionFence"),
                new DatabaseStoreFactory(environment, database),
                election,
                managers,
                waits);
    }
}
