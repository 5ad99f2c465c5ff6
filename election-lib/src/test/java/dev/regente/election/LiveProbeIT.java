package dev.regente.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.support.HttpAnswer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the liveness probe {@code /live} of a node with many elections. */
class LiveProbeIT {
    private final CountDownLatch free = new CountDownLatch(1);
    private ElectionNode node;
    private ElectionHttp http;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws Exception {
        node = SingleNode.builder("duties").data(directory).buildNode().start();
        http = ElectionHttp.start(node, new Counters(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void stop() {
        free.countDown();
        http.close();
        node.close();
    }

    private String live() throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + http.address().getPort() + "/live");
        HttpAnswer answer = HttpAnswer.get(uri);
        return answer.statusCode() + " " + answer.body().strip();
    }

    @Test
    void livenessProbeFailsAfterDiskFailure() throws Exception {
        CountDownLatch elected = new CountDownLatch(1);
        CountDownLatch halted = new CountDownLatch(1);
        node.election("idle").open();
        Election duty = node.election("duty")
                .onElected(lead -> elected.countDown())
                .listener(event -> {
                    if (event.kind() == ElectionEvent.Kind.HALTED) {
                        halted.countDown();
                    }
                })
                .open();
        assertThat(elected.await(5, TimeUnit.MINUTES)).isTrue();
        assertThat(live()).isEqualTo("200 2 elections are open");

        node.node.requireGeneration().storage.openRow("duty").fileStore().close();
        // the next term must be written to disk
        duty.stepDown(Duration.ZERO);
        assertThat(halted.await(5, TimeUnit.MINUTES)).isTrue();
        assertThat(live()).startsWith("503 This node has left the election because it cannot write to its disk.");
    }

    @Test
    void livenessProbeFailsWhileEventLoopHangs() throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        node.election("duty")
                .metrics(new ElectionMetrics() {
                    @Override
                    public void elected(long token) {
                        busy.countDown();
                        try {
                            free.await();
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                    }
                })
                .open();
        assertThat(busy.await(5, TimeUnit.MINUTES)).isTrue();
        assertThat(live()).startsWith("503 The election thread of this node did not answer within a second.");
    }
}
