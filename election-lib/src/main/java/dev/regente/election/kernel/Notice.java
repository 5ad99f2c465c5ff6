package dev.regente.election.kernel;

/**
 * An event that a {@link Kernel} publishes on its own node, for the application or for another kernel. Each protocol
 * declares its notices as records. Notices of one kernel are delivered in the order in which it published them.
 */
public interface Notice {}
