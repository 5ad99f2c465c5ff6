package dev.regente.kit;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.LeaderElection;
import dev.regente.election.Leadership;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionAsk;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.sim.core.Program.Routed;
import dev.regente.sim.election.ElectionProgram;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LeaderElection} of one simulated process. As in production, its answers change at the moment at which the
 * election's kernel publishes a notice, while the callbacks are queued and run later.
 */
final class SimulatedElection implements LeaderElection {
    private static final Leadership NO_LEADER = new Leadership(Optional.empty(), 0, false, false, Instant.EPOCH);
    private static final long NO_END_NANOS = Long.MAX_VALUE / 4;

    /** Asks the process to run its next queued callback. */
    record Callback(String name) implements Ask {
        @Override
        public String toString() {
            return name;
        }
    }

    /** One leadership of this process. Once it was seen to be over, it stays over. */
    private final class Lease {
        private final Leadership leadership;
        private final Lead lead;
        private long untilNanos;
        private boolean isOver;

        Lease(long token, long untilNanos, long nowNanos) {
            this.leadership = new Leadership(Optional.of(self), token, true, false, toInstant(nowNanos));
            this.lead = Lead.lasting(token, () -> remaining(clock.getAsLong()));
            this.untilNanos = untilNanos;
        }

        Duration remaining(long nowNanos) {
            long left = untilNanos - nowNanos;
            isOver |= left <= 0;
            return Duration.ofNanos(isOver ? 0 : left);
        }
    }

    private final NodeId self;
    private final LongSupplier clock;
    private final List<Consumer<Lead>> elected = new ArrayList<>();
    private final List<BiConsumer<Lead, RevokeReason>> revoked = new ArrayList<>();
    private final List<Consumer<Leadership>> leaderChanged = new ArrayList<>();
    private final Deque<Runnable> queuedCallbacks = new ArrayDeque<>();
    private Leadership known = NO_LEADER;
    private @Nullable Lease lease;

    SimulatedElection(NodeId self, LongSupplier clock) {
        this.self = self;
        this.clock = clock;
    }

    void onElected(Consumer<Lead> callback) {
        elected.add(callback);
    }

    void onRevoked(BiConsumer<Lead, RevokeReason> callback) {
        revoked.add(callback);
    }

    void onLeaderChanged(Consumer<Leadership> callback) {
        leaderChanged.add(callback);
    }

    /** Applies a notice of the election's kernel, and returns the requests that follow from it. */
    List<Routed> onNotice(Notice notice, long nowNanos) {
        if (notice instanceof ElectionNotice.LeadUntil it) {
            Lease current = findOrBeginLease(it.token(), it.untilNanos(), nowNanos);
            current.untilNanos = it.untilNanos();
            if (current.isOver && it.untilNanos() - nowNanos > 0) {
                return List.of(new Routed(ElectionProgram.PART, new ElectionAsk.Expired(it.token())));
            }
        } else if (notice instanceof ElectionNotice.Elected it) {
            // An algorithm without leases publishes no end.
            Lead lead = findOrBeginLease(it.token(), nowNanos + NO_END_NANOS, nowNanos).lead;
            return queue("onElected", elected, callback -> callback.accept(lead));
        } else if (notice instanceof ElectionNotice.Revoked it && lease != null) {
            Lease ended = lease;
            ended.isOver = true;
            lease = null;
            RevokeReason reason = RevokeReason.valueOf(it.reason().name());
            return queue("onRevoked", revoked, callback -> callback.accept(ended.lead, reason));
        } else if (notice instanceof ElectionNotice.LeaderChanged it) {
            Leadership now = new Leadership(
                    Optional.ofNullable(it.leader()),
                    it.term(),
                    self.equals(it.leader()),
                    it.hearsay(),
                    toInstant(nowNanos));
            known = now;
            return queue("onLeaderChanged", leaderChanged, callback -> callback.accept(now));
        }
        return List.of();
    }

    private Lease findOrBeginLease(long token, long untilNanos, long nowNanos) {
        if (lease == null || lease.leadership.term() != token) {
            lease = new Lease(token, untilNanos, nowNanos);
        }
        return lease;
    }

    private <C> List<Routed> queue(String name, List<C> callbacks, Consumer<C> call) {
        List<Routed> requests = new ArrayList<>();
        for (C callback : callbacks) {
            queuedCallbacks.add(() -> call.accept(callback));
            requests.add(new Routed(SimulatedCluster.SERVER, new Callback(name)));
        }
        return requests;
    }

    void runNextCallback() {
        queuedCallbacks.remove().run();
    }

    private static Instant toInstant(long nanos) {
        return Instant.EPOCH.plusNanos(nanos);
    }

    private Optional<Lease> findValidLease() {
        long now = clock.getAsLong(); // refuses a call from another thread, also on a follower
        return Optional.ofNullable(lease)
                .filter(current -> !current.remaining(now).isZero());
    }

    @Override
    public boolean isLeader() {
        return findValidLease().isPresent();
    }

    @Override
    public Optional<Lead> lead() {
        return findValidLease().map(current -> current.lead);
    }

    @Override
    public Leadership leadership() {
        return findValidLease().map(current -> current.leadership).orElse(known.self() ? NO_LEADER : known);
    }

    @Override
    public <X extends Exception> void runIfLeader(Election.LeaderWork<X> work) throws X {
        if (!tryAsLeader(work)) {
            throw new NotLeaderException(self + " is not the leader");
        }
    }

    @Override
    public Leadership awaitLeader(Duration atMost) {
        Leadership now = leadership();
        if (now.leader().isEmpty() && atMost.compareTo(Duration.ZERO) > 0) {
            throw new SimulationThread.Refusal("awaitLeader would block, because " + self + " knows no leader");
        }
        return now;
    }
}
