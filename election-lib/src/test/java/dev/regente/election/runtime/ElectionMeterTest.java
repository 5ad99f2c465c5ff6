package dev.regente.election.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionNotice;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionMeterTest {
    private static final long MILLI = 1_000_000L;
    private static final NodeId PEER = NodeId.of(2);

    private final List<String> measured = new ArrayList<>();
    private final ElectionMeter meter = new ElectionMeter(new RecordingListener(), 100 * MILLI);

    private final class RecordingListener implements ElectionMeter.Listener {
        @Override
        public void onLeadershipExtended(long slackNanos) {
            measured.add("slack " + slackNanos / MILLI);
        }

        @Override
        public void onRecordDurable(long nanos) {
            measured.add("durable " + nanos / MILLI);
        }

        @Override
        public void onHeartbeatAcknowledged(int peer, long nanos) {
            measured.add("echo " + peer + " " + nanos / MILLI);
        }

        @Override
        public void onHeartbeatsMissed(int leader, long count) {
            measured.add("missed " + leader + " " + count);
        }

        @Override
        public void onProcessPaused(long nanos) {
            measured.add("paused " + nanos / MILLI);
        }
    }

    private void heartbeat(long millis, NodeId from) {
        meter.onMessageReceived(from, new ElectionMessage.Heartbeat(1, 0, true, null), millis * MILLI);
    }

    private void ack(long millis, long term, long stampMillis) {
        meter.onMessageReceived(
                PEER, new ElectionMessage.HeartbeatAck(1, term, stampMillis * MILLI, true), millis * MILLI);
    }

    private void leadUntil(long millis, long token, long untilMillis) {
        meter.onNotice(new ElectionNotice.LeadUntil(token, untilMillis * MILLI), millis * MILLI);
    }

    private void timerFired(long millis, long dueMillis) {
        meter.onTimerFired(dueMillis * MILLI, millis * MILLI);
    }

    @Test
    void echoIsMeasuredOnlyForOwnLead() {
        leadUntil(1000, 4, 1500);
        ack(1007, 4, 1002);
        ack(1008, 3, 900);
        ack(1009, 4, 5000);
        assertThat(measured).containsExactly("echo 2 5");
    }

    @Test
    void slackIsTimeLeftWhenLeadIsExtended() {
        leadUntil(1000, 4, 1500);
        leadUntil(1100, 4, 1600);
        leadUntil(1590, 4, 2090);
        // a new token or the end of a lead is no extension
        leadUntil(1600, 5, 2100);
        leadUntil(1700, 5, 1700);
        assertThat(measured).containsExactly("slack 400", "slack 10");
    }

    @Test
    void missedHeartbeatsAreCountedAtNextHeartbeat() {
        for (long millis : new long[] {1000, 1100, 1249, 1449, 1999}) {
            heartbeat(millis, PEER);
        }
        // another leader starts a count of its own
        heartbeat(9000, NodeId.of(3));
        heartbeat(9100, NodeId.of(3));
        assertThat(measured).containsExactly("missed 2 1", "missed 2 5");
    }

    @Test
    void pauseThatDelaysManyTimersIsCountedOnce() {
        timerFired(140, 100);
        timerFired(400, 120);
        timerFired(401, 240);
        timerFired(560, 502);
        assertThat(measured).containsExactly("paused 280", "paused 58");
    }

    @Test
    void writeIsMeasuredFromRequestToDurability() {
        meter.onRecordDurable(10 * MILLI, 13 * MILLI);
        assertThat(measured).containsExactly("durable 3");
    }

    @Test
    void limitsBelongToTheMeasurements() {
        leadUntil(1000, 4, 1500);
        leadUntil(1200, 4, 1500);
        ack(1300, 4, 1300);
        leadUntil(1500, 4, 2000);
        leadUntil(2001, 4, 2500);
        timerFired(3050, 3000);
        timerFired(3100, 3050);
        assertThat(measured).containsExactly("echo 2 0", "slack 0", "paused 50", "paused 50");
    }
}
