package dev.regente.kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * One direction of the traffic through a {@link FaultProxy}, with the network faults that apply to it. The faults
 * affect the bytes that travel this way on all connections. They can be changed at any time from any thread, and take
 * effect immediately for bytes that have not been forwarded yet.
 */
public final class Direction {
    private final SplittableRandom random;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<ProxyPipe> pipes = new ArrayList<>();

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

    /** Delays all data that travels in this direction by a fixed time. */
    public Direction delay(Duration time) {
        return delay(time, time);
    }

    /**
     * Delays each chunk of data by a random time from {@code least} to {@code most}, drawn from the proxy's seed. The
     * order of the bytes is preserved.
     */
    public Direction delay(Duration least, Duration most) {
        if (least.isNegative() || most.compareTo(least) < 0) {
            throw new IllegalArgumentException(
                    "the minimum delay must be from zero to the maximum delay, but got minimum " + least
                            + " and maximum " + most);
        }
        return updateAndSignal(() -> {
            leastDelayNanos = least.toNanos();
            mostDelayNanos = most.toNanos();
        });
    }

    /** Limits each connection to {@code perSecond} bytes per second. A value of 0 removes the limit. */
    public Direction throttle(long perSecond) {
        if (perSecond < 0) {
            throw new IllegalArgumentException(
                    "the rate limit must be 0 (unlimited) or more bytes per second, not " + perSecond);
        }
        return updateAndSignal(() -> bytesPerSecond = perSecond);
    }

    /**
     * Blocks this direction until {@link #heal} is called; not even the closing of a connection gets through. After
     * that, all data that was sent arrives, just as TCP retransmits data after a network outage. A connection that is
     * opened in the meantime is accepted, but carries no data.
     */
    public Direction cut() {
        return updateAndSignal(() -> cut = true);
    }

    /**
     * Silently discards all data in this direction, which simulates a half-open connection. {@link #heal} resets the
     * connections that have lost data, because TCP never delivers a stream with missing bytes.
     */
    public Direction blackHole() {
        return updateAndSignal(() -> blackHole = true);
    }

    /**
     * Resets one connection as soon as {@code bytes} more bytes have been forwarded in this direction, counted over all
     * connections. The fault happens only once.
     */
    public Direction resetAfter(long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("the number of bytes before the reset must be 0 or more, not " + bytes);
        }
        return updateAndSignal(() -> bytesLeft = bytes);
    }

    /** Ends all faults of this direction. */
    public Direction heal() {
        List<ProxyPipe> lossy = new ArrayList<>();
        updateAndSignal(() -> {
            leastDelayNanos = 0;
            mostDelayNanos = 0;
            bytesPerSecond = 0;
            bytesLeft = Long.MAX_VALUE;
            cut = false;
            blackHole = false;
            pipes.stream().filter(ProxyPipe::hasLostBytes).forEach(lossy::add);
        });
        lossy.forEach(ProxyPipe::reset);
        return this;
    }

    /** Returns the number of bytes that have been forwarded in this direction. */
    public long passed() {
        return withLock(() -> passed);
    }

    /** Returns whether an open connection has lost data in this direction. */
    boolean hasLostBytes() {
        return withLock(() -> pipes.stream().anyMatch(ProxyPipe::hasLostBytes));
    }

    private <T> T withLock(Supplier<T> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private Direction updateAndSignal(Runnable what) {
        return withLock(() -> {
            what.run();
            changed.signalAll();
            return this;
        });
    }

    void close() {
        updateAndSignal(() -> closed = true);
    }

    void add(ProxyPipe pipe) {
        updateAndSignal(() -> pipes.add(pipe));
    }

    void remove(ProxyPipe pipe) {
        updateAndSignal(() -> pipes.remove(pipe));
    }

    /**
     * Chooses a random delay, and returns the {@link System#nanoTime} value at which data that arrives now may be
     * forwarded.
     */
    long chooseDueTime() {
        long delay = withLock(() -> mostDelayNanos == leastDelayNanos
                ? leastDelayNanos
                : random.nextLong(leastDelayNanos, mostDelayNanos + 1));
        return System.nanoTime() + delay;
    }

    /** Waits until this direction is not cut. Returns false if the proxy was closed. */
    boolean awaitUncut() throws InterruptedException {
        return awaitDueAndUncut(System.nanoTime(), false);
    }

    /**
     * Waits until {@code dueNanos} has been reached and this direction is not cut. Returns false if the proxy was
     * closed.
     *
     * @param end whether the caller forwards the end of a connection, which a black hole blocks too
     */
    boolean awaitDueAndUncut(long dueNanos, boolean end) throws InterruptedException {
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

    /** What the proxy does with the next bytes of a connection. */
    enum Action {
        PASS,
        DROP,
        RESET
    }

    /**
     * The result of applying the current faults to the next bytes of a connection.
     *
     * @param action what happens to the bytes; with {@link Action#RESET} they are forwarded before the connection is
     *     reset
     * @param bytes how many of the offered bytes the decision covers
     * @param pauseNanos how long to wait before forwarding the following bytes, to enforce the rate limit
     */
    record Decision(Action action, int bytes, long pauseNanos) {}

    Decision applyFaults(ProxyPipe pipe, int offered) {
        return withLock(() -> {
            if (blackHole) {
                // The pipe is marked while the lock is held, so that the next call of heal() is sure to reset its
                // connection.
                pipe.markBytesLost();
                return new Decision(Action.DROP, offered, 0);
            }
            int bytes = offered;
            long pause = 0;
            if (bytesPerSecond > 0) {
                // Forward twenty small pieces per second, so that a throttled stream arrives evenly.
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
