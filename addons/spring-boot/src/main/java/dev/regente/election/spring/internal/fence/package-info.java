/**
 * Implements the {@code TransactionFence}. It checks the fencing token when a Spring transaction commits, so that a
 * replaced leader commits nothing.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.fence;

import org.jspecify.annotations.NullMarked;
