/**
 * Reads the {@code regente.*} properties, and explains wrong or missing settings when the application starts.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.config;

import org.jspecify.annotations.NullMarked;
