package dev.regente.sales.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** They would tell the operator to create a manager in the warm-up's temporary directory. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyRealNodesRunSetupTasks(boolean isReal, @TempDir Path data) throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        NodeSettings settings =
                NodeSettings.parse("--id=1", "--peers=1=127.0.0.1:0", "--http=127.0.0.1:0", "--data=" + data);
        SalesNode node = SalesNode.start(settings, isReal ? Optional.empty() : Optional.of(() -> {}));
        try (node) {
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread ->
                            !before.contains(thread) && thread.getName().contains("housekeeping"))
                    .hasSize(isReal ? 1 : 0);
        }
    }

    @Test
    void rehearsalCompletes() {
        assertThat(ServerWarmUp.warmUpJvm(ZoneId.of("UTC"), Duration.ofMinutes(5)))
                .isTrue();
    }
}
