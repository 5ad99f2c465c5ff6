package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;

/**
 * A login session. Only its owner knows the token itself.
 *
 * @param tokenHash SHA-256 of the token
 * @param expiresMillis the wall-clock time at which the session expires, in milliseconds since 1970
 */
public record Session(Value.Bytes tokenHash, Cpf cpf, long expiresMillis) {}
