package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.JdbcRegister;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.invoke.ParameterValueMapper;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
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

    /** The actuator's own discovery of web operations, without a server. */
    @ImportAutoConfiguration(ElectionEndpointAutoConfiguration.class)
    static class Actuator {
        @Bean
        WebEndpointDiscoverer endpoints(ApplicationContext context) {
            return new WebEndpointDiscoverer(
                    context,
                    ParameterValueMapper.NONE,
                    EndpointMediaTypes.DEFAULT,
                    null,
                    null,
                    List.of(),
                    List.of(),
                    List.of(OperationFilter.byAccess(new PropertiesEndpointAccessResolver(context.getEnvironment()))));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "management.endpoint.election.access=unrestricted, true",
        "management.endpoint.election.access=read-only, false",
        "management.endpoints.access.max-permitted=read-only, false",
        "management.endpoints.web.exposure.include=health, false"
    })
    void endpointThatRunsJobsIsWarnedOf(String property, boolean warns) {
        String log = logOfStart(Actuator.class, "management.endpoints.web.exposure.include=*", property);
        assertThat(log.contains("anyone who reaches the actuator's endpoint")).isEqualTo(warns);
    }

    @Test
    void clockDriftHasProperty() {
        try (Instances instances = new Instances()) {
            var context = instances.start("a", List.of(Instances.Database.class), "regente.max-clock-drift-ppm=20000");
            assertThat(context.getBean(Election.class).config().driftPpm()).isEqualTo(20_000);
        }
    }
}
