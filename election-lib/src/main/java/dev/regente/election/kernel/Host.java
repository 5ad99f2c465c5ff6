package dev.regente.election.kernel;

/**
 * The environment of a {@link Kernel}, through which it sends messages, sets timers and writes records. No method
 * blocks, and none throws because of the environment.
 */
public interface Host<M> {

    /**
     * Returns the monotonic time of this node in nanoseconds. Only differences have a meaning: values may be negative,
     * differ between nodes and restarts, and are never the time of day. The value does not change during one event.
     */
    long now();

    /**
     * Sends a message once, without any guarantee: it may be lost, late, repeated or overtaken. A kernel must not send
     * messages to itself.
     */
    void send(NodeId to, M message);

    /**
     * Starts or restarts the named timer. It fires once, after a delay that the host picks between the two bounds. Pass
     * equal bounds for a fixed delay, and different bounds for a random one.
     *
     * @param atLeastNanos the shortest delay; zero or less means as soon as possible
     * @param atMostNanos the longest planned delay; on a busy or paused node the timer fires late
     */
    void startTimer(String timer, long atLeastNanos, long atMostNanos);

    /** Stops the named timer, so that it does not fire. Has no effect if the timer is not running. */
    void stopTimer(String timer);

    /**
     * Writes a record. The kernel later receives the event {@link Event.Durable} with the returned ticket, or {@link
     * Event.PersistFailed}. Writes to one store become durable in the order of the calls; the host may combine them
     * into one fsync. A crash loses only records that were not durable yet, and if it loses a record, it loses all
     * later ones too.
     *
     * @param store the name of the store, which keeps all its records or only the last one, as configured in the host
     * @return the <i>ticket</i>: a number for this write, which grows by one with every write of this kernel, across
     *     all stores
     */
    long persist(String store, Value record);

    /**
     * Returns a number from 0 to {@code n} - 1. Servers and simulations pick it at random, while an exhaustive search
     * tries every value. For random delays, use the bounds of {@link #startTimer} instead.
     *
     * @param label the meaning of the choice, for readers of a recording
     */
    int choose(String label, int n);

    /** Publishes an event to the application and to the other kernels on this node. */
    void publish(Notice notice);

    /** Publishes the reason why something was refused or ignored, or why a step was taken. */
    void explain(Explanation explanation);
}
