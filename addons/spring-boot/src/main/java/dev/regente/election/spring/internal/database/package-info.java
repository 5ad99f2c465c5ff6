/**
 * Connects Regente to the application's database. It finds the {@code DataSource}, creates the stores and guards on it,
 * and keeps a few dedicated connections, so that an exhausted pool stops neither elections nor jobs.
 *
 * <p>Internal: not part of the API.
 */
@NullMarked
package dev.regente.election.spring.internal.database;

import org.jspecify.annotations.NullMarked;
