package dev.regente.sales.log;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionEvent;
import dev.regente.election.ElectionRequest;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.observe.QueuedLog;
import dev.regente.sales.database.SharedDatabase;
import dev.regente.sales.domain.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * A {@link SalesLog} that is stored in a database that all nodes share, instead of being replicated. One thread writes
 * the commands. All commands that are waiting go into one transaction, which commits only if this node's fencing token
 * is still the highest. A command is acknowledged when its transaction has committed.
 */
public final class SharedLog extends AbstractSalesLog {
    private static final QueuedLog LOG = QueuedLog.of(SharedLog.class).onAllThreads();
    private static final int MAX_WAITING = 10_000;
    private static final int MAX_PER_TRANSACTION = 256;
    private static final long POLL_MILLIS = 200;

    /**
     * How many times in a row the database may refuse this node's fencing token before the node asks the election for a
     * token that is higher than the database's. After so many refusals, the database's token is assumed to be left over
     * from before the nodes' election data was reset.
     */
    private static final int MAX_REFUSALS = 5;

    private record PendingCommand(Value.Bytes payload, CompletableFuture<Decision> answer) {}

    private final SharedDatabase database;
    private final BlockingQueue<PendingCommand> queue = new ArrayBlockingQueue<>(MAX_WAITING);
    private final Thread writer;
    private volatile Optional<SharedDatabaseMonitor> watch = Optional.empty();
    /** The token that the election gave to this node; 0 for none. */
    private volatile long electedToken;
    /** The token under which the database accepts writes from this node; 0 for none. */
    private volatile long registeredToken;

    private volatile boolean ended;
    private String lastRefusal = "";
    private int refusals;

    /** Creates a log that is stored in the given database. It accepts no commands until this node is elected. */
    public SharedLog(ElectionConfig config, SharedDatabase database, NodeStatusListener listener) {
        super(config, listener);
        this.database = database;
        this.writer = DaemonThreads.newDaemon("regente-" + self + "-writer", this::writeCommandsUntilClosed);
    }

    @Override
    public void connectToElection(Election running) {
        super.connectToElection(running);
        writer.start();
    }

    /** Starts the periodic health check of the database. */
    @Override
    public void onElectionStarted() {
        SharedDatabaseMonitor started =
                new SharedDatabaseMonitor(self, database::probeForWriteProblem, database::abortWrite, election());
        watch = Optional.of(started);
        started.start();
    }

    @Override
    public void onElectionEvent(ElectionEvent event) {
        super.onElectionEvent(event);
        if (event.kind() == ElectionEvent.Kind.ELECTED) {
            electedToken = event.term();
        } else if (event.kind() == ElectionEvent.Kind.REVOKED && electedToken == event.term()) {
            electedToken = 0;
        }
    }

    // ---- callers

    @Override
    public CompletionStage<Decision> submit(Value.Bytes payload) {
        CompletableFuture<Decision> answer = new CompletableFuture<>();
        if (!isServing()) {
            answer.completeExceptionally(SalesLogException.leadershipMoving("this node is not the coordinator"));
        } else if (!queue.offer(new PendingCommand(payload, answer))) {
            answer.completeExceptionally(SalesLogException.notDone("too many requests are already waiting"));
        }
        return answer;
    }

    /** Completes at once, because every read of the shared database sees all earlier commits. */
    @Override
    public CompletionStage<?> confirmRead() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    long servingToken() {
        long token = electedToken;
        return token != 0 && registeredToken == token && unhealthyReason().isEmpty() ? token : 0;
    }

    @Override
    public Optional<String> unhealthyReason() {
        return watch.flatMap(SharedDatabaseMonitor::unavailableReason);
    }

    @Override
    OptionalLong ageMillis() {
        return watch.map(SharedDatabaseMonitor::ageMillis).orElse(OptionalLong.of(0));
    }

    /** Returns the database's last index, which is the same for all nodes. */
    @Override
    OptionalLong lastIndex(NodeId node) {
        return OptionalLong.of(database.appliedIndex());
    }

    // ---- the writer

    private void writeCommandsUntilClosed() {
        List<PendingCommand> batch = new ArrayList<>();
        while (!ended) {
            try {
                registerTokenIfElected();
                PendingCommand first = queue.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    queue.drainTo(batch, MAX_PER_TRANSACTION - 1);
                    writeBatch(batch);
                    batch.clear();
                }
            } catch (InterruptedException e) {
                LOG.debug("Ignoring an interrupt of the thread that writes to the shared database");
            }
        }
        queue.drainTo(batch);
        failBatch(batch, SalesLogException.notDone("the node is shutting down"));
    }

    private void registerTokenIfElected() {
        long token = electedToken;
        if (token == 0 || token == registeredToken || unhealthyReason().isPresent()) {
            return;
        }
        try {
            database.registerToken(token);
            registeredToken = token;
            refusals = 0;
            lastRefusal = "";
            listener.onServingStarted(token, database.appliedIndex());
        } catch (SharedDatabase.WriteFailedException e) {
            String refusal = token + ": " + e.getMessage();
            if (!refusal.equals(lastRefusal)) {
                lastRefusal = refusal;
                LOG.warn(
                        "{} was elected, but accepts no sales until it can register its fencing token {} in the"
                                + " shared database. It keeps retrying. Reason: {}",
                        self,
                        token,
                        e.getMessage());
            }
            refusals = e.isStaleToken() ? refusals + 1 : 0;
            if (refusals >= MAX_REFUSALS) {
                // After a reset the nodes count tokens from 1 again, but the database still has the old, higher token.
                refusals = 0;
                election().control().request(new ElectionRequest.TermFloor(e.newerToken()));
            }
        }
    }

    private void writeBatch(List<PendingCommand> batch) {
        long token = servingToken();
        if (token == 0) {
            failBatch(batch, SalesLogException.leadershipMoving("this node is not the coordinator"));
            return;
        }
        try {
            var decisions = database.apply(
                    token, batch.stream().map(PendingCommand::payload).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).answer().complete(decisions.get(i));
            }
        } catch (SharedDatabase.WriteFailedException e) {
            failBatch(
                    batch,
                    e.isCertainlyNotCommitted()
                            ? SalesLogException.notDone(e.getMessage())
                            : SalesLogException.unknownOutcome(e.getMessage()));
            if (e.isStaleToken()) {
                registeredToken = 0;
                electedToken = 0;
            }
        }
    }

    private static void failBatch(List<PendingCommand> batch, SalesLogException reason) {
        batch.forEach(waiting -> waiting.answer().completeExceptionally(reason));
    }

    @Override
    public void close() {
        watch.ifPresent(SharedDatabaseMonitor::close);
        ended = true;
        DaemonThreads.awaitEnd(writer);
    }
}
