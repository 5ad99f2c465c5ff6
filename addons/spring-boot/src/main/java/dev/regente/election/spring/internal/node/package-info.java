/**
 * Ties the election node to the application context. The node starts and stops with the context, is a candidate only
 * while the application is ready, and publishes its changes as application events.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.node;

import org.jspecify.annotations.NullMarked;
