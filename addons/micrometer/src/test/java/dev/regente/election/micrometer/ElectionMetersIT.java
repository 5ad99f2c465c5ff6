package dev.regente.election.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.Election;
import dev.regente.election.ElectionNode;
import dev.regente.election.RevokeReason;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionMetersIT {
    /** No pause of a busy machine ends it. */
    private static final Duration LEASE = Duration.ofMinutes(5);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ElectionMeters meters = new ElectionMeters(registry, Tags.of("node", "1"));

    /** The build runs these tests with the oldest and with the newest supported Micrometer. */
    @Test
    void testsRunWithRequestedMicrometerVersion() {
        assertThat(MeterRegistry.class.getPackage().getImplementationVersion())
                .isEqualTo(System.getProperty("micrometer.tested"));
    }

    @Test
    void measurementsAreRecordedInRegistry() {
        meters.electionBegan("silent");
        meters.elected(3);
        meters.revoked(RevokeReason.QUORUM_LOST, 2_000_000_000L);
        meters.leadExtended(400_000_000);
        meters.recordDurable(3_000_000);
        meters.echo(2, 1_000_000);
        meters.heartbeatsMissed(3, 4);
        meters.paused(60_000_000);
        meters.callbackFailed("onElected");
        assertThat(registry.get("regente.callback.failures")
                        .tags("callback", "onElected")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(registry.get("regente.elections")
                        .tags("node", "1", "cause", "silent")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(registry.get("regente.leads").counter().count()).isEqualTo(1);
        assertThat(registry.get("regente.leads.ended")
                        .tags("reason", "quorum-lost")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(seconds("regente.lead.tenure")).isEqualTo(2);
        assertThat(seconds("regente.lease.slack")).isEqualTo(0.4);
        assertThat(seconds("regente.record.write")).isEqualTo(0.003);
        assertThat(seconds("regente.echo")).isEqualTo(0.001);
        assertThat(seconds("regente.pause")).isEqualTo(0.06);
        assertThat(registry.get("regente.heartbeats.missed")
                        .tags("leader", "3")
                        .counter()
                        .count())
                .isEqualTo(4);
    }

    private double seconds(String timer) {
        return registry.get(timer).tags("node", "1").timer().totalTime(TimeUnit.SECONDS);
    }

    @Test
    void metersFollowRunningElection() throws Exception {
        CountDownLatch elected = new CountDownLatch(1);
        try (Election election = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .lease(LEASE)
                .metrics(meters)
                .onLeaderChanged(now -> elected.countDown())
                .build()) {
            meters.watch(election);
            assertThat(registry.get("regente.is.leader").gauge().value()).isZero();
            assertThat(registry.get("regente.instance.info")
                            .tag("name", election.config().instanceName())
                            .gauge()
                            .value())
                    .isOne();
            election.start();
            assertThat(elected.await(5, TimeUnit.MINUTES)).isTrue();
            assertThat(registry.get("regente.is.leader").gauge().value()).isEqualTo(1);
            assertThat(registry.get("regente.leader.node").gauge().value()).isEqualTo(1);
            assertThat(registry.find("regente.leader").gauge()).isNull();
            assertThat(registry.get("regente.term").gauge().value()).isEqualTo(1);
            assertThat(registry.get("regente.mute").gauge().value()).isZero();
            assertThat(registry.get("regente.node.certificate.expiry.seconds")
                            .gauge()
                            .value())
                    .isNaN();
            assertThat(registry.get("regente.clock.offset.seconds")
                            .tags("clock", "n1")
                            .gauge()
                            .value())
                    .isZero();
        }
        assertThat(registry.get("regente.leads").counter().count()).isEqualTo(1);
        assertThat(registry.get("regente.leads.ended")
                        .tags("reason", "closed")
                        .counter()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void eachElectionOfNodeHasItsOwnGaugesEvenAfterReopening() throws Exception {
        try (ElectionNode node = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .lease(LEASE)
                .buildNode()
                .start()) {
            openAndWatchAsLeader(node, "mail");
            openAndWatchAsLeader(node, "print");
            node.find("mail").orElseThrow().close();
            assertThat(isLeader("mail")).isZero();
            assertThat(isLeader("print")).isEqualTo(1);

            openAndWatchAsLeader(node, "mail");
            assertThat(isLeader("mail")).isEqualTo(1);
        }
    }

    private void openAndWatchAsLeader(ElectionNode node, String name) throws InterruptedException {
        CountDownLatch elected = new CountDownLatch(1);
        meters.watch(node.election(name).onElected(lead -> elected.countDown()).open());
        assertThat(elected.await(5, TimeUnit.MINUTES)).isTrue();
    }

    private double isLeader(String name) {
        return registry.get("regente.is.leader").tags("election", name).gauge().value();
    }

    @Test
    void assignedNumberGetsAClockGauge() {
        try (Election election = Election.builder("orders")
                .node(1)
                .peers("1=127.0.0.1:0")
                .volatileData()
                .build()) {
            meters.watch(election);
            meters.numberAssigned(7);
            assertThat(registry.find("regente.clock.offset.seconds")
                            .tag("clock", "n7")
                            .gauge())
                    .isNotNull();
        }
    }
}
