package dev.regente.sales.log;

import dev.regente.election.kernel.ClockComparison;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.sales.database.SalesDataReader;
import dev.regente.sales.database.SalesDatabase;
import dev.regente.sales.domain.Decision;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A log of one node in memory, whose behaviour tests can change. For tests of the HTTP layer. */
public class LocalLog implements SalesLog, AutoCloseable {
    /** The same for all, as if they belonged to one cluster. */
    private static final long SECRET = 0x00c0ffee00c0ffeeL;

    private final SalesDataReader database;
    private final Function<Value.Bytes, Decision> applying;
    private final ExecutorService applier = Executors.newSingleThreadExecutor(r -> new Thread(r, "local-log"));
    private final AtomicInteger submitted = new AtomicInteger();
    private volatile Optional<URI> elsewhere = Optional.empty();
    private volatile Optional<URI> here = Optional.empty();
    private volatile boolean serving = true;
    private volatile long clockOfOtherMillis;
    private volatile SalesLogException failure;
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    public LocalLog(SalesDatabase database) {
        this(
                database,
                payload -> database.apply(
                                List.of(new SalesDatabase.CommittedEntry(database.appliedIndex() + 1, payload)))
                        .get(0)
                        .decision()
                        .orElseThrow());
    }

    /** With any store. */
    public LocalLog(SalesDataReader database, Function<Value.Bytes, Decision> applying) {
        this.database = database;
        this.applying = applying;
    }

    @Override
    public CompletionStage<Decision> submit(Value.Bytes payload) {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        CompletableFuture<Void> held;
        synchronized (submitted) {
            held = gate; // before the signal: the waiting test may set another gate at once
            submitted.incrementAndGet();
            submitted.notifyAll();
        }
        return held.thenApplyAsync(open -> applying.apply(payload), applier);
    }

    @Override
    public CompletionStage<?> confirmRead() {
        return failure != null
                ? CompletableFuture.failedFuture(failure)
                : CompletableFuture.supplyAsync(database::appliedIndex, applier);
    }

    @Override
    public long secret() {
        return SECRET;
    }

    @Override
    public boolean isPeerSecret(long secret) {
        return secret == SECRET;
    }

    @Override
    public boolean isServing() {
        return status().serving();
    }

    @Override
    public ClusterStatus status() {
        NodeId self = NodeId.of(1);
        NodeId other = NodeId.of(2);
        Optional<NodeId> leader =
                serving ? Optional.of(self) : elsewhere.isPresent() ? Optional.of(other) : Optional.empty();
        return new ClusterStatus(
                self,
                leader,
                leader.isPresent() ? 7 : 0,
                serving ? 7 : 0,
                serving,
                OptionalLong.of(serving ? 0 : 42),
                List.of(
                        new ClusterStatus.Node(
                                self, "127.0.0.1:7101", "voter", 0, OptionalLong.of(database.appliedIndex()), here),
                        new ClusterStatus.Node(other, "127.0.0.1:7102", "voter", 0, OptionalLong.empty(), elsewhere)),
                Optional.empty(),
                ClockComparison.of(
                        self,
                        Map.of(other, new ClockComparison.Reading(clockOfOtherMillis, 0)),
                        Duration.ofSeconds(10)));
    }

    /** Sets the HTTP address that this node reports as its own. */
    public void advertise(URI address) {
        here = Optional.of(address);
    }

    /** Makes this node follow a coordinator at this address; null if there is none. */
    public void follow(URI coordinator) {
        elsewhere = Optional.ofNullable(coordinator);
        serving = false;
    }

    /** Sets how far the clock of the other node is ahead of this one's. */
    public void setClockOfOtherNode(Duration ahead) {
        clockOfOtherMillis = ahead.toMillis();
    }

    /** Makes all further calls fail with this exception; null ends that. */
    public void failWith(SalesLogException e) {
        failure = e;
    }

    /** Delays the entries submitted from now on until the returned future completes. */
    public CompletableFuture<Void> hold() {
        gate = new CompletableFuture<>();
        return gate;
    }

    /** Waits until more than this number of entries were submitted; fails after five minutes. */
    public void awaitMoreSubmittedThan(int before) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        synchronized (submitted) {
            while (submitted.get() <= before) {
                long rest = end - System.nanoTime();
                if (rest <= 0) {
                    throw new AssertionError("nothing was submitted");
                }
                TimeUnit.NANOSECONDS.timedWait(submitted, rest);
            }
        }
    }

    /** The number of submitted entries. */
    public int submitted() {
        return submitted.get();
    }

    @Override
    public void close() {
        applier.shutdownNow();
    }
}
