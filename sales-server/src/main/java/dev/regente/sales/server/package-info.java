/**
 * The sales server as a process: its command line, startup, shutdown and log. {@link
 * dev.regente.sales.server.SalesNode} wires the parts together. {@code docs/internals/architecture.md} follows a sale
 * through them.
 */
package dev.regente.sales.server;
