/**
 * The log of commands, which makes all nodes see the same commands in the same order. {@link
 * dev.regente.sales.log.ReplicatedLog} replicates the log on the nodes' own disks, and {@link
 * dev.regente.sales.log.SharedLog} keeps it in a shared database. The HTTP server uses both through the interface
 * {@link dev.regente.sales.log.SalesLog}.
 */
package dev.regente.sales.log;
