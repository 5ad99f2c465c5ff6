/**
 * The types that the kernels of the election share: messages, settings, requests and notices, the local node, and the
 * interface between a nominator and the confirmation. No clocks, threads or I/O.
 */
package dev.regente.election.protocol;
