/**
 * Runs lifecycle beans and message listeners only on the leader. These <em>components</em> are hidden from Spring's own
 * start, started after each election, and stopped when leadership ends.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.components;

import org.jspecify.annotations.NullMarked;
