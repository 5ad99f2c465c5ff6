package dev.regente.election.spring;

import static dev.regente.support.Await.await;

import dev.regente.election.Election;
import dev.regente.election.net.LoopbackPorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class FoundingSettingsIT {
    @ImportAutoConfiguration({ApplicationAvailabilityAutoConfiguration.class, ElectionAutoConfiguration.class})
    static class Application {}

    @Test
    void variablesOfTheStatefulSetMakeANewPodWaitForAllVoters(@TempDir Path data) throws Exception {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        Map.of(
                                "REGENTE_PEERS",
                                LoopbackPorts.peers(3),
                                "REGENTE_NODE",
                                "1",
                                "REGENTE_DATA",
                                data.toString(),
                                "REGENTE_JOINIFRUNNING",
                                "true")));
        try (var context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .environment(environment)
                .run()) {
            Election node = context.getBean(Election.class);
            await(() -> node.whyMute().orElse("").contains("only when all voters have answered"), node::explain);
        }
    }
}
