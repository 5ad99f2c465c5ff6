package dev.regente.election.spring.internal.node;

import dev.regente.election.Eligibility;
import dev.regente.election.EligibilityCheck;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Decides whether this instance is fit to be a leader. The application must be ready for traffic and not closing, and
 * all its {@link EligibilityCheck} beans must agree. The decision applies to the application's own election, and to those of
 * {@linkplain dev.regente.election.spring.LeaderOnly#group job groups}.
 */
@SuppressWarnings("ReferenceEquality") // Spring's objects are compared by identity
public final class ApplicationEligibility implements ApplicationListener<ContextClosedEvent>, Ordered {
    private static final String CLOSING = "the application is closing";

    private final ApplicationContext context;
    private final ApplicationAvailability availability;
    private final ObjectProvider<EligibilityCheck> checks;
    private volatile @Nullable Eligibility last;
    private long answeredNanos;
    private volatile boolean isClosing;

    public ApplicationEligibility(
            ApplicationContext context, ApplicationAvailability availability, ObjectProvider<EligibilityCheck> checks) {
        this.context = context;
        this.availability = availability;
        this.checks = checks;
    }

    /**
     * Runs the checks, and returns whether this instance may be a leader. An {@link EligibilityCheck} is never called
     * concurrently: if another thread is already running the checks, this call waits and returns that thread's result.
     */
    public Eligibility check() throws Exception {
        long askedNanos = System.nanoTime();
        synchronized (this) {
            if (last == null || answeredNanos - askedNanos <= 0) {
                try {
                    last = runChecks();
                } catch (Exception e) {
                    last = null;
                    throw e;
                }
                answeredNanos = System.nanoTime();
            }
            return last;
        }
    }

    /** Returns whether the last check found this instance eligible. Does not block. */
    public boolean wasEligible() {
        return Eligibility.eligible().equals(last);
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext() == context) {
            isClosing = true;
            // The next check may be a second away, and an election takes less.
            context.getBean(ElectionLifecycle.class).withdrawCandidacy(CLOSING);
        }
    }

    /** Comes before the application's listeners, which may block. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    private Eligibility runChecks() throws Exception {
        if (isClosing) {
            return Eligibility.notEligible(CLOSING);
        } else if (availability.getReadinessState() != ReadinessState.ACCEPTING_TRAFFIC) {
            return Eligibility.notEligible("the application is not ready");
        }
        for (EligibilityCheck check : checks.orderedStream().toList()) {
            Eligibility answer = check.check();
            if (answer.verdict() != Eligibility.Verdict.ELIGIBLE) {
                return answer;
            }
        }
        return Eligibility.eligible();
    }
}
