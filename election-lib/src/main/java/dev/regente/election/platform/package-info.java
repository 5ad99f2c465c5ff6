/**
 * What a node needs of the operating system, apart from the network.
 *
 * <ul>
 * <li>The {@link EventLoop} is one thread for the network, timers and kernels. {@link NanoClock} is the only code that
 * reads the monotonic clock.
 * <li>The {@link DataDirectory} holds the durable data of a node: a lock, a random number that identifies it, and files
 * of saved state. Its methods block until the disk has finished, so all are called on the disk thread or before the node
 * starts.
 * <li>{@link ProcessLock} and {@link JvmLock} keep other processes, threads and class loaders from a file, and {@link
 * AtomicFiles} replaces one.
 * </ul>
 */
package dev.regente.election.platform;
