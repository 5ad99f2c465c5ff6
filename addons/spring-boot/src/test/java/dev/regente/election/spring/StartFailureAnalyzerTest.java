package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.spring.internal.config.StartFailureAnalyzer;
import java.io.IOException;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

class StartFailureAnalyzerTest {
    @Import({ElectionAutoConfiguration.class, ApplicationAvailabilityBean.class})
    static class WithoutDatabase {}

    static class WithMissingDatabase extends WithoutDatabase {
        @Bean
        DataSource database() {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:missing;IFEXISTS=TRUE");
            return database;
        }
    }

    /** Starts the application, and returns what Spring Boot shows. */
    private static FailureAnalysis analyze(Class<?> beans, String... properties) {
        Throwable failure = catchThrowable(() -> TestContext.start(null, beans, properties));
        // some of Spring Boot's own need beans
        FailureHandler ignore = FailureHandler.handleMessage((message, reason) -> {});
        return SpringFactoriesLoader.forDefaultResourceLocation().load(FailureAnalyzer.class, ignore).stream()
                .filter(StartFailureAnalyzer.class::isInstance)
                .findFirst()
                .orElseThrow()
                .analyze(failure);
    }

    @Test
    void databaseThatCannotBeUsedIsOneMessage() {
        FailureAnalysis shown =
                analyze(WithMissingDatabase.class, "regente.database", "true", "spring.application.name", "orders");
        assertThat(shown.getDescription())
                .startsWith("The election could not start: the database of the election cannot be used: Database")
                .contains("missing");
        assertThat(shown.getAction()).contains("spring.datasource.url");
    }

    @Test
    void storeThatRefusesIsNotBlamedOnAnEarlierTest() {
        LeaseStore refusing = cluster -> {
            throw new IOException("403 Forbidden");
        };
        FailureAnalysis shown = analyzeStart(Election.builder("orders").register(refusing));
        assertThat(shown.getDescription()).endsWith("403 Forbidden");
        assertThat(shown.getAction()).doesNotContain("test");
    }

    @Test
    void portOrDirectoryInUseMayBeThatOfAnEarlierTest(@TempDir Path data) throws Exception {
        try (Election earlier = alone(0).data(data).build().start()) {
            assertThat(analyzeStart(alone(earlier.port()).volatileData()).getAction())
                    .contains("@DirtiesContext");
            assertThat(analyzeStart(alone(0).data(data)).getAction()).contains("@DirtiesContext");
        }
    }

    private static ElectionBuilder alone(int port) {
        return Election.builder("orders").node(1).peers("1=127.0.0.1:" + port);
    }

    private static FailureAnalysis analyzeStart(ElectionBuilder builder) {
        try (Election election = builder.build()) {
            return new StartFailureAnalyzer().analyze(catchThrowable(election::start));
        }
    }

    @Test
    void missingSettingIsNamed() {
        FailureAnalysis shown =
                analyze(WithoutDatabase.class, "regente.database", "true", "spring.application.name", "orders");
        assertThat(shown.getDescription()).endsWith("needs a DataSource bean, and there is none");
        assertThat(shown.getAction()).startsWith("Set spring.datasource.url");
    }

    @Test
    void databaseAndPeersExcludeEachOther() {
        FailureAnalysis shown = analyze(
                WithMissingDatabase.class,
                "regente.database",
                "true",
                "regente.peers",
                "1=127.0.0.1:7101",
                "spring.application.name",
                "orders");
        assertThat(shown.getDescription()).startsWith("regente.database=true and regente.peers are both set");
    }

    @Test
    void otherFailuresAreLeftToOthers() {
        assertThat(new StartFailureAnalyzer().analyze(new IllegalStateException("no disk")))
                .isNull();
    }
}
