package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceTest {
    @Test
    void formattedServiceIsParsedBack() {
        Service service = new Service("https://[::1]:8443/a b?c=d", Map.of("zona é", "são paulo = 1", "build", ""));
        assertThat(Service.parse("VOTER 0 " + service.encodeForPeers())).contains(service);
        assertThat(Service.parse("VOTER 0")).isEmpty();
    }

    @Test
    void invalidServiceIsRejected() {
        assertThatThrownBy(() -> new Service("x".repeat(900), Map.of())).hasMessageContaining("at most 900");
        assertThatThrownBy(() -> new Service(" ", Map.of())).hasMessageContaining("must not be blank");
        assertThatThrownBy(() -> new Service("x", Map.of("address", "y"))).hasMessageContaining("the name 'address'");
    }
}
