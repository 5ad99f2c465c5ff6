package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoopbackPortsTest {
    @Test
    void portsAreDifferentAndBelowTheEphemeralRange() throws IOException {
        List<Integer> ports = new ArrayList<>(LoopbackPorts.find(3));
        ports.addAll(LoopbackPorts.find(3));

        assertThat(ports).hasSize(6).doesNotHaveDuplicates().allMatch(port -> port >= 20_000 && port < 32_000);
    }

    @Test
    void peersAreNumberedFromOne() throws IOException {
        assertThat(List.of(LoopbackPorts.peers(2), LoopbackPorts.findEphemeralPeers(2)))
                .allMatch(peers -> peers.matches("1=127.0.0.1:(\\d+),2=127.0.0.1:(?!\\1$)\\d+"));
    }
}
