package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.regente.election.kernel.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdminTransportIT {
    @Test
    void longerTimeoutGivesASlowNodeMoreTime() throws IOException {
        var transport = new AdminTransport("slow", NodeId.of(1), Optional.empty(), false, Duration.ofMillis(1300));
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> transport.sendRequest(NodeId.of(2), "127.0.0.1:" + silent.getLocalPort(), "list"))
                    .hasMessageMatching("no answer (in time.*|within 11 s)");
        }
    }
}
