package dev.regente.election.spring.internal.node;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.ElectionStartException;
import dev.regente.election.LeaderElection;
import dev.regente.election.Safety;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the election with the application, and stops it late in the shutdown. Leadership is thus transferred only
 * after requests and jobs, which may use its token, have ended. A stopped context may start again; closing the context
 * closes the election permanently.
 */
public final class ElectionLifecycle implements SmartLifecycle {
    /**
     * The lifecycle phase of the election. It makes the election start before the web server, whose phases begin 2048
     * below the default, and stop after the web server.
     */
    public static final int PHASE = DEFAULT_PHASE - 4096;

    private final LeaderElection election;
    private final LeadershipEventPublisher events;
    private volatile boolean running;

    /** Creates the lifecycle of an election, or of a mock that replaces it in a test. */
    public ElectionLifecycle(LeaderElection election, LeadershipEventPublisher events) {
        this.events = events;
        this.election = election;
    }

    @Override
    public void start() {
        try {
            if (election instanceof Election real) {
                real.start();
            }
            running = true;
        } catch (ElectionStartException e) {
            throw new IllegalStateException("the election could not start: " + e.getMessage(), e);
        }
    }

    /** Keeps this node from being elected from now on. A leadership that it holds goes on. */
    void withdrawCandidacy(String reason) {
        // config() returns null if the election is a mock.
        if (running
                && election instanceof Election real
                && real.config() != null
                && real.config().safety() != Safety.CLASSIC) {
            real.control().request(new ElectionRequest.Eligible(false, reason));
        }
    }

    @Override
    public void stop() {
        running = false;
        if (election instanceof Election real) {
            real.stop();
            events.onElectionStopped();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
