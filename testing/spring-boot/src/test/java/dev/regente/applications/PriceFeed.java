package dev.regente.applications;

import dev.regente.election.LeaderElection;
import dev.regente.election.spring.LeaderOnly;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** The component of the manual. */
@Component
@LeaderOnly
class PriceFeed implements SmartLifecycle {
    private final LeaderElection election;
    private volatile Subscription subscription;

    /** Stands for a connection that writes prices with a fencing token. */
    record Subscription(long token) {
        void close() {}
    }

    PriceFeed(LeaderElection election) {
        this.election = election;
    }

    @Override
    public void start() {
        subscription = new Subscription(election.lead().orElseThrow().token());
    }

    @Override
    public void stop() {
        subscription.close();
        subscription = null;
    }

    @Override
    public boolean isRunning() {
        return subscription != null;
    }

    long token() {
        return subscription.token();
    }
}
