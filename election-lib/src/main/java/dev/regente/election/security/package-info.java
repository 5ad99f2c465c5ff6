/**
 * Mutual authentication of nodes, with a shared key or with certificates. Works on files and bytes, without sockets or
 * event loop. {@code docs/library/security.md} explains which attackers this stops and which it does not.
 */
package dev.regente.election.security;
