/**
 * The sales server as a process: its command line, and how its parts are connected. {@code docs/internals/architecture.md} follows
 * a sale through them.
 */
package dev.regente.sales.server;
