package dev.regente.sales.http.node;

import dev.regente.election.Attachment;
import dev.regente.election.kernel.Ask;
import dev.regente.election.kernel.Event;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.Kernel;
import dev.regente.election.kernel.MemberChanges;
import dev.regente.election.kernel.MessageCodec;
import dev.regente.election.kernel.Value;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses, kills and restarts nodes, so that a demonstration can show how the cluster handles faults.
 *
 * <p>A pause blocks the node's event loop, which is the only thread that talks to the other nodes. To them, the node
 * then looks like a frozen process. Unlike SIGSTOP, this works on every operating system.
 *
 * <p>A killed node cannot restart itself. Instead, a running node prints {@code demo restart N} to standard output. The
 * supervisor, which is the program that started the nodes, reads that line and restarts node N.
 */
public final class DemoControls {
    private static final String NAME = "demo";
    private static final int KILLED = 137;

    private final PrintStream supervisor;
    private final Optional<URI> address;
    private final List<URI> pages;
    private final Attachment<Value> attachment =
            Attachment.of(NAME, new PauseKernel(), new EmptyCodec()).followsMembers(MemberChanges.IGNORED);
    private volatile long pausedUntilNanos;
    private volatile boolean paused;

    private record PauseRequest(long nanos) implements Ask {}

    /**
     * Creates the controls of one node.
     *
     * @param supervisor the stream on which restart requests are sent to the supervisor
     * @param address the HTTP address at which the cluster's web page can reach the supervisor, if the supervisor has
     *     one
     * @param pages the HTTP addresses of all nodes, if they are known before the nodes report them
     */
    public DemoControls(PrintStream supervisor, Optional<URI> address, List<URI> pages) {
        this.supervisor = supervisor;
        this.address = address;
        this.pages = List.copyOf(pages);
    }

    public Optional<URI> supervisorAddress() {
        return address;
    }

    public List<URI> nodeAddresses() {
        return pages;
    }

    /**
     * Returns the component that blocks the event loop during a pause. The caller must attach it to the node's
     * election, which owns that loop.
     */
    public Attachment<?> attachment() {
        return attachment;
    }

    /** Pauses this node. */
    public void pause(Duration duration) {
        pausedUntilNanos = System.nanoTime() + duration.toNanos();
        paused = true;
        attachment.request(new PauseRequest(duration.toNanos()));
    }

    /** Blocks while this node is paused. */
    public void awaitResume() {
        while (paused) {
            long left = pausedUntilNanos - System.nanoTime();
            if (left <= 0) {
                paused = false;
            } else {
                LockSupport.parkNanos(left);
            }
        }
    }

    /** Ends this process at once, like SIGKILL. Does not return. */
    public void kill() {
        Runtime.getRuntime().halt(KILLED);
    }

    /** Asks the program that started the nodes to restart the given node. */
    public void requestRestart(int node) {
        supervisor.println("demo restart " + node);
        supervisor.flush();
    }

    /**
     * A {@linkplain Kernel kernel} that runs on the event loop and deliberately blocks it, which other kernels must
     * never do.
     */
    private final class PauseKernel implements Kernel<Value> {
        @Override
        public void on(Event<Value> event, Host<Value> host) {
            if (event instanceof Event.Asked<Value> asked && asked.ask() instanceof PauseRequest) {
                awaitResume();
            } else if (event instanceof Event.Received<Value>) {
                host.explain(Explanation.of("ignored-message").with("reason", "demo-controls-say-nothing"));
            }
        }

        @Override
        public Value save() {
            return Value.rec(NAME);
        }

        @Override
        public void restore(Value state) {}
    }

    private static final class EmptyCodec implements MessageCodec<Value> {
        @Override
        public byte[] encode(Value message) {
            return new byte[0];
        }

        @Override
        public Value decode(byte[] bytes) {
            return Value.rec(NAME);
        }
    }
}
