package dev.regente.election.testing;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.NotLeaderException;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * An election for tests, of node 1, which leads, follows and loses the leadership when the test says so. It opens no port, starts
 * no thread and never waits.
 *
 * <pre>{@code
 * FakeElection election = FakeElection.leading();       // with the token 7
 * Billing billing = new Billing(election, guard);
 * billing.tick();
 * election.follow(2);                                   // node 2 leads now
 * billing.tick();
 * }</pre>
 *
 * <p>Thread-safe. It has no callbacks: the test itself calls what {@code onElected} and {@code onRevoked} would do.
 */
public final class FakeElection implements LeaderElection {
    /** The token of {@link #leading()}. */
    public static final long TOKEN = 7;

    private static final NodeId SELF = NodeId.of(1);
    private static final int NO_LIMIT = -1;

    private Leadership leadership = nobody();
    private Lead lead;
    /** How many more times this node answers that it leads; below zero without limit. */
    private int questionsLeft = NO_LIMIT;

    private Optional<Duration> clockOffset = Optional.empty();

    private FakeElection() {}

    /** Creates an election in which this node leads, with the token 7. */
    public static FakeElection leading() {
        return new FakeElection().lead(TOKEN);
    }

    /** Creates an election in which node 2 leads. */
    public static FakeElection following() {
        return new FakeElection().follow(2);
    }

    /** Creates an election without a leader. */
    public static FakeElection withoutLeader() {
        return new FakeElection();
    }

    /**
     * Makes this node the leader.
     *
     * @param token larger than every earlier one, as in a real election
     */
    public synchronized FakeElection lead(long token) {
        if (token <= leadership.term()) {
            throw new IllegalArgumentException(
                    "the token of a new lead is larger than " + leadership.term() + ", not " + token);
        }
        lead = Lead.of(token, () -> leads(token));
        leadership = new Leadership(Optional.of(SELF), token, true, false, Instant.now());
        questionsLeft = NO_LIMIT;
        return this;
    }

    /** Makes another node the leader, under the next token. */
    public synchronized FakeElection follow(int leader) {
        if (leader == SELF.number()) {
            throw new IllegalArgumentException("this node is node 1: use lead(token)");
        }
        lead = null;
        leadership = new Leadership(Optional.of(NodeId.of(leader)), leadership.term() + 1, false, false, Instant.now());
        return this;
    }

    /** Leaves the cluster without a leader. */
    public synchronized FakeElection loseLeader() {
        lead = null;
        leadership = new Leadership(Optional.empty(), leadership.term(), false, false, Instant.now());
        return this;
    }

    /**
     * Ends the leadership of this node after the code under test has checked this many more times whether it leads: for code
     * that checks once and acts later. Every check counts, {@link Lead#isValid} too.
     */
    public synchronized FakeElection loseLeadAfter(int questions) {
        questionsLeft = questions;
        return this;
    }

    /** Makes the cluster say that the wall clock of this node is ahead by this much; negative if it is behind. */
    public synchronized FakeElection clockAhead(Duration offset) {
        clockOffset = Optional.of(offset);
        return this;
    }

    private static Leadership nobody() {
        return new Leadership(Optional.empty(), 0, false, false, Instant.EPOCH);
    }

    private synchronized boolean leads(long token) {
        return lead != null && lead.token() == token && isLeader();
    }

    @Override
    public synchronized boolean isLeader() {
        if (lead != null && questionsLeft == 0) {
            loseLeader();
        } else if (lead != null && questionsLeft > 0) {
            questionsLeft--;
        }
        return lead != null;
    }

    @Override
    public synchronized Optional<Lead> lead() {
        return isLeader() ? Optional.of(lead) : Optional.empty();
    }

    @Override
    public synchronized Leadership leadership() {
        isLeader();
        return leadership;
    }

    @Override
    public <X extends Exception> void runIfLeader(Election.LeaderWork<X> work) throws X {
        Lead now = lead().orElseThrow(() -> new NotLeaderException("node 1 does not lead"));
        work.run(now.token());
    }

    /** Returns the current state without waiting, even if there is no leader. */
    @Override
    public Leadership awaitLeader(Duration atMost) {
        return leadership();
    }

    /** Returns what {@link #clockAhead} has set; empty before. */
    @Override
    public synchronized Optional<Duration> clockOffset() {
        return clockOffset;
    }
}
