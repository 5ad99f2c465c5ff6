/**
 * Decides with which voters a node runs, so that an edit of the settings never creates a second cluster beside a
 * running one. The rules F1 to F7 are in {@code docs/internals/protocol/founding.md}; read {@link
 * dev.regente.election.founding.Planner} first. This package reads no clock, starts no thread and does no I/O.
 *
 * <p>Nodes with new data directories <i>found</i> a cluster when they elect its first leader. A <i>former member</i> is
 * a node whose data directory has taken part in a cluster. A <i>full stop</i> is a time in which no node of the cluster
 * runs.
 */
package dev.regente.election.founding;
