package dev.regente.election;

import static dev.regente.support.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.platform.ClockReading;
import dev.regente.election.runtime.NodeLoop;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A test cannot suspend its machine, so it moves the wall clock of the node's last reading into the past. */
class SuspensionIT {
    private static Field findField(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return findField(owner, name).get(owner);
    }

    private static boolean suspendForAnHour(NodeLoop loop) {
        try {
            Object clocks = read(read(read(loop, "node"), "watch"), "clocks");
            ClockReading last = (ClockReading) read(clocks, "last");
            long wallNanos = last.wallNanos() - Duration.ofHours(1).toNanos();
            for (Object owner : new Object[] {clocks, read(clocks, "detector")}) {
                findField(owner, "last")
                        .set(
                                owner,
                                new ClockReading(last.beforeNanos(), wallNanos, last.uptimeNanos(), last.afterNanos()));
            }
            return true;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a field was renamed", e);
        }
    }

    @Test
    void leaderStepsDownAfterASuspension() throws Exception {
        CompletableFuture<RevokeReason> revoked = new CompletableFuture<>();
        try (Election election = SingleNode.builder("orders")
                .volatileData()
                .onRevoked((lead, reason) -> revoked.complete(reason))
                .build()
                .start()) {
            await(election::isLeader);
            Lead lead = election.lead().orElseThrow();
            NodeLoop loop = election.local().requireDriver().loop();
            assertThat(loop.submit(() -> suspendForAnHour(loop)).get()).contains(true);
            assertThat(revoked.get()).isEqualTo(RevokeReason.CLOCK_GAP);
            assertThat(lead.isValid()).isFalse();
        }
    }
}
