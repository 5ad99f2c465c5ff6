/**
 * Puts commands into one order for all nodes. {@link dev.regente.sales.log.ReplicatedLog} keeps that order on the
 * nodes' own disks, and {@link dev.regente.sales.log.SharedLog} keeps it in a shared database. The HTTP server uses
 * either through {@link dev.regente.sales.log.SalesLog}.
 */
package dev.regente.sales.log;
