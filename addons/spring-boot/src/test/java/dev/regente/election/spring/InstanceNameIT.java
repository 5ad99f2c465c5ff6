package dev.regente.election.spring;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.InstanceNames;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code regente.instance-name}, and the names in the actuator. */
class InstanceNameIT {
    @Test
    void stateNamesThisInstanceAndTheLeader() throws Exception {
        try (Instances instances = new Instances()) {
            List<Class<?>> classes = List.of(Instances.Database.class, ElectionEndpointTest.Exposed.class);
            String exposed = "management.endpoints.web.exposure.include=*";
            ElectionEndpoint first = instances
                    .start("a", classes, exposed, "regente.instance-name=São Paulo")
                    .getBean(ElectionEndpoint.class);
            await(() -> first.state().get("isLeader").equals(true));
            assertThat(first.state()).containsEntry("name", "São Paulo").containsEntry("leaderName", "São Paulo");

            ElectionEndpoint second = instances
                    .start("b", classes, exposed, "regente.instance-name=")
                    .getBean(ElectionEndpoint.class);
            await(() -> "São Paulo".equals(second.state().get("leaderName")));
            assertThat(second.state()).containsEntry("name", InstanceNames.ofHost());
        }
    }
}
