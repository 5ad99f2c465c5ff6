package dev.regente.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

class PeersWithoutDataIT {
    private static final String WARNING = "regente.peers is set without regente.data";

    @ImportAutoConfiguration({ApplicationAvailabilityAutoConfiguration.class, ElectionAutoConfiguration.class})
    static class Application {}

    private static String logOfStart(String... arguments) {
        try (CapturedLog log = new CapturedLog()) {
            new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .registerShutdownHook(false)
                    .properties("regente.peers=1=127.0.0.1:0", "spring.main.banner-mode=off")
                    .run(arguments)
                    .close();
            return log.text();
        }
    }

    @Test
    void startWarnsUnlessThereIsDataDirectory(@TempDir Path data) {
        assertThat(logOfStart()).containsOnlyOnce(WARNING);
        assertThat(logOfStart("--regente.data=" + data)).doesNotContain(WARNING);
    }
}
