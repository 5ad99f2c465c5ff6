package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class ServerWarmUpIT {
    /**
     * Found by {@code bench chaos} on a busy machine: a killed node did not come back, because it exited with the
     * status that prevents a restart.
     */
    @Test
    void rehearsalStopsAtTimeLimit() {
        assertThat(ServerWarmUp.warmUpJvm(ZoneId.of("UTC"), Duration.ofMillis(1)))
                .isFalse();
    }

    @Test
    void rehearsalCompletes() {
        assertThat(ServerWarmUp.warmUpJvm(ZoneId.of("UTC"), Duration.ofMinutes(5)))
                .isTrue();
    }
}
