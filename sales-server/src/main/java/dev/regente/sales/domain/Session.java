package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;

/**
 * A login session. The server stores only a hash of the session token; the token itself is known only to the client.
 *
 * @param tokenHash SHA-256 of the token
 * @param expiresMillis the wall-clock time at which the session expires, in milliseconds since 1970
 */
public record Session(Value.Bytes tokenHash, Cpf cpf, long expiresMillis) {}
