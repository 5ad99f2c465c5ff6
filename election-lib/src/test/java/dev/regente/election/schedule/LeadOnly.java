package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** A stub election that supports only {@code lead}, {@code isLeader}, {@code clockOffset}, and whether a leader is known. */
public record LeadOnly(Supplier<Optional<Lead>> answer, Optional<Duration> clockOffset, boolean knowsLeader)
        implements LeaderElection {
    public LeadOnly(Supplier<Optional<Lead>> answer) {
        this(answer, Optional.empty(), true);
    }

    @Override
    public Optional<Lead> lead() {
        return answer.get();
    }

    @Override
    public boolean isLeader() {
        return lead().isPresent();
    }

    @Override
    public Leadership leadership() {
        return new Leadership(
                Optional.of(NodeId.of(1)).filter(any -> knowsLeader), 1, isLeader(), false, Instant.EPOCH);
    }

    @Override
    public <X extends Exception> void runIfLeader(Election.LeaderWork<X> work) {
        throw new AssertionError("asked to run something");
    }

    @Override
    public Leadership awaitLeader(Duration atMost) {
        throw new AssertionError("asked to wait");
    }
}
