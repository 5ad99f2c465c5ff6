package dev.regente.election.runtime;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MalformedMessage;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.lease.LeaseRecord;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.net.Address;
import dev.regente.election.net.ElectionCodec;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.EventLoop;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.PauseHistory;
import dev.regente.election.platform.SupervisedThread;
import dev.regente.election.protocol.ElectionMessage;
import dev.regente.election.protocol.ElectionMessage.ChangeRow;
import dev.regente.election.protocol.ElectionMessage.RowAnswer;
import dev.regente.election.protocol.LeaseRow;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread that talks to the {@linkplain LeaseStore lease store}. It executes the requests of the elections'
 * {@linkplain Kernel kernels}. A dedicated thread is needed because the store or its connection pool may block. All
 * requests that are queued while the thread is busy are executed together as the next batch, writes first.
 *
 * <p>The thread also performs a periodic <i>upkeep</i>: it renews this node's entry in the list of candidates, and
 * reads that list. A slow upkeep pauses to let queued requests through. So a leader still renews its lease in time,
 * even if each answer of the store takes a quarter of the lease.
 */
public final class StoreThread implements LeaseStoreLink {
    private static final Log LOG = Log.of(StoreThread.class);

    /** The capacity of the queue. Further requests are dropped, and the kernels send them again. */
    private static final int MAX_QUEUED = 100_000;

    private static final long ONE_SECOND_NANOS = 1_000_000_000L;
    /** The upkeep yields to queued requests after it has run for an eighth of the lease. */
    private static final int UPKEEP_TURNS_IN_LEASE = 8;
    /**
     * How long to wait for a kernel's next request. A kernel whose renewal was delayed sends the next renewal as soon
     * as it gets the answer.
     */
    private static final long NEXT_REQUEST_MILLIS = 50;

    /** Reads yield to a queued write, or to the upkeep, after they have run for this part of the lease. */
    private static final int READ_TURNS_IN_LEASE = 32;

    private static final String POOL_ADVICE =
            ". If the application has exhausted the connection pool, give the election a pool of its own."
                    + " Behind a pooler such as PgBouncer, also give it its own database entry or user";

    private static final ElectionCodec CODEC = new ElectionCodec();
    private static final Request END = new Request("", null, answer -> {}, 0);

    /**
     * A kernel's request to read or change the row, which is the store's record of an election's leader. A request
     * whose {@code change} is null tells the thread to stop.
     */
    private record Request(String election, @Nullable ChangeRow change, Consumer<byte[]> onAnswer, long queuedNanos) {
        boolean isStopSignal() {
            return change == null;
        }

        boolean isRead() {
            return change != null && change.next() == null;
        }

        /**
         * Returns whether the later request makes this request unnecessary, because this request only reads or both
         * write the same row.
         */
        boolean isReplacedBy(Request later) {
            return !later.isStopSignal()
                    && election.equals(later.election)
                    && (change.next() == null
                            || (change.next().equals(later.change.next())
                                    && change.expected().equals(later.change.expected())));
        }
    }

    /** The time for which a request has waited for its answer. */
    private record Wait(long fromNanos, long toNanos) {
        static final Wait NONE = new Wait(0, 0);

        long nanos() {
            return toNanos - fromNanos;
        }
    }

    private final CandidateRegistration registration;
    private final SupervisedThread thread;
    private final LinkedBlockingDeque<Request> queue = new LinkedBlockingDeque<>(MAX_QUEUED);
    private EventLoop loop;
    /** The pauses of this process, for which the store is not to blame. */
    private volatile PauseHistory pauses = new PauseHistory();

    private Consumer<Map<NodeId, Address>> onCandidates;
    private Supplier<Address> ownAddress;
    private volatile boolean abandoned;
    private volatile boolean started;
    /** Why the store could not be used the last time; null if it could. */
    private volatile @Nullable String failure;
    /**
     * The elections that the store refuses to serve, each with the store's reason. Other elections are not affected.
     */
    private final Map<String, String> refused = new ConcurrentHashMap<>();
    /** Since when this node has been waiting for a successful answer; null if it is not waiting. */
    private volatile @Nullable Long waitingSinceNanos;

    /** When the store last completed a step, of which a slow upkeep has several. */
    private volatile long progressNanos = NanoClock.nanos();

    /** The wait for the last answer, from the start of its batch; none if none was needed since the last upkeep. */
    private volatile Wait lastAnswer = Wait.NONE;

    /** The last request of each election, until its kernel gets the answer. Used on the event loop. */
    private final Map<String, Request> unanswered = new HashMap<>();

    /** The reads that were queued again. Their whole wait counts as the time of their answer. */
    private final Set<Request> postponed = Collections.newSetFromMap(new IdentityHashMap<>());

    private long batchSinceNanos;
    private long upkeepDueNanos;
    /** Since when the upkeep has run without yielding; null while it is not running. */
    private @Nullable Long upkeepSinceNanos;

    private boolean hadRequest;
    private boolean hasEnded;

    /** Creates a thread named {@code name}, and does not start it. */
    public StoreThread(String name, CandidateRegistration registration) {
        this.registration = registration;
        this.thread = new SupervisedThread(name, this::runIteration, this::handleFailure);
        registration.session.yieldTo(this::yieldToRequests);
    }

    @Override
    public MeshConfig addSharedKey(MeshConfig network) {
        return registration.sharedKey().map(network::withKey).orElse(network);
    }

    @Override
    public void start(EventLoop loop, Supplier<Address> ownAddress, Consumer<Map<NodeId, Address>> onCandidates) {
        this.loop = loop;
        this.pauses = loop.pauses();
        this.ownAddress = ownAddress;
        this.onCandidates = onCandidates;
        upkeepDueNanos = NanoClock.nanos();
        started = true;
        thread.start();
    }

    @Override
    public void shareNames(String ownName, Consumer<Map<NodeId, String>> receiver) {
        registration.shareNames(ownName, receiver);
    }

    @Override
    public void send(String election, byte[] message, Consumer<byte[]> onAnswer) {
        try {
            ChangeRow change = (ChangeRow) CODEC.decode(message).body();
            Request request = new Request(election, change, onAnswer, NanoClock.nanos());
            Request last = unanswered.get(election);
            // When a kernel gets no answer in time, it sends a read in case its request was lost. This queue never
            // loses an accepted request, so drop that read: it would only delay the next renewal.
            boolean isRepeated =
                    change.next() == null && last != null && last.change().request() < change.request();
            if (!isRepeated && queue.offer(request)) {
                unanswered.put(election, request);
            }
        } catch (MalformedMessage e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public @Nullable String describeProblem() {
        Long since = waitingSinceNanos;
        String reason = failure;
        String store = "the " + registration.settings.name();
        long waited = since == null ? 0 : measureWaitSince(since);
        long seconds = waited / ONE_SECOND_NANOS;
        Wait answer = lastAnswer;
        long took = pauses.measureRunningNanos(answer.fromNanos(), answer.toNanos());
        Duration lease = registration.lease();
        String tooSlow = 4 * took <= lease.toNanos()
                ? null
                : "the last request to " + store + " took " + took / 1_000_000
                        + " ms, more than a quarter of the lease ("
                        + Durations.format(lease) + "): if that is usual, raise the lease to "
                        + (4 * took / ONE_SECOND_NANOS + 1) + " s or more";
        if (reason != null) {
            return store + " has failed" + (seconds == 0 ? "" : " for " + seconds + " s") + ": " + reason
                    + (tooSlow == null ? "" : "; " + tooSlow);
        }
        // Allow for the usual response time, so that a store that is merely slow is not reported as silent.
        boolean isSilent = waited > ONE_SECOND_NANOS + 2 * took;
        return isSilent ? store + ", or its connection pool, has not answered for " + seconds + " s" : tooSlow;
    }

    @Override
    public boolean isUnavailable() {
        Long since = waitingSinceNanos;
        long lease = registration.lease().toNanos();
        return since != null
                && measureWaitSince(since) > lease
                && (failure != null || measureWaitSince(progressNanos) > lease);
    }

    private long measureWaitSince(long nanos) {
        return pauses.measureRunningNanos(nanos, NanoClock.nanos());
    }

    @Override
    public Duration answerTime() {
        Long since = waitingSinceNanos;
        // A request that is still open shows a store that has just become slow.
        long open = since == null || failure != null ? 0 : NanoClock.nanos() - since;
        return Duration.ofNanos(Math.min(
                Math.max(lastAnswer.nanos(), open), registration.lease().toNanos()));
    }

    @Override
    public String describeRenewalFailure() {
        String problem = describeProblem();
        boolean mayWaitForPool = failure == null && registration.settings.name().equals("database");
        return problem != null
                ? problem + (mayWaitForPool ? POOL_ADVICE : "")
                : "its lease expired before the " + registration.settings.name()
                        + " had renewed it (the last request took " + lastAnswer.nanos() / 1_000_000
                        + " ms; was this process paused?)";
    }

    @Override
    public Explanation addProblemDetails(Explanation state, String election, boolean isAlone) {
        String store = registration.settings.name();
        String problem = refused.getOrDefault(election, describeProblem());
        Explanation answer = problem == null ? state : state.with(store.replace(' ', '-'), problem);
        String obstacle = registration.obstacle;
        answer = obstacle == null ? answer : answer.with("waits", obstacle);
        String slower = "no other candidate is connected, so only the " + store + " shows a failed leader, and a"
                + " failover must wait until the lease expires";
        return isAlone ? answer.with("slower", slower) : answer;
    }

    @Override
    public boolean hasPort() {
        return registration.hasPort;
    }

    private void markWaiting() {
        if (waitingSinceNanos == null) {
            waitingSinceNanos = NanoClock.nanos();
        }
    }

    private void recordSuccess() {
        failure = null;
        waitingSinceNanos = null;
    }

    @Override
    public void stop() {
        if (!queue.offer(END)) {
            abandon();
        }
    }

    @Override
    public void abandon() {
        abandoned = true;
        queue.clear();
        queue.offer(END);
    }

    @Override
    public boolean awaitStop(long millis) throws InterruptedException {
        return !started || thread.awaitEnd(millis);
    }

    @Override
    public void leaveCandidateList() {
        registration.leave();
    }

    private boolean runIteration() throws InterruptedException, RegistrationException {
        Request first = queue.poll(Math.max(0, upkeepDueNanos - NanoClock.nanos()), TimeUnit.NANOSECONDS);
        try {
            if (first != null) {
                executeBatch(first, true);
            }
        } catch (IOException | RuntimeException e) {
            handleFailure(e);
        }
        if (!hasEnded && !abandoned && NanoClock.nanos() - upkeepDueNanos >= 0) {
            runUpkeep();
        }
        if (hasEnded || abandoned) {
            registration.leave();
            return false;
        }
        return true;
    }

    private void runUpkeep() throws RegistrationException {
        lastAnswer = hadRequest ? lastAnswer : Wait.NONE;
        hadRequest = false;
        upkeepSinceNanos = NanoClock.nanos();
        markWaiting();
        long longestPauseNanos = ONE_SECOND_NANOS;
        try {
            Map<NodeId, Address> others = registration.renew(ownAddress, this::yieldToRequests);
            if (hasPort()) {
                loop.execute(() -> onCandidates.accept(others));
            }
            recordSuccess();
            longestPauseNanos = Long.MAX_VALUE;
        } catch (IOException e) {
            handleFailure(e);
        } finally {
            upkeepSinceNanos = null;
            upkeepDueNanos = NanoClock.nanos()
                    + Math.min(longestPauseNanos, registration.renewalInterval().toNanos());
        }
    }

    /**
     * Executes queued requests between two steps of a slow upkeep, on the connection that the upkeep uses. A leader
     * whose renewal was delayed sends the next renewal at once, so this method also waits briefly for one more request.
     */
    private void yieldToRequests() throws IOException {
        progressNanos = NanoClock.nanos();
        Long since = upkeepSinceNanos;
        if (since == null || NanoClock.nanos() - since < registration.lease().toNanos() / UPKEEP_TURNS_IN_LEASE) {
            return;
        }
        Request waiting = queue.poll();
        if (waiting == null) {
            return;
        }
        upkeepSinceNanos = null;
        executeBatch(waiting, false);
        try {
            Request following = queue.poll(NEXT_REQUEST_MILLIS, TimeUnit.MILLISECONDS);
            if (following != null) {
                executeBatch(following, false);
            }
        } catch (InterruptedException e) {
            handleFailure(e);
        }
        if (hasEnded || abandoned) {
            throw new IOException("this node is shutting down");
        }
        upkeepSinceNanos = NanoClock.nanos();
        markWaiting();
    }

    /** Executes a request, together with all requests that are queued by the time a connection is available. */
    private void executeBatch(Request first, boolean needsConnection) throws IOException {
        List<Request> batch = new ArrayList<>(List.of(first));
        LeaseStore.Operations all = () -> {
            queue.drainTo(batch);
            executeBatch(batch);
        };
        try {
            if (!first.isStopSignal()) {
                batchSinceNanos = NanoClock.nanos();
                markWaiting();
                if (needsConnection) {
                    registration.session.batch(all);
                } else {
                    all.run();
                }
                recordSuccess();
            }
        } catch (IOException | RuntimeException e) {
            // It is unknown whether the failed request has changed the row.
            batch.forEach(request -> deliverAnswer(request, null));
            throw e;
        } finally {
            hasEnded |= batch.stream().anyMatch(Request::isStopSignal);
        }
    }

    private void executeBatch(List<Request> batch) throws IOException {
        Map<String, Deque<Request>> byElection = new HashMap<>();
        batch.forEach(each -> byElection
                .computeIfAbsent(each.election(), any -> new ArrayDeque<>())
                .add(each));
        Deque<Request> reads = new ArrayDeque<>();
        for (Request request : batch) {
            Deque<Request> later = byElection.get(request.election());
            later.removeFirst();
            if (abandoned || request.isStopSignal() || later.stream().anyMatch(request::isReplacedBy)) {
                postponed.remove(request);
            } else if (request.isRead()) {
                reads.add(request);
            } else {
                deliverAnswer(request, executeChange(request.election(), request.change()));
            }
        }
        executeReads(reads);
    }

    /**
     * Executes at least one read, and queues the others again if more urgent work waits. Each election without a leader
     * polls its row. A write behind all those reads would spend its lease in the queue, so that the polling never ended.
     */
    private void executeReads(Deque<Request> reads) throws IOException {
        long turnEndNanos = NanoClock.nanos() + registration.lease().toNanos() / READ_TURNS_IN_LEASE;
        while (!reads.isEmpty() && !abandoned) {
            Request read = reads.removeFirst();
            deliverAnswer(read, executeChange(read.election(), read.change()));
            long now = NanoClock.nanos();
            if (now - turnEndNanos >= 0
                    && (now - upkeepDueNanos >= 0 || !queue.stream().allMatch(Request::isRead))) {
                while (!reads.isEmpty() && queue.offerFirst(reads.getLast())) {
                    postponed.add(reads.removeLast());
                }
            }
        }
    }

    /**
     * Executes one request and returns the resulting row. A process that is not in the list of candidates may only read
     * or release the row.
     */
    private @Nullable LeaseRow executeChange(String election, ChangeRow change) throws IOException {
        LeaseRow next = change.next();
        try {
            LeaseRecord now = next == null || (registration.obstacle != null && next.holder() != null)
                    ? registration.session.read(election)
                    : registration.session.compareAndSet(election, toRecord(change.expected()), toRecord(next));
            refused.remove(election);
            if (next != null && next.holder() != null && now.equals(toRecord(next))) {
                registration.recordLeaseRenewal();
            }
            registration.lookUpHolder(now);
            NodeId holder = now.holder() == 0 ? null : NodeId.of(now.holder());
            return new LeaseRow(now.token(), holder, now.identity(), now.version());
        } catch (LeaseStore.RefusedException e) {
            if (refused.put(election, e.getMessage()) == null) {
                LOG.error("No node can become the leader of the election '{}': {}", election, e.getMessage());
            }
            // Another program may have taken over the record and be leading. So report that the holder is unknown, as
            // for a deleted record, which makes a leader on this node stop.
            LeaseRow known = change.expected();
            return known.holder() == null ? null : new LeaseRow(known.term(), null, known.identity(), known.version());
        }
    }

    private static LeaseRecord toRecord(LeaseRow row) {
        return new LeaseRecord(
                row.term(), row.holder() == null ? 0 : row.holder().number(), row.identity(), row.version());
    }

    private void deliverAnswer(Request request, @Nullable LeaseRow row) {
        if (!request.isStopSignal()) {
            ElectionMessage answer =
                    new ElectionMessage(0, 0, new RowAnswer(request.change().request(), row));
            Wait wait =
                    new Wait(postponed.remove(request) ? request.queuedNanos() : batchSinceNanos, NanoClock.nanos());
            // A write that has overtaken reads does not show that the store keeps up.
            if (request.isRead() || postponed.isEmpty() || wait.nanos() > lastAnswer.nanos()) {
                lastAnswer = wait;
            }
            hadRequest = true;
            progressNanos = NanoClock.nanos();
            loop.execute(() -> {
                unanswered.remove(request.election(), request);
                request.onAnswer().accept(CODEC.encode(answer));
            });
        }
    }

    private void handleFailure(Throwable e) {
        if (e instanceof InterruptedException) {
            LOG.warn("the lease store thread was interrupted; it ignores the interrupt. Do not interrupt "
                    + "Regente's threads");
        } else if (e instanceof IOException || e instanceof RuntimeException) {
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        } else {
            loop.reportFailure(e);
            abandoned = true;
        }
    }
}
