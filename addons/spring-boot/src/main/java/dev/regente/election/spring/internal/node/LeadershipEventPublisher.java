package dev.regente.election.spring.internal.node;

import dev.regente.election.Lead;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.observe.QueuedLog;
import dev.regente.election.spring.LeaderOnly;
import dev.regente.election.spring.LeadershipEvent;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Publishes the callbacks of the election as {@link LeadershipEvent}s, with exactly one {@code Revoked} for each
 * {@code Elected}.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
public final class LeadershipEventPublisher implements ApplicationListener<ContextClosedEvent> {
    private static final QueuedLog LOG = QueuedLog.of(LeaderOnly.class);

    private final ApplicationContext context;
    /** The leadership for which {@code Elected} has been published and {@code Revoked} has not. */
    private final AtomicReference<@Nullable Lead> announced = new AtomicReference<>();

    private volatile @Nullable Thread callbackThread;
    private volatile boolean closing;

    public LeadershipEventPublisher(ApplicationContext context) {
        this.context = context;
    }

    public void publishElected(Lead lead) {
        callbackThread = Thread.currentThread();
        announced.set(lead);
        context.publishEvent(new LeadershipEvent.Elected(lead));
    }

    public void publishRevoked(Lead lead, RevokeReason reason) {
        if (announced.compareAndSet(lead, null)) {
            try {
                context.publishEvent(new LeadershipEvent.Revoked(lead, reason));
            } catch (Throwable e) {
                LOG.error(
                        "a listener of LeadershipEvent.Revoked has failed, so later listeners may not have been called,"
                                + " and the work that they stop may still run. Put such work in a @LeaderOnly component."
                                + " Cause: {}",
                        e.toString());
                throw e;
            }
        }
    }

    public void publishLeaderChanged(Leadership now) {
        context.publishEvent(new LeadershipEvent.LeaderChanged(now));
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        closing |= event.getApplicationContext() == context;
    }

    /**
     * Called when the election has stopped, to handle one special case: an event listener is closing the application
     * context. The election's {@code onRevoked} callback needs the thread on which that listener runs, so it would run
     * only after all beans have been destroyed. In that case this method publishes the {@code Revoked} event itself.
     */
    void onElectionStopped() {
        Lead lead = announced.get();
        if (closing && lead != null && Thread.currentThread() == callbackThread) {
            publishRevoked(lead, RevokeReason.CLOSED);
        }
    }
}
