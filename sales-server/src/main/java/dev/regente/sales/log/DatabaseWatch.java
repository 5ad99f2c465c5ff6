package dev.regente.sales.log;

import dev.regente.election.Election;
import dev.regente.election.ElectionRequest;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.observe.QueuedLog;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Checks once a second whether this node reaches the shared database. A node that does not reports that it cannot lead,
 * and if it is the coordinator it hands the lead to another that can. While no other node can, it keeps the lead: the
 * lead then does not circulate among nodes that cannot write either, and the coordinator continues as soon as the
 * database answers.
 *
 * <p>Runs on a thread of its own. Safety does not depend on it: the fencing token decides who may write.
 */
final class DatabaseWatch implements AutoCloseable {
    private static final QueuedLog LOG = QueuedLog.of(DatabaseWatch.class).onAllThreads();
    private static final long CHECK_MILLIS = 1_000;
    /** Failed checks in a row before this node reports that it cannot lead: one is tolerated. */
    private static final int FAILURES_BEFORE_REPORT = 2;
    /** Failed checks in a row before a hand-off: other nodes without the database have time to notice that, too. */
    private static final int FAILURES_BEFORE_HAND_OFF = 3;
    /** The longest pause between two attempts to hand off, in checks; pauses double up to this. */
    private static final int MAX_PAUSE = 8;

    private final NodeId self;
    private final Supplier<Optional<String>> check;
    private final Runnable onLost;
    private final Election election;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private volatile Optional<String> trouble = Optional.empty();
    private volatile long answeredNanos = System.nanoTime();
    private int failures;
    private int nextHandOffAt;
    private int handOffPause;

    /**
     * Creates a watch; {@link #start} starts it.
     *
     * @param check returns why the database cannot be written to, or empty; may block for a few seconds
     * @param onLost called when this node is found not to reach the database
     */
    DatabaseWatch(NodeId self, Supplier<Optional<String>> check, Runnable onLost, Election election) {
        this.self = self;
        this.check = check;
        this.onLost = onLost;
        this.election = election;
        this.thread = Threads.daemon("regente-" + self + "-database", this::run);
    }

    void start() {
        thread.start();
    }

    /** Why this node does not reach the database; empty if it does. */
    Optional<String> trouble() {
        return trouble;
    }

    /** How long ago the database last answered; 0 while all is well. */
    OptionalLong ageMillis() {
        return OptionalLong.of(trouble.isEmpty() ? 0 : (System.nanoTime() - answeredNanos) / 1_000_000);
    }

    private void run() {
        try {
            Runnable check = Threads.repeatable(this::runCheck);
            while (!closed.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                check.run();
            }
        } catch (InterruptedException e) {
            LOG.warn("{} looks after its database no more: it was interrupted", self);
        }
    }

    void runCheck() {
        Optional<String> failure = check.get();
        if (failure.isEmpty()) {
            reached();
        } else {
            failures++;
            if (failures >= FAILURES_BEFORE_REPORT) {
                lost(failure.get());
            }
        }
    }

    private void reached() {
        answeredNanos = System.nanoTime();
        failures = 0;
        if (trouble.isPresent()) {
            trouble = Optional.empty();
            election.control().request(new ElectionRequest.Eligible(true, ""));
            LOG.info("{} reaches the shared database again", self);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is reported as an event
    private void lost(String reason) {
        boolean isNew = trouble.isEmpty();
        trouble = Optional.of(reason);
        if (isNew) {
            LOG.warn("{} can neither lead nor answer questions: {}", self, reason);
            nextHandOffAt = FAILURES_BEFORE_HAND_OFF;
            handOffPause = 1;
            election.control().request(new ElectionRequest.Eligible(false, "it does not reach the shared database"));
            onLost.run();
        }
        if (failures >= nextHandOffAt
                && election.leadership().leader().filter(self::equals).isPresent()) {
            election.handOff(0);
            nextHandOffAt = failures + handOffPause;
            handOffPause = Math.min(MAX_PAUSE, 2 * handOffPause);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Threads.awaitEnd(thread);
    }
}
