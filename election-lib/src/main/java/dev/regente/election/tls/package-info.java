/**
 * Lets a server that embeds the election use TLS for its own connections, for example for HTTPS. It reads the same
 * kinds of certificate and key files as the election's nodes do.
 */
@NullMarked
package dev.regente.election.tls;

import org.jspecify.annotations.NullMarked;
