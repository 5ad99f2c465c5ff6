package dev.regente.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.election.LeaderTask;
import dev.regente.election.NotLeaderException;
import dev.regente.election.RevokeReason;
import dev.regente.election.testing.FakeElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Drives {@link FakeElection}, which refuses no transfer. */
final class FakeTaskHost implements TaskHost {
    private final FakeElection election = FakeElection.withoutLeader();
    private final List<CompletableFuture<Void>> calls = new ArrayList<>();
    private long token;

    @Override
    public void open(LeaderTask task, Runnable onTransfer) {
        election.whileLeader(task).onRevoked((lead, reason) -> {
            if (reason == RevokeReason.HANDED_OFF) {
                onTransfer.run();
            }
        });
    }

    @Override
    public void elect() {
        election.lead(++token);
    }

    @Override
    public boolean leads() {
        return election.isLeader();
    }

    @Override
    public void apply(Cause cause) {
        switch (cause) {
            case TRANSFER, REFUSED_TRANSFER, PREEMPTION -> stopInBackground(RevokeReason.HANDED_OFF);
            case STEP_DOWN, STEP_DOWN_BY_TASK -> stopInBackground(RevokeReason.STEPPED_DOWN);
            case CLOSE -> stopInBackground(RevokeReason.CLOSED);
            case LOST_LEASE -> election.loseLeader();
            case PROCESS_PAUSE -> election.loseLeadAfter(1);
            case NEW_TOKEN -> elect();
            case LIMIT, TASK_FAILS -> {}
        }
    }

    private void stopInBackground(RevokeReason reason) {
        Runnable stop = () -> {
            try {
                election.stopGracefully(reason, Duration.ofMinutes(10));
            } catch (AssertionError | InterruptedException e) {
                assertThat(e.getCause()).isInstanceOfAny(LinkageError.class, NotLeaderException.class);
            }
        };
        calls.add(CompletableFuture.runAsync(stop, call -> new Thread(call).start()));
    }

    @Override
    public boolean hasAnswered() {
        return calls.stream().allMatch(call -> call.isDone() && call.join() == null);
    }
}
