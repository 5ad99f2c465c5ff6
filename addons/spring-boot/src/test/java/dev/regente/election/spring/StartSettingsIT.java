package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

/** Tests that properties reach the election, and that risky settings cause a warning at startup. */
class StartSettingsIT {
    private static String logOfStart(Class<?> beans, String... properties) {
        try (CapturedLog log = new CapturedLog();
                Instances instances = new Instances()) {
            instances.start("a", List.of(Instances.Database.class, beans), properties);
            return log.text();
        }
    }

    static class ReplacesStore {
        @Bean
        ElectionCustomizer store(DataSource database) {
            return election -> election.register(JdbcRegister.of(database));
        }
    }

    static class KeepsStore {
        @Bean
        ElectionCustomizer nothing() {
            return election -> {};
        }
    }

    @Test
    void customizerThatReplacesTheStoreIsToldWhatItDrops() {
        assertThat(logOfStart(ReplacesStore.class, "regente.open-port=false", "regente.schema=public"))
                .contains("ignores [regente.open-port, regente.schema]");
        assertThat(logOfStart(ReplacesStore.class)).doesNotContain("ElectionCustomizer");
        assertThat(logOfStart(KeepsStore.class, "regente.open-port=false")).doesNotContain("ElectionCustomizer");
    }

    @Test
    void clockDriftHasProperty() {
        try (Instances instances = new Instances()) {
            var context = instances.start("a", List.of(Instances.Database.class), "regente.max-clock-drift-ppm=20000");
            assertThat(context.getBean(Election.class).config().driftPpm()).isEqualTo(20_000);
        }
    }
}
