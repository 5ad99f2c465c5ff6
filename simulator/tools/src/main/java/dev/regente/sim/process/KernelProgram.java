package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * An external program whose processes run kernels. A process is started when a thread first needs it, runs all nodes of
 * many runs, and is replaced if it exits. Thread-safe.
 */
public final class KernelProgram implements AutoCloseable {
    private static final int MAX_WARNINGS = 20;

    private final Launch launch;
    private final Set<String> warnings = new ConcurrentSkipListSet<>();
    private final AtomicReferenceArray<Connection> connections;
    private final AtomicInteger threads = new AtomicInteger();
    private final ThreadLocal<Integer> place;
    private volatile boolean closed;

    /**
     * Creates a program that uses at most this many processes, not counting twins (see {@link Launch}). Threads are
     * assigned to the processes round-robin.
     */
    @SuppressWarnings("ThreadLocalUsage") // each program spreads threads over its own processes
    public KernelProgram(Launch launch, int processes) {
        this.launch = launch;
        this.connections = new AtomicReferenceArray<>(processes);
        this.place = ThreadLocal.withInitial(() -> Math.floorMod(threads.getAndIncrement(), processes));
    }

    /**
     * Starts the process of this thread unless it runs, and waits until it is ready.
     *
     * @throws KernelFailure if the program does not start, such as after a syntax error
     */
    public void start() {
        connection();
    }

    /** Returns a kernel for a node. Its methods block, and throw {@link KernelFailure} for an error of the program. */
    public Kernel<JsonMessage> kernel(Setting setting) {
        return new RemoteKernel(this, setting);
    }

    /** Returns why the process of this thread has ended; null if it runs, or was never started. */
    public String ended() {
        Connection connection = connections.get(place.get());
        return connection == null ? null : connection.ended();
    }

    /** Returns the warnings that the processes have sent so far, sorted. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void warn(String text) {
        if (warnings.size() < MAX_WARNINGS) {
            warnings.add(text);
        }
    }

    /** How the program is started. */
    public Launch launch() {
        return launch;
    }

    synchronized Connection connection() {
        Connection connection = connections.get(place.get());
        if (connection == null || connection.ended() != null) {
            connection = new Connection(launch, this::warn);
            connections.set(place.get(), connection);
            if (closed) {
                connection.close();
            }
            connection.handshake(launch.preamble());
        }
        return connection;
    }

    /** Kills all processes, also while other threads wait for them. */
    @Override
    public void close() {
        closed = true;
        for (int i = 0; i < connections.length(); i++) {
            Connection connection = connections.get(i);
            if (connection != null) {
                connection.close();
            }
        }
    }
}
