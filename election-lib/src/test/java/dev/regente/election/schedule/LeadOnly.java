package dev.regente.election.schedule;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A stub election that supports only {@code lead}, {@code isLeader} and {@code clockOffset}. */
public record LeadOnly(Supplier<Optional<Lead>> answer, Optional<Duration> clockOffset) implements LeaderElection {
    public LeadOnly(Supplier<Optional<Lead>> answer) {
        this(answer, Optional.empty());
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
        throw new AssertionError("asked who leads");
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
