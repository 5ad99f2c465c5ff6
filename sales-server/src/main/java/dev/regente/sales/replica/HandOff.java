package dev.regente.sales.replica;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.StateFields;

/**
 * Prepares a leadership transfer (a hand-off) on the {@linkplain Coordinator coordinator}. During the preparation the
 * coordinator accepts no new log entries. It waits until the target node has the whole log and knows that all of it is
 * committed.
 */
final class HandOff {
    private static final String HAND_OFF = "hand-off";

    private final ReplicaState state;
    private final Replication replication;

    /** The node that will take over leadership; null if no transfer is in progress. */
    private NodeId target;

    private boolean commitSent;
    private boolean ready;

    HandOff(ReplicaState state, Replication replication) {
        this.state = state;
        this.replication = replication;
    }

    boolean isInProgress() {
        return target != null;
    }

    void begin(NodeId newTarget) {
        end("replaced");
        target = newTarget;
        state.reportProtocolStep("hand-off-begins", "target", target, "last", state.log.lastIndex());
        state.startTimer(HAND_OFF, state.config.timing().handOff());
        announceIfTargetReady();
    }

    /**
     * Ends the current transfer, if any, and publishes {@link ReplicaNotice.HandOffAbandoned}. The notice is published
     * even if the target had already caught up.
     */
    void end(String reason) {
        if (target == null) {
            return;
        }
        NodeId abandoned = target;
        target = null;
        commitSent = false;
        ready = false;
        state.host.stopTimer(HAND_OFF);
        state.host.publish(new ReplicaNotice.HandOffAbandoned(abandoned, reason));
    }

    /**
     * Publishes {@link ReplicaNotice.HandOffReady} once the target has the whole log and knows that all of it is
     * committed. Called after each acknowledgement and commit.
     */
    void announceIfTargetReady() {
        if (target == null || ready) {
            return;
        }
        long last = state.log.lastIndex();
        Replication.Follower follower = replication.follower(target);
        if (state.publishedIndex() < last || follower.durable < last) {
            return;
        }
        if (follower.commit == last) {
            ready = true;
            state.host.publish(new ReplicaNotice.HandOffReady(target));
        } else if (!commitSent) {
            // The target has all entries, but does not know yet that they are committed. Send the commit index now
            // instead of waiting for the next heartbeat. If this message is lost, that heartbeat repeats the index.
            commitSent = true;
            replication.startHeartbeatRound();
        }
    }

    boolean onTimer(String timer) {
        if (!timer.equals(HAND_OFF)) {
            return false;
        }
        end(ready ? "not-used-in-time" : "not-ready-in-time");
        return true;
    }

    void saveOrRestoreFields(StateFields fields) {
        target = fields.node("target", target);
        commitSent = fields.flag("lastWordSent", commitSent);
        ready = fields.flag("ready", ready);
    }
}
