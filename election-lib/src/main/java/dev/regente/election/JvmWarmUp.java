package dev.regente.election;

import dev.regente.election.net.LoopbackPorts;
import dev.regente.election.net.MeshConfig;
import dev.regente.election.platform.Durations;
import dev.regente.election.platform.Log;
import dev.regente.election.platform.NanoClock;
import dev.regente.election.platform.ProcessorProbe;
import dev.regente.election.platform.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Warms up the JVM so that the first real failover is fast. It runs three practice nodes in this process, which elect
 * one leader after the other over loopback. They store nothing, and do not appear in the log.
 *
 * <p>The warm-up also initializes the classes that a failover needs. That must happen while memory is available,
 * because a class whose initialization fails with an {@code OutOfMemoryError} can never be used again.
 */
final class JvmWarmUp {
    private static final Log LOG = Log.of(JvmWarmUp.class);
    private static final int NODES = 3;
    /** The duration of the warm-up that a node starts by itself. */
    private static final Duration AUTOMATIC = Duration.ofMillis(150);
    /** How long to wait for the first leader. It is also how much longer than requested {@link #runNow} may block. */
    private static final long GRACE_MILLIS = 2_000;
    /** The first and the longest pause between two checks for spare processor time. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    /** These checks take about a minute, so an application that is only busy while it starts logs nothing. */
    private static final int CHECKS_BEFORE_LOG = 7;
    /** Whether a warm-up has begun in this process, which needs only one. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private final long nanos;
    private final BooleanSupplier isWanted;
    private final AtomicInteger leads = new AtomicInteger();

    JvmWarmUp(Duration duration, BooleanSupplier isWanted) {
        this.nanos = Durations.toClampedNanos(duration);
        this.isWanted = isWanted;
    }

    /**
     * Starts a short warm-up in the background, unless this process has already started one. The warm-up waits for
     * spare processor time, and ends early if {@code isRunning} returns false.
     */
    static void beginOnce(Algorithm algorithm, BooleanSupplier isRunning) {
        if (!BEGUN.getAndSet(true)) {
            Threads.runInBackground(
                    "regente-warm-up",
                    () -> new JvmWarmUp(AUTOMATIC, isRunning)
                            .runWhenIdle(algorithm, FIRST_PAUSE, () -> ProcessorProbe.hasSpareTime(NanoClock::nanos)));
        }
    }

    /**
     * Runs the practice failovers as soon as the process has spare processor time. On a busy machine they would take
     * that time from the real node, whose heartbeats would then be late enough to end the leadership.
     */
    int runWhenIdle(Algorithm algorithm, Duration firstPause, BooleanSupplier hasSpareTime) {
        long pause = firstPause.toNanos();
        for (long checks = 1; isWanted.getAsBoolean(); checks++) {
            if (hasSpareTime.getAsBoolean()) {
                return runPracticeFailovers(algorithm);
            }
            if (checks == CHECKS_BEFORE_LOG) {
                LOG.info("the JVM warm-up is still waiting for spare processor time. Until it has run, the first"
                        + " failover may take longer");
            }
            long end = NanoClock.nanos() + pause;
            // in short steps, so that the thread ends soon after its node
            while (isWanted.getAsBoolean() && end - NanoClock.nanos() > 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
            pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos());
        }
        return 0;
    }

    /**
     * Warms up each algorithm for about {@code duration}, and returns the number of leaders that were elected. If the
     * machine is so busy that this takes much longer, the method returns without waiting for the warm-up to end.
     */
    static int runNow(Duration duration) {
        BEGUN.set(true);
        CompletableFuture<Void> over = new CompletableFuture<>();
        JvmWarmUp warmUp = new JvmWarmUp(duration, () -> !over.isDone());
        List<Algorithm> algorithms = List.of(Algorithm.values());
        Threads.runInBackground("regente-warm-up", () -> {
            algorithms.forEach(warmUp::runPracticeFailovers);
            over.complete(null);
        });
        Threads.await(over, GRACE_MILLIS + algorithms.size() * TimeUnit.NANOSECONDS.toMillis(warmUp.nanos));
        over.complete(null);
        return warmUp.leads.get();
    }

    /**
     * Starts three nodes and causes repeated failovers: it isolates the current leader, and reconnects that node once
     * another has been elected. Returns the number of leaders that this warm-up has elected so far.
     */
    int runPracticeFailovers(Algorithm algorithm) {
        List<Election> nodes = new ArrayList<>();
        BlockingQueue<Integer> elected = new LinkedBlockingQueue<>();
        try {
            String peers = LoopbackPorts.findEphemeralPeers(NODES);
            for (int i = 0; i < NODES && isWanted.getAsBoolean(); i++) {
                int index = i;
                nodes.add(Election.builder(MeshConfig.WARM_UP)
                        .node(index + 1)
                        .peers(peers)
                        .volatileData()
                        .algorithm(algorithm)
                        .safety(Safety.TOKENS)
                        .heartbeat(Duration.ofMillis(30))
                        .timeout(Duration.ofMillis(150))
                        .withoutWarmUp()
                        .onElected(lead -> elected.add(index))
                        .build()
                        .start());
            }
            Integer leader = nodes.size() < NODES ? null : elected.poll(GRACE_MILLIS, TimeUnit.MILLISECONDS);
            long end = NanoClock.nanos() + nanos;
            while (leader != null && isWanted.getAsBoolean()) {
                leads.incrementAndGet();
                for (Election node : nodes) {
                    node.control().isolate(node == nodes.get(leader));
                }
                leader = end - NanoClock.nanos() < 0
                        ? null
                        : elected.poll(end - NanoClock.nanos(), TimeUnit.NANOSECONDS);
            }
        } catch (IOException | ElectionStartException | InterruptedException e) {
            LOG.debug("could not warm up the JVM with a practice election, so the first failover may take longer", e);
        } finally {
            nodes.forEach(Election::close);
        }
        return leads.get();
    }
}
