package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;

class ClosedBeforeStartIT {
    private static ElectionBuilder singleNode() {
        return Election.builder("orders").node(1).peers("1=127.0.0.1:0").volatileData();
    }

    @Test
    void startFailsAfterClose() {
        Election election = singleNode().build();
        assertThat(election.explain().key()).isEqualTo("not-started");
        election.close();
        assertThatThrownBy(election::start).hasMessage("this election was closed: build a new one");
        assertThat(election.explain().toString()).isEqualTo("stopped, reason=closed");

        assertThat(election.handOff(2).join().reason()).isEqualTo("stopped");
        assertThat(election.control().request(new ElectionRequest.StepDown(Duration.ZERO, "asked")))
                .isFalse();
        election.stepDown(Duration.ZERO);

        ElectionNode node = singleNode().buildNode();
        node.close();
        assertThatThrownBy(node::start).hasMessage("this node was closed: build a new one");
        assertThat(node.explain().key()).isEqualTo("stopped");
    }

    @Test
    void concurrentStartAndCloseLeaveNothingRunning() throws Exception {
        for (int i = 0; i < 20; i++) {
            Election election = singleNode().build();
            CyclicBarrier together = new CyclicBarrier(2);
            Thread closer = new Thread(() -> {
                try {
                    together.await();
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
                election.close();
            });
            closer.start();
            together.await();
            try {
                election.start();
            } catch (IllegalStateException e) {
                assertThat(e).hasMessageContaining("was closed");
            }
            closer.join();
            assertThat(election.explain().toString()).isEqualTo("stopped, reason=closed");
        }
    }
}
