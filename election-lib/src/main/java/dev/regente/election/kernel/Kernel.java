package dev.regente.election.kernel;

/**
 * A protocol as a deterministic state machine.
 *
 * <p>The {@link Host} (the program that runs the kernel, such as a server or the simulator) calls {@link #on} from one
 * thread at a time; a handler runs to completion, never blocks and starts no thread. A kernel reads no clock, draws no
 * random number, does no I/O and logs nothing: events are its only input, and the host is its only output. Two kernels
 * in equal states that get equal events have equal effects and end in equal states.
 *
 * <p>A handler throws only {@link InvariantBroken}; the host then stops the node and reports the reason. Bad messages
 * are refused with an {@link Explanation}, never with an exception.
 *
 * @param <M> the protocol's messages: an immutable type, usually a record or a sealed interface of records
 */
public interface Kernel<M> {

    /**
     * Handles one event.
     *
     * @param host receives the effects. It is the same object for the whole life of the kernel, but may be used only
     *     during this call
     */
    void on(Event<M> event, Host<M> host);

    /**
     * Returns the whole state as one comparable, printable value. Two kernels that behave alike from now on return
     * equal values. The simulator's exhaustive search hashes these values, tests compare them between runs, and the
     * trace viewer shows them.
     */
    Value save();

    /**
     * Replaces the whole state by one that {@link #save} returned. This sends no message, starts no timer and writes
     * nothing.
     */
    void restore(Value state);
}
