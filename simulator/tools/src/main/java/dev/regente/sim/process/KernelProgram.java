package dev.regente.sim.process;

import dev.regente.election.kernel.Kernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A {@linkplain Kernel kernel} implemented as an external program, for example in Python, together with the pool of
 * processes that run it. A process is started when a thread first needs it, hosts all nodes of many runs, and is
 * replaced if it exits. Thread-safe.
 */
public final class KernelProgram implements AutoCloseable {
    private static final int MAX_WARNINGS = 20;

    private final KernelLaunchSpec launch;
    private final Set<String> warnings = new ConcurrentSkipListSet<>();
    private final AtomicReferenceArray<KernelProcessConnection> connections;
    private final AtomicInteger threads = new AtomicInteger();
    private final ThreadLocal<Integer> processIndex;
    private volatile boolean closed;

    /**
     * Creates a program that uses at most the given number of processes, not counting the second processes that check
     * for determinism (see {@link KernelLaunchSpec#twin}). Threads are assigned to the processes round-robin.
     */
    // The ThreadLocal is not static, because each program assigns threads to its own processes.
    @SuppressWarnings("ThreadLocalUsage")
    public KernelProgram(KernelLaunchSpec launch, int processes) {
        this.launch = launch;
        this.connections = new AtomicReferenceArray<>(processes);
        this.processIndex = ThreadLocal.withInitial(() -> Math.floorMod(threads.getAndIncrement(), processes));
    }

    /**
     * Starts the calling thread's process if it is not running, and waits until it is ready.
     *
     * @throws KernelFailure if the program does not start, such as after a syntax error
     */
    public void start() {
        getOrStartConnection();
    }

    /**
     * Creates a kernel for a node. The kernel's methods block until the process replies, and throw {@link
     * KernelFailure} if the program fails.
     */
    public Kernel<JsonMessage> createKernel(Setting setting) {
        return new RemoteKernel(this, setting);
    }

    /** Returns the reason why the calling thread's process has ended, or null if it is running or was never started. */
    public String endReason() {
        KernelProcessConnection connection = connections.get(processIndex.get());
        return connection == null ? null : connection.endReason();
    }

    /** Returns the warnings that the processes have sent so far, sorted. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void recordWarning(String text) {
        if (warnings.size() < MAX_WARNINGS) {
            warnings.add(text);
        }
    }

    /** Returns the description of how the program is started. */
    public KernelLaunchSpec launchSpec() {
        return launch;
    }

    synchronized KernelProcessConnection getOrStartConnection() {
        KernelProcessConnection connection = connections.get(processIndex.get());
        if (connection == null || connection.endReason() != null) {
            connection = new KernelProcessConnection(launch, this::recordWarning);
            connections.set(processIndex.get(), connection);
            if (closed) {
                connection.close();
            }
            connection.handshake(launch.preamble());
        }
        return connection;
    }

    /** Kills all processes, even if other threads are waiting for their replies. */
    @Override
    public void close() {
        closed = true;
        for (int i = 0; i < connections.length(); i++) {
            KernelProcessConnection connection = connections.get(i);
            if (connection != null) {
                connection.close();
            }
        }
    }
}
