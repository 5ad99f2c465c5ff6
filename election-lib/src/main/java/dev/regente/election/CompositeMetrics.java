package dev.regente.election;

import dev.regente.election.platform.Log;
import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.runtime.ElectionMeter;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Forwards each measurement to several {@link ElectionMetrics} receivers. An exception that a receiver throws is never
 * propagated, and only the first such exception is logged.
 */
final class CompositeMetrics implements ElectionMetrics, ElectionMeter.Listener {
    private static final Log LOG = Log.of(CompositeMetrics.class);
    static final CompositeMetrics NONE = new CompositeMetrics(List.of());

    private final List<ElectionMetrics> all;
    private final AtomicBoolean failed = new AtomicBoolean();

    CompositeMetrics(List<ElectionMetrics> all) {
        this.all = all;
    }

    private void forwardToAll(Consumer<ElectionMetrics> call) {
        for (ElectionMetrics metrics : all) {
            try {
                call.accept(metrics);
            } catch (Throwable e) {
                // Most receivers are called on the event loop, and their exceptions must not stop that loop.
                if (!failed.getAndSet(true)) {
                    SupervisedThread.logSafely(() -> LOG.error(
                            "the application's ElectionMetrics threw an exception (further failures are not logged)",
                            e));
                }
            }
        }
    }

    @Override
    public void numberAssigned(int node) {
        forwardToAll(metrics -> metrics.numberAssigned(node));
    }

    @Override
    public void electionBegan(String cause) {
        forwardToAll(metrics -> metrics.electionBegan(cause));
    }

    @Override
    public void elected(long token) {
        forwardToAll(metrics -> metrics.elected(token));
    }

    @Override
    public void revoked(RevokeReason reason, long tenureNanos) {
        forwardToAll(metrics -> metrics.revoked(reason, tenureNanos));
    }

    @Override
    public void onLeadershipExtended(long slackNanos) {
        forwardToAll(metrics -> metrics.leadExtended(slackNanos));
    }

    @Override
    public void onRecordDurable(long nanos) {
        forwardToAll(metrics -> metrics.recordDurable(nanos));
    }

    @Override
    public void onHeartbeatAcknowledged(int peer, long nanos) {
        forwardToAll(metrics -> metrics.echo(peer, nanos));
    }

    @Override
    public void onHeartbeatsMissed(int leader, long count) {
        forwardToAll(metrics -> metrics.heartbeatsMissed(leader, count));
    }

    @Override
    public void onProcessPaused(long nanos) {
        forwardToAll(metrics -> metrics.paused(nanos));
    }

    @Override
    public void callbackFailed(String callback) {
        forwardToAll(metrics -> metrics.callbackFailed(callback));
    }
}
