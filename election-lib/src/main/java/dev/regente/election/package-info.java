/**
 * The public API: an election in your own server. Start with {@link dev.regente.election.Election}.
 *
 * <p>The overview page groups the types by audience: applications, extensions and courses. Packages that the module
 * does not export are internal.
 */
@NullMarked
package dev.regente.election;

import org.jspecify.annotations.NullMarked;
