package dev.regente.cli;

import dev.regente.election.Lead;
import dev.regente.election.PausableWork;
import dev.regente.election.platform.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the user's program for the command {@code regente run}, but only while this node is the leader. The program must
 * have exited before the leader's lease expires. This class therefore sends SIGTERM early enough to leave time for a
 * SIGKILL if the program does not exit.
 *
 * <p>If this Java process is killed, an {@link OrphanProcessWatchdog} kills the user's program. While this Java process
 * is only paused, however, nothing stops the program.
 */
final class LeaderOnlyProgram implements PausableWork {
    /** The safety margin between SIGKILL and the expiry of the lease. */
    static final Duration MARGIN = Duration.ofMillis(200);

    /**
     * The interval at which this class checks that the node still leads. Watching the lease alone is not enough,
     * because the leadership ends early if a higher term begins.
     */
    private static final long POLL_MILLIS = 50;

    /** A message is logged if a process is still running this long after SIGKILL. */
    private static final long KILL_MILLIS = 1_000;

    /** How long a transfer waits for the program after SIGKILL, before it is refused. */
    private static final Duration AFTER_GRACE = Duration.ofSeconds(10);

    /** Supplies the remaining time of this node's lease. */
    @FunctionalInterface
    interface RemainingLease {
        Duration get() throws InterruptedException;
    }

    /**
     * A jump of the wall clock that has ended the leadership.
     *
     * @param leaseEndNanos until when the node keeps the others from leading
     * @param stopped tells the election that the program has stopped
     */
    private record ClockJump(Duration size, long leaseEndNanos, CompletableFuture<Void> stopped) {}

    private final AtomicReference<ClockJump> clockJump = new AtomicReference<>();
    private final String name;
    private final List<String> command;
    private final Map<String, String> environment;
    private final Duration grace;
    private final Consumer<String> log;
    private final ProgramProcesses.Tools tools;
    private volatile boolean closed;
    private final AtomicInteger pauses = new AtomicInteger();
    /** Completes when the latest call of {@link #runWhileLeader} has no process left. */
    private volatile CompletableFuture<Void> runEnded = CompletableFuture.completedFuture(null);

    /**
     * Creates a runner for a program, without starting the program.
     *
     * @param name how the log calls the program
     * @param command the words for {@link ProcessBuilder}
     * @param environment additional environment variables for the program, which also inherits the environment of this
     *     process
     * @param grace the time between SIGTERM and SIGKILL
     * @param log receives a message each time the program starts or stops; it must not block
     */
    LeaderOnlyProgram(
            String name,
            List<String> command,
            Map<String, String> environment,
            Duration grace,
            ProgramProcesses.Tools tools,
            Consumer<String> log) {
        this.name = name;
        this.command = List.copyOf(command);
        this.environment = new HashMap<>(environment);
        this.grace = grace;
        this.tools = tools;
        this.log = log;
    }

    /**
     * Returns whether the program may start or keep running. That requires enough remaining lease time to stop the
     * program before the lease expires, and no pending shutdown or leadership transfer.
     */
    boolean mayRun(Lead lead) {
        return !closed && pauses.get() == 0 && lead.remaining().compareTo(grace.plus(MARGIN)) > 0;
    }

    /**
     * Sets an environment variable for future runs of the program. Must be called by the thread that calls {@link
     * #runWhileLeader}.
     */
    void setVariable(String name, String value) {
        environment.put(name, value);
    }

    /**
     * Starts the program, and waits until all of its processes have exited. Stops the program as soon as {@link
     * #mayRun} returns false.
     *
     * @param lead this node's current leadership
     * @param leaseLeft returns the remaining time during which no other node can become the leader. This time can be
     *     longer than that of {@code lead}, because a {@link Lead} also ends when this node stays the leader but gets a
     *     new fencing token
     * @return the exit status of the main process, or an empty result if this class stopped the program
     */
    OptionalInt runWhileLeader(Lead lead, RemainingLease leaseLeft) throws IOException, InterruptedException {
        // Announce the run before the check, so that a pause either prevents the run or waits for it.
        runEnded = new CompletableFuture<>();
        try {
            return pauses.get() == 0 && lead.isValid() ? runProgram(lead, leaseLeft) : OptionalInt.empty();
        } finally {
            runEnded.complete(null);
        }
    }

    private OptionalInt runProgram(Lead lead, RemainingLease leaseLeft) throws IOException, InterruptedException {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("REGENTE_TOKEN", Long.toString(lead.token()));
        try (ProgramProcesses program = new ProgramProcesses(command, variables, tools)) {
            Process main = program.mainProcess();
            log.accept("this node leads, with token " + lead.token() + ": started " + name + ", process " + main.pid());
            while (mayRun(lead)) {
                if (main.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    log.accept(name + " ended with status " + main.exitValue());
                    stopProgram(program, leaseLeft);
                    return OptionalInt.of(main.exitValue());
                }
            }
            log.accept(describeWhyItStops(lead, leaseLeft) + ": stopping " + name);
            stopProgram(program, leaseLeft);
            return OptionalInt.empty();
        }
    }

    private String describeWhyItStops(Lead lead, RemainingLease leaseLeft) throws InterruptedException {
        ClockJump jump = clockJump.get();
        if (closed) {
            return "this node is shutting down";
        } else if (jump != null) {
            return "the wall clock jumped ahead by " + jump.size().toMillis() + " ms, which ends the leadership";
        } else if (pauses.get() > 0 && lead.isValid()) {
            return "leadership is being transferred";
        }
        boolean isRenewed = lead.remaining().isZero() && leaseLeft.get().compareTo(grace.plus(MARGIN)) > 0;
        return isRenewed ? "this node has got a new token" : "the lease is about to expire";
    }

    /** Implements {@link dev.regente.election.ClockJumpHandler}. The answer comes with {@link #releaseLease}. */
    CompletableFuture<Void> onClockJump(Duration size, Duration leaseLeft) {
        ClockJump jump = new ClockJump(size, System.nanoTime() + leaseLeft.toNanos(), new CompletableFuture<>());
        clockJump.set(jump);
        return jump.stopped();
    }

    /** Gives up what a clock jump has left of the lease, because the program has stopped or the lease is lost. */
    void releaseLease() {
        ClockJump jump = clockJump.getAndSet(null);
        if (jump != null) {
            jump.stopped().complete(null);
        }
    }

    private boolean hasTimeToStop(RemainingLease leaseLeft) throws InterruptedException {
        Duration left = leaseLeft.get();
        ClockJump jump = clockJump.get();
        return (jump == null ? left.toNanos() : jump.leaseEndNanos() - System.nanoTime()) > MARGIN.toNanos();
    }

    private void stopProgram(ProgramProcesses program, RemainingLease leaseLeft) throws InterruptedException {
        CompletableFuture<Void> ended = program.terminate();
        long end = System.nanoTime() + grace.toNanos();
        // Check the lease on every iteration, because it may be shortened or renewed during the wait.
        while (!ended.isDone() && System.nanoTime() - end < 0 && hasTimeToStop(leaseLeft)) {
            Threads.await(ended, POLL_MILLIS);
        }
        if (!program.listKnownRunningProcesses().isEmpty()) {
            log.accept(name + " did not end in time after SIGTERM, so it was killed with SIGKILL");
        }
        program.kill();
        if (!Threads.await(ended, KILL_MILLIS)
                && !program.listKnownRunningProcesses().isEmpty()) {
            log.accept("waiting for the processes " + program.listKnownRunningProcesses()
                    + ", which SIGKILL has not stopped");
        }
        ended.join();
    }

    /**
     * Requests that the program is stopped, in the same way as at the end of a leadership, and is never started again.
     * This method does not wait; {@link #runWhileLeader} returns once the program has exited.
     */
    void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void pause() {
        pauses.incrementAndGet();
    }

    @Override
    public Optional<String> awaitEnd(Thread requester, BooleanSupplier leads) {
        CompletableFuture<Void> ended = runEnded;
        long endNanos = System.nanoTime() + grace.plus(AFTER_GRACE).toNanos();
        while (!ended.isDone() && leads.getAsBoolean()) {
            if (System.nanoTime() - endNanos > 0) {
                return Optional.of(name + " is still running after SIGKILL");
            }
            Threads.await(ended, POLL_MILLIS);
        }
        return Optional.empty();
    }

    @Override
    public void resume() {
        pauses.decrementAndGet();
    }
}
