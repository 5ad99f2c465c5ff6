package dev.regente.election;

import dev.regente.election.loop.Durations;
import dev.regente.election.loop.Log;
import dev.regente.election.loop.NanoClock;
import dev.regente.election.loop.ThreadUtils;
import dev.regente.election.tcp.LoopbackPorts;
import dev.regente.election.tcp.MeshConfig;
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
import java.util.function.BooleanSupplier;

/**
 * Warms up the JVM for the first real failover: three nodes in this process elect one leader after the other over
 * loopback. They store nothing, and do not appear in the log. This also initializes the classes of a failover while
 * memory is available: a class whose initialization fails can never be used again.
 */
final class WarmUp {
    private static final Log LOG = Log.of(WarmUp.class);
    private static final int NODES = 3;
    private static final Duration AUTOMATIC = Duration.ofMillis(150);
    /** How long to wait for the first leader, and how much longer than requested a caller may have to wait. */
    private static final long GRACE_MILLIS = 2_000;
    /** Whether a warm-up has begun in this process, which needs only one. */
    private static final AtomicBoolean BEGUN = new AtomicBoolean();

    private final long nanos;
    private final BooleanSupplier isWanted;
    private final AtomicInteger leads = new AtomicInteger();

    WarmUp(Duration duration, BooleanSupplier isWanted) {
        this.nanos = Durations.toClampedNanos(duration);
        this.isWanted = isWanted;
    }

    /** Warms up in the background for as long as a node runs, unless this process has already started a warm-up. */
    static void beginOnce(Algorithm algorithm, BooleanSupplier isRunning) {
        if (!BEGUN.getAndSet(true)) {
            ThreadUtils.runInBackground("regente-warm-up", () -> new WarmUp(AUTOMATIC, isRunning).run(algorithm));
        }
    }

    /**
     * Runs each algorithm for about {@code duration}, and returns the number of leaders that were elected. On a busy
     * machine the caller does not wait for the end.
     */
    static int runNow(Duration duration) {
        BEGUN.set(true);
        CompletableFuture<Void> over = new CompletableFuture<>();
        WarmUp warmUp = new WarmUp(duration, () -> !over.isDone());
        List<Algorithm> algorithms = List.of(Algorithm.values());
        ThreadUtils.runInBackground("regente-warm-up", () -> {
            algorithms.forEach(warmUp::run);
            over.complete(null);
        });
        ThreadUtils.await(over, GRACE_MILLIS + algorithms.size() * TimeUnit.NANOSECONDS.toMillis(warmUp.nanos));
        over.complete(null);
        return warmUp.leads.get();
    }

    /**
     * Starts three nodes and causes repeated failovers: it isolates the current leader, and reconnects that node once
     * another has been elected. Returns the number of leaders that this warm-up has elected so far.
     */
    int run(Algorithm algorithm) {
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
