package dev.regente.election.runtime;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.loop.EventLoop;
import dev.regente.election.loop.LastingThread;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.RegisterRow;
import dev.regente.election.register.Membership;
import dev.regente.election.register.RegisterException;
import dev.regente.election.tcp.Address;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the requests of kernels to the register, on a thread of its own: a database may need long, or a pool may have no free
 * connection. Requests that were queued meanwhile share a connection. From time to time it gives a sign of life and reads who else is a
 * candidate.
 */
final class RegisterThread {
    private static final Logger LOG = LoggerFactory.getLogger(RegisterThread.class);

    /** Further requests are dropped: the kernels send them again. */
    private static final int MAX_QUEUED = 100_000;

    private static final long ONE_SECOND_NANOS = 1_000_000_000L;

    private static final Request END = new Request("", null, row -> {});

    /** A request of a kernel. Without a change it ends the thread. */
    private record Request(String election, @Nullable ChangeRow change, Consumer<@Nullable RegisterRow> onAnswer) {
        boolean isEnd() {
            return change == null;
        }

        /** Whether a later request makes this one needless: a read, or the same write. */
        boolean isReplacedBy(Request later) {
            return !later.isEnd()
                    && election.equals(later.election)
                    && (change.next() == null
                            || (change.next().equals(later.change.next())
                                    && change.expected().equals(later.change.expected())));
        }
    }

    private final Membership membership;
    private final EventLoop loop;
    private final Consumer<Map<NodeId, Address>> onCandidates;
    private final LastingThread thread;
    private final LinkedBlockingQueue<Request> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private Supplier<Address> ownAddress;
    private volatile boolean abandoned;
    private volatile boolean started;
    /** Why the database could not be used the last time; null if it could. */
    private volatile @Nullable String failure;
    /** Why elections have no row. The others go on. */
    private final Map<String, String> refused = new ConcurrentHashMap<>();
    /** Since when the database has owed a good answer; null if it owes none. */
    private volatile @Nullable Long waitingSinceNanos;

    private long signDueNanos;

    /** @param onCandidates gets the addresses of the other candidates, on the loop */
    RegisterThread(String name, Membership membership, EventLoop loop, Consumer<Map<NodeId, Address>> onCandidates) {
        this.membership = membership;
        this.loop = loop;
        this.onCandidates = onCandidates;
        this.thread = new LastingThread(name, this::next, this::failed);
    }

    /** @param newOwnAddress returns where this node listens for the other candidates; may block */
    void start(Supplier<Address> newOwnAddress) {
        ownAddress = newOwnAddress;
        signDueNanos = NanoClock.nanos();
        started = true;
        thread.start();
    }

    /**
     * Queues a request.
     *
     * @param onAnswer called on the loop with the row after the request, or with null if the register could not answer
     */
    void request(String election, ChangeRow change, Consumer<@Nullable RegisterRow> onAnswer) {
        queue.offer(new Request(election, change, onAnswer));
    }

    /** Says for how long the database has not answered, or has failed, and why; null if it works. Thread-safe. */
    @Nullable
    String problem() {
        Long since = waitingSinceNanos;
        String reason = failure;
        long seconds = since == null ? 0 : (NanoClock.nanos() - since) / ONE_SECOND_NANOS;
        if (reason != null) {
            return "the database has failed" + (seconds == 0 ? "" : " for " + seconds + " s") + ": " + reason;
        }
        return seconds == 0 ? null : "the database, or its connection pool, has not answered for " + seconds + " s";
    }

    /** Says why one election cannot use the database, or what is wrong for all; null if it works. Thread-safe. */
    @Nullable
    String problem(String election) {
        String reason = refused.get(election);
        return reason == null ? problem() : reason;
    }

    /** Says why this node only follows; null if it is a candidate. Thread-safe. */
    @Nullable
    String obstacle() {
        return membership.obstacle();
    }

    boolean hasPort() {
        return membership.hasPort();
    }

    private void begin() {
        if (waitingSinceNanos == null) {
            waitingSinceNanos = NanoClock.nanos();
        }
    }

    private void succeeded() {
        failure = null;
        waitingSinceNanos = null;
    }

    /** Ends the thread after all queued requests. */
    void stop() {
        if (!queue.offer(END)) {
            abandon();
        }
    }

    /** Ends the thread after the present request, and drops the queued ones. May be called more than once. */
    void abandon() {
        abandoned = true;
        queue.clear();
        queue.offer(END);
    }

    /** Waits for the thread to end. Returns false if it still runs after {@code millis}. */
    boolean awaitStop(long millis) throws InterruptedException {
        return !started || thread.awaitEnd(millis);
    }

    private boolean next() throws InterruptedException, RegisterException {
        if (!abandoned && NanoClock.nanos() - signDueNanos >= 0) {
            signDueNanos = NanoClock.nanos() + membership.interval().toNanos();
            sign();
        }
        Request first = queue.poll(Math.max(0, signDueNanos - NanoClock.nanos()), TimeUnit.NANOSECONDS);
        boolean lasts = !abandoned && (first == null || carryOut(first));
        if (!lasts) {
            membership.leave();
        }
        return lasts;
    }

    private void sign() throws RegisterException {
        begin();
        try {
            Map<NodeId, Address> others = membership.sign(ownAddress);
            loop.execute(() -> onCandidates.accept(others));
            succeeded();
        } catch (SQLException e) {
            failed(e);
        }
    }

    /** Carries out a request and all that are queued when there is a connection for it. Returns false at the end. */
    private boolean carryOut(Request first) {
        List<Request> batch = new ArrayList<>(List.of(first));
        try {
            if (!first.isEnd()) {
                begin();
                membership.call(connection -> {
                    queue.drainTo(batch);
                    carryOut(connection, batch);
                    return null;
                });
                succeeded();
            }
        } catch (SQLException | RuntimeException e) {
            failed(e);
            // whether the present request has changed the row is unknown
            batch.forEach(request -> answer(request, null));
        }
        return batch.stream().noneMatch(Request::isEnd);
    }

    private void carryOut(Connection connection, List<Request> batch) throws SQLException {
        for (int i = 0; i < batch.size() && !abandoned; i++) {
            Request request = batch.get(i);
            boolean isNeeded = !request.isEnd()
                    && batch.subList(i + 1, batch.size()).stream().noneMatch(request::isReplacedBy);
            if (isNeeded) {
                answer(request, change(connection, request));
            }
        }
    }

    private @Nullable RegisterRow change(Connection connection, Request request) throws SQLException {
        try {
            RegisterRow row = membership.change(connection, request.election(), request.change());
            refused.remove(request.election());
            return row;
        } catch (RegisterException e) {
            if (refused.put(request.election(), e.getMessage()) == null) {
                LOG.error("nobody can lead in '{}': {}", request.election(), e.getMessage());
            }
            return null;
        }
    }

    private void answer(Request request, @Nullable RegisterRow row) {
        loop.execute(() -> request.onAnswer().accept(row));
    }

    private void failed(Throwable e) {
        if (e instanceof InterruptedException) {
            LOG.warn("the thread for the database was interrupted, and goes on");
        } else if (e instanceof SQLException || e instanceof RuntimeException) {
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        } else {
            loop.report(e);
            abandoned = true;
        }
    }
}
