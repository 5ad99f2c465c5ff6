package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The warning of a slow fenced transaction, on H2, where a short limit ends no session. */
class SlowFenceIT {
    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final TransactionTemplate transactions =
            new TransactionTemplate(new DataSourceTransactionManager(database));
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    private TransactionFence startFence() {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("regente.fence-timeout", "1ms")));
        context.registerBean(DataSource.class, () -> database);
        context.register(FenceAutoConfiguration.class);
        context.refresh();
        return context.getBean(TransactionFence.class);
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void slowTransactionWarnsOnceForEachToken() {
        TransactionFence fence = startFence();
        try (CapturedLog log = new CapturedLog()) {
            for (long token : new long[] {2, 2, 3}) {
                transactions.executeWithoutResult(status -> {
                    fence.atCommit("slow orders", token);
                    // Timers fire in order, so this one follows that of the first resource.
                    String later = UUID.randomUUID().toString();
                    fence.atCommit(later, token);
                    await(() -> log.text().contains(later));
                });
            }
            assertThat(log.text().lines().filter(line -> line.contains("slow orders")))
                    .satisfiesExactly(
                            first -> assertThat(first).contains("token 2", "frozen earlier leader"),
                            second -> assertThat(second).contains("token 3"));
        }
    }

    @Test
    void commitAndRollbackEndTheWatch() {
        AtomicInteger ended = new AtomicInteger();
        Runnable endWatch = ended::incrementAndGet;
        TransactionFence fence = startFence();
        for (boolean rollsBack : new boolean[] {false, true}) {
            transactions.executeWithoutResult(status -> {
                fence.atCommit("orders", 1);
                new DirectFieldAccessor(TransactionSynchronizationManager.getSynchronizations()
                                .get(0))
                        .setPropertyValue("endWatch", endWatch);
                if (rollsBack) {
                    status.setRollbackOnly();
                }
            });
        }
        assertThat(ended).hasValue(2);
    }
}
