/**
 * The sales server as a process: its command line, startup, shutdown and logging. {@link
 * dev.regente.sales.server.SalesNode} connects the database, the command log, the election and the HTTP server. {@code
 * docs/internals/architecture.md} describes the path of a sale through these parts.
 */
package dev.regente.sales.server;
