package dev.regente.kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * One direction of a {@link FaultProxy}. Its faults apply to the bytes that travel this way on all connections. They
 * can be changed at any time from any thread, and take effect immediately for bytes that have not been forwarded yet.
 */
public final class Direction {
    private final SplittableRandom random;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Pipe> pipes = new ArrayList<>();

    private long leastDelayNanos;
    private long mostDelayNanos;
    private long bytesPerSecond;
    private boolean cut;
    private boolean blackHole;
    private long bytesLeft = Long.MAX_VALUE;
    private long passed;
    private boolean closed;

    Direction(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Delays everything that travels this way. */
    public Direction delay(Duration time) {
        return delay(time, time);
    }

    /**
     * Delays each chunk of data by a random time within these limits, drawn from the proxy's seed. The order of the
     * bytes is preserved.
     */
    public Direction delay(Duration least, Duration most) {
        if (least.isNegative() || most.compareTo(least) < 0) {
            throw new IllegalArgumentException(
                    "the minimum delay must be from zero to the maximum delay, but got minimum " + least
                            + " and maximum " + most);
        }
        return change(() -> {
            leastDelayNanos = least.toNanos();
            mostDelayNanos = most.toNanos();
        });
    }

    /** Limits each connection to {@code perSecond} bytes a second; 0 lifts the limit. */
    public Direction throttle(long perSecond) {
        if (perSecond < 0) {
            throw new IllegalArgumentException(
                    "the rate limit must be 0 (unlimited) or more bytes per second, not " + perSecond);
        }
        return change(() -> bytesPerSecond = perSecond);
    }

    /**
     * Blocks this direction, even for the end of a connection, until {@link #heal}. Then everything that was sent
     * arrives, as TCP retransmits what a broken network has lost. A connection that is opened meanwhile is accepted and
     * stays silent.
     */
    public Direction cut() {
        return change(() -> cut = true);
    }

    /**
     * Discards what travels this way without an error for the sender: a half-open connection. {@link #heal} resets the
     * connections that have lost bytes, since TCP never delivers a stream with a gap.
     */
    public Direction blackHole() {
        return change(() -> blackHole = true);
    }

    /** Resets a connection, once, when {@code bytes} more bytes have passed this way on all connections together. */
    public Direction resetAfter(long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("the number of bytes before the reset must be 0 or more, not " + bytes);
        }
        return change(() -> bytesLeft = bytes);
    }

    /** Ends all faults of this direction. */
    public Direction heal() {
        List<Pipe> lossy = new ArrayList<>();
        change(() -> {
            leastDelayNanos = 0;
            mostDelayNanos = 0;
            bytesPerSecond = 0;
            bytesLeft = Long.MAX_VALUE;
            cut = false;
            blackHole = false;
            pipes.stream().filter(Pipe::hasLost).forEach(lossy::add);
        });
        lossy.forEach(Pipe::reset);
        return this;
    }

    /** Returns the number of bytes that have passed this way. */
    public long passed() {
        return locked(() -> passed);
    }

    /** Whether an open connection has lost bytes this way. */
    boolean hasLost() {
        return locked(() -> pipes.stream().anyMatch(Pipe::hasLost));
    }

    private <T> T locked(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private Direction change(Runnable what) {
        return locked(() -> {
            what.run();
            changed.signalAll();
            return this;
        });
    }

    void close() {
        change(() -> closed = true);
    }

    void add(Pipe pipe) {
        change(() -> pipes.add(pipe));
    }

    void remove(Pipe pipe) {
        change(() -> pipes.remove(pipe));
    }

    /** Returns the time, as in {@link System#nanoTime}, at which data that arrives now may be forwarded. */
    long dueNanos() {
        long delay = locked(() -> mostDelayNanos == leastDelayNanos
                ? leastDelayNanos
                : random.nextLong(leastDelayNanos, mostDelayNanos + 1));
        return System.nanoTime() + delay;
    }

    /** Waits until this direction is not cut. Returns false if it was closed. */
    boolean awaitOpen() throws InterruptedException {
        return awaitTurn(System.nanoTime(), false);
    }

    /**
     * Waits until this time, and until this direction is not cut. Returns false if it was closed.
     *
     * @param end whether the caller forwards the end of a connection, which a black hole blocks too
     */
    boolean awaitTurn(long dueNanos, boolean end) throws InterruptedException {
        lock.lock();
        try {
            while (!closed) {
                long wait = dueNanos - System.nanoTime();
                if (cut || (end && blackHole)) {
                    changed.await();
                } else if (wait <= 0) {
                    return true;
                } else {
                    changed.awaitNanos(wait);
                }
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** What happens to the next bytes. */
    enum Action {
        PASS,
        DROP,
        RESET
    }

    /**
     * A decision about the next bytes.
     *
     * @param action what happens to the bytes; with {@link Action#RESET} they are forwarded before the connection is
     *     reset
     * @param bytes how many of the offered bytes the decision covers
     * @param pauseNanos how long the bytes after them have to wait
     */
    record Decision(Action action, int bytes, long pauseNanos) {}

    Decision decide(Pipe pipe, int offered) {
        return locked(() -> {
            if (blackHole) {
                // under the lock, so that the next heal resets the connection
                pipe.markLost();
                return new Decision(Action.DROP, offered, 0);
            }
            int bytes = offered;
            long pause = 0;
            if (bytesPerSecond > 0) {
                // twenty pieces a second, so that a slow stream arrives evenly
                bytes = (int) Math.min(offered, Math.max(1, bytesPerSecond / 20));
                pause = bytes * 1_000_000_000L / bytesPerSecond;
            }
            Action action = Action.PASS;
            if (bytes >= bytesLeft) {
                bytes = (int) bytesLeft;
                bytesLeft = Long.MAX_VALUE;
                action = Action.RESET;
            } else if (bytesLeft != Long.MAX_VALUE) {
                bytesLeft -= bytes;
            }
            passed += bytes;
            return new Decision(action, bytes, pause);
        });
    }
}
