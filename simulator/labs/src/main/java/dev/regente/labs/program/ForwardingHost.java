package dev.regente.labs.program;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.kernel.Value;

/** Passes each call on to another host. A subclass overrides those that it checks or changes. */
public abstract class ForwardingHost<M> implements Host<M> {
    private final Host<M> host;

    protected ForwardingHost(Host<M> host) {
        this.host = host;
    }

    @Override
    public long now() {
        return host.now();
    }

    @Override
    public void send(NodeId to, M message) {
        host.send(to, message);
    }

    @Override
    public void startTimer(String timer, long atLeastNanos, long atMostNanos) {
        host.startTimer(timer, atLeastNanos, atMostNanos);
    }

    @Override
    public void stopTimer(String timer) {
        host.stopTimer(timer);
    }

    @Override
    public long persist(String store, Value record) {
        return host.persist(store, record);
    }

    @Override
    public int choose(String label, int n) {
        return host.choose(label, n);
    }

    @Override
    public void publish(Notice notice) {
        host.publish(notice);
    }

    @Override
    public void explain(Explanation explanation) {
        host.explain(explanation);
    }
}
