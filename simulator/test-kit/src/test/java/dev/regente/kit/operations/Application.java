package dev.regente.kit.operations;

import dev.regente.election.Election;
import dev.regente.election.ElectionMetrics;
import dev.regente.election.HandOffResult;
import dev.regente.election.Lead;
import dev.regente.election.Leadership;
import dev.regente.election.RevokeReason;
import dev.regente.election.Service;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.Health;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The user of one {@link Election} object. It checks the order of its callbacks and tasks. */
final class Application implements ElectionMetrics {
    private static final String IN_ORDER = "callbacks and tasks come in order";

    final String name;
    /** Null while the election is being built. */
    volatile Election election;

    final Machine machine;
    private final Cluster cluster;
    private final Judge judge;
    private volatile Lead elected;
    private volatile Lead revoked;
    private volatile Lead working;
    private volatile Leadership told;
    private volatile boolean isClosed;
    private volatile int number;

    Application(Machine machine, String name, Cluster cluster) {
        this.machine = machine;
        this.name = name;
        this.number = machine.id;
        this.cluster = cluster;
        this.judge = cluster.judge;
        judge.applications.add(this);
    }

    // --- called by the library

    void onElected(Lead lead) {
        judge.note(this + " is elected with " + lead.token());
        if (elected != null || isClosed || (revoked != null && revoked.token() >= lead.token())) {
            judge.fail(IN_ORDER, this + " got " + lead + " after " + elected + " and " + revoked);
        }
        elected = lead;
        judge.onElected(this, lead);
        Consumer<Application> call = election == null ? null : cluster.callInNextOnElected.getAndSet(null);
        if (call != null) {
            call.accept(this);
        }
    }

    void onRevoked(Lead lead, RevokeReason reason) {
        judge.note(this + " has lost " + lead.token() + ": " + reason);
        judge.count("leaderships", reason);
        if (elected == null || elected.token() != lead.token() || lead.isValid()) {
            judge.fail(IN_ORDER, this + " lost " + lead + " after it got " + elected);
        } else if (reason == RevokeReason.BROKEN || reason == RevokeReason.STORAGE_FAILED) {
            judge.fail("no node fails", this + ": " + reason);
        } else if (lead.equals(working) && (reason == RevokeReason.HANDED_OFF || reason == RevokeReason.STEPPED_DOWN)) {
            judge.fail(IN_ORDER, "the task of " + this + " still runs after " + reason);
        }
        elected = null;
        revoked = lead;
    }

    void onLeaderChanged(Leadership leadership) {
        told = leadership;
        if (isClosed) {
            judge.fail(IN_ORDER, this + " was told " + leadership + " after close()");
        }
    }

    void work(Lead lead) {
        if (working != null || isClosed) {
            judge.fail(IN_ORDER, this + " runs a task for " + lead + " after close(), or beside " + working);
        }
        working = lead;
        try {
            while (!lead.isStopRequested()) {
                Thread.sleep(1000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Time.sleep(lead.token() % 3 * 150); // Some tasks need time to clean up.
        working = null;
    }

    @Override
    public void elected(long token) {
        judge.transfers.onElected(name, number, token);
    }

    @Override
    public void numberAssigned(int assigned) {
        number = assigned;
    }

    /** Blocks the event loop if a pause is due, which stands for a pause of the process. */
    @Override
    public void echo(int peer, long nanos) {
        int millis = machine.nextPauseMillis.getAndSet(0);
        if (millis > 0) {
            judge.count("event loops", "paused");
            Time.sleep(millis);
        }
    }

    // --- called by the operations

    void stepDown(int millis) {
        judge.note(this + " steps down for " + millis + " ms");
        election.stepDown(Duration.ofMillis(millis));
    }

    void handOff() {
        judge.note(this + " hands off");
        expect(0, election::handOff);
    }

    void handOff(Machine target) {
        judge.note(this + " hands off to " + target);
        expect(target.number(), () -> election.handOff(target.number()));
    }

    private void expect(int target, Supplier<CompletableFuture<HandOffResult>> transfer) {
        long tokenBefore = election.lead().map(Lead::token).orElse(0L);
        judge.expect(transfer.get().whenComplete((result, failure) -> {
            if (failure == null) {
                judge.count("transfers", result.done() ? "done" : result.reason());
                if (result.done()) {
                    judge.transfers.checkSuccess(this, target, tokenBefore, result.target());
                }
            } else {
                judge.failWith(failure);
            }
        }));
    }

    void onClosed() {
        isClosed = true;
        judge.applications.remove(this);
    }

    void checkIdle() {
        if (election.isLeader() || working != null || elected != null) {
            judge.fail(IN_ORDER, this + " has stopped, but holds " + elected + " and works for " + working);
        }
    }

    // --- called by the judge

    Optional<Lead> findValidLead() {
        Lead ended = revoked;
        if (ended != null && ended.isValid()) {
            judge.fail("a revoked token stays invalid", this + ": " + ended);
        }
        return election == null ? Optional.empty() : election.lead();
    }

    /** Returns in what this node differs from one that is ready and knows the leader. */
    Optional<String> findDisagreement(Machine leader, long token) {
        boolean leads = leader.equals(machine);
        String problem = null;
        if (!names(election.leadership(), leader, token) || !names(told, leader, token)) {
            problem = "knows " + election.leadership() + ", and was told " + told;
        } else if (!election.leaderService().map(Service::address).equals(Optional.of(leader.service()))) {
            problem = "has the service " + election.leaderService();
        } else if ((elected != null) != leads) {
            problem = "has missed a callback";
        } else if (cluster.settings.has("task") && (working != null) != leads) {
            problem = leads ? "runs no task" : "runs a task";
        }
        return Optional.ofNullable(problem)
                .or(() -> Health.whyNotReady(election))
                .or(election::whyMute)
                .map(found -> this + ": " + found);
    }

    private static boolean names(Leadership known, Machine leader, long token) {
        return known != null && known.term() == token && known.leader().equals(Optional.of(NodeId.of(leader.number())));
    }

    String describeState() {
        return this + ": " + (election == null ? "starts" : election.explain());
    }

    @Override
    public String toString() {
        return machine + (name.isEmpty() ? "" : " in " + name);
    }
}
