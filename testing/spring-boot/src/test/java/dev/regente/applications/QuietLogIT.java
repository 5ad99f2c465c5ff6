package dev.regente.applications;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests that the normal operation of an application logs no warning, because nobody has to act on it. */
@Isolated("it listens to the root logger, which would also get the warnings of other tests' applications")
class QuietLogIT {
    private static final List<Class<?>> BEANS = List.of(WholeApplicationIT.Jobs.class, PriceFeed.class);
    private static final String NO_LISTENERS = "regente.listeners=";

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level levelBefore = root.getLevel();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            // Spring's context warns of beans that a post-processor has caused to be created too early.
            boolean isRelevant = event.getLoggerName().matches("(dev\\.regente|org\\.springframework\\.context)\\..*");
            // A stalled machine makes jobs miss a run, and the warning about that is justified.
            boolean isDueToStall = event.getFormattedMessage().contains("did not happen and are dropped");
            if (isRelevant && !isDueToStall && event.getLevel().isGreaterOrEqual(Level.WARN)) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };

    private static final class NoBroker implements Broker {
        @Override
        public List<String> properties(String queue) {
            return List.of();
        }

        @Override
        public void create(String queue) {}

        @Override
        public void send(String queue, String... messages) {}
    }

    @BeforeEach
    void captureWarnings() {
        appender.start();
        root.addAppender(appender);
        root.setLevel(Level.WARN);
    }

    @AfterEach
    void restoreLog() {
        root.setLevel(levelBefore);
        root.detachAppender(appender);
    }

    @Test
    void firstStartTransferAndShutdownLogNoWarning() throws Exception {
        try (Instances instances = new Instances(new NoBroker())) {
            var a = instances.startLeader("a", BEANS, NO_LISTENERS);
            awaitWork(a, "a", "report", "bill", "poll", "mail");
            var b = instances.start("b", BEANS, NO_LISTENERS);
            instances.transfer(a, b);
            awaitWork(b, "b", "report", "bill", "poll");
            b.close();
            awaitWork(a, "a", "report", "bill", "poll", "mail");
        }
        assertThat(warnings).isEmpty();
    }

    /** Waits until the component runs on this instance, and each of these jobs has run there once more. */
    private static void awaitWork(ConfigurableApplicationContext context, String instance, String... jobs) {
        await("the component runs on " + instance, context.getBean(PriceFeed.class)::isRunning);
        JdbcTemplate database = context.getBean(JdbcTemplate.class);
        database.update("DELETE FROM runs");
        await("the jobs run on " + instance, () -> database.queryForList(
                        "SELECT job FROM runs WHERE instance = ?", String.class, instance)
                .containsAll(List.of(jobs)));
    }
}
