package dev.regente.election.observe;

import dev.regente.election.ElectionMetrics;
import dev.regente.election.RevokeReason;
import java.util.List;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/**
 * Writes metrics as events of the JDK's flight recorder, in the category Regente. Costs almost nothing without a
 * recording. Needs the module {@code jdk.jfr}, which most JDKs have.
 *
 * <p>To use it, add {@code .metrics(new JfrMetrics(1))} to the election's builder, and start the application with
 * {@code java -XX:StartFlightRecording ...}. Then print the events with {@code jfr print --categories Regente
 * recording.jfr}.
 */
@SuppressWarnings("UnusedVariable") // the flight recorder reads the fields of its events
public final class JfrMetrics implements ElectionMetrics {
    private volatile int node;

    /**
     * Creates the metrics of one node of a process.
     *
     * @param node the number of the node, which is added to each event; 0 if a lease store assigns it
     */
    public JfrMetrics(int node) {
        this.node = node;
        // Initialize the event classes now and not on the event loop. The first event of each kind takes tens of
        // milliseconds, and the very first can take up to a second on a busy machine.
        for (Event each : List.of(
                new ElectionBegan(),
                new Elected(),
                new Revoked(),
                new LeadExtended(),
                new RecordDurable(),
                new Echo(),
                new HeartbeatsMissed(),
                new Paused())) {
            each.shouldCommit();
        }
    }

    /** The base of all events. */
    @Category("Regente")
    @StackTrace(false)
    abstract static class NodeEvent extends Event {
        @Label("Node")
        int node;
    }

    @Name("dev.regente.ElectionBegan")
    @Label("Election Began")
    @Description("This node no longer knows a leader, so an election begins")
    static final class ElectionBegan extends NodeEvent {
        @Label("Cause")
        String cause;
    }

    @Name("dev.regente.Elected")
    @Label("Elected")
    @Description("This node leads")
    static final class Elected extends NodeEvent {
        @Label("Token")
        long token;
    }

    @Name("dev.regente.Revoked")
    @Label("Revoked")
    @Description("This node is no longer the leader")
    static final class Revoked extends NodeEvent {
        @Label("Reason")
        String reason;

        @Label("Tenure")
        @Timespan(Timespan.NANOSECONDS)
        long tenure;
    }

    @Name("dev.regente.LeadExtended")
    @Label("Lead Extended")
    @Description("A majority acknowledged a heartbeat of this leader, which extended its lease")
    static final class LeadExtended extends NodeEvent {
        @Label("Slack")
        @Description("The time that was left of the lease when it was extended")
        @Timespan(Timespan.NANOSECONDS)
        long slack;
    }

    /** The event for a completed disk write of this node's votes. */
    @Name("dev.regente.RecordDurable")
    @Label("Record Durable")
    static final class RecordDurable extends NodeEvent {
        @Label("Time")
        @Timespan(Timespan.NANOSECONDS)
        long time;
    }

    /** The event for the round trip of a heartbeat. */
    @Name("dev.regente.Echo")
    @Label("Echo")
    @Description("A peer acknowledged a heartbeat")
    static final class Echo extends NodeEvent {
        @Label("Peer")
        int peer;

        @Label("Time")
        @Timespan(Timespan.NANOSECONDS)
        long time;
    }

    @Name("dev.regente.HeartbeatsMissed")
    @Label("Heartbeats Missed")
    static final class HeartbeatsMissed extends NodeEvent {
        @Label("Leader")
        int leader;

        @Label("Count")
        long count;
    }

    @Name("dev.regente.Paused")
    @Label("Paused")
    @Description("A timer fired so late that the process must have stood still")
    static final class Paused extends NodeEvent {
        @Label("Time")
        @Timespan(Timespan.NANOSECONDS)
        long time;
    }

    @Name("dev.regente.CallbackFailed")
    @Label("Callback Failed")
    @Description("A callback of the application threw an exception")
    static final class CallbackFailed extends NodeEvent {
        @Label("Callback")
        String callback;
    }

    private void commit(NodeEvent event) {
        event.node = node;
        event.commit();
    }

    @Override
    public void numberAssigned(int number) {
        node = number;
    }

    @Override
    public void electionBegan(String cause) {
        ElectionBegan event = new ElectionBegan();
        event.cause = cause;
        commit(event);
    }

    @Override
    public void elected(long token) {
        Elected event = new Elected();
        event.token = token;
        commit(event);
    }

    @Override
    public void revoked(RevokeReason reason, long tenureNanos) {
        Revoked event = new Revoked();
        event.reason = reason.name();
        event.tenure = tenureNanos;
        commit(event);
    }

    /** Records how much of the lease was left when it was renewed. */
    @Override
    public void leadExtended(long slackNanos) {
        LeadExtended event = new LeadExtended();
        event.slack = slackNanos;
        commit(event);
    }

    /** Records how long a write of this node's votes took to reach the disk. */
    @Override
    public void recordDurable(long nanos) {
        RecordDurable event = new RecordDurable();
        event.time = nanos;
        commit(event);
    }

    /** Records the round-trip time of a heartbeat. */
    @Override
    public void echo(int peer, long nanos) {
        Echo event = new Echo();
        event.peer = peer;
        event.time = nanos;
        commit(event);
    }

    @Override
    public void heartbeatsMissed(int leader, long count) {
        HeartbeatsMissed event = new HeartbeatsMissed();
        event.leader = leader;
        event.count = count;
        commit(event);
    }

    @Override
    public void paused(long nanos) {
        Paused event = new Paused();
        event.time = nanos;
        commit(event);
    }

    @Override
    public void callbackFailed(String callback) {
        CallbackFailed event = new CallbackFailed();
        event.callback = callback;
        commit(event);
    }
}
