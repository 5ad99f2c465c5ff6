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
 * Checks once a second whether this node can write to the shared database. If not, the node becomes ineligible for
 * leadership, and a {@linkplain SalesLog coordinator} transfers leadership to an eligible node. If no other node is
 * eligible, the coordinator keeps its leadership. That avoids pointless failovers, and lets the coordinator continue as
 * soon as the database is back.
 *
 * <p>The checks run on a dedicated thread. Safety does not depend on them, because the database itself rejects writes
 * that carry an outdated fencing token.
 */
final class SharedDatabaseMonitor implements AutoCloseable {
    private static final QueuedLog LOG =
            QueuedLog.of(SharedDatabaseMonitor.class).onAllThreads();
    private static final long CHECK_MILLIS = 1_000;
    /** The number of consecutive failed checks after which this node becomes ineligible. */
    private static final int FAILURES_BEFORE_REPORT = 2;
    /**
     * The number of consecutive failed checks after which a coordinator tries to transfer its leadership. It is one
     * more than {@link #FAILURES_BEFORE_REPORT}, so that other nodes that are hit by the same outage have time to
     * become ineligible first.
     */
    private static final int FAILURES_BEFORE_HAND_OFF = 3;
    /** The longest pause between two transfer attempts, counted in checks. The pause doubles up to this limit. */
    private static final int MAX_PAUSE = 8;

    private final NodeId self;
    private final Supplier<Optional<String>> check;
    private final Runnable onLost;
    private final Election election;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    private volatile Optional<String> unavailableReason = Optional.empty();
    private volatile long answeredNanos = System.nanoTime();
    private int failures;
    private int nextHandOffAt;
    private int handOffPause;

    /**
     * Creates a monitor; {@link #start} starts it.
     *
     * @param check returns why the database cannot be written to, or empty if it can; it may block for a few seconds
     * @param onLost called when the database becomes unavailable
     */
    SharedDatabaseMonitor(NodeId self, Supplier<Optional<String>> check, Runnable onLost, Election election) {
        this.self = self;
        this.check = check;
        this.onLost = onLost;
        this.election = election;
        this.thread = DaemonThreads.newDaemon("regente-" + self + "-database", this::checkUntilClosed);
    }

    void start() {
        thread.start();
    }

    /** Returns why the database is unavailable; empty if it is available. */
    Optional<String> unavailableReason() {
        return unavailableReason;
    }

    /** Returns how long ago the database last answered; 0 while it is available. */
    OptionalLong ageMillis() {
        return OptionalLong.of(unavailableReason.isEmpty() ? 0 : (System.nanoTime() - answeredNanos) / 1_000_000);
    }

    private void checkUntilClosed() {
        try {
            Runnable check = DaemonThreads.withFailureReporting(this::runCheck);
            while (!closed.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                check.run();
            }
        } catch (InterruptedException e) {
            LOG.warn(
                    "{} stopped checking the shared database because its thread was interrupted. Restart the node",
                    self);
        }
    }

    void runCheck() {
        Optional<String> failure = check.get();
        if (failure.isEmpty()) {
            onAvailable();
        } else {
            failures++;
            if (failures >= FAILURES_BEFORE_REPORT) {
                onUnavailable(failure.get());
            }
        }
    }

    private void onAvailable() {
        answeredNanos = System.nanoTime();
        failures = 0;
        if (unavailableReason.isPresent()) {
            unavailableReason = Optional.empty();
            election.control().request(new ElectionRequest.Eligible(true, ""));
            LOG.info("{} can reach the shared database again", self);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is reported as an event
    private void onUnavailable(String reason) {
        boolean isNew = unavailableReason.isEmpty();
        unavailableReason = Optional.of(reason);
        if (isNew) {
            LOG.warn("{} cannot coordinate or answer queries until the shared database is back: {}", self, reason);
            nextHandOffAt = FAILURES_BEFORE_HAND_OFF;
            handOffPause = 1;
            election.control().request(new ElectionRequest.Eligible(false, "it cannot reach the shared database"));
            onLost.run();
        }
        if (failures >= nextHandOffAt
                && election.leadership().leader().filter(self::equals).isPresent()) {
            election.handOff();
            nextHandOffAt = failures + handOffPause;
            handOffPause = Math.min(MAX_PAUSE, 2 * handOffPause);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        DaemonThreads.awaitEnd(thread);
    }
}
