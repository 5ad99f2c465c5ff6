package dev.regente.election.spring;

import dev.regente.election.Election;
import dev.regente.support.Await;
import dev.regente.support.ClusterTimes;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Instances of one application in this JVM, which share a new database. */
final class Instances implements AutoCloseable {
    /** For a test that must not succeed through the end of a lease. */
    static final String ENDLESS_LEASE = "regente.lease=" + ClusterTimes.ENDLESS.lease();

    /** No stall outlasts the lease. The timeout deposes nobody then, and sets how soon a candidate reads the store again. */
    private static final ClusterTimes TIMES = ClusterTimes.LONG.withTimeout(ClusterTimes.SHORT.timeout());

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final List<ConfigurableApplicationContext> started = new CopyOnWriteArrayList<>();
    private final Runnable endReports = Await.reportOnFailure(this::explainAll);

    @ImportAutoConfiguration({
        ApplicationAvailabilityAutoConfiguration.class,
        LifecycleAutoConfiguration.class,
        ElectionAutoConfiguration.class,
        LeaderOnlyConfiguration.class,
        ComponentsAutoConfiguration.class
    })
    static class Application {}

    static class Database {
        @Bean
        DataSource database(Environment environment) {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL(environment.getRequiredProperty("url"));
            return database;
        }
    }

    /** Saves the second until an instance that has become ready is asked again. */
    static class ReadyAtOnce extends ApplicationAvailabilityBean {
        @Override
        public ReadinessState getReadinessState() {
            return ReadinessState.ACCEPTING_TRAFFIC;
        }
    }

    /** Starts an instance that elects through the database, unless the properties say otherwise. */
    ConfigurableApplicationContext start(String name, List<Class<?>> beans, String... properties) {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .logStartupInfo(false)
                .properties("spring.main.banner-mode=off", "spring.application.name=orders", "instance=" + name)
                .properties("url=" + url, "regente.database=true", "regente.bind=127.0.0.1:0")
                .properties("regente.stop-timeout=5m")
                .properties(TIMES.toProperties().toArray(String[]::new))
                .properties(properties)
                .run();
        started.add(context);
        return context;
    }

    private String explainAll() {
        return started.stream()
                .filter(ConfigurableApplicationContext::isActive)
                .flatMap(context -> context.getBeanProvider(Election.class).stream()
                        .map(election -> context.getEnvironment().getProperty("instance") + ": " + election.explain()))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        endReports.run();
        started.forEach(ConfigurableApplicationContext::close);
    }
}
