package dev.regente.election.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoopbackPortsIT {
    /** Half of all ports. */
    private static final int MANY = 6_000;

    /** The other process. */
    static final class Finder {
        private Finder() {}

        public static void main(String[] arguments) throws IOException {
            LoopbackPorts.find(MANY).forEach(System.out::println);
        }
    }

    private final List<ServerSocket> inUse = new ArrayList<>();

    /** Ports that are in use and no longer reserved must not take the place of a reserved one. */
    @BeforeEach
    void usePorts() throws IOException {
        for (int i = 0; i < 500; i++) {
            inUse.add(new ServerSocket(LoopbackPorts.find(1).get(0), 1, InetAddress.getLoopbackAddress()));
        }
    }

    @AfterEach
    void closePorts() throws IOException {
        for (ServerSocket socket : inUse) {
            socket.close();
        }
    }

    @Test
    void portsThatAreFoundAndNotYetUsedGoToNobodyElse() throws Exception {
        List<Integer> kept = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            kept.addAll(LoopbackPorts.find(2));
        }
        assertThat(kept).doesNotHaveDuplicates();

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process other =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Finder.class.getName()).start();
        assertThat(other.inputReader().lines().map(Integer::valueOf).toList())
                .hasSize(MANY)
                .doesNotContainAnyElementsOf(kept);
        assertThat(other.waitFor()).isZero();
    }
}
